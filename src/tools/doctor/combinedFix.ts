// Joins the fixes of a report about a configuration file into one diff.
//
// Each check has verified only its own fix, but fixes can disturb each other. For example, one can raise request.timeout.ms
// so far that delivery.timeout.ms no longer covers it. So this file applies all fixes to the text, and checks the changed
// text again. If something has become worse, it adds the fixes one at a time, and leaves out those that do harm.

import type { ConfigInput, Section } from '../../analysis/configFiles/types.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import { formatCount, formatList } from '../../base/core/text/grammar.ts'
import type { Verdict } from '../../base/kafka/verdicts/types.ts'
import { type CheckTexts, type FindingSeverity, isAtLeast, type SettingChange } from './check.ts'
import { bySeverity } from './findings.ts'
import { countFindings } from './headline.ts'
import { rejectionTexts } from './rejectionTexts.ts'
import { withoutRepeats } from './repeats.ts'
import type { Report, ReportedFinding, SectionReport } from './report.ts'
import { describeChanges, type Edit, editsOf, withNumericAcks } from './rewrite/diff.ts'
import type { Rewritten } from './rewrite/rewrite.ts'

export type Recheck = {
  /** Applies edits to the text of the file. */
  rewrite(edits: readonly Edit[]): Promise<Rewritten>
  check(input: ConfigInput): Promise<Report>
}

/** A change without a value removes its key. */
type SectionChanges = { readonly section: Section; readonly changes: readonly SettingChange[] }

/** The fix that one finding offers. */
type Offer = SectionChanges & {
  readonly finding: ReportedFinding
  readonly severity: FindingSeverity
  /** It corrects a value that Kafka rejects. */
  readonly repairsRejection: boolean
}

/** Why fixes cannot be applied together: the file's syntax cannot express them, or the finding with this title gets worse. */
type Objection = { readonly kind: 'syntax' } | { readonly kind: 'worse'; readonly title: string }

/** Fixes that work together, with the report about the changed file. */
type AppliedFixes = { readonly kind: 'applied'; readonly diff: string; readonly reportAfter: Report }

type Selection = {
  readonly accepted: readonly Offer[]
  /** Undefined if no fix was accepted. */
  readonly applied: AppliedFixes | undefined
  readonly objections: ReadonlyMap<ReportedFinding, Objection>
  /** The fixes whose findings the accepted ones resolve too. */
  readonly needless?: readonly Offer[]
}

/**
 * Adds the diff of all fixes to a complete report. A fix that makes another finding worse is withdrawn, and one that
 * cannot be written is described instead.
 */
export async function withCombinedFix(report: Report, recheck: Recheck): Promise<Report> {
  const offers = collectOffers(report)
  if (offers.length === 0) return report
  const { accepted, applied, objections, needless = [] } = await selectFixes(report, offers, recheck)
  const sections = report.sections.map((sectionReport) => withObjections(sectionReport, objections))
  if (!applied) return { ...report, sections }
  const finished = await finishFixes(report, accepted, applied, recheck)
  const sentences = [
    describeRecheck(report, finished.reportAfter, countSeparateFixes(sections, [...accepted, ...needless])),
    needless.length > 0 &&
      `With these changes, ${nameFindings(needless.map(({ finding }) => finding))} ${needless.length > 1 ? 'need no fixes of their own' : 'needs no fix of its own'}.`,
    finished !== applied && 'The diff goes beyond the fixes above, because the changed file needed a further one.',
  ]
  return { ...report, sections, fix: { diff: finished.diff, says: sentences.filter(Boolean).join(' ') } }
}

/** Adds the fixes that the changed file still needs. For example, a corrected unit can turn out to be too short. */
async function finishFixes(
  report: Report,
  accepted: readonly Offer[],
  applied: AppliedFixes,
  recheck: Recheck,
): Promise<AppliedFixes> {
  const { reportAfter } = applied
  if (reportAfter.sections.length !== report.sections.length) return applied
  const furtherOffers = collectOffers(reportAfter).map((offer) => {
    const index = reportAfter.sections.findIndex(({ section }) => section === offer.section)
    return { ...offer, section: report.sections[index].section }
  })
  if (furtherOffers.length === 0) return applied
  const outcome = await tryFixes(report, [...accepted, ...furtherOffers], recheck)
  return outcome.kind === 'applied' ? outcome : applied
}

/** Returns the fixes that only change settings, the most severe first. Of two that contradict each other, the first counts. */
function collectOffers(report: Report): Offer[] {
  const offers: Offer[] = []
  for (const { section, findings, verdict } of report.sections) {
    for (const finding of findings) {
      const { fix, severity } = finding
      // An action is a step outside the file, such as an upgrade.
      if (!fix || fix.action || fix.changes.length === 0) continue
      offers.push({ section, finding, severity, changes: fix.changes, repairsRejection: isRejection(finding, verdict) })
    }
  }

  const keptOffers: Offer[] = []
  for (const offer of bySeverity(offers)) {
    const isExcluded = keptOffers.some((earlier) => overrules(earlier, offer) || isInheritedFrom(offer, earlier))
    if (!isExcluded) keptOffers.push(offer)
  }
  return keptOffers
}

/** Returns whether a finding reports a value that Kafka rejects. */
function isRejection({ id, keys, severity }: ReportedFinding, { rejections }: Verdict): boolean {
  if (severity === 'broken') return true
  // A rejection that rests on a guess is only risky, so the severity does not always tell.
  return rejections.some((rejection) => rejectionTexts(rejection).id === id && rejection.involved[0] === keys[0])
}

/**
 * Returns whether `later` is left out because it gives a setting another value than `earlier` does. The repair of a
 * rejection overrules nothing, because the other checks ran with the repaired value, and their fixes may improve on it.
 */
function overrules(earlier: Offer, later: Offer): boolean {
  if (earlier.section !== later.section || earlier.repairsRejection) return false
  return earlier.changes.some(({ key, value }) =>
    later.changes.some((change) => change.key === key && change.value !== value),
  )
}

/** Returns whether `fix` is for a profile of Quarkus, which needs no new line because it inherits the same fix from `base`. */
function isInheritedFrom(fix: SectionChanges, base: SectionChanges): boolean {
  const profileKeys = listProfileKeys(fix.section)
  if (profileKeys.length === 0 || listProfileKeys(base.section).length > 0) return false
  return isEqual(fix.changes, base.changes) && fix.changes.every(({ key }) => !profileKeys.includes(key))
}

/** Returns the keys that are written with the prefix of a profile, such as `%prod.`. */
function listProfileKeys({ entries }: Section): string[] {
  return entries.filter(({ written }) => written.startsWith('%')).map(({ key }) => key)
}

/** Tries all fixes at once. If that fails, it adds one at a time, and keeps those that work with the earlier ones. */
async function selectFixes(report: Report, offers: readonly Offer[], recheck: Recheck): Promise<Selection> {
  const objections = new Map<ReportedFinding, Objection>()
  const smallest = await dropNeedlessFixes(report, offers, recheck)
  if (smallest) return { ...smallest, objections }
  const allAtOnce = await tryFixes(report, offers, recheck)
  if (allAtOnce.kind === 'applied') return { accepted: offers, applied: allAtOnce, objections }

  const accepted: Offer[] = []
  let applied: AppliedFixes | undefined
  for (const offer of offers) {
    const outcome = await tryFixes(report, [...accepted, offer], recheck)
    if (outcome.kind === 'applied') {
      accepted.push(offer)
      applied = outcome
    } else {
      objections.set(offer.finding, outcome)
    }
  }
  return { accepted, applied, objections }
}

/**
 * A fix can be needless if another one changes a setting of its finding. For example, a longer session also leaves room for
 * the heartbeats. Returns the fixes without those, or undefined if all are needed.
 */
async function dropNeedlessFixes(
  report: Report,
  offers: readonly Offer[],
  recheck: Recheck,
): Promise<Omit<Selection, 'objections'> | undefined> {
  let accepted = offers
  let applied: AppliedFixes | undefined
  for (const offer of offers) {
    const others = accepted.filter((other) => other !== offer)
    if (!mayBeNeedless(offer, others)) continue
    const outcome = await tryFixes(report, others, recheck)
    if (outcome.kind !== 'applied' || stillHasFinding(outcome.reportAfter, offer)) continue
    accepted = others
    applied = outcome
  }
  return applied && { accepted, applied, needless: offers.filter((offer) => !accepted.includes(offer)) }
}

function mayBeNeedless({ repairsRejection, section, finding, changes }: Offer, others: readonly Offer[]): boolean {
  const otherChanges = listChangesIn(
    section,
    others.filter((other) => !other.repairsRejection),
  )
  const isRepeated = changes.every((change) => otherChanges.some((other) => isEqual(other, change)))
  if (isRepeated && !repairsRejection) return false
  return otherChanges.some(({ key }) => finding.keys.includes(key))
}

function stillHasFinding(reportAfter: Report, { repairsRejection, finding, section }: Offer): boolean {
  if (repairsRejection) return listRejections(reportAfter).length > 0
  return listProblems(reportAfter).some(({ id, component }) => id === finding.id && component === section.component)
}

/** Applies fixes to the text, and checks the changed text. */
async function tryFixes(
  report: Report,
  offers: readonly Offer[],
  { rewrite, check }: Recheck,
): Promise<AppliedFixes | Objection> {
  const fixes = withoutReplacedChanges(offers)
  const { diff, input: changedFile } = await rewrite(fixes.flatMap(({ section, changes }) => editsOf(section, changes)))
  // The changed text is read again, and must have exactly the intended values. Otherwise its syntax cannot express the
  // fixes.
  const readsAsIntended = report.sections.every(
    ({ section }) => hasFixedSection(changedFile, section, fixes) || isEmptied(section, fixes),
  )
  const hasNewSyntaxProblem = countSyntaxProblems(changedFile) > countSyntaxProblems(report)
  if (diff === '' || !readsAsIntended || hasNewSyntaxProblem) return { kind: 'syntax' }

  const reportAfter = await check(changedFile)
  const worse = findWorseFinding(report, reportAfter) ?? findNewRejection(report, reportAfter)
  return worse ? { kind: 'worse', title: worse.title } : { kind: 'applied', diff, reportAfter }
}

/** Keeps the last change of each setting. The other checks assume that a rejection is fixed, so their value replaces that of its repair. */
function withoutReplacedChanges(fixes: readonly SectionChanges[]): SectionChanges[] {
  return fixes.map(({ section, changes }, index) => {
    const laterKeys = listChangesIn(section, fixes.slice(index + 1)).map(({ key }) => key)
    return { section, changes: changes.filter(({ key }) => !laterKeys.includes(key)) }
  })
}

const listChangesIn = (section: Section, fixes: readonly SectionChanges[]): SettingChange[] =>
  fixes.filter((fix) => fix.section === section).flatMap((fix) => fix.changes)

/** Returns whether the changed file has a section with the changes for `section`, and with its other settings as before. */
function hasFixedSection(changedFile: ConfigInput, section: Section, fixes: readonly SectionChanges[]): boolean {
  // A shared line also changes the other sections that use it, so a key that any fix changes may differ.
  const changedKeys = fixes.flatMap((fix) => fix.changes).map(({ key }) => key)
  const untouchedEntries = section.entries.filter(({ key }) => !changedKeys.includes(key))
  const changes = listChangesIn(section, fixes).map((change) => withNumericAcks(section, change))
  const expected = [...changes, ...untouchedEntries]
  return changedFile.sections.some(({ component, entries }) => {
    if (component !== section.component) return false
    const values = new Map(entries.map(({ key, value }) => [key, value]))
    return expected.every(({ key, value }) => values.get(key) === value)
  })
}

/** Returns whether the fixes remove all settings of a section, apart from those with a hidden value. It then disappears. */
function isEmptied(section: Section, fixes: readonly SectionChanges[]): boolean {
  if (!listChangesIn(section, fixes).every(isRemoval)) return false
  const removals = fixes.flatMap((fix) => fix.changes).filter(isRemoval)
  return section.entries.every(({ key, hidden }) => hidden || removals.some((removal) => removal.key === key))
}

const isRemoval = ({ value }: SettingChange): boolean => value === undefined

/** Counts unread parts and repeated keys. Our reader takes the last value of such a key, but Spring Boot, Compose and Go refuse the file. */
const countSyntaxProblems = ({ notes }: Pick<ConfigInput, 'notes'>): number =>
  notes.filter(({ unread, topic }) => unread || topic === 'set again').length

/** Returns a finding that is new or more severe. A notable one is a fair price for a fix, unless the number of findings grows. */
function findWorseFinding(before: Report, after: Report): ReportedFinding | undefined {
  const problemsBefore = listProblems(before)
  const problemsAfter = listProblems(after)
  const hasMoreProblems = problemsAfter.length > problemsBefore.length
  return problemsAfter.find(({ id, component, severity }) => {
    if (severity === 'notable' && !hasMoreProblems) return false
    const wasAsSevere = problemsBefore.some(
      (old) => old.id === id && old.component === component && isAtLeast(old.severity, severity),
    )
    return !wasAsSevere
  })
}

/** Returns the findings of all sections that are not fine. */
function listProblems(report: Report): (ReportedFinding & { readonly component: string })[] {
  return report.sections.flatMap(({ section, findings }) => {
    const problems = findings.filter(({ severity }) => severity !== 'fine')
    return problems.map((finding) => ({ ...finding, component: section.component }))
  })
}

/** Returns a rejection that the fixes cause. It can lack a finding, in a guessed section or if its check is left out. */
function findNewRejection(before: Report, after: Report): CheckTexts | undefined {
  const rejectedKeysBefore = listRejections(before).map(({ involved }) => involved[0])
  const newRejection = listRejections(after).find(({ involved }) => !rejectedKeysBefore.includes(involved[0]))
  return newRejection && rejectionTexts(newRejection)
}

const listRejections = ({ sections }: Report): Verdict['rejections'] =>
  sections.flatMap(({ verdict }) => verdict.rejections)

/**
 * Returns a section's report with the objections applied. A fix that the syntax cannot express is described in place of
 * its diff. A fix that does harm is withdrawn, together with its diff and `withFix`, the sentence about its result.
 */
function withObjections(sectionReport: SectionReport, objections: Selection['objections']): SectionReport {
  const findings = sectionReport.findings.map((finding): ReportedFinding => {
    const objection = objections.get(finding)
    if (!objection) return finding
    const { fix, diff, withFix, ...withoutFix } = finding
    if (objection.kind === 'syntax') {
      return { ...finding, diff: describeChanges(sectionReport.section, fix?.changes ?? []) }
    }
    const noFix = `No fix is offered, because the change that helps here makes the result of another check worse: ${objection.title}.`
    return { ...withoutFix, noFix }
  })
  return { ...sectionReport, findings }
}

/** Counts the fixes that the report still offers, but that the diff does not have. */
function countSeparateFixes(sections: readonly SectionReport[], accepted: readonly Offer[]): number {
  let offeredCount = 0
  for (const { section, findings } of sections) {
    for (const { fix } of findings) {
      if (!fix) continue
      const isInherited = accepted.some((base) => isInheritedFrom({ section, changes: fix.changes }, base))
      if (!isInherited) offeredCount++
    }
  }
  return offeredCount - accepted.length
}

const nameFindings = (findings: readonly ReportedFinding[]): string =>
  formatList([...new Set(findings.map(({ title }) => `“${title}”`))])

function describeRecheck(before: Report, reportAfter: Report, separateFixes: number): string {
  const remaining = listProblems(withoutRepeats(reportAfter))
  const remainingFindings = countFindings(remaining)
  // The review simulates a system with the file's settings, and has a failure for each situation that it tests.
  const failingCount = reportAfter.review?.failing.length ?? 0
  const sentences = ['We applied the diff to a copy of the file, and checked it again.']
  const failsToStart = reportAfter.sections.some(({ section }) => section.lacksControllerListener)
  if (failsToStart) sentences.push('The server still does not start until you add KAFKA_CONTROLLER_LISTENER_NAMES.')
  const earlierIds = listProblems(before).map(({ id }) => id)
  const added = remaining.filter(({ id }) => !earlierIds.includes(id))
  if (added.length > 0)
    sentences.push(
      `The changed file has ${remainingFindings}: ${nameFindings(remaining)}. The changes cause ${nameFindings(added)}.`,
    )
  else if (remainingFindings)
    sentences.push(
      `The changes cause no new problem, but the changed file still has ${remainingFindings}: ${nameFindings(remaining)}.`,
    )
  else if (failsToStart) sentences.push('No other finding remains.')
  else if (failingCount > 0) sentences.push('The changed file has no findings.')
  else sentences.push('No finding remains, but we checked only the known values and a few failures.')

  if (failingCount > 0) {
    sentences.push(
      `A review is a separate test that simulates more failures. With the changed file, at least ${failingCount} of those failures can still cause problems.`,
    )
  }
  // Another change of the same setting can make a fix needless.
  if (separateFixes > 0 && remainingFindings) {
    sentences.push(`The diff leaves out ${formatCount(separateFixes, 'fix', 'fixes')} that must be made separately.`)
  }
  return sentences.join(' ')
}
