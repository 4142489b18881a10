// Writes the result of a run as a Markdown card, for a pull request or a document.

import { markdownLine, markdownLink, markdownTable } from '../../base/core/text/markdown.ts'
import { code, joinRichText, type RichText, toPlainText } from '../../base/core/text/richText.ts'
import type { Advice } from '../results/analysis.ts'
import { changePrefix } from '../results/headline/earlierFigure.ts'
import { headTitleOf, shownReleaseOf } from '../results/headline/heads.ts'
import { measureOf } from '../results/measures.ts'
import { isCaveat, isMethod, textsOf } from '../results/notes/note.ts'
import { isStopped } from '../results/run.ts'
import { tableOf } from '../results/table.ts'
import { waitSentenceOf, waitSummaryOf } from '../results/waits/waitSummary.ts'
import type { Snapshot } from './snapshot.ts'
import { differenceRowsOf, type Summary, summaryOf } from './summary.ts'
import { version } from './version.ts'

/** GitHub Flavored Markdown. Titles and names are shown as they were typed. */
export function toMarkdownCard(snapshot: Snapshot): string {
  const { url, date } = snapshot
  const summary = summaryOf(snapshot)
  const blocks = [
    `### ${line([summary.headline])}`,
    line([summary.answer]),
    line([describeChanges(summary)]),
    table(resultRowsOf(snapshot, summary)),
    line([describeWaits(snapshot, summary.names)]),
    line(
      joinRichText(
        summary.notes.filter(isCaveat).map(({ text }) => text),
        ' ',
      ),
    ),
    ...summary.names.flatMap((name, variant) =>
      whatToSet(snapshot.analysis?.advice?.[variant] ?? [], summary.names.length > 1 ? name : undefined),
    ),
    summary.title.trim() && line([`Scenario: ${summary.title}`]),
    line([summary.setup.join(' ')]),
    summary.differences.length > 0 && table(differenceRowsOf(summary)),
    line([textsOf(summary.notes.filter(isMethod)).join(' ')]),
    cardFooter('Open this run', url, date),
  ]
  return `${blocks.filter(Boolean).join('\n\n')}\n`
}

const describeChanges = ({ changes }: Summary): string =>
  changes.length > 0 ? `Changed: ${changes.map(({ label, was, is }) => `${label} ${was} → ${is}`).join(' · ')}` : ''

/** The answer's table, with the earlier figures, and with the releases unless the names have them. */
function resultRowsOf(run: Snapshot, { table: [[corner, ...headings], ...rows] }: Summary): Summary['table'] {
  const { columns } = tableOf(run)
  const needsReleases = rows.some((_, variant) => headTitleOf(run, variant).release)
  const releaseCells = (text: string): RichText[] => (needsReleases ? [[text]] : [])
  return [
    [corner, ...releaseCells('Release'), ...headings],
    ...rows.map(([name, ...cells], variant) => [
      name,
      ...releaseCells(shownReleaseOf(run.scenario, variant)),
      ...cells.map((cell, n) => (columns[n] ? [changePrefix(run.was, run, variant, columns[n].id), ...cell] : cell)),
    ]),
  ]
}

/** The parts of each variant's wait in the headline's measure. Empty if nothing waits. */
function describeWaits(run: Snapshot, names: readonly string[]): string {
  const sentences = names.flatMap((name, variant) => {
    const wait = isStopped(run, variant) ? undefined : waitSummaryOf(run, variant, measureOf(run))
    return wait ? `${names.length > 1 ? `${name}: ` : ''}${toPlainText(waitSentenceOf(wait))}` : []
  })
  return sentences.join(' ')
}

/** The blocks for the advice of one variant. */
function whatToSet(advice: readonly Advice[], name: string | undefined): string[] {
  const entries = advice.map(({ applied, result, note, costs }, index) => {
    const lines = [
      ...applied.flatMap(({ heading, lines, syntax }) => [
        line([heading]),
        ...(lines.length > 0 ? [`\`\`\`${syntax}`, ...lines, '```'] : []),
      ]),
      ...[`${result}.`, note ?? [], costs.map(({ text }) => `Cost: ${text}`)].flat().map((text) => `- ${line([text])}`),
    ]
    return `${index + 1}. ${lines.join('\n   ')}`
  })
  return entries.length > 0 ? [`#### ${line([name ? `What to set: ${name}` : 'What to set'])}`, ...entries] : []
}

/** The last line of a card. `url` is undefined if the scenario is too long for a link. */
export function cardFooter(label: string, url: string | undefined, date: string): string {
  const link = url === undefined ? 'The scenario is too long for a link' : markdownLink(label, url)
  return `${link} · Simulated with Timeout Lab ${version} on ${date}`
}

const table = (rows: Summary['table']): string => markdownTable(rows.map((row) => row.map(withoutAutolinks)))

/** Text that is shown as it was typed. */
export const line = (parts: RichText): string => markdownLine(withoutAutolinks(parts)).trim()

/** A word with an address, a mention, an issue number or an emoji code. It has no backslash, because `\|` in code can end a cell. */
const AUTOLINK = /([^\s\\]*(?::\/\/|www\.|@\w|#\d|:[a-z_+]\w*:)[^\s\\]*)/i

/** GitHub links these words even if they are escaped, but not in code. */
const withoutAutolinks = (parts: RichText): RichText =>
  parts.flatMap((part) => {
    const pieces = toPlainText([part]).split(AUTOLINK)
    return pieces.length === 1 ? [part] : pieces.map((piece, i) => (i % 2 === 1 ? code(piece) : piece))
  })
