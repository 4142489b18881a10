// The review card as GitHub Flavored Markdown. A curve is a Mermaid chart, and a map is a table.

import {
  type Block,
  cardFooter,
  heading,
  type ListItem,
  mermaidChart,
  paragraph,
  plainTable,
} from '../export/document/blocks.ts'
import { blocksToMarkdown, inlineTargets } from '../export/document/markdown.ts'
import { formatRequirement } from '../trials/requirement.ts'
import { formatPosition, nameOfAxis, valueAt } from './axis.ts'
import { type CardOptions, cardOf } from './card.ts'
import { LINE_VALUES } from './findRanges.ts'
import { gridOf, thinned } from './grid.ts'
import { type PointVerdict, pointVerdictOf } from './points.ts'
import type { SweepQuestion } from './question.ts'
import { scenarioOfSweep } from './report.ts'
import type { Remark } from './runs.ts'
import { ticketBlocksOf } from './sides/answer/ticket.ts'
import type { Sweep, SweptMap, VariantSweep } from './sweep.ts'
import { verdictTexts } from './table.ts'

const symbols: { readonly [verdict in PointVerdict]: string } = {
  holds: '✓',
  sometimes: '?',
  fails: '✗',
  rejected: '–',
  'not tested': '○',
}

/** Mermaid reads `<` as the start of a tag. */
const operatorWords: { readonly [operator: string]: string } = {
  '<': 'below',
  '<=': 'at most',
  '>': 'above',
  '>=': 'at least',
}

export function sweepToMarkdown(sweep: Sweep, { urlOf, date }: CardOptions): string {
  const { question, variants } = sweep
  const footer = cardFooter('Open this sweep', scenarioOfSweep(sweep), date)
  if (question.sides) return blocksToMarkdown([...ticketBlocksOf(sweep), footer], inlineTargets(urlOf))
  const { title, headline, summary, sections } = cardOf(sweep)
  const itemOf = ({ text, links = [] }: Remark): ListItem => ({ text: [text], links })
  const charts = variants.flatMap((variant) => {
    const parts = buildCharts(question, variant)
    return parts.length > 0 ? [heading(3, variants.length > 1 ? `Chart: ${variant.name}` : 'Chart'), ...parts] : []
  })
  const blocks = [
    heading(2, headline),
    paragraph(summary),
    paragraph(title.trim() && `Scenario: ${title}`),
    ...sections.flatMap((section): Block[] => [
      heading(3, section.heading),
      { kind: 'list', items: section.items.map(itemOf) },
    ]),
    ...charts,
    footer,
  ]
  return blocksToMarkdown(blocks, inlineTargets(urlOf))
}

/** Returns the map of a sweep of two inputs, or else a curve for each requirement. */
function buildCharts(question: SweepQuestion, variant: VariantSweep): Block[] {
  if (variant.map) return mapTable(question, variant.map)
  return variant.hasInput ? curves(question, variant) : []
}

/** The bars are the worst runs, and the line is the limit. No text in it is the user's. */
function curves({ axes: [axis], requirements }: SweepQuestion, { values, safe }: VariantSweep): Block[] {
  const grid = gridOf(axis, LINE_VALUES)
  return requirements.flatMap((requirement, n) => {
    const measured = values.filter(({ tallies }) => tallies[n]?.worst.reading)
    const regular = thinned(measured.filter(({ at }) => grid.includes(at)))
    const shown = measured.filter(
      (value) => regular.includes(value) || safe.some(({ from, to }) => [from, to].includes(value.at)),
    )
    if (shown.length === 0) return []
    const limits = requirement.limit < Infinity ? [requirement.limit] : []
    const lines = [
      `title "${formatRequirement(requirement).replace(/[<>]=?/, (operator) => operatorWords[operator])}"`,
      `x-axis "${nameOfAxis(axis)}" [${shown.map(({ at }) => `"${valueAt(axis, at)}"`).join(', ')}]`,
      `y-axis "Worst run${requirement.measure.unit === 'ms' ? ', ms' : ''}" 0 --> ${Math.max(1, ...limits, ...shown.map(({ tallies }) => tallies[n].most))}`,
      `bar [${shown.map(({ tallies }) => tallies[n].worst.reading?.value).join(', ')}]`,
      ...limits.map((limit) => `line [${shown.map(() => limit).join(', ')}]`),
    ]
    return mermaidChart(lines)
  })
}

function mapTable({ axes: [x, y] }: SweepQuestion, { columns, rows, cells }: SweptMap): Block[] {
  const shownRows = thinned([...rows.keys()].filter((row) => cells[row][0])).reverse()
  const shownColumns = thinned([...columns.keys()].filter((column) => cells[0][column]))
  const table = [
    [y.input.label, ...shownColumns.map((column) => formatPosition(x, columns[column]))],
    ...shownRows.map((row) => [
      formatPosition(y, rows[row]),
      ...shownColumns.map((column) => symbols[pointVerdictOf(cells[row][column] ?? { tallies: [], rejection: '' })]),
    ]),
  ]
  const legend = Object.entries(symbols).map(
    ([verdict, symbol]) => `${symbol} ${verdictTexts[verdict as PointVerdict]}`,
  )
  return [
    paragraph(`Columns: ${x.input.label}. ${legend.join(', ')}.`),
    plainTable(table.map((row) => row.map((cell) => [cell]))),
  ]
}
