// What holds for the table of results on any screen. Each function returns a sentence for each way in which it is broken.

import { chooseDrawnRun } from '../../../src/analysis/answer/drawnRun.ts'
import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { headlineOf, leadOf } from '../../../src/analysis/answer/lead.ts'
import { sampleRun } from '../../../src/analysis/causes/sampleRun.ts'
import { withOnlyTable } from '../../../src/analysis/results/analysis.ts'
import { LOSS } from '../../../src/analysis/results/notes/note.ts'
import { notesOf } from '../../../src/analysis/results/notes/notes.ts'
import { distributionOf } from '../../../src/analysis/results/outcomes/distribution.ts'
import { hasOutcome } from '../../../src/analysis/results/outcomes/leadOutcome.ts'
import { ownRunOf } from '../../../src/analysis/results/outcomes/tableRuns.ts'
import { perform, runScenario } from '../../../src/analysis/results/runScenario.ts'
import { scenarioOfCase } from '../../../src/analysis/trials/sharedCases.ts'
import { useAnalysis } from '../../../src/app/state/analysis.ts'
import { followTable } from '../../../src/app/state/followTable.ts'
import { comparedIn } from '../../../src/app/state/results.ts'
import { appState } from '../../../src/app/state/state.ts'
import { isEqual } from '../../../src/base/core/isEqual.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { variantAlone } from '../../../src/base/scenario/variantWorld.ts'
import { allLinesOf, ownAnswerOf, shownLinesOf } from '../../support/ownSituation.ts'

/** Returns the page's run with the runs of its table. */
export function withTableRuns(run) {
  return { ...run, analysis: withOnlyTable(perform(sampleRun(ownRunOf(run))).tableRuns) }
}

/** Returns the measure and the seed that a table chooses for the page's run. */
export function chooseFromTable(analysis) {
  const { run, view } = appState()
  return perform(chooseDrawnRun({ ...ownRunOf(run), analysis }, comparedIn(run, view.chosen.compared)))
}

/** Completes the table of the page's run, and lets it choose. Returns the run that is then drawn, with that table. */
export function settleTable() {
  const { analysis } = withTableRuns(appState().run)
  followTable(analysis.tableRuns, chooseFromTable(analysis))
  useAnalysis.setState({ analysis })
  return { ...appState().run, was: appState().baselineRun, analysis }
}

export const brokenOutcomeLawsOf = (run, compared): string[] => [
  ...missingOutcomes(run, compared),
  ...marksOnEqualCells(run, compared),
  ...misleadingHeadline(run, compared),
  ...hiddenLoss(run, compared),
]

/** The value that a user would count: a wait that does not occur is 0. */
const countedValue = (measure, reading): number =>
  !reading || (measure.unit === 'ms' && reading.severity === 'none') ? 0 : reading.value

/** Rebuilds each case as the page would draw it, and runs each variant of it alone. */
export function cellsUnlikeTheirCases(run, compared): string[] {
  const ownRun = ownRunOf(run)
  const { model, scenario } = ownRun
  const { measures } = labOf(scenario)
  const answer = ownAnswerOf(run, compared)
  const runCount = answer.situations[0].runs
  const problems: string[] = []
  const [indexes] = run.analysis.tableRuns.variants
    .map((runs) => runs.map(({ index }) => index))
    .filter(({ length }) => length > 0)
  const cases = (indexes ?? []).map((index) => (index === 0 ? scenario : scenarioOfCase(model, scenario, index)))

  for (const [column, { variant }] of answer.columns.entries()) {
    const tableRuns = run.analysis.tableRuns.variants[variant]
    if (tableRuns.length === 0) continue
    if (tableRuns.length !== runCount) problems.push(`Variant ${variant} has ${tableRuns.length} of ${runCount} runs.`)
    // A result that never settles depends on the length of its run, so the rebuilt case gets the same length.
    const readings = cases.map((each, position) => {
      const { end } = tableRuns[position]
      const alone = { ...variantAlone(each, variant), until: end?.until ?? ownRun.until }
      // The table's runs of a large system are reduced ones, and the drawn run can be too.
      const options = { extend: false, triesExact: end === undefined && !ownRun.traces[variant].reduction }
      return runScenario(alone, options).readings[0]
    })
    for (const { measure: id, cells } of allLinesOf(answer)) {
      const { min, median, max } = cells[column]
      if (min === undefined) continue
      const rank = (reading): number => (reading?.atLeast ? 2 : Number(Boolean(reading?.fails)))
      const sorted = readings
        .map((each) => each[id])
        .sort((a, b) => rank(a) - rank(b) || countedValue(measures[id], a) - countedValue(measures[id], b))
      const values = sorted.map((each) => countedValue(measures[id], each))
      const expected = [Math.min(...values), values[Math.floor(values.length / 2)], Math.max(...values)]
      // A cell whose odds are not known states no median.
      const found = [min, median ?? distributionOf(run, id, variant).typical.value, max]
      if (!isEqual(found, expected))
        problems.push(`${id} of variant ${variant} is ${found}, and its cases have ${expected}.`)
    }
  }
  return problems
}

/** Lost and failed work is in view. Any other outcome that differs has at least a folded line. */
function missingOutcomes(run, compared): string[] {
  const [first, second = first] = compared.map((variant) => run.analysis.tableRuns.variants[variant])
  const { outcomes, measures, lines } = labOf(run.scenario)
  const answer = ownAnswerOf(run, compared)
  const isSerious = (id: string): boolean =>
    lines.measures.some((line) => line.id === id && ['lost', 'failed'].includes(line.class))
  const hasLine = (id: string): boolean =>
    (isSerious(id) ? shownLinesOf(answer) : allLinesOf(answer)).some(({ measure }) => measure === id)
  const missing = outcomes.filter((outcome) => {
    const differsIn = ({ readings }, position: number): boolean => {
      const pair = [readings[outcome.id], second[position]?.readings[outcome.id]]
      const [a, b] = pair.map((reading) => countedValue(measures[outcome.id], reading))
      return a !== b && pair.some((reading) => hasOutcome(outcome, reading))
    }
    return first.some(differsIn) && !hasLine(outcome.id)
  })
  return missing.map(({ id }) => `The outcome ${id} differs, and has no line.`)
}

function marksOnEqualCells(run, compared): string[] {
  const marked = allLinesOf(ownAnswerOf(run, compared)).filter(({ cells: [today, ...options] }) =>
    options.some(({ mark, text, note }) => mark && text === today.text && note === today.note),
  )
  return marked.map(({ measure }) => `Two equal cells of ${measure} have a mark.`)
}

/** If a variant loses records in any run of the table, the headline or its note says so. */
function hiddenLoss(run, compared): string[] {
  const { measure, doubt } = leadOf(run, compared)
  if (doubt || notesOf(run, compared).some(({ id }) => id === LOSS)) return []
  const loses = (variant: number): boolean => distributionOf(run, 'lost', variant)?.runs.some(({ value }) => value > 0)
  const isStated = (variant: number): boolean => measure === 'lost' && run.readings[variant].lost?.value > 0
  const hidden = compared.filter((variant) => variant !== undefined && loses(variant) && !isStated(variant))
  return hidden.map((variant) => `The loss of variant ${variant} is only in the table.`)
}

function misleadingHeadline(run, compared): string[] {
  const headline = headlineText(headlineOf(run, compared))
  return /\. [A-Z“]|undefined|NaN/.test(headline) ? [`It is not one sentence. ${headline}`] : []
}
