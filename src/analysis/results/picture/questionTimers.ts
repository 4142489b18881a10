// Chooses the two or three timers that get a lane in a picture, if no preset has chosen them.
//
// The timers behind the result come first, then those of the scenario's preset, those that expire, and those that only
// run. Beside a problem, an expiry counts only if it has to do with that problem or fails something. For example, the
// heartbeats of a broker that is cut off time out, and that changes nothing.

import type { LaneGroup } from '../../../base/core/lanes/lane.ts'
import type { TimerPeriod } from '../../../base/core/timers.ts'
import { sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import type { Run } from '../run.ts'
import { involvementOf } from './involvement.ts'

/** The most timers that a picture has at first. The user can add more. */
export const MAX_QUESTION_TIMERS = 3
/** Timers that only run are added up to this number. */
const MIN_QUESTION_TIMERS = 2

/** The result that the picture is about. */
type ComparedResult = {
  readonly measureId: string
  /** The indexes of the compared variants. */
  readonly variants: readonly number[]
  /** Whether the measure is a problem in any of them. */
  readonly isProblem: boolean
  /** For each variant to explain, the ids of the timers that lead to its result, the deciding one first. */
  readonly causesByVariant: readonly (readonly (string | undefined)[])[]
}

/** Returns the ids of the timers, in the lab's order. `groups` has each variant's periods: the times that a timer runs. */
export function chooseQuestionTimers(run: Run, groups: readonly LaneGroup[], result: ComparedResult): string[] {
  const labTimers = run.model.timers?.(run.scenario, 0) ?? []
  const labIds = labTimers.map((timer) => timer.id)
  const periods = result.variants.flatMap((variant) => groups[variant].periods ?? [])
  const expiries = listRelevantExpiries(run, groups, result)

  // An interval, such as a backoff, gets a lane only as a cause or from the preset.
  const timeoutIds = labTimers.filter((timer) => !timer.isInterval).map((timer) => timer.id)
  const runningIds = timeoutIds.filter((id) => periods.some((period) => period.timer === id))
  const expiringIds = runningIds.filter((id) => expiries.some((period) => period.timer === id))
  const decidingIds = result.causesByVariant.map((causes) => causes.at(0))
  const causeIds = result.causesByVariant.flat()
  const presetIds = sourcePresetOf(run.scenario)?.picture?.timers ?? []

  // A set keeps the first place of each id, so this is a ranking without repeats.
  const rankedIds = new Set([...decidingIds, ...causeIds, ...presetIds, ...expiringIds])
  const knownIds = [...rankedIds].filter((id) => id !== undefined && labIds.includes(id))
  const chosenIds = new Set(knownIds.slice(0, MAX_QUESTION_TIMERS))
  for (const id of runningIds) if (chosenIds.size < MIN_QUESTION_TIMERS) chosenIds.add(id)
  return labIds.filter((id) => chosenIds.has(id))
}

/**
 * Returns the expired periods of the compared variants. Beside a problem, these are only the ones that lead to it
 * (`involved`), or that have an outcome.
 */
function listRelevantExpiries(run: Run, groups: readonly LaneGroup[], result: ComparedResult): TimerPeriod[] {
  return result.variants.flatMap((variant) => {
    const { periods = [] } = groups[variant]
    const { involved } = involvementOf(run, variant, periods, result.measureId)
    const expiries = periods.filter((period) => period.end === 'expired')
    if (!result.isProblem) return expiries
    // An outcome is what the expiry does, such as failing a record.
    return expiries.filter((period) => involved.has(period) || period.outcome)
  })
}
