// Lets the complete table choose what the picture of the user's own scenario shows: the measure, and the seed.
//
// For example, records are lost in 9 of 50 runs, but not with the scenario's seed. The picture then gets a seed that loses
// records. If there is none, it keeps its measure, and a line below the headline has the loss. An example is never changed.

import type { Experiment } from '../../base/runs/trial.ts'
import { isOwnScenario } from '../results/comparison/ownComparison.ts'
import { chooseMainMeasure } from '../results/mainMeasure.ts'
import { orderForTable } from '../results/outcomes/rowNames.ts'
import { withOwnRun } from '../results/outcomes/tableRuns.ts'
import { withGuess } from '../results/picture/comparisonQuestion.ts'
import type { Compared } from '../results/result.ts'
import type { Run } from '../results/run.ts'
import { linesOf, ownRunsOf, subjectOf } from './answer.ts'
import { hasDirection, type JudgedLine, rankClass, rankMark } from './lines.ts'
import { chooseSeed, type DrawnSeed } from './typicalRun.ts'

/** `measure` is an id. */
export type DrawnChoice = Pick<DrawnSeed, 'index' | 'typicalIndex'> & { readonly measure: string }

/** `shownRun` must have the runs of its table. */
export function* chooseDrawnRun(shownRun: Run, compared: Compared): Experiment<DrawnChoice> {
  const run = withGuess(shownRun)
  const ownRun = withOwnRun(run)
  const { scenario, question } = ownRun
  const kept = { measure: chooseMainMeasure(run), index: 0 }
  // The question of a claim marks events of its own run.
  if (!isOwnScenario(scenario, compared) || question?.moments) return kept

  const subject = subjectOf(run, orderForTable(run, compared))
  const { variants, doubts, kind } = subject
  const column = variants.findLastIndex((variant) => compared.includes(variant))
  if (!compared.includes(variants[0]) || doubts[column]) return kept
  const lines = linesOf(ownRunsOf(run, subject), subject)
  const keptLine = lines.find(({ id }) => id === kept.measure)

  const isChosen = run.question?.isPinned || scenario.measure === kept.measure
  const lead = isChosen ? undefined : findLeadLine(lines, column, question && !question.isOpen ? keptLine : undefined)
  if (lead && lead !== keptLine) {
    const { showsEnding, ...seed } = yield* chooseSeed(ownRun, lead, column, variants)
    // The picture of a comparison has a link to a run that is like its table.
    if (showsEnding || kind === 'comparison') return { ...seed, measure: lead.id }
  }
  if (!keptLine) return kept
  const { index, typicalIndex } = yield* chooseSeed(ownRun, keptLine, column, variants)
  return { ...kept, index, typicalIndex }
}

/** Returns the most serious difference, or else the most serious work that is lost or fails. It must outrank a line that is kept. */
function findLeadLine(
  lines: readonly JudgedLine[],
  column: number,
  keptLine: JudgedLine | undefined,
): JudgedLine | undefined {
  const isMarked = (line: JudgedLine): boolean => hasDirection(line.cells[column])
  const rank = (line: JudgedLine): number =>
    isMarked(line) ? rankMark(line, column) : rankClass(line.declared?.class ?? 'means')
  const marked = lines.filter((line) => line.declared && isMarked(line)).sort((a, b) => rank(a) - rank(b))
  const lead = marked.at(0) ?? lines.find(losesWork)
  if (!lead || !keptLine) return lead
  return rank(lead) < rank(keptLine) ? lead : undefined
}

function losesWork({ declared, cells }: JudgedLine): boolean {
  const isOfWork = declared?.class === 'lost' || declared?.class === 'failed'
  return isOfWork && cells.some((cell) => cell?.distribution.runs.some(({ value }) => value > 0))
}
