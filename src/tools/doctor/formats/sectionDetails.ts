// Writes what only a verbose report has about one client or broker, as the blocks of a document: the errors and warnings of
// Kafka's own validation, the value that it uses for each setting, the timeouts, and the checks that found nothing.

import { type Block, heading, type ListItem, plainTable } from '../../../analysis/export/document/blocks.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { code, strong, type TextPiece } from '../../../base/core/text/richText.ts'
import type { Verdict } from '../../../base/kafka/verdicts/types.ts'
import { formatLimit } from '../bars/parts.ts'
import type { Bar, BarGroup, SectionReport, SettingLine } from '../report.ts'
import { plainItem, titledList } from './commonBlocks.ts'

export function writeSectionDetails({ verdict, findings, bars, settings }: SectionReport): Block[] {
  const passedChecks = findings
    .filter(({ severity }) => severity === 'fine')
    .map(({ title, sentence }) => ({ text: [strong(`${title}:`), ' ', ...sentence] }))
  return [
    ...titledList('What Kafka reports', listErrorsAndWarnings(verdict).map(plainItem)),
    ...writeSettingsTable(settings),
    ...titledList('Timeouts at a glance', bars.flatMap(listTimeoutGroup)),
    ...titledList('Checked and fine', passedChecks),
  ]
}

/**
 * Returns a line for each error and warning of Kafka's validation. Kafka stops at the first error, so the later ones
 * get another label.
 */
function listErrorsAndWarnings({ rejections, warns }: Verdict): string[] {
  const errors = rejections.map(({ exception, involved: [key], says, saysOfValue }, index) => {
    const label = index === 0 ? 'First error' : 'Also'
    const exceptions = exception.join(', caused by ')
    // An error with `saysOfValue` has a second sentence that leaves the setting out, so its `says` names the setting
    // already.
    const needsKey = key && saysOfValue === undefined
    return needsKey ? `${label}: ${exceptions} for ${key}. ${says}` : `${label}: ${exceptions}. ${says}`
  })
  const warnings = warns.map(({ says }) => `Warning: ${says}`)
  return [...errors, ...warnings]
}

function writeSettingsTable(settings: readonly SettingLine[]): Block[] {
  if (settings.length === 0) return []
  const header = ['Line', 'Setting', 'Given', 'Used', 'From', 'Status']
  const rows = [header, ...settings.map(toTableRow)]
  // A cell is a rich text, which here has a single piece.
  const cells = rows.map((row) => row.map((piece) => [piece]))
  return [heading(2, 'What Kafka uses'), plainTable(cells)]
}

function toTableRow({ line, key, given = '', used = '', from = '', status, says }: SettingLine): TextPiece[] {
  const statusText = says ? `${capitalize(status)}. ${says}` : capitalize(status)
  return [String(line ?? ''), code(key), code(given), code(used), from, statusText]
}

/** Returns the worst case of one call or timer, followed by its timeouts. */
function listTimeoutGroup({ title, worstCase, bars }: BarGroup): ListItem[] {
  const titleItem = { text: [strong(`${title}:`), ` ${worstCase}`] }
  return [titleItem, ...bars.flatMap((bar) => listTimeout(bar, 1))]
}

/** Returns an item such as "Request: 30 s (`request.timeout.ms`, default)", followed by the timeouts that it limits. */
function listTimeout({ label, key, ms, origin, conflict, inside }: Bar, depth: number): ListItem[] {
  const length = ms === undefined ? 'no limit' : formatLimit(ms)
  const text: TextPiece[] = [`${label}: ${length}`]
  if (key) text.push(' (', code(key), origin === 'file' ? ')' : `, ${origin})`)
  if (conflict) text.push('. ', strong('Conflict:'), ` ${conflict}`)
  return [{ text, depth }, ...inside.flatMap((inner) => listTimeout(inner, depth + 1))]
}
