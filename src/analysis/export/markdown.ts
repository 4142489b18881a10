// Writes the result of a run as a Markdown card, for a pull request or a document.

import { joinRichText, type RichText, toPlainText } from '../../base/core/text/richText.ts'
import type { Advice } from '../results/analysis.ts'
import { changePrefix } from '../results/headline/earlierFigure.ts'
import { headTitleOf, shownReleaseOf } from '../results/headline/heads.ts'
import { chooseMainMeasure } from '../results/mainMeasure.ts'
import { isCaveat, isMethod, textsOf } from '../results/notes/note.ts'
import { rowNameOf } from '../results/outcomes/outcomeTable.ts'
import { listTableVariants, outcomeTextOf } from '../results/outcomes/outcomeText.ts'
import { isStopped } from '../results/run.ts'
import { cellOf, tableOf } from '../results/table.ts'
import { waitSentenceOf, waitSummaryOf } from '../results/waits/waitSummary.ts'
import { type Block, cardFooter, heading, type ListItem, paragraph, plainTable } from './document/blocks.ts'
import { blocksToMarkdown, inlineTargets } from './document/markdown.ts'
import type { Snapshot } from './snapshot.ts'
import { differenceRowsOf, type Summary, summaryOf } from './summary.ts'

/** GitHub Flavored Markdown. Titles and names are shown as they were typed. */
export function toMarkdownCard(snapshot: Snapshot): string {
  const { url, date } = snapshot
  const summary = summaryOf(snapshot)
  const table = outcomeTextOf(snapshot, snapshot.compared)
  const blocks = [
    heading(2, summary.headline),
    paragraph(summary.answer),
    paragraph(describeChanges(summary)),
    paragraph(`${table.caption}:`),
    plainTable([...table.rows.map((row) => row.map((text) => [text])), ...listVariantRows(snapshot)]),
    paragraph(table.sentences.join(' ')),
    paragraph(describeWaits(snapshot, summary.names)),
    paragraph(
      ...joinRichText(
        summary.notes.filter(isCaveat).map(({ text }) => text),
        ' ',
      ),
    ),
    ...summary.names.flatMap((name, variant) =>
      whatToSet(snapshot.analysis?.advice?.[variant] ?? [], summary.names.length > 1 ? name : undefined),
    ),
    paragraph(summary.title.trim() && `Scenario: ${summary.title}`),
    paragraph(summary.setup.join(' ')),
    ...(summary.differences.length > 0 ? [plainTable(differenceRowsOf(summary))] : []),
    paragraph(textsOf(summary.notes.filter(isMethod)).join(' ')),
    cardFooter('Open this run', snapshot.scenario, date),
  ]
  return blocksToMarkdown(
    blocks,
    inlineTargets(() => url),
  )
}

const describeChanges = ({ changes }: Summary): string =>
  changes.length > 0 ? `Changed: ${changes.map(({ label, was, is }) => `${label} ${was} → ${is}`).join(' · ')}` : ''

/** Returns the rows below the outcomes: the release, what the edits have done to the drawn run, and the causes. Empty rows are left out. */
function listVariantRows(run: Snapshot): RichText[][] {
  const variants = listTableVariants(run, run.compared)
  const id = chooseMainMeasure(run)
  const { rows } = tableOf(run)
  const needsReleases = variants.some((variant) => headTitleOf(run, variant).release)

  function describeEdit(variant: number): RichText {
    const earlier = changePrefix(run.was, run, variant, id)
    return earlier ? [earlier + cellOf(run, variant, id).value] : []
  }
  const writers: [name: string, write: (variant: number) => RichText][] = [
    ['Release', (variant) => (needsReleases ? [shownReleaseOf(run.scenario, variant)] : [])],
    [`${rowNameOf(run, id)}, before and after the changes`, describeEdit],
    ['Decided by', (variant) => joinRichText(rows[variant].causeSentences, ' ')],
    ['Notes', (variant) => joinRichText(rows[variant].notes, ' ')],
  ]
  return writers
    .map(([name, write]) => ({ name, cells: variants.map(write) }))
    .filter(({ cells }) => cells.some((cell) => cell.length > 0))
    .map(({ name, cells }) => [[name], ...cells.map((cell) => (cell.length > 0 ? cell : ['–']))])
}

/** The parts of each variant's wait in the headline's measure. Empty if nothing waits. */
function describeWaits(run: Snapshot, names: readonly string[]): string {
  const sentences = names.flatMap((name, variant) => {
    const wait = isStopped(run, variant) ? undefined : waitSummaryOf(run, variant, chooseMainMeasure(run))
    return wait ? `${names.length > 1 ? `${name}: ` : ''}${toPlainText(waitSentenceOf(wait))}` : []
  })
  return sentences.join(' ')
}

function adviceItem({ applied, result, note, costs }: Advice): ListItem {
  const changes = applied.flatMap(({ heading, lines, syntax }): Block[] =>
    lines.length > 0 ? [paragraph(heading), { kind: 'code', syntax, lines }] : [paragraph(heading)],
  )
  const effects = [`${result}.`, note ?? [], costs.map(({ text }) => `Drawback: ${text}`)].flat()
  return {
    text: [applied[0].heading],
    blocks: [...changes.slice(1), { kind: 'list', items: effects.map((text) => ({ text: [text] })) }],
  }
}

/** The blocks for the advice of one variant. */
const whatToSet = (advice: readonly Advice[], name: string | undefined): Block[] =>
  advice.length > 0
    ? [
        heading(3, name ? `What to set: ${name}` : 'What to set'),
        { kind: 'list', isNumbered: true, items: advice.map(adviceItem) },
      ]
    : []
