// What holds for the table of results on any screen. Each function returns a sentence for each way in which it is broken.

import { sampleRun } from '../../../src/analysis/causes/sampleRun.ts'
import { withOnlyTable } from '../../../src/analysis/results/analysis.ts'
import { thresholds } from '../../../src/analysis/results/compare.ts'
import { isOwnScenario } from '../../../src/analysis/results/comparison/ownComparison.ts'
import { headlineOf, headlineText, statementOf } from '../../../src/analysis/results/headline/headline.ts'
import { describeNoResult } from '../../../src/analysis/results/headline/noResult.ts'
import { headlineVariantsOf } from '../../../src/analysis/results/headline/worstVariant.ts'
import { compareAmounts } from '../../../src/analysis/results/outcomes/amount.ts'
import { hasOutcome } from '../../../src/analysis/results/outcomes/leadOutcome.ts'
import { orderForTable, outcomeRowOf, outcomeTableOf } from '../../../src/analysis/results/outcomes/outcomeTable.ts'
import { ownRunOf } from '../../../src/analysis/results/outcomes/tableRuns.ts'
import { perform, runScenario } from '../../../src/analysis/results/runScenario.ts'
import { scenarioOfCase } from '../../../src/analysis/trials/sharedCases.ts'
import { isEqual } from '../../../src/base/core/isEqual.ts'
import { joinWords } from '../../../src/base/core/wording.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { variantAlone } from '../../../src/base/scenario/variantWorld.ts'

/** Returns the page's run with the runs of its table. */
export function withTableRuns(run) {
  return { ...run, analysis: withOnlyTable(perform(sampleRun(ownRunOf(run))).tableRuns) }
}

export const brokenOutcomeLawsOf = (run, compared): string[] => [
  ...missingOutcomes(run, compared),
  ...marksOnEqualCells(run, compared),
  ...misleadingHeadline(run, compared),
]

const tableIn = (run, compared) => outcomeTableOf(run, orderForTable(run, compared))

/** The value that a user would count: a wait that does not occur is 0. */
const countedValue = (measure, reading): number =>
  !reading || (measure.unit === 'ms' && reading.severity === 'none') ? 0 : reading.value

/** Rebuilds each case as the page would draw it, and runs each variant of it alone. */
export function cellsUnlikeTheirCases(run, compared): string[] {
  const { model, scenario } = run
  const { measures } = labOf(scenario)
  const { rows, runCount } = tableIn(run, compared)
  const problems: string[] = []
  const [indexes] = run.analysis.tableRuns.variants
    .map((runs) => runs.map(({ index }) => index))
    .filter(({ length }) => length > 0)
  const cases = (indexes ?? []).map((index) => (index === 0 ? scenario : scenarioOfCase(model, scenario, index)))

  for (const [column, variant] of orderForTable(run, compared).entries()) {
    const tableRuns = run.analysis.tableRuns.variants[variant]
    if (tableRuns.length === 0) continue
    if (tableRuns.length !== runCount) problems.push(`Variant ${variant} has ${tableRuns.length} of ${runCount} runs.`)
    // A result that never settles depends on the length of its run, so the rebuilt case gets the same length.
    const readings = cases.map((each, position) => {
      const { end } = tableRuns[position]
      const alone = { ...variantAlone(each, variant), until: end?.until ?? run.until }
      // The table's runs of a large system are reduced ones, and the drawn run can be too.
      const options = { extend: false, triesExact: end === undefined && !run.traces[variant].reduction }
      return runScenario(alone, options).readings[0]
    })
    for (const { id, cells } of rows) {
      const { distribution } = cells[column]
      if (!distribution) continue
      const rank = (reading): number => (reading?.atLeast ? 2 : Number(Boolean(reading?.fails)))
      const sorted = readings
        .map((each) => each[id])
        .sort((a, b) => rank(a) - rank(b) || countedValue(measures[id], a) - countedValue(measures[id], b))
      const expected = [sorted[0], sorted[Math.floor(sorted.length / 2)], sorted.at(-1)].map((each) =>
        countedValue(measures[id], each),
      )
      const found = [distribution.runs[0], distribution.typical, distribution.runs.at(-1)].map(({ value }) => value)
      if (!isEqual(found, expected))
        problems.push(`${id} of variant ${variant} is ${found}, and its cases have ${expected}.`)
    }
  }
  return problems
}

function missingOutcomes(run, compared): string[] {
  const [first, second = first] = compared.map((variant) => run.analysis.tableRuns.variants[variant])
  const { outcomes, measures } = labOf(run.scenario)
  const shownIds = tableIn(run, compared).rows.map(({ id }) => id)
  const missing = outcomes.filter((outcome) => {
    const differsIn = ({ readings }, position: number): boolean => {
      const pair = [readings[outcome.id], second[position]?.readings[outcome.id]]
      const [a, b] = pair.map((reading) => countedValue(measures[outcome.id], reading))
      return a !== b && pair.some((reading) => hasOutcome(outcome, reading))
    }
    return first.some(differsIn) && !shownIds.includes(outcome.id)
  })
  return missing.map(({ id }) => `The outcome ${id} differs, and has no row.`)
}

function marksOnEqualCells(run, compared): string[] {
  const marked = tableIn(run, compared).rows.filter(
    ({ cells: [a, b] }) => b?.mark && a.figure === b.figure && a.detail === b.detail,
  )
  return marked.map(({ id }) => `Two equal cells of ${id} have a mark.`)
}

function misleadingHeadline(run, compared): string[] {
  const headline = headlineText(headlineOf(run, compared))
  const problems: string[] = []
  if (/\. [A-Z“]|undefined|NaN/.test(headline)) problems.push('It is not one sentence.')
  const hasResult = !describeNoResult(run, headlineVariantsOf(run, compared))
  if (hasResult && isOwnScenario(run.scenario, compared)) problems.push(...figuresUnlikeTheTable(run, compared))
  return problems.map((problem) => `${problem} ${headline}`)
}

function figuresUnlikeTheTable(run, compared): string[] {
  const { id, secondId, stated, sentence } = statementOf(run, compared)
  const { measures } = labOf(run.scenario)
  const variants = orderForTable(run, compared)
  const problems: string[] = []
  if (id !== statementOf({ ...run, analysis: undefined }, compared).id) problems.push('The other runs change the row.')
  if (new Set(sentence.map((piece) => piece.id).filter(Boolean)).size > 2) problems.push('It has three outcomes.')

  const rows = [id, secondId].filter(Boolean).map((each) => outcomeRowOf(run, each, variants))
  for (const { id: rowId, cells } of rows) {
    const readings = variants.map((variant) => stated.readings[variant][rowId])
    for (const [column, { distribution }] of cells.entries()) {
      const values = distribution?.runs.map(({ value }) => value)
      const value = countedValue(measures[rowId], readings[column])
      const isOutside =
        values && !readings[column]?.atLeast && (value < Math.min(...values) || value > Math.max(...values))
      if (isOutside) problems.push(`${value} is outside of the range of ${rowId}.`)
    }
    // With a frequency, a figure is about only some of the runs.
    if (/\b(one|some) (run|start)s?\b/.test(joinWords(sentence))) continue
    const direction = compareAmounts(measures[rowId], readings[0], readings[1], thresholds.shown)
    const mark = cells[1]?.mark
    if (mark && direction && direction !== mark.direction) problems.push(`The table calls ${rowId} ${mark.direction}.`)
  }
  const [firstMark, secondMark] = rows.map(({ cells }) => cells[1]?.mark?.direction)
  if (secondId && (!firstMark || !secondMark || firstMark === secondMark))
    problems.push('Its "but" is not in the table.')
  return problems
}
