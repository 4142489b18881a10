// Turns a confirmed change into an entry of What to set, and rates it by its lines, so that the entries can be ordered.
//
// A gain is the fraction by which a measure improves.

import type { Reading } from '../../../base/core/measure.ts'
import { askedMeasureOf } from '../../../base/scenario/findPreset.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { stateLine } from '../../answer/gainAndCost.ts'
import { hasDirection, type JudgedLine, pickMarkedRun } from '../../answer/lines.ts'
import { type Advice, proposeIn } from '../../answer/proposal.ts'
import { listSituations } from '../../answer/situations.ts'
import type { AnswerSide, AnswerVerdict } from '../../answer/types.ts'
import { readingGain } from '../../causes/gain.ts'
import { NOTICED_MS } from '../../results/compare.ts'
import { findLargeChange } from '../../results/outcomes/judge.ts'
import { rowNameOf } from '../../results/outcomes/rowNames.ts'
import type { Run } from '../../results/run.ts'
import { formatRequirement, usualRequirementOf } from '../../trials/requirement.ts'
import { describeChange } from '../changeWords.ts'
import { writeRemedyNote } from '../remedies/triedChange.ts'
import { describeSideEffects } from '../sideEffects.ts'
import { type ConfirmedChange, isDrastic } from './confirm.ts'
import type { RatedChange } from './order.ts'
import { helpsRunAt } from './reduce.ts'

const NO_TABLE: AnswerSide = {
  kind: 'stated',
  text: 'All variants share this value, so it has no table of other situations',
  isSimulated: false,
}

/** `system` is the variant of the run without the change. */
export function writeAdvice(run: Run, system: Scenario, change: ConfirmedChange): Advice {
  const { scenario, settings, remedy, measure, verified } = change
  const line = findLine(change, measure)
  const worstValue = line?.cells[1]?.distribution.runs.at(-1)?.value ?? 0
  const missesWorstRun = line && !verified && !change.onlyFailsSooner && !helpsRunAt(line, -1)
  const notes = [
    missesWorstRun ? 'This change helps in most runs, but not in the worst run.' : undefined,
    writeRemedyNote(remedy, scenario),
    describeSideEffects(system, settings),
  ]
  const comparison = proposeIn(system, settings, askedMeasureOf(run.scenario))
  return {
    ...describeChange(scenario, settings, notes),
    requirement: formatRequirement(usualRequirementOf(scenario, measure, worstValue)),
    verified,
    comparison,
    verdict: !comparison && line ? judgeWithoutTable(run, system, line) : undefined,
  }
}

/** A change in which variants cannot differ has only the line of its search. */
function judgeWithoutTable(run: Run, system: Scenario, line: JudgedLine): AnswerVerdict {
  const [situation] = listSituations(system, run.model)
  return { column: 1, gain: stateLine({ situation, line }, 1, rowNameOf(run, line.id), 0), cost: NO_TABLE }
}

/** `mainMeasure` is the id of the measure that the advice is about, and `shownMeasure` that of the main result on the screen. */
export function rateChange(change: ConfirmedChange, mainMeasure: string, shownMeasure: string): RatedChange {
  const improved = change.lines.filter((line) => isImproved(change, line))
  const losses = change.lines.filter(({ measure }) => measure.isLoss)
  const shown = findLine(change, shownMeasure)
  // Saving the records of a rare run does not outweigh a longer wait in the usual one.
  const isWorthIt = (line: JudgedLine): boolean => isVerifiedFor(change, line.id) && !worsensUsualRun(shown)
  const savesAll = losses.some((line) => leavesUsualRun(line) || isWorthIt(line))
  const savesSome = losses.some((line) => improved.includes(line)) ? 'some' : 'none'
  return {
    settings: change.settings,
    gain: rateGain(change, mainMeasure),
    gains: Object.fromEntries([mainMeasure, change.measure].map((id) => [id, rateGain(change, id)])),
    saves: savesAll ? 'all' : savesSome,
    lengthens: isLongerWait(shown),
    avoidsDisruption: improved.some(({ measure }) => measure.isDisruption),
    isDrastic: isDrastic(change),
  }
}

export const findLine = ({ lines }: ConfirmedChange, id: string): JudgedLine | undefined =>
  lines.find((line) => line.id === id)

/** Returns the readings that the mark of a line is about: today's, and that with the change. */
export const readMarkedRuns = (line: JudgedLine): (Reading | undefined)[] =>
  line.cells.map((cell) => cell && pickMarkedRun(line, 1, cell).reading)

/** A rare problem has no mark in the few runs of the lines, but a verified change has removed it in many more. */
const isVerifiedFor = ({ verified, measure }: ConfirmedChange, id: string): boolean =>
  verified !== undefined && id === measure

/** Returns whether a count that the usual run has today is 0 with the change. */
const leavesUsualRun = ({ cells: [today, changed] }: JudgedLine): boolean =>
  Boolean(today?.distribution.typical.value) && changed?.distribution.typical.value === 0

function worsensUsualRun(line: JudgedLine | undefined): boolean {
  const [was, is] = line?.cells.map((cell) => cell?.distribution.typical.reading) ?? []
  return line !== undefined && findLargeChange(line.measure, was, is) === 'worse'
}

const isImproved = (change: ConfirmedChange, line: JudgedLine): boolean =>
  line.cells[1]?.mark === 'better' || isVerifiedFor(change, line.id)

function rateGain(change: ConfirmedChange, id: string): number {
  if (isVerifiedFor(change, id)) return 1
  const line = findLine(change, id)
  if (!line || !hasDirection(line.cells[1])) return 0
  const [was, is] = readMarkedRuns(line)
  return readingGain(line.measure, was, is)
}

function isLongerWait(line: JudgedLine | undefined): boolean {
  if (line?.cells[1]?.mark !== 'worse') return false
  const isWait = line.measure.unit === 'ms' && line.measure.better === 'less'
  return isWait && (readMarkedRuns(line)[1]?.value ?? 0) >= NOTICED_MS
}
