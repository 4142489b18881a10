// Finds advice for a wait that cannot succeed: the application should at least get its error sooner.
//
// For example, the only broker is gone. Kafka 0.8.2 reports that after 927 s, or never if the broker is frozen. Kafka 0.9
// cannot deliver the record either, but says so after 30 s.

import type { Reading } from '../../../base/core/measure.ts'
import type { Experiment } from '../../../base/runs/trial.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Remedy } from '../../results/remedy.ts'
import { findValue, keepsHealthy } from '../findValue.ts'
import type { TriedChange } from '../remedies/triedChange.ts'
import type { ConfirmedChange } from './confirm.ts'
import { addsNoFailure, judgeOption, type TodaysRuns } from './today.ts'

/** The error must come at least this many times sooner. */
const MIN_SPEEDUP = 2

/**
 * Returns the first option of a remedy with which a hopeless wait fails much sooner. The first of today's runs is the one on
 * the screen. `mainMeasure` is the id of the headline's measure.
 */
export function* findSoonerError(
  today: TodaysRuns,
  remedy: Remedy,
  listOptions: () => TriedChange[],
  mainMeasure: string,
): Experiment<ConfirmedChange | undefined> {
  const [shownRun] = today.runs
  if (!shownRun) return undefined
  const waitIds = listRelevantWaits(today, remedy, mainMeasure)
  // `atLeast` marks a wait that was still going on at the end of the run. If the run was cut short for its number of
  // events, that does not show that the wait never ends.
  const endlessId = shownRun.isCutShort ? undefined : waitIds.find((id) => shownRun.readings[id]?.atLeast)
  const failingId = waitIds.find((id) => shownRun.readings[id]?.fails)
  const measure = endlessId ?? failingId ?? ''
  if (measure === '') return undefined

  const { readings, where } = shownRun
  function* endsSooner(option: TriedChange): Experiment<boolean> {
    const [{ measured }] = yield [today.cases.trialOf(where, option.scenario)]
    return failsSooner(readings[measure], measured?.readings[measure])
  }
  // A record that would wait forever is meant to fail.
  const mayFail = endlessId !== undefined
  const { model, scenario } = today.cases
  const option = yield* findValue(listOptions(), [
    endsSooner,
    addsNoFailure(today, mayFail),
    keepsHealthy(model, scenario),
  ])
  return option && { ...option, remedy, measure, lines: yield* judgeOption(today, option), onlyFailsSooner: true }
}

/** Returns the ids of the waits that a remedy ends sooner. If the headline's measure is a wait, the other waits do not count. */
function listRelevantWaits(today: TodaysRuns, { endsSooner = [] }: Remedy, mainMeasure: string): string[] {
  const { measures } = labOf(today.cases.scenario)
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
