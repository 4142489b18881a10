// What changes cost in the rows of a review. Each cost has the figures of its row, so it agrees with the list.

import { groupBy } from '../../base/core/groupBy.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { describeMove } from '../causes/effects.ts'
import type { Cost } from '../results/analysis.ts'
import { holds } from '../trials/requirement.ts'
import type { ComparedRow } from './rowComparison.ts'
import { labReviewOf } from './rows.ts'
import type { RowTest, WorstRun } from './rowTest.ts'
import { compareWorst } from './shownRows.ts'
import { conditionOf } from './words.ts'

/** `test` is the proposal's test of the first row in the cost's text. `id` names the measure. */
export type RowCost = { readonly cost: Cost; readonly id: string; readonly test: RowTest; readonly worst: WorstRun }

/** Whether a row is in the list. One of `review.ifFailing` is listed if either side fails. */
export const isListed = ({ before, after }: Pick<ComparedRow, 'before' | 'after'>): boolean =>
  !before.failure.isListedOnlyIfFailing || [before, after].some((test) => test.statusFor() === 'fails')

/** The ids of the measures that are shown or required, the waits first. */
export function shownMeasuresOf(rows: readonly ComparedRow[]): string[] {
  const { scenario } = rows[0].after
  const { measures } = labOf(scenario)
  const required = rows.flatMap(({ after }) => after.required.map(({ id }) => id))
  const shown = Object.keys(measures).filter((id) => measures[id].place || required.includes(id))
  return [...new Set([...labReviewOf(scenario).waits, ...shown])]
}

/**
 * The rows in which a measure is worse than today, the worst first. The threshold is that of the list, so each arrow to a
 * worse value has its cost. Rows with the same values are named together.
 */
export function costsInRows(rows: readonly ComparedRow[], id: string): RowCost[] {
  const worse = rows
    // Writes must stop in a row that only tests for a loss, so its waits are no cost.
    .filter(({ before }) => before.failure.measures?.includes(id) ?? true)
    .flatMap(({ before, after: test }) => {
      const [was, worst] = [before.worst.get(id)?.reading, test.worst.get(id)]
      const measure = labOf(test.scenario).measures[id]
      if (!was || !worst) return []
      const crossesLimit = test.required.some(
        (each) => each.id === id && holds(each, was) && !holds(each, worst.reading),
      )
      const isWorse = crossesLimit || compareWorst(measure, was, worst.reading) === 'worse'
      return isWorse ? { test, worst, move: describeMove(test.scenario, { id, was, is: worst.reading }) } : []
    })
    .sort((a, b) => b.worst.reading.value - a.worst.reading.value)
  return [...groupBy(worse, ({ move }) => move)].map(([move, same]) => {
    const [{ test, worst }] = same
    const text = `${move} ${formatList(same.map((each) => conditionOf(each.test.failure)))}.`
    return { id, test, worst, cost: { text, measures: [id], scenario: test.cases.shown(worst.where) } }
  })
}
