// Writes the results about one section of a configuration file as the blocks of a document. A section has the settings of
// one client or broker. Its blocks are the headline, the findings, and what changes with an upgrade:
//
//   Kafka 4.4 accepts this producer configuration, with 1 risky and 1 notable finding
//   Risky, line 6: Retries and the delivery timeout      <- in full, with its sentence, its diff and a link to its run
//   Also
//   - Notable, line 2: …                                 <- in one line, unless the report is verbose
//
// A finding is broken, risky, notable or fine.

import { isGuessed, type Section } from '../../../analysis/configFiles/types.ts'
import { type Block, heading, type ListItem, paragraph } from '../../../analysis/export/document/blocks.ts'
import { capitalize, formatCount } from '../../../base/core/text/grammar.ts'
import { code, joinWithAnd, type RichText, strong, type TextPiece } from '../../../base/core/text/richText.ts'
import { ABOUT_GUESSES } from '../certainty.ts'
import { CORRECTED, type FindingSeverity, type Fix, isAtLeast } from '../check.ts'
import { nameOf } from '../names.ts'
import type { Report, ReportedFinding, SectionReport, UpgradeChange } from '../report.ts'
import { writtenChangeOf } from '../rewrite/diff.ts'
import { describeUnchecked } from '../settingLines.ts'
import { closingParagraph, diffBlock, optionalList, plainItem, titledList } from './commonBlocks.ts'
import { linksTo } from './format.ts'

const FIX_INTRODUCTIONS: { readonly [by in Fix['verifiedBy']]: string } = {
  run: 'Fix, verified by a run:',
  verdict: 'Fix, verified against the validation rules:',
}

export function writeSectionResults(sectionReport: SectionReport, report: Report, isVerbose: boolean): Block[] {
  const { section, findings, upgrade } = sectionReport
  const blocks = [heading(1, writeTitle(sectionReport, report.sections))]

  // A guessed section has keys that only look like Kafka's. What that means is explained once.
  const firstGuessed = report.sections.find((other) => isGuessed(other.section))
  if (section === firstGuessed?.section)
    blocks.push(paragraph(`${ABOUT_GUESSES} add --component ${section.component}.`))
  if (showsRunsOfRepairedFile(sectionReport, isVerbose)) {
    blocks.push(paragraph('The simulations and the other checks assume that you have fixed the rejected settings.'))
  }

  const fullFindings = findings.filter(({ severity }) => isAtLeast(severity, isVerbose ? 'notable' : 'risky'))
  for (const finding of fullFindings) blocks.push(...writeFullFinding(finding, isVerbose))
  blocks.push(...writeRemarks(sectionReport, report.sections, fullFindings.length > 0))
  if (!isVerbose) blocks.push(...writeMinorResults(sectionReport, fullFindings.length > 0))

  if (report.to) blocks.push(...titledList(`Upgrade to Kafka ${report.to}`, listUpgradeChanges(upgrade, isVerbose)))
  return blocks
}

/** Returns the remarks of a section, without those that an earlier section has too. */
function writeRemarks(
  sectionReport: SectionReport,
  allSections: readonly SectionReport[],
  followsFullFindings: boolean,
): Block[] {
  const earlierRemarks = allSections.slice(0, allSections.indexOf(sectionReport)).flatMap(({ remarks = [] }) => remarks)
  const newRemarks = (sectionReport.remarks ?? []).filter(
    ({ says }) => !earlierRemarks.some((earlier) => earlier.says === says),
  )
  const items = newRemarks.map(
    ({ says, scenario }): ListItem => ({ text: [strong('Note:'), ` ${says}`], links: linksTo(scenario) }),
  )
  return followsFullFindings ? titledList('Good to know', items) : optionalList(items)
}

/** Returns the headline. If the file has several sections, it starts with a name such as "Consumer 2, line 14". */
function writeTitle(sectionReport: SectionReport, allSections: readonly SectionReport[]): string {
  const { section, headline } = sectionReport
  const copies = section.copies.length > 0 ? ` (${section.copies.length + 1} with the same result)` : ''
  if (allSections.length <= 1) return `${headline}${copies}`

  const otherSections = allSections.filter((other) => other !== sectionReport).map((other) => other.section)
  const sharesComponent = otherSections.some(({ component }) => component === section.component)
  const line = sharesComponent ? findUnsharedLine(section, otherSections) : undefined
  const name = line ? `${section.title}, line ${line}` : section.title
  return `${name}: ${headline}${copies}`
}

/** Returns the first line of a section that no other section uses. */
function findUnsharedLine(section: Section, otherSections: readonly Section[]): number | undefined {
  const otherLines = new Set(otherSections.flatMap(({ entries }) => entries.map(({ line }) => line)))
  return section.entries.find(({ line }) => !otherLines.has(line))?.line
}

/** Returns whether Kafka rejects the settings, and the report still shows another finding with a run. */
function showsRunsOfRepairedFile({ verdict, findings }: SectionReport, isVerbose: boolean): boolean {
  if (verdict.rejections.length === 0) return false
  const shownFindings = findings.filter(({ severity }) => isVerbose || severity !== 'fine')
  return shownFindings.some(({ severity, scenario }) => scenario && severity !== 'broken')
}

/** Returns a label such as "Risky, line 6:". */
function writeLabel(severity: FindingSeverity, line: number | undefined): string {
  return line ? `${capitalize(severity)}, line ${line}:` : `${capitalize(severity)}:`
}

function writeFullFinding(finding: ReportedFinding, isVerbose: boolean): Block[] {
  const { id, severity, line, title, sentence, fix, diff, withFix, noFix } = finding
  const blocks = [heading(2, `${writeLabel(severity, line)} ${title} [${nameOf(id)}]`), paragraph(...sentence)]
  if (fix && diff) blocks.push(paragraph(introduceFix(fix)), diffBlock(diff))
  if (withFix) blocks.push(paragraph(...withFix))
  if (noFix) blocks.push(paragraph(noFix))
  return [...blocks, ...optionalList(listEvidence(finding, isVerbose))]
}

/** A diff with only a removed line is easy to misread, so the words say it too. The file's line can have other settings. */
function introduceFix({ changes, action, verifiedBy }: Fix): string {
  const introduction = FIX_INTRODUCTIONS[verifiedBy]
  const onlyDeletes = !action && changes.length > 0 && changes.every(({ value }) => value === undefined)
  if (!onlyDeletes) return introduction
  return changes.length === 1 ? `${introduction} delete this setting.` : `${introduction} delete these settings.`
}

/** Returns the link to the finding's run. A verbose report also has its rule and its source, and says why a run is missing. */
function listEvidence({ rule, source, scenario, noRun, fix }: ReportedFinding, isVerbose: boolean): ListItem[] {
  const items: ListItem[] = []
  if (isVerbose) items.push(plainItem(`Rule: ${rule}`), plainItem(`Source: ${source}`))
  if (scenario) {
    // Settings that Kafka rejects cannot run, so such a scenario has only the corrected variant.
    const runsOnlyFix = fix && scenario.variants[0].name === CORRECTED
    const text = runsOnlyFix ? `Run with the fix: ${scenario.title}.` : `Run: ${scenario.title}.`
    items.push({ text: [text], links: linksTo(scenario) })
  } else if (noRun && isVerbose) {
    items.push(plainItem(noRun))
  }
  return items
}

/** Returns a line for each notable finding, and a sentence about the settings that were not checked. */
function writeMinorResults(sectionReport: SectionReport, followsFullFindings: boolean): Block[] {
  const notableFindings = sectionReport.findings.filter(({ severity }) => severity === 'notable')
  const items = notableFindings.map((finding) => writeShortFinding(finding, sectionReport.section))
  const blocks = followsFullFindings ? titledList('Also', items) : optionalList(items)
  const unchecked = describeUnchecked(sectionReport)
  if (unchecked) blocks.push(followsFullFindings ? closingParagraph(unchecked) : paragraph(unchecked))
  return blocks
}

function writeShortFinding(finding: ReportedFinding, section: Section): ListItem {
  const { id, severity, line, sentence } = finding
  const label = strong(writeLabel(severity, line))
  return { text: [label, ' ', ...sentence, ...describeFixInline(finding, section), ` [${nameOf(id)}]`] }
}

/**
 * Returns words such as " Fix: remove `retries`, and set `acks=all`.", followed by the result and the trade-offs of the fix.
 * Without them, "All fixes" would have a change that nothing explains.
 */
function describeFixInline({ fix, withFix }: ReportedFinding, section: Section): RichText {
  if (!fix || fix.changes.length === 0) return []
  const removedKeys = fix.changes.filter(({ value }) => value === undefined).map(({ key }) => [code(key)])
  const newLines = fix.changes
    .map((change) => writtenChangeOf(section, change))
    .filter(({ value }) => value !== undefined)
    .map(({ key, value }) => [code(`${key}=${value}`)])

  const text: TextPiece[] = [' Fix: ']
  if (removedKeys.length > 0) text.push('remove ', ...joinWithAnd(removedKeys))
  if (removedKeys.length > 0 && newLines.length > 0) text.push(', and set ')
  text.push(...joinWithAnd(newLines), '.')
  if (fix.action) text.push(` ${fix.action}`)
  if (withFix) text.push(' ', ...withFix)
  return text
}

/** Returns the changes that need action, or all of them in a verbose report. If there are none, one item says so. */
function listUpgradeChanges(changes: readonly UpgradeChange[], isVerbose: boolean): ListItem[] {
  if (changes.length === 0)
    return [plainItem('The upgrade does not change anything that we check in this configuration.')]
  const shownChanges = changes.filter(({ severity }) => isVerbose || severity !== 'fine')
  if (shownChanges.length === 0) {
    return [plainItem(`${capitalize(formatCount(changes.length, 'change needs', 'changes need'))} no action.`)]
  }
  return shownChanges.map(({ severity, line, sentence, scenario }) => ({
    text: severity === 'fine' ? sentence : [strong(writeLabel(severity, line)), ' ', ...sentence],
    links: linksTo(scenario),
  }))
}
