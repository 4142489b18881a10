// Writes the report about configuration files as a document, in plain text or in Markdown. Both are made from the same
// blocks, such as headings, paragraphs and lists.
//
// A file has a section for each client or broker in it, and the results of each section come first. What holds for the whole
// file follows: the diff of all fixes, the review, notes on single lines, and a line such as
// "Read as: Java properties, Java client, producer, Kafka 4.4 (assumed)."

import { groupNotes, MAX_FIRST_NOTES } from '../../../analysis/configFiles/noteGroups.ts'
import { type Block, heading, type ListItem, paragraph } from '../../../analysis/export/document/blocks.ts'
import { blocksToMarkdown, inlineTargets } from '../../../analysis/export/document/markdown.ts'
import { blocksToText } from '../../../analysis/export/document/text.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { listContextLines } from '../contextLines.ts'
import { nameOf } from '../names.ts'
import { hasSeveralFixes, type Report } from '../report.ts'
import { closingParagraph, diffBlock, optionalList, plainItem, titledList } from './commonBlocks.ts'
import { type CheckedFile, type FormatOptions, linksTo, urlsAt } from './format.ts'
import { writeSectionDetails } from './sectionDetails.ts'
import { writeSectionResults } from './sectionResults.ts'

export function toText(files: readonly CheckedFile[], { isVerbose, pageUrl }: FormatOptions): string {
  return blocksToText(writeFiles(files, isVerbose), urlsAt(pageUrl))
}

/** Returns the text that follows a report which was printed before the costs of its fixes were known. */
export function toCostsText(files: readonly CheckedFile[], { isVerbose, pageUrl }: FormatOptions): string {
  const items: ListItem[] = []
  for (const { path, report } of files) {
    for (const { id, line, severity, tableCost, comparison } of report.sections.flatMap(({ findings }) => findings)) {
      const isFixShown = isVerbose || severity !== 'notable' || report.fix !== undefined
      if (!tableCost || !comparison || !isFixShown) continue
      const place = [files.length > 1 && path, line && `line ${line}`].filter(Boolean).join(', ')
      items.push({
        text: [`[${nameOf(id)}]${place && ` (${place})`} ${tableCost}`],
        links: [{ label: 'Open the table', scenario: comparison }],
      })
    }
  }
  return items.length > 0 ? `\n${blocksToText(titledList('What the fixes cost', items), urlsAt(pageUrl))}` : ''
}

export function toMarkdown(files: readonly CheckedFile[], { isVerbose, pageUrl }: FormatOptions): string {
  return blocksToMarkdown(writeFiles(files, isVerbose), inlineTargets(urlsAt(pageUrl)))
}

/** Returns the blocks of all files. With several files, each title starts with the path of its file. */
function writeFiles(files: readonly CheckedFile[], isVerbose: boolean): Block[] {
  if (files.length === 1) return writeFile(files[0].report, isVerbose)
  return files.flatMap(({ path, report }) => {
    const blocks = report.sections.length > 0 ? writeFile(report, isVerbose) : writeUncheckedFile(report)
    return blocks.map((block) => withPathInTitle(block, path))
  })
}

function writeUncheckedFile({ failures }: Report): Block[] {
  return [heading(1, 'Not checked'), { kind: 'list', items: failures.map(plainItem) }]
}

function withPathInTitle(block: Block, path: string): Block {
  if (block.kind !== 'heading' || block.level !== 1) return block
  return { ...block, text: [`${path}: `, ...block.text] }
}

function writeFile(report: Report, isVerbose: boolean): Block[] {
  const { sections, review, caveats = [], failures } = report
  const blocks: Block[] = []
  for (const section of sections) {
    blocks.push(...writeSectionResults(section, report, isVerbose))
    if (isVerbose) blocks.push(...writeSectionDetails(section))
  }
  blocks.push(...writeAllFixes(report, isVerbose))
  if (review) blocks.push(...titledList('Review', [{ text: [review.says], links: linksTo(review.system) }]))
  blocks.push(...titledList('Unknown release', caveats.map(plainItem)))
  blocks.push(...titledList('Notes on the file', listNotes(report, isVerbose)))
  blocks.push(...titledList('Not checked', failures.map(plainItem)))
  blocks.push(...writeHowFileWasRead(report, isVerbose))
  return blocks
}

/** Returns the diff of all fixes, and what the check of the changed file has found. */
function writeAllFixes(report: Report, isVerbose: boolean): Block[] {
  const { fix } = report
  if (!fix) return []
  if (isDiffAlreadyShown(report, isVerbose)) return [paragraph(fix.says)]
  return [heading(2, 'All fixes'), diffBlock(fix.diff), paragraph(fix.says)]
}

/** Returns whether the diff of all fixes would only repeat that of a single finding. */
function isDiffAlreadyShown(report: Report, isVerbose: boolean): boolean {
  if (report.sections.length !== 1 || hasSeveralFixes(report)) return false
  // A notable finding has its diff only in a verbose report.
  const findingWithFix = report.sections[0].findings.find(({ fix }) => fix)
  return isVerbose || findingWithFix?.severity !== 'notable'
}

function listNotes(report: Report, isVerbose: boolean): ListItem[] {
  const notes = groupNotes(report.notes, isVerbose).map(({ line, says }) => plainItem(`Line ${line}: ${says}`))
  if (isVerbose || notes.length <= MAX_FIRST_NOTES) return notes
  const hiddenCount = notes.length - MAX_FIRST_NOTES
  return [
    ...notes.slice(0, MAX_FIRST_NOTES),
    plainItem(`Add --verbose to see ${formatCount(hiddenCount, 'more note')}.`),
  ]
}

/** Returns the line "Read as: …", and below it the evidence for each guess, or for everything in a verbose report. */
function writeHowFileWasRead(report: Report, isVerbose: boolean): Block[] {
  const linesOfAllSections = report.sections.flatMap(({ section }) => listContextLines(report, section))
  if (linesOfAllSections.length === 0) return []
  const linesByLabel = groupBy(linesOfAllSections, ({ label }) => label)

  // These are sets, so that what the sections share is said once.
  const shortValues = new Set<string>()
  const caveats = new Set<string>()
  const explanations = new Set<string>()
  for (const { label, value, evidence, short, caveat, isGuess } of [...linesByLabel.values()].flat()) {
    if (short !== undefined) shortValues.add(short)
    if (caveat !== undefined) caveats.add(caveat)
    if (isVerbose || isGuess) explanations.add(`${label}: ${value}. ${evidence}`)
  }
  const summary = [`Read as: ${[...shortValues].join(', ')}.`, ...caveats].join(' ')
  return [closingParagraph(summary), ...optionalList([...explanations].map(plainItem))]
}
