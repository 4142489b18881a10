// Finds the first value of a remedy that makes a long wait or a large count clearly smaller, although it does not remove it.
//
// For example, writes stop for 30 s while a broker is frozen, and a request timeout of 10 s shortens that. A value is
// compared with the unchanged variant for several seeds and fault times.

import type { Experiment } from '../../../base/runs/trial.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { compareReadings, rankEnding, thresholds } from '../../results/compare.ts'
import { isBad } from '../../results/measures.ts'
import type { Remedy } from '../../results/remedy.ts'
import { Baseline, type Move } from '../../trials/compare.ts'
import { findFirstFix } from '../../trials/fix.ts'
import { type TriedChange, toFixGoal } from '../remedies/triedChange.ts'
import { COMPARED_CASES, type ConfirmedChange, REPEATED_COUNT } from './confirm.ts'
import { withMargin } from './margin.ts'

/** A wait needs no advice if it is shorter than this, or if another wait is more than `MINOR_WAIT_FACTOR` times as long. */
const LONG_WAIT_MS = 1500
const MINOR_WAIT_FACTOR = 4
/** A smaller count needs no advice, unless the remedy is meant to avoid it completely. */
const LARGE_COUNT = 100
/** A change helps most cases if it divides the median by more than this. */
const MEDIAN_FACTOR = 3

/** Returns the first option that clearly reduces a measure that the remedy is for. A wait that only fails sooner does not count. */
export function* findReducingOption(
  baseline: Baseline,
  remedy: Remedy,
  listOptions: () => TriedChange[],
): Experiment<ConfirmedChange | undefined> {
  const { measures } = labOf(baseline.cases.scenario)
  const waitIds = Object.keys(measures).filter((id) => measures[id].unit === 'ms')
  const longestWaitMs = Math.max(...waitIds.map((id) => findLargestValue(baseline, id)))
  const longWaitMs = Math.max(LONG_WAIT_MS, longestWaitMs / MINOR_WAIT_FACTOR)

  function isWorthReducing(id: string): boolean {
    const largest = findLargestValue(baseline, id)
    if (waitIds.includes(id)) return largest >= longWaitMs
    return largest >= (remedy.avoids?.includes(id) ? REPEATED_COUNT : LARGE_COUNT)
  }
  const targetIds = (remedy.reduces ?? []).filter(isWorthReducing)
  if (targetIds.length === 0) return undefined

  // `findFirstFix` takes the first option that passes `screens`, does no harm, and then passes `confirms`.
  const fix = yield* findFirstFix(baseline, listOptions(), {
    ...toFixGoal(remedy),
    *screens(option) {
      const moves = yield* baseline.compare(option.scenario)
      return findImprovement(moves, targetIds) !== undefined
    },
    *confirms(option, moves) {
      const addsLongWait = moves.some(
        ({ id, isWorse, is }) => isWorse && waitIds.includes(id) && is.value >= longWaitMs,
      )
      if (addsLongWait) return false
      return yield* helpsWithMargin(baseline, option, targetIds, findImprovement(moves, targetIds))
    },
  })
  const move = findImprovement(fix?.moves, targetIds)
  if (!fix || !move) return undefined
  return { ...fix, remedy, move }
}

/**
 * Returns whether the worst case succeeds with a change, and is clearly better than without it. A wait that succeeds
 * has an ending of rank 0, and one that fails or does not end has a higher rank.
 */
export function helpsWorstCase({ measure, before, after }: Move): boolean {
  const worstBefore = before[before.length - 1]
  const worstAfter = after[after.length - 1]
  const succeeds = rankEnding(worstAfter) === 0
  return succeeds && compareReadings(measure, worstBefore, worstAfter, thresholds.sameCase) === 'better'
}

/** Returns whether the median falls to a third, while the worst case gets no worse. */
function helpsMostCases({ measure, before, after }: Move): boolean {
  const last = before.length - 1
  if (compareReadings(measure, before[last], after[last], thresholds.sameCase) === 'worse') return false
  const middle = Math.floor(before.length / 2)
  const succeeds = rankEnding(after[middle]) === 0
  return succeeds && MEDIAN_FACTOR * after[middle].value < before[middle].value
}

/**
 * Returns whether the usual case gets better. That is the middle one of those with the problem, since an offline broker
 * among three, for example, holds up only a third of a client's starts.
 */
function helpsUsualCase({ measure, before, after }: Move): boolean {
  const firstWithProblem = Math.max(0, before.findIndex(isBad))
  const position = Math.floor((firstWithProblem + before.length) / 2)
  return compareReadings(measure, before[position], after[position], thresholds.sameCase) === 'better'
}

/** Returns the first move that clearly improves one of the target measures, in the usual case too. */
function findImprovement(moves: readonly Move[] | undefined, targetIds: readonly string[]): Move | undefined {
  const improvements = moves?.filter((move) => targetIds.includes(move.id) && !move.isWorse)
  return improvements?.find((move) => (helpsWorstCase(move) && helpsUsualCase(move)) || helpsMostCases(move))
}

/** Returns the largest value of a measure in any case. A reading that covers only the start of another wait does not count. */
function findLargestValue({ runs }: Baseline, id: string): number {
  let largest = 0
  for (const { readings } of runs) {
    const reading = readings[id]
    if (reading && !reading.isPartial) largest = Math.max(largest, reading.value)
  }
  return largest
}

/** Returns whether an option still helps if the faults, batches and responses take a little longer. */
function* helpsWithMargin(
  baseline: Baseline,
  option: TriedChange,
  targetIds: readonly string[],
  improvement: Move | undefined,
): Experiment<boolean> {
  const { model, scenario } = baseline.cases
  // The harder scenario is run in fewer cases. They always include the first case, and `example` adds the case that
  // showed the improvement, if that is another one.
  const example = improvement?.where === baseline.runs[0].where ? undefined : improvement?.where
  const caseCount = baseline.isLarge ? 1 : COMPARED_CASES / 2
  const harder = yield* Baseline.of(model, withMargin(scenario), caseCount, example)

  // The margin shifts the timing, so the problem can be absent from these runs. They then say nothing against the
  // option.
  const stillOccurs = targetIds.some((id) => {
    const halfOfLargest = findLargestValue(baseline, id) / 2
    return harder.runs.some(({ readings }) => (readings[id]?.value ?? 0) >= halfOfLargest)
  })
  if (!stillOccurs) return true
  const moves = yield* harder.compare(withMargin(option.scenario))
  return findImprovement(moves, targetIds) !== undefined
}
