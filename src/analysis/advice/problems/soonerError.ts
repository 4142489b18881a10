// Finds advice for a wait that cannot succeed: the application should at least get its error sooner.
//
// For example, the only broker is gone. Kafka 0.8.2 reports that after 927 s, or never if the broker is frozen. Kafka 0.9
// cannot deliver the record either, but says so after 30 s.

import type { Reading } from '../../../base/core/measure.ts'
import type { Experiment } from '../../../base/runs/trial.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Remedy } from '../../results/remedy.ts'
import type { Baseline, Move } from '../../trials/compare.ts'
import { type ConfirmedFix, type FixGoal, findFirstFix } from '../../trials/fix.ts'
import type { TriedChange } from '../remedies/triedChange.ts'

/** A change with its costs. `move` has the wait without the change (`was`) and with it (`is`). */
type SoonerError = ConfirmedFix<TriedChange> & { readonly move: Move }

/** The error must come at least this many times sooner. */
const MIN_SPEEDUP = 2

/**
 * Returns the first option of a remedy with which a hopeless wait fails much sooner. `baseline` has the runs without a
 * change, and the first of them is the one on the screen. `mainMeasure` is the id of the headline's measure.
 */
export function* findSoonerError(
  baseline: Baseline,
  remedy: Remedy,
  listOptions: () => TriedChange[],
  mainMeasure: string,
): Experiment<SoonerError | undefined> {
  const [shownRun] = baseline.runs
  if (!shownRun) return undefined
  const waitIds = listRelevantWaits(baseline, remedy, mainMeasure)
  // `atLeast` marks a wait that was still going on at the end of the run. If the run was cut short for its number of
  // events, that does not show that the wait never ends.
  const endlessId = shownRun.isCutShort ? undefined : waitIds.find((id) => shownRun.readings[id]?.atLeast)
  const failingId = waitIds.find((id) => shownRun.readings[id]?.fails)
  const waitId = endlessId ?? failingId
  if (waitId === undefined) return undefined

  const goal: FixGoal<TriedChange> = {
    *screens(option): Experiment<boolean> {
      // This runs one trial with the option, in the seed and fault time (`where`) of the shown run.
      const [{ measured }] = yield [baseline.cases.trialOf(shownRun.where, option.scenario)]
      return failsSooner(shownRun.readings[waitId], measured?.readings[waitId])
    },
  }
  // `findFirstFix` usually rejects an option that causes a new failure. But here a record that would wait forever is
  // meant to fail, and `mayFail` allows that.
  const fix = yield* findFirstFix(baseline, listOptions(), endlessId ? { ...goal, mayFail: true } : goal)
  if (!fix) return undefined
  const move = fix.moves.find(({ id, was, is }) => id === waitId && failsSooner(was, is))
  return move && { ...fix, move }
}

/** Returns the ids of the waits that a remedy ends sooner. If the headline's measure is a wait, the other waits do not count. */
function listRelevantWaits(baseline: Baseline, { endsSooner = [] }: Remedy, mainMeasure: string): string[] {
  const { measures } = labOf(baseline.cases.scenario)
  const isWait = (id: string): boolean => measures[id]?.unit === 'ms'
  if (isWait(mainMeasure)) return endsSooner.filter((id) => id === mainMeasure)
  return endsSooner.filter(isWait)
}

function failsSooner(before: Reading | undefined, after: Reading | undefined): boolean {
  if (!before || !after) return false
  const endsInError = after.fails && !after.atLeast
  if (!endsInError) return false
  return MIN_SPEEDUP * after.value <= before.value
}
