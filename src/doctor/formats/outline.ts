// A report as a list of blocks. Text and Markdown differ only in how they write each kind of block.

import { capitalize } from '../../core/text/grammar.ts'
import { code, type RichTextParts, strong } from '../../core/text/richText.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { formatLimit } from '../bars/parts.ts'
import type { Fix, Severity } from '../check.ts'
import type { Bar, Report, ReportedFinding, SectionReport, SettingLine } from '../report.ts'

export type Item = { readonly text: RichTextParts; readonly depth?: number; readonly scenario?: Scenario | undefined }

export type Block =
  | { readonly kind: 'title' | 'heading' | 'diff'; readonly text: string }
  | { readonly kind: 'paragraph'; readonly text: RichTextParts }
  | { readonly kind: 'list'; readonly items: readonly Item[] }
  | { readonly kind: 'table'; readonly rows: readonly (readonly RichTextParts[])[] }

const verification: { readonly [by in Fix['verifiedBy']]: string } = {
  run: 'Fix, verified by a run:',
  verdict: 'Fix, verified against Kafka’s validation:',
}

const paragraph = (...text: RichTextParts): Block => ({ kind: 'paragraph', text })
const plainItem = (text: string): Item => ({ text: [text] })
const labelOf = (severity: Severity, line?: number): string => `${capitalize(severity)}${line ? `, line ${line}` : ''}:`

function titledList(title: string, items: readonly Item[]): Block[] {
  const heading: Block = { kind: 'heading', text: title }
  return items.length === 0 ? [] : [heading, { kind: 'list', items }]
}

function findingBlocks(finding: ReportedFinding): Block[] {
  const { severity, line, title, sentence, fix, diff, withFix, scenario, noRun, noFix, rule, source } = finding
  const blocks: Block[] = [{ kind: 'heading', text: `${labelOf(severity, line)} ${title}` }, paragraph(...sentence)]
  if (fix && diff) blocks.push(paragraph(verification[fix.verifiedBy]), { kind: 'diff', text: diff })
  if (withFix) blocks.push(paragraph(...withFix))
  if (noFix) blocks.push(paragraph(noFix))
  const items = [`Rule: ${rule}`, `Source: ${source}`].map(plainItem)
  const isFixAlone = severity === 'broken' && fix && scenario?.variants.length === 1
  if (scenario) items.push({ text: [`${isFixAlone ? 'Run with the fix' : 'Run'}: ${scenario.title}.`], scenario })
  else if (noRun) items.push(plainItem(noRun))
  return [...blocks, { kind: 'list', items }]
}

function barItems({ label, key, ms, origin, conflict, inside }: Bar, depth: number): Item[] {
  const text = [
    `${label}: ${ms === undefined ? 'no limit' : formatLimit(ms)}`,
    ...(key ? [' (', code(key), origin === 'file' ? ')' : `, ${origin})`] : []),
    ...(conflict ? ['. ', strong('Conflict:'), ` ${conflict}`] : []),
  ]
  return [{ text, depth }, ...inside.flatMap((bar) => barItems(bar, depth + 1))]
}

function settingsTable(settings: readonly SettingLine[]): Block[] {
  if (settings.length === 0) return []
  const rows = settings.map(({ line = '', key, given = '', used = '', status, says }) => [
    String(line),
    ...[key, given, used].map(code),
    `${capitalize(status)}${says ? `. ${says}` : ''}`,
  ])
  const header = ['Line', 'Setting', 'Given', 'Used', 'Status']
  return [
    { kind: 'heading', text: 'What Kafka uses' },
    { kind: 'table', rows: [header, ...rows].map((row) => row.map((cell) => [cell])) },
  ]
}

function sectionBlocks(report: SectionReport, { to, sections }: Report): Block[] {
  const { section, headline, verdict, findings, upgrade, bars, settings } = report
  const errors = verdict.rejections.map(({ exception, involved: [key], says }, index) => {
    const subject = key && !says.includes(key) ? ` for ${key}` : ''
    return `${index === 0 ? 'First error' : 'Also'}: ${exception.join(', caused by ')}${subject}. ${says}`
  })
  const changes = upgrade.map(({ severity, line, sentence, scenario }) => ({
    text: severity === 'fine' ? sentence : [strong(labelOf(severity, line)), ' ', ...sentence],
    scenario,
  }))
  const noChange = to ? [plainItem('Nothing that is checked changes for this configuration.')] : []
  const timeouts = bars.flatMap((group) => [
    { text: [strong(`${group.title}:`), ` ${group.worstCase}`] },
    ...group.bars.flatMap((bar) => barItems(bar, 1)),
  ])
  const fine = findings.flatMap(({ severity, title, sentence }) =>
    severity === 'fine' ? { text: [strong(`${title}:`), ' ', ...sentence] } : [],
  )
  return [
    { kind: 'title', text: sections.length > 1 ? `${section.title}: ${headline}` : headline },
    ...(errors.length > 0
      ? [paragraph('The runs and the other checks assume that the rejected settings are fixed.')]
      : []),
    ...findings.filter(({ severity }) => severity !== 'fine').flatMap(findingBlocks),
    ...titledList(`Upgrade to Kafka ${to}`, changes.length > 0 ? changes : noChange),
    ...titledList(
      'What Kafka reports',
      [...errors, ...verdict.warns.map(({ says }) => `Warning: ${says}`)].map(plainItem),
    ),
    ...settingsTable(settings),
    ...titledList('Timeouts at a glance', timeouts),
    ...titledList('Checked and fine', fine),
  ]
}

export function outlineOf(report: Report): readonly Block[] {
  const notes = report.notes.map(({ line, says }) => plainItem(`Line ${line}: ${says}`))
  return [
    ...report.sections.flatMap((section) => sectionBlocks(section, report)),
    ...titledList('Notes on the file', notes),
    ...titledList('Not checked', report.failures.map(plainItem)),
  ]
}
