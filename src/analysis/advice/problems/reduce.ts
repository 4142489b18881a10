// Finds the first value of a remedy that makes a long wait or a large count clearly smaller, although it does not remove it.
//
// For example, writes stop for 30 s while a broker is frozen, and a request timeout of 10 s shortens that. A value passes if
// the table would mark that wait as better, also with a fault that lasts a little longer.

import type { Experiment } from '../../../base/runs/trial.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { type JudgedLine, pickMarkedRun } from '../../answer/lines.ts'
import { isBad } from '../../results/measures.ts'
import type { MeasuredRun } from '../../results/outcomes/distribution.ts'
import { findLargeChange } from '../../results/outcomes/judge.ts'
import type { Remedy } from '../../results/remedy.ts'
import { findValue, keepsHealthy } from '../findValue.ts'
import type { TriedChange } from '../remedies/triedChange.ts'
import { type ConfirmedChange, REPEATED_COUNT } from './confirm.ts'
import { withMargin } from './margin.ts'
import { addsNoFailure, judgeOption, runToday, type TodaysRuns } from './today.ts'

/** A wait needs no advice if it is shorter than this, or if another wait is more than `MINOR_WAIT_FACTOR` times as long. */
const LONG_WAIT_MS = 1500
const MINOR_WAIT_FACTOR = 4
/** A smaller count needs no advice, unless the remedy is meant to avoid it completely. */
const LARGE_COUNT = 100

/** Returns the first option that clearly reduces a measure that the remedy is for. A wait that only fails sooner does not count. */
export function* findReducingOption(
  today: TodaysRuns,
  remedy: Remedy,
  listOptions: () => TriedChange[],
): Experiment<ConfirmedChange | undefined> {
  const { model, scenario } = today.cases
  const { measures } = labOf(scenario)
  const waitIds = Object.keys(measures).filter((id) => measures[id].unit === 'ms')
  const longestWaitMs = Math.max(...waitIds.map((id) => findLargestValue(today, id)))
  const longWaitMs = Math.max(LONG_WAIT_MS, longestWaitMs / MINOR_WAIT_FACTOR)

  function isWorthReducing(id: string): boolean {
    const largest = findLargestValue(today, id)
    if (waitIds.includes(id)) return largest >= longWaitMs
    return largest >= (remedy.avoids?.includes(id) ? REPEATED_COUNT : LARGE_COUNT)
  }
  const targetIds = (remedy.reduces ?? []).filter(isWorthReducing)
  if (targetIds.length === 0) return undefined

  function addsLongWait(line: JudgedLine): boolean {
    const [, changed] = line.cells
    if (changed?.mark !== 'worse' || !waitIds.includes(line.id)) return false
    return pickMarkedRun(line, 1, changed).value >= longWaitMs
  }
  function* helps(option: TriedChange): Experiment<boolean> {
    const lines = yield* judgeOption(today, option, targetIds)
    return findImprovement(lines, targetIds) !== undefined && !lines.some(addsLongWait)
  }
  const option = yield* findValue(listOptions(), [
    (each) => helpsInSomeRun(today, each, targetIds),
    helps,
    addsNoFailure(today, remedy.mayFail),
    keepsHealthy(model, scenario),
    (each) => helpsWithMargin(today, each, targetIds),
  ])
  if (!option) return undefined
  const lines = yield* judgeOption(today, option, targetIds)
  const improved = findImprovement(lines, targetIds)
  return improved && { ...option, remedy, lines, measure: improved.id }
}

/** The quick test. Most options change nothing, which the run in the middle and the worst one show. */
function* helpsInSomeRun(today: TodaysRuns, option: TriedChange, targetIds: readonly string[]): Experiment<boolean> {
  const { measures } = labOf(option.scenario)
  for (const id of targetIds) {
    const sorted = today.runs.toSorted((a, b) => (a.readings[id]?.value ?? 0) - (b.readings[id]?.value ?? 0))
    const runs = [sorted[sorted.length - 1], sorted[sorted.length >> 1]]
    const results = yield runs.map(({ where }) => today.cases.trialOf(where, option.scenario))
    const directions = runs.map(({ readings }, index) =>
      findLargeChange(measures[id], readings[id], results[index].measured?.readings[id]),
    )
    if (directions.includes('better')) return true
  }
  return false
}

/** Returns the first line of a target that is marked as better, also in its usual run. */
const findImprovement = (lines: readonly JudgedLine[], targetIds: readonly string[]): JudgedLine | undefined =>
  lines.find((line) => targetIds.includes(line.id) && line.cells[1]?.mark === 'better' && helpsUsualRun(line))

/**
 * The usual run is the middle one of those with the problem, since an offline broker among three, for example, holds up only
 * a third of a client's starts.
 */
function helpsUsualRun(line: JudgedLine): boolean {
  const runs = line.cells[0]?.distribution.runs ?? []
  const firstWithProblem = Math.max(
    0,
    runs.findIndex(({ reading }) => isBad(reading)),
  )
  return helpsRunAt(line, Math.floor((firstWithProblem + runs.length) / 2))
}

/** Returns whether the run at a position among the sorted ones succeeds with the change, and is clearly better. */
export function helpsRunAt({ measure, cells }: JudgedLine, position: number): boolean {
  const [was, is] = cells.map((cell): MeasuredRun | undefined => cell?.distribution.runs.at(position))
  const succeeds = is?.ending === 'none' || is?.ending === 'ends'
  return succeeds && findLargeChange(measure, was?.reading, is?.reading) === 'better'
}

/** Returns the largest value of a measure in any case. A reading that covers only the start of another wait does not count. */
function findLargestValue({ runs }: TodaysRuns, id: string): number {
  let largest = 0
  for (const { readings } of runs) {
    const reading = readings[id]
    if (reading && !reading.isPartial) largest = Math.max(largest, reading.value)
  }
  return largest
}

/** Returns whether an option still helps if the faults, batches and responses take a little longer. */
function* helpsWithMargin(today: TodaysRuns, option: TriedChange, targetIds: readonly string[]): Experiment<boolean> {
  const { model, scenario } = today.cases
  const harder = yield* runToday(model, withMargin(scenario), today.example)
  // The margin shifts the timing, so the problem can be absent from these runs. They then say nothing against the option.
  const stillOccurs = targetIds.some((id) => findLargestValue(harder, id) >= findLargestValue(today, id) / 2)
  if (!stillOccurs) return true
  const lines = yield* judgeOption(harder, { ...option, scenario: withMargin(option.scenario) }, targetIds)
  return findImprovement(lines, targetIds) !== undefined
}
