// Says how much a picture needs each of its lanes, so that a low window can leave out those that say least.
//
// In the first example, the old client has no setup timeout, so that lane goes first. The new client never reaches its
// SYN retries, so they go next, and then the state of both. The timers that end the two waits always stay.

import type { Lane, LaneGroup } from '../../../base/core/lanes/lane.ts'
import type { Timer } from '../../../base/core/timers.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { writtenExplanationOf } from '../explanations/written.ts'
import type { Run } from '../run.ts'
import { questionOf, timersBehind } from './pictureQuestion.ts'
import { findPresetQuestion } from './presetQuestion.ts'

/** From the least needed. */
export const NEED = { playsNoPart: 0, doesNotExpire: 1, state: 2, expires: 3, stays: 4 } as const

/** The need of each lane, by `laneKeyOf`, from the top of the picture down. */
export type LaneNeeds = ReadonlyMap<string, number>

/** The lanes of state have one key in all variants, because one of them alone cannot be compared. */
export const laneKeyOf = ({ id, kind }: Lane, variant: number): string => (kind === 'state' ? id : `${variant} ${id}`)

/** Returns the needs of the lanes in `groups`, which has one group for each variant of the run. */
export function laneNeedsOf(run: Run, groups: readonly LaneGroup[]): LaneNeeds {
  const { measure } = questionOf(run, groups)
  const namedIds = listNamedTimers(run, groups)
  const needs = new Map<string, number>()
  for (const [variant, group] of groups.entries()) {
    if (group.lanes.length === 0) continue
    const explainedIds = writtenExplanationOf(run, variant, measure)?.timers ?? []
    const decidingIds = [...timersBehind(run, group, variant, measure), ...explainedIds]

    function needOf({ kind, timer }: Lane): number {
      if (kind === 'state') return NEED.state
      if (!timer || namedIds.includes(timer.id) || isCompared(run, groups, timer)) return NEED.stays
      if (!group.periods?.some((period) => period.timer === timer.id)) return NEED.playsNoPart
      if (decidingIds.includes(timer.id)) return NEED.stays
      // The expiry of an interval is routine.
      const expiries = timer.isInterval || timer.checks ? [] : timer.periods.filter(({ end }) => end === 'expired')
      if (expiries.length === 0) return NEED.doesNotExpire
      return expiries.every(({ isPale }) => isPale) ? NEED.playsNoPart : NEED.expires
    }

    for (const lane of group.lanes) if (!lane.isUnfolded) needs.set(laneKeyOf(lane, variant), needOf(lane))
  }
  return needs
}

/** Returns the ids of the timers that a link asks for, beyond those that the page would choose for its example. */
function listNamedTimers(run: Run, groups: readonly LaneGroup[]): readonly string[] {
  const { timers, added = [], moments } = questionOf(run, groups)
  // A claim of a document chooses each of its timers.
  if (moments) return timers
  const usualIds = findPresetQuestion(run)?.timers ?? timers
  return timers.filter((id) => added.includes(id) || !usualIds.includes(id))
}

/** Returns whether the drawn variants that have a timer give it different values. */
function isCompared({ scenario }: Run, groups: readonly LaneGroup[], timer: Timer): boolean {
  // A timer with a formula only follows from the setting of another one.
  if (timer.input === undefined || timer.absence || timer.formula) return false
  const input = inputOf(scenario, timer.input)
  if (!input) return false
  const hasTimer = ({ lanes }: LaneGroup): boolean =>
    lanes.some((lane) => lane.timer?.id === timer.id && !lane.timer.absence)
  const values = groups.flatMap((group, variant) => (hasTimer(group) ? [input.get(scenario, variant)] : []))
  return new Set(values).size > 1
}
