// A report as a document, in text and in Markdown.

import { groupBy } from '../../../base/core/groupBy.ts'
import { capitalize, formatCount } from '../../../base/core/text/grammar.ts'
import { code, joinWithAnd, type RichText, strong } from '../../../base/core/text/richText.ts'
import { type Block, heading, type ListItem, paragraph, plainTable } from '../../export/document/blocks.ts'
import { blocksToMarkdown, inlineTargets } from '../../export/document/markdown.ts'
import { blocksToText } from '../../export/document/text.ts'
import { formatLimit } from '../bars/parts.ts'
import { ABOUT_GUESSES } from '../certainty.ts'
import { CORRECTED, type FindingSeverity, type Fix, isAtLeast } from '../check.ts'
import { contextLinesOf } from '../contextLines.ts'
import { writtenChangeOf } from '../input/diff.ts'
import { isGuessed } from '../input/types.ts'
import { nameOf } from '../names.ts'
import { groupNotes, MAX_FIRST_NOTES } from '../noteGroups.ts'
import {
  type Bar,
  hasSeveralFixes,
  type Report,
  type ReportedFinding,
  type SectionReport,
  type SettingLine,
} from '../report.ts'
import { describeUnchecked } from '../settingLines.ts'
import { type CheckedFile, type FormatOptions, linksTo, urlsAt } from './format.ts'

const verification: { readonly [by in Fix['verifiedBy']]: string } = {
  run: 'Fix, verified by a run:',
  verdict: 'Fix, verified against the validation rules:',
}

const closing = (text: string): Block => ({ kind: 'paragraph', text: [text], isClosing: true })
const diffBlock = (diff: string): Block => ({ kind: 'code', syntax: 'diff', lines: diff.split('\n') })
const plainItem = (text: string): ListItem => ({ text: [text] })
const labelOf = (severity: FindingSeverity, line?: number): string =>
  `${capitalize(severity)}${line ? `, line ${line}` : ''}:`

function titledList(title: string, items: readonly ListItem[]): Block[] {
  return items.length === 0 ? [] : [heading(2, title), { kind: 'list', items }]
}

function findingBlocks(finding: ReportedFinding, isVerbose: boolean): Block[] {
  const { id, severity, line, title, sentence, fix, diff, withFix, scenario, noRun, noFix, rule, source } = finding
  const blocks: Block[] = [heading(2, `${labelOf(severity, line)} ${title} [${nameOf(id)}]`), paragraph(...sentence)]
  if (fix && diff) blocks.push(paragraph(verification[fix.verifiedBy]), diffBlock(diff))
  if (withFix) blocks.push(paragraph(...withFix))
  if (noFix) blocks.push(paragraph(noFix))
  const items = isVerbose ? [`Rule: ${rule}`, `Source: ${source}`].map(plainItem) : []
  const isFixAlone = fix && scenario?.variants[0].name === CORRECTED
  if (scenario)
    items.push({ text: [`${isFixAlone ? 'Run with the fix' : 'Run'}: ${scenario.title}.`], links: linksTo(scenario) })
  else if (noRun && isVerbose) items.push(plainItem(noRun))
  return items.length > 0 ? [...blocks, { kind: 'list', items }] : blocks
}

function barItems({ label, key, ms, origin, conflict, inside }: Bar, depth: number): ListItem[] {
  const text = [
    `${label}: ${ms === undefined ? 'no limit' : formatLimit(ms)}`,
    ...(key ? [' (', code(key), origin === 'file' ? ')' : `, ${origin})`] : []),
    ...(conflict ? ['. ', strong('Conflict:'), ` ${conflict}`] : []),
  ]
  return [{ text, depth }, ...inside.flatMap((bar) => barItems(bar, depth + 1))]
}

function settingsTable(settings: readonly SettingLine[]): Block[] {
  if (settings.length === 0) return []
  const rows = settings.map(({ line = '', key, given = '', used = '', from = '', status, says }) => [
    String(line),
    ...[key, given, used].map(code),
    from,
    `${capitalize(status)}${says ? `. ${says}` : ''}`,
  ])
  const header = ['Line', 'Setting', 'Given', 'Used', 'From', 'Status']
  return [heading(2, 'What Kafka uses'), plainTable([header, ...rows].map((row) => row.map((cell) => [cell])))]
}

/** The fix with its result and its trade-offs. Without it, "All fixes" would have a change that nothing explains. */
function shortFix({ fix, withFix }: ReportedFinding, section: SectionReport['section']): RichText {
  if (!fix || fix.changes.length === 0) return []
  const removed = fix.changes.flatMap(({ key, value }) => (value === undefined ? [[code(key)]] : []))
  const written = fix.changes.map((change) => writtenChangeOf(section, change))
  const set = written.flatMap(({ key, value }) => (value === undefined ? [] : [[code(`${key}=${value}`)]]))
  const removal = removed.length > 0 ? ['remove ', ...joinWithAnd(removed), set.length > 0 ? ', and set ' : ''] : []
  return [
    ' Fix: ',
    ...removal,
    ...joinWithAnd(set),
    '.',
    fix.action ? ` ${fix.action}` : '',
    ...(withFix ? [' ', ...withFix] : []),
  ]
}

/** The findings and the upgrade. Without `isVerbose`, a notable finding takes 1 line. */
function resultBlocks(report: SectionReport, { to, sections }: Report, isVerbose: boolean): Block[] {
  const { section, headline, verdict, findings, upgrade } = report
  const changes = upgrade
    .filter(({ severity }) => isVerbose || severity !== 'fine')
    .map(({ severity, line, sentence, scenario }) => ({
      text: severity === 'fine' ? sentence : [strong(labelOf(severity, line)), ' ', ...sentence],
      links: linksTo(scenario),
    }))
  const noChange =
    upgrade.length > 0
      ? `${capitalize(formatCount(upgrade.length, 'change needs', 'changes need'))} no action.`
      : 'Nothing that is checked changes for this configuration.'
  const inFull = findings.filter(({ severity }) => isAtLeast(severity, isVerbose ? 'notable' : 'risky'))
  const inShort = findings
    .filter((finding) => finding.severity === 'notable' && !inFull.includes(finding))
    .map((finding) => ({
      text: [
        strong(labelOf(finding.severity, finding.line)),
        ' ',
        ...finding.sentence,
        ...shortFix(finding, section),
        ` [${nameOf(finding.id)}]`,
      ],
    }))
  const assumesFix =
    verdict.rejections.length > 0 &&
    findings.some(({ severity, scenario }) => scenario && severity !== 'broken' && (isVerbose || severity !== 'fine'))
  const isOneOfSeveral = sections.some((other) => other !== report && other.section.component === section.component)
  const ownLine = section.entries.find(({ line }) =>
    sections.every((other) => other === report || other.section.entries.every((entry) => entry.line !== line)),
  )?.line
  const where = isOneOfSeveral && ownLine ? `, line ${ownLine}` : ''
  const unchecked = !isVerbose && describeUnchecked(report)
  const copies = section.copies.length > 0 ? ` (${section.copies.length + 1} with the same result)` : ''
  return [
    heading(1, `${sections.length > 1 ? `${section.title}${where}: ` : ''}${headline}${copies}`),
    ...(section === sections.find((each) => isGuessed(each.section))?.section
      ? [paragraph(`${ABOUT_GUESSES} add --component ${section.component}.`)]
      : []),
    ...(assumesFix ? [paragraph('The runs and the other checks assume that the rejected settings are fixed.')] : []),
    ...inFull.flatMap((finding) => findingBlocks(finding, isVerbose)),
    ...(inFull.length > 0
      ? titledList('Also', inShort)
      : inShort.length > 0
        ? [{ kind: 'list', items: inShort } as const]
        : []),
    ...(unchecked ? [inFull.length > 0 ? closing(unchecked) : paragraph(unchecked)] : []),
    ...(to ? titledList(`Upgrade to Kafka ${to}`, changes.length > 0 ? changes : [plainItem(noChange)]) : []),
  ]
}

function detailBlocks({ verdict, findings, bars, settings }: SectionReport): Block[] {
  const errors = verdict.rejections.map(({ exception, involved: [key], says, saysOfValue }, index) => {
    const subject = key && saysOfValue === undefined ? ` for ${key}` : ''
    return `${index === 0 ? 'First error' : 'Also'}: ${exception.join(', caused by ')}${subject}. ${says}`
  })
  const timeouts = bars.flatMap((group) => [
    { text: [strong(`${group.title}:`), ` ${group.worstCase}`] },
    ...group.bars.flatMap((bar) => barItems(bar, 1)),
  ])
  const fine = findings.flatMap(({ severity, title, sentence }) =>
    severity === 'fine' ? { text: [strong(`${title}:`), ' ', ...sentence] } : [],
  )
  return [
    ...titledList(
      'What Kafka reports',
      [...errors, ...verdict.warns.map(({ says }) => `Warning: ${says}`)].map(plainItem),
    ),
    ...settingsTable(settings),
    ...titledList('Timeouts at a glance', timeouts),
    ...titledList('Checked and fine', fine),
  ]
}

/** It would only repeat the diff of a single finding that is shown in full. */
function fixBlocks(report: Report, isVerbose: boolean): Block[] {
  const { fix, sections } = report
  if (!fix) return []
  const first = sections.flatMap(({ findings }) => findings).find((finding) => finding.fix)
  const repeats = sections.length === 1 && !hasSeveralFixes(report) && (isVerbose || first?.severity !== 'notable')
  return repeats ? [paragraph(fix.says)] : [heading(2, 'All fixes'), diffBlock(fix.diff), paragraph(fix.says)]
}

/** Who reads the file, in one line. Only a guess has its evidence, unless `isVerbose`. What sections share is said once. */
function contextBlocks(report: Report, isVerbose: boolean): Block[] {
  const all = report.sections.flatMap(({ section }) => contextLinesOf(report, section))
  if (all.length === 0) return []
  const lines = [...groupBy(all, ({ label }) => label).values()].flat()
  const values = new Set(lines.flatMap(({ short }) => short ?? []))
  const caveats = new Set(lines.flatMap(({ caveat }) => caveat ?? []))
  const explained = lines
    .filter(({ isGuess }) => isVerbose || isGuess)
    .map(({ label, value, evidence }) => `${label}: ${value}. ${evidence}`)
  const items = [...new Set(explained)].map(plainItem)
  const summary = closing([`Read as: ${[...values].join(', ')}.`, ...caveats].join(' '))
  return items.length > 0 ? [summary, { kind: 'list', items }] : [summary]
}

function fileBlocks(report: Report, isVerbose: boolean): Block[] {
  const notes = groupNotes(report.notes, isVerbose).map(({ line, says }) => plainItem(`Line ${line}: ${says}`))
  const shown = isVerbose ? notes : notes.slice(0, MAX_FIRST_NOTES)
  const more = notes.length - shown.length
  return [
    ...report.sections.flatMap((section) => [
      ...resultBlocks(section, report, isVerbose),
      ...(isVerbose ? detailBlocks(section) : []),
    ]),
    ...fixBlocks(report, isVerbose),
    ...titledList(
      'Review',
      report.review ? [{ text: [report.review.says], links: linksTo(report.review.system) }] : [],
    ),
    ...titledList('Unknown release', (report.caveats ?? []).map(plainItem)),
    ...titledList(
      'Notes on the file',
      more > 0 ? [...shown, plainItem(`${formatCount(more, 'more note')} with --verbose.`)] : shown,
    ),
    ...titledList('Not checked', report.failures.map(plainItem)),
    ...contextBlocks(report, isVerbose),
  ]
}

/** With several files, each title starts with the name of its file. */
const outlineOf = (files: readonly CheckedFile[], { isVerbose }: FormatOptions): readonly Block[] =>
  files.flatMap(({ path, report }) => {
    const blocks = fileBlocks(report, isVerbose)
    if (files.length === 1) return blocks
    const unchecked: Block[] = [heading(1, 'Not checked'), { kind: 'list', items: report.failures.map(plainItem) }]
    const titled = report.sections.length > 0 ? blocks : unchecked
    return titled.map((block) =>
      block.kind === 'heading' && block.level === 1 ? { ...block, text: [`${path}: `, ...block.text] } : block,
    )
  })

export const toText = (files: readonly CheckedFile[], options: FormatOptions): string =>
  blocksToText(outlineOf(files, options), urlsAt(options.pageUrl))

export const toMarkdown = (files: readonly CheckedFile[], options: FormatOptions): string =>
  blocksToMarkdown(outlineOf(files, options), inlineTargets(urlsAt(options.pageUrl)))
