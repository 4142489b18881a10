// Keeps the report on a configuration file from saying the same thing several times.
//
// A report has a section for each client, broker or topic of the file, and each section has its findings. There are two
// kinds of repetition:
//
// - Several sections have the same finding, such as 20 topics with min.insync.replicas=1. `withoutRepeats` states it once.
// - One section has several findings that the same change resolves. `joinFindingsByFix` makes them one finding.

import { groupBy } from '../../base/core/groupBy.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import { formatCount, formatList } from '../../base/core/text/grammar.ts'
import { joinRichText, type RichText } from '../../base/core/text/richText.ts'
import type { SettingChange } from './check.ts'
import type { Report, ReportedFinding, SectionReport } from './report.ts'

/** Matches a piece of text that starts a further sentence, such as ` This is the default.` */
const SENTENCE_START = /^ [A-Z]/

/** Leaves each finding only in the first section that has it. A later one keeps its severity, and its headline says where to look. */
export function withoutRepeats(report: Report): Report {
  const sectionTitlesByFinding = new Map<string, string>()
  const sections = joinEqualTopics(report.sections).map((sectionReport) =>
    removeStatedFindings(sectionReport, sectionTitlesByFinding),
  )
  return { ...report, sections }
}

/** Returns a section without the findings that earlier ones have stated, and adds its own to `sectionTitlesByFinding`. */
function removeStatedFindings(
  sectionReport: SectionReport,
  sectionTitlesByFinding: Map<string, string>,
): SectionReport {
  const { component, title } = sectionReport.section
  // A finding with a fix counts as a repeat only in the same kind of component.
  const identifyInSection = (finding: ReportedFinding): string => identify(finding) + (finding.fix ? component : '')

  const newFindings: ReportedFinding[] = []
  const earlierTitles = new Set<string>()
  for (const finding of sectionReport.findings) {
    const earlierTitle = sectionTitlesByFinding.get(identifyInSection(finding))
    if (earlierTitle === undefined) newFindings.push(finding)
    else earlierTitles.add(earlierTitle)
  }
  for (const finding of newFindings) {
    if (finding.severity !== 'fine') sectionTitlesByFinding.set(identifyInSection(finding), title)
  }
  if (earlierTitles.size === 0) return sectionReport

  const repeatCount = sectionReport.findings.length - newFindings.length
  const findingsAre = formatCount(repeatCount, 'finding is', 'findings are')
  const headline = `${sectionReport.headline}. ${findingsAre} listed under ${formatList([...earlierTitles])}`
  return { ...sectionReport, findings: newFindings, headline }
}

/** Returns a text that is the same for findings that repeat each other. What Kafka rejects is stated for each of its lines. */
function identify(finding: ReportedFinding): string {
  const { id, severity, sentence, fix, line } = finding
  return JSON.stringify([id, severity, sentence, fix, mayBeRejected(finding) ? line : undefined])
}

/**
 * Returns whether Kafka rejects the setting (`broken`), or would if the application passes it on as written
 * (`mayBeBroken`).
 */
function mayBeRejected({ severity, mayBeBroken }: ReportedFinding): boolean {
  return severity === 'broken' || mayBeBroken === true
}

/** Gives all topics with the same problems one section. Nothing is lost, because a topic has no timeouts to show. */
function joinEqualTopics(sections: readonly SectionReport[]): SectionReport[] {
  const groups = groupBy(sections, (sectionReport) => {
    const isTopicWithProblems = sectionReport.section.component === 'topic' && sectionReport.severity !== 'fine'
    // Any other section is its own key, so it stays alone.
    return isTopicWithProblems ? identifyProblems(sectionReport) : sectionReport
  })
  return [...groups.values()].map(([first, ...others]) => {
    // The settings of the other topics become copies of the first, so that a fix changes them too.
    const settingsOfOthers = others.flatMap(({ section }) => [section.entries, ...section.copies])
    const copies = [...first.section.copies, ...settingsOfOthers]
    return { ...first, section: { ...first.section, copies } }
  })
}

function identifyProblems({ findings, upgrade }: SectionReport): string {
  const problems = findings.filter(({ severity }) => severity !== 'fine').map(identify)
  const upgradeSentences = upgrade.map(({ sentence }) => sentence)
  return JSON.stringify([problems, upgradeSentences])
}

/** Joins the findings that one change resolves. The result has the ID of the first, and the sentences of all. */
export function joinFindingsByFix(findings: readonly ReportedFinding[]): ReportedFinding[] {
  const joinableFindings = findings.filter(isJoinable)
  const groups = groupBy(findings, (finding) => {
    // Any other finding is its own key, so it stays alone.
    return isJoinable(finding) ? identifyFix(finding, joinableFindings) : finding
  })
  return [...groups.values()].map(joinFindings)
}

/**
 * Returns whether a simulation shows the finding, which then has a `scenario`, and its fix only changes settings. An
 * `action` is a step such as an upgrade.
 */
function isJoinable(finding: ReportedFinding): boolean {
  const { fix, scenario } = finding
  if (!fix || fix.action) return false
  return scenario !== undefined && !mayBeRejected(finding)
}

/** Returns a text that is the same for the findings to join. */
function identifyFix({ fix }: ReportedFinding, joinableFindings: readonly ReportedFinding[]): string {
  const changes = fix?.changes ?? []
  const isWholeFix = (change: SettingChange): boolean =>
    joinableFindings.some((finding) => isEqual(finding.fix?.changes, [change]))
  // A fix can consist of the fixes of other findings. For example, one finding needs the changes A and B, a second only
  // A, and a third only B. The first then joins the second, which has its first change.
  const consistsOfOtherFixes = changes.every(isWholeFix)
  return JSON.stringify(consistsOfOtherFixes ? changes.slice(0, 1) : changes)
}

function joinFindings(findings: readonly ReportedFinding[]): ReportedFinding {
  const [first] = findings
  const keys = [...new Set(findings.flatMap((finding) => finding.keys))]
  const sentence = joinTexts(findings.map((finding) => finding.sentence))
  if (findings.length === 1) return { ...first, keys, sentence }

  return { ...first, keys, sentence, parts: findings, withFix: describeJoinedFix(findings) }
}

/**
 * Returns the result of the fix in the first finding's run, which is the run that the report links to, and then the
 * caveats that only the other findings name. Their results are left out, because times from different failures would
 * seem to contradict each other.
 */
function describeJoinedFix([first, ...others]: readonly ReportedFinding[]): RichText {
  const { withFix = [], scenario } = first
  // A caveat holds only if it is that of the fix which the joined finding offers.
  const caveats = new Set(others.filter(({ fix }) => isEqual(fix, first.fix)).map(({ caveat }) => caveat))
  const texts: RichText[] = []
  if (withFix.length > 0) texts.push([`The run "${scenario?.title}" has this result with the fix:`], withFix)
  for (const caveat of caveats) {
    if (caveat && caveat !== first.caveat) texts.push([caveat])
  }
  return joinRichText(texts, ' ')
}

function joinTexts(texts: readonly RichText[]): RichText {
  const shortenedTexts = texts.map((text, index) => removeRepeatedEnding(text, texts[index + 1]))
  return joinRichText(shortenedTexts, ' ')
}

/**
 * Removes the last sentences of a text if the next text has them too, such as a remark on a framework's default. A text
 * is a list of pieces, which are strings and formatted words.
 */
function removeRepeatedEnding(text: RichText, nextText: RichText = []): RichText {
  // If two findings describe the same run, the next text can start with this one's last sentence.
  const [nextStart] = nextText
  if (typeof nextStart === 'string' && text.at(-1) === ` ${nextStart}`) return text.slice(0, -1)

  for (const [index, piece] of text.entries()) {
    const startsSentence = typeof piece === 'string' && SENTENCE_START.test(piece)
    if (!startsSentence) continue
    const ending = text.slice(index)
    if (isEqual(ending, nextText.slice(-ending.length))) return text.slice(0, index)
  }
  return text
}
