// Joins the fixes of a report into one diff. It applies them to the file, and checks the changed file again.

import { isEqual } from '../../base/core/isEqual.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import type { Verdict } from '../../base/kafka/verdicts/types.ts'
import { type CheckTexts, isAtLeast, type SettingChange } from './check.ts'
import { bySeverity } from './findings.ts'
import { countFindings } from './headline.ts'
import { describeChanges, type Edit, editsOf } from './input/diff.ts'
import type { Rewritten } from './input/rewrite.ts'
import type { ConfigInput, Section } from './input/types.ts'
import { rejectionTexts } from './rejectionTexts.ts'
import { withoutRepeats } from './repeats.ts'
import type { Report, ReportedFinding } from './report.ts'

export type Recheck = {
  /** Applies edits to the text of the file. */
  rewrite(edits: readonly Edit[]): Promise<Rewritten>
  check(input: ConfigInput): Promise<Report>
}

type Offer = {
  readonly section: Section
  readonly finding: ReportedFinding
  readonly changes: readonly SettingChange[]
}

/** Why fixes cannot be applied together. `title` is that of the finding that gets worse. */
type Objection = { readonly kind: 'syntax' } | { readonly kind: 'worse'; readonly title: string }

type Attempt = { readonly diff: string; readonly after: Report } | Objection

const problemsOf = (report: Report): (ReportedFinding & { readonly component: string })[] =>
  report.sections.flatMap(({ section: { component }, findings }) =>
    findings.filter(({ severity }) => severity !== 'fine').map((finding) => ({ ...finding, component })),
  )

/** A new or more severe finding. A notable one is a fair price for a fix, unless the number of findings grows. */
function worseFinding(before: Report, after: Report): ReportedFinding | undefined {
  const [old, now] = [problemsOf(before), problemsOf(after)]
  return now.find(
    ({ id, component, severity }) =>
      (severity !== 'notable' || now.length > old.length) &&
      !old.some((each) => each.id === id && each.component === component && isAtLeast(each.severity, severity)),
  )
}

/** Whether the changed file has a section with the settings of `section`, its changes, and nothing else that is new. */
function isWritten({ sections }: ConfigInput, section: Section, offers: readonly Offer[]): boolean {
  const changes = offers.flatMap((offer) => (offer.section === section ? offer.changes : []))
  // A shared line also changes the other sections that use it.
  const isTouched = (key: string): boolean => offers.some((offer) => offer.changes.some((change) => change.key === key))
  return sections.some(({ component, entries }) => {
    const values = new Map(entries.map(({ key, value }) => [key, value]))
    return (
      component === section.component &&
      changes.every(({ key, value }) => values.get(key) === value) &&
      section.entries.every(({ key, value }) => isTouched(key) || values.get(key) === value)
    )
  })
}

/** The other checks assume that a rejection is fixed, so their value for the same setting replaces that of its fix. */
const withoutReplaced = (offers: readonly Offer[]): Offer[] =>
  offers.map((offer, index) => {
    const later = offers.slice(index + 1).flatMap(({ section, changes }) => (section === offer.section ? changes : []))
    return { ...offer, changes: offer.changes.filter(({ key }) => later.every((change) => change.key !== key)) }
  })

/** The reader takes the last value of a repeated key, but Spring Boot, Compose and Go refuse the file. */
const countSyntaxProblems = ({ notes }: Pick<ConfigInput, 'notes'>): number =>
  notes.filter(({ unread, topic }) => unread || topic === 'set again').length

/** A rejection that the fixes cause. It can lack a finding, in a guessed section or if its check is left out. */
function newRejection(before: Report, after: Report): CheckTexts | undefined {
  const [old, now] = [before, after].map(({ sections }) => sections.flatMap(({ verdict }) => verdict.rejections))
  const caused = now.find(({ involved }) => !old.some((each) => each.involved[0] === involved[0]))
  return caused && rejectionTexts(caused)
}

async function attempt(report: Report, all: readonly Offer[], { rewrite, check }: Recheck): Promise<Attempt> {
  const offers = withoutReplaced(all)
  const { diff, input } = await rewrite(offers.flatMap(({ section, changes }) => editsOf(section, changes)))
  // A section disappears if its only setting is removed.
  const isEmptied = (section: Section): boolean =>
    offers.every((offer) => offer.section !== section || offer.changes.every(({ value }) => value === undefined)) &&
    section.entries.every(
      ({ key, hidden }) =>
        hidden || offers.some(({ changes }) => changes.some((each) => each.key === key && each.value === undefined)),
    )
  const isReadable = report.sections.every(({ section }) => isWritten(input, section, offers) || isEmptied(section))
  if (diff === '' || !isReadable || countSyntaxProblems(input) > countSyntaxProblems(report)) return { kind: 'syntax' }
  const after = await check(input)
  const worse = worseFinding(report, after) ?? newRejection(report, after)
  return worse ? { kind: 'worse', title: worse.title } : { diff, after }
}

/** A rejection that rests on a guess is only risky, so the severity does not always tell. */
const isRejection = ({ id, keys, severity }: ReportedFinding, { rejections }: Verdict): boolean =>
  severity === 'broken' || rejections.some((each) => rejectionTexts(each).id === id && each.involved[0] === keys[0])

/** A profile needs no new line of its own for a fix that the configuration without a profile needs too. */
function isInherited(offer: Offer, base: Offer): boolean {
  const ofProfile = ({ section }: Offer): string[] =>
    section.entries.flatMap(({ key, written }) => (written.startsWith('%') ? key : []))
  const own = ofProfile(offer)
  return (
    own.length > 0 &&
    ofProfile(base).length === 0 &&
    isEqual(offer.changes, base.changes) &&
    offer.changes.every(({ key }) => !own.includes(key))
  )
}

/** The most severe first. Of 2 fixes that give a setting different values, only the first counts, unless it repairs a rejection. */
function offersIn(report: Report): Offer[] {
  const all = report.sections.flatMap(({ section, findings, verdict }) =>
    findings.flatMap((finding) => {
      const { fix, severity } = finding
      if (!fix || fix.action || fix.changes.length === 0) return []
      return { section, finding, severity, changes: fix.changes, isRepair: isRejection(finding, verdict) }
    }),
  )
  const conflicts = (a: (typeof all)[number], b: Offer): boolean =>
    a.section === b.section &&
    !a.isRepair &&
    a.changes.some(({ key, value }) => b.changes.some((each) => each.key === key && each.value !== value))
  const kept: typeof all = []
  for (const offer of bySeverity(all))
    if (!kept.some((each) => conflicts(each, offer) || isInherited(offer, each))) kept.push(offer)
  return kept
}

function withObjection(finding: ReportedFinding, section: Section, objection: Objection | undefined): ReportedFinding {
  if (!objection) return finding
  const { fix, diff, withFix, ...rest } = finding
  if (objection.kind === 'syntax') return { ...finding, diff: describeChanges(section, fix?.changes ?? []) }
  return {
    ...rest,
    noFix: `No fix is offered, because the one that helps makes another check worse: ${objection.title}.`,
  }
}

function describeResult(after: Report, leftOut: number): string {
  const remaining = countFindings(problemsOf(withoutRepeats(after)))
  const clean = 'No finding remains, but only its known values and a few faults were checked'
  const failing = after.review?.failing.length
  return [
    `The changed file was checked again. ${remaining ? `Nothing is worse, and it has ${remaining}` : failing ? 'It has no findings' : clean}.`,
    ...(failing ? [`Its review still has at least ${formatCount(failing, 'row that fails', 'rows that fail')}.`] : []),
    ...(leftOut > 0
      ? [`The diff leaves out ${formatCount(leftOut, 'fix', 'fixes')} that must be made separately.`]
      : []),
  ].join(' ')
}

/**
 * Adds the diff of all fixes to a complete report. A fix that makes another finding worse is withdrawn, and one that
 * cannot be written is described instead.
 */
export async function withCombinedFix(report: Report, recheck: Recheck): Promise<Report> {
  const offers = offersIn(report)
  if (offers.length === 0) return report
  const objections = new Map<ReportedFinding, Objection>()
  let accepted = offers
  let result = await attempt(report, offers, recheck)
  if ('kind' in result) {
    accepted = []
    for (const offer of offers) {
      const next = await attempt(report, [...accepted, offer], recheck)
      if ('kind' in next) objections.set(offer.finding, next)
      else [accepted, result] = [[...accepted, offer], next]
    }
  }
  const sections = report.sections.map((section) => ({
    ...section,
    findings: section.findings.map((finding) => withObjection(finding, section.section, objections.get(finding))),
  }))
  if ('kind' in result) return { ...report, sections }
  const offered = sections.flatMap(({ section, findings }) =>
    findings.filter(
      (finding) =>
        finding.fix &&
        !accepted.some((base) => isInherited({ section, finding, changes: finding.fix?.changes ?? [] }, base)),
    ),
  ).length
  return {
    ...report,
    sections,
    fix: { diff: result.diff, says: describeResult(result.after, offered - accepted.length) },
  }
}
