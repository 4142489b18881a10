// What the document of a review says, and in which order.

import { groupBy } from '../../../base/core/groupBy.ts'
import { capitalize, formatList } from '../../../base/core/text/grammar.ts'
import { code, joinRichText, type RichText, strong, toPlainText } from '../../../base/core/text/richText.ts'
import { labOf, partOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { differencesOf } from '../../export/differences.ts'
import { version } from '../../export/version.ts'
import type { Advice } from '../../results/analysis.ts'
import { ownerOf, realKeyOf } from '../../results/applied.ts'
import { premiseLinksOf } from '../../results/premiseLink.ts'
import { asReview, labReviewOf } from '../rows.ts'
import { comparedValuesOf, drawnTimelineOf } from '../shownRows.ts'
import type { Review, Row, VariantReview } from '../types.ts'
import {
  cellOf,
  comparisonOf,
  describeRequirements,
  describeTests,
  describeUpgrade,
  headlineOf,
  verdictOf,
} from '../words.ts'
import type { Block, Cell, DocumentOptions, Table } from './blocks.ts'

type Level = 2 | 3

const heading = (level: Level, text: string): Block => ({ kind: 'heading', level, text: [text] })
const paragraph = (...text: RichText): Block => ({ kind: 'paragraph', text })
const list = (items: readonly RichText[]): Block[] => (items.length > 0 ? [{ kind: 'list', items }] : [])
const labeled = (label: string, text: RichText): RichText => [strong(`${label}:`), ' ', ...text]
const sentences = (texts: readonly string[]): RichText[] => texts.map((text) => [text])

const section = (level: Level, title: string, blocks: readonly Block[]): Block[] =>
  blocks.length > 0 ? [heading(level, title), ...blocks] : []

/** The review must be complete. */
export function outlineOf(review: Review, { date, notes = [], problems = [] }: DocumentOptions): Block[] {
  const { system, variants } = review
  const upgrade = describeUpgrade(review)
  const hasVariants = variants.length > 1
  const ofVariants = (itemsOf: (variant: VariantReview) => readonly RichText[]): RichText[] =>
    saidOnce(variants.map((variant) => ({ name: variant.name, items: itemsOf(variant) })))
  const facts = labReviewOf(system)
    .factsOf(system)
    .map(({ main, detail }) => `${capitalize(main)} (${detail})`)
  const settings = ofVariants((variant) => changedSettingsOf(variant.system))
  const [assumed, leftOut] = (['assumed', 'leftOut'] as const).map((key) =>
    ofVariants((variant) => sentences(variant[key])),
  )
  return [
    { kind: 'heading', level: 1, text: headlineOf(review) },
    paragraph(describeRequirements(review)),
    ...section(2, 'The review lacks a part of the configuration', list(sentences(problems))),
    ...section(
      2,
      'System',
      list([...(system.title ? [labeled('Name', [system.title])] : []), ...sentences(facts), ...settings]),
    ),
    ...(hasVariants
      ? section(2, 'Comparison', [comparisonTable(review), ...(upgrade ? [paragraph(upgrade)] : [])])
      : []),
    ...variants.flatMap((variant) =>
      hasVariants ? section(2, variant.name, variantBlocks(review, variant, 3)) : variantBlocks(review, variant, 2),
    ),
    ...variants
      .flatMap((variant) => premiseLinksOf(partOf(system.lab, 'model'), variant.system))
      .map(({ label, scenario }): Block => ({ kind: 'link', text: label, scenario })),
    ...section(2, 'Assumed', list(assumed)),
    ...section(2, 'Not simulated', list(leftOut)),
    ...section(2, 'Configuration files', list(sentences(notes))),
    ...section(2, 'Tested', [paragraph(describeTests(review).join(' '))]),
    { kind: 'link', text: 'Open the review', scenario: asReview(system) },
    paragraph(`Simulated with Timeout Lab ${version} on ${date}.`),
  ]
}

/** Each item once. One that only some of the sources have starts with their names. */
function saidOnce(sources: readonly { readonly name: string; readonly items: readonly RichText[] }[]): RichText[] {
  const all = sources.flatMap(({ name, items }) => items.map((item) => ({ name, item })))
  return [...groupBy(all, ({ item }) => toPlainText(item)).values()].map((same) =>
    same.length < sources.length ? labeled(formatList(same.map(({ name }) => name)), same[0].item) : same[0].item,
  )
}

/** A line for each owner. `system` has 1 variant. */
function changedSettingsOf(system: Scenario): RichText[] {
  // The first row is the release.
  const changed = differencesOf({ scenario: system, model: partOf(system.lab, 'model') }).slice(1)
  const byOwner = groupBy(changed, ({ label, isKey }) =>
    isKey ? `Settings of the ${ownerOf(system, label)}` : 'Behavior',
  )
  return [...byOwner].map(([owner, own]) => {
    const items = own.map(({ label, isKey, values: [value] }) => [
      isKey ? code(`${realKeyOf(label)}=${value}`) : `${label} (${value})`,
    ])
    return [`${owner}: `, ...joinRichText(items, ', ')]
  })
}

const notesOf = ({ nearMiss, caveats }: Row): string[] => [
  ...new Set([...(nearMiss ? [nearMiss.text] : []), ...caveats]),
]

/** Notes have numbers, which the rows refer to. So one that many rows share is written once, also for both tables. */
function variantBlocks(review: Review, { rejection, rows, changes }: VariantReview, level: Level): Block[] {
  if (rejection !== undefined) return section(level, 'Kafka does not start', [paragraph(rejection)])
  const changedRows = changes && changes.advice.length > 0 ? changes.rows : []
  const isOfAll = (text: string): boolean => [...rows, ...changedRows].every((row) => notesOf(row).includes(text))
  const notes = [...new Set([...rows, ...changedRows].flatMap(notesOf))].sort(
    (a, b) => Number(isOfAll(a)) - Number(isOfAll(b)),
  )
  const notesToday = new Set(rows.flatMap(notesOf))
  const noteList = (isToday: boolean): Block[] =>
    list(
      notes.flatMap((text, n) =>
        notesToday.has(text) === isToday ? [labeled(isOfAll(text) ? 'All rows' : `Note ${n + 1}`, [text])] : [],
      ),
    )
  const titleOf = (id: string): string => rows.find(({ failure }) => failure.id === id)?.failure.title ?? id
  const unmet = (changes?.unmet ?? []).map(({ failure, text }) => ({ title: titleOf(failure), text }))
  const untested = changedRows.filter(({ status }) => status === 'not tested')
  return [
    ...section(level, 'Today', [tableOf(review, rows, notes)]),
    ...section(level, 'What fails', problemsOf(rows.filter(({ status }) => status === 'fails'))),
    ...section(level, 'What was not tested', problemsOf(rows.filter(({ status }) => status === 'not tested'))),
    ...section(level, 'Near misses and caveats', noteList(true)),
    ...section(level, 'Changes', changes?.advice.flatMap(adviceBlocks) ?? []),
    ...section(level, 'Also recommended, but not tested', list(sentences(changes?.recommended ?? []))),
    ...(changedRows.length > 0
      ? section(level, 'With the changes', [
          tableOf(review, changedRows, notes),
          ...problemsOf(untested),
          ...noteList(false),
        ])
      : []),
    ...section(level, 'What still fails', byRows(unmet)),
  ]
}

const problemsOf = (rows: readonly Row[]): Block[] =>
  byRows(rows.flatMap(({ failure, problems }) => problems.map((text) => ({ title: failure.title, text }))))

/** An item for each row. Rows with the same sentences share one. */
function byRows(all: readonly { readonly title: string; readonly text: string }[]): Block[] {
  const rows = [...groupBy(all, ({ title }) => title)].map(([title, own]) => ({
    title,
    text: [...new Set(own.map(({ text }) => text))].join(' '),
  }))
  return list(
    [...groupBy(rows, ({ text }) => text)].map(([text, same]) =>
      labeled(same.map(({ title }) => title).join('; '), [text]),
    ),
  )
}

const adviceBlocks = ({ applied, result, note, costs }: Advice, n: number): Block[] => [
  paragraph(strong(`Change ${n + 1}. ${result}.`)),
  ...applied.flatMap(({ heading, lines }): Block[] => [
    paragraph(heading),
    ...(lines.length > 0 ? [{ kind: 'properties', lines } as const] : []),
  ]),
  ...list(sentences([...(note ? [note] : []), ...costs.map(({ text }) => `Cost: ${text}`)])),
]

const verdictCell = (row: Row): Cell => ({
  text: [verdictOf(row)],
  tone: row.status === 'holds' ? 'plain' : row.status === 'fails' ? 'failed' : 'near',
})

function tableOf(review: Review, rows: readonly Row[], notes: readonly string[]): Table {
  const { measures } = labOf(review.system)
  const cellsOf = (row: Row): Cell[] => {
    const numbers = notes.flatMap((text, n) =>
      notesOf(row).includes(text) && !rows.every((each) => notesOf(each).includes(text)) ? n + 1 : [],
    )
    return [
      { text: [row.failure.title], note: row.failure.detail, scenario: row.scenario },
      {
        ...verdictCell(row),
        note: numbers.length > 0 ? `note${numbers.length > 1 ? 's' : ''} ${numbers.join(', ')}` : '',
      },
      ...review.columns.map((id) => cellOf(review, row, id)).map((cell) => ({ ...cell, text: [cell.text] })),
      { text: row.decidedBy ?? [] },
    ]
  }
  return {
    kind: 'table',
    header: ['Failure', 'Result', ...review.columns.map((id) => capitalize(measures[id].column)), 'Decided by'],
    rows: rows.map((row) => ({ cells: cellsOf(row), timeline: drawnTimelineOf(row) })),
  }
}

/** A cell has the verdict, and the values that fail or in which the variants differ. */
function comparisonTable(review: Review): Table {
  return {
    kind: 'table',
    header: ['Failure', ...review.variants.map(({ name }) => name)],
    rows: comparisonOf(review).map(({ failure, rows }) => {
      const values = comparedValuesOf(review, rows)
      const cells = rows.map((row, n) =>
        row ? { ...verdictCell(row), note: values[n] } : { text: ['does not apply'] },
      )
      return { cells: [{ text: [failure.title] }, ...cells] }
    }),
  }
}
