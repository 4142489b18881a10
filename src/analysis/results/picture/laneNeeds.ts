// Chooses the lanes that matter: the result, the timers that decide it, and the state. "More lanes" has the others.
//
// In the first example, the old client has no setup timeout, and the new one never reaches its SYN retries, so those two
// lanes are left out. The timers that end the two waits stay. The choice does not depend on the size of the picture, so the
// page, a slide and an exported image have the same lanes.

import type { Lane, LaneGroup } from '../../../base/core/lanes/lane.ts'
import type { Timer } from '../../../base/core/timers.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { withOnlyVariant } from '../../../base/scenario/variantWorld.ts'
import { findComparedColumns } from '../comparison/ownComparison.ts'
import { writtenExplanationOf } from '../explanations/written.ts'
import type { Run } from '../run.ts'
import { changesFaults } from './comparisonQuestion.ts'
import { questionOf, timersBehind } from './pictureQuestion.ts'

/** From the least needed. */
const NEED = { playsNoPart: 0, doesNotExpire: 1, expires: 2, stays: 3 } as const

/** The need of each timer's lane, by `laneKeyOf`. */
type LaneNeeds = ReadonlyMap<string, number>

const laneKeyOf = ({ id }: Lane, variant: number): string => `${variant} ${id}`

/** A timer that expires, but does not decide the result, gets a lane only while its variant has fewer timers than this. */
const USUAL_TIMER_COUNT = 2

/** A run with one group of lanes for each of its variants. */
type RunWithLanes = { readonly run: Run; readonly groups: readonly LaneGroup[] }

/**
 * Returns the keys of the lanes to leave out. After edits of values, the picture has all lanes that it had `before` them.
 * Other faults have other causes, so a variant with those gets its own lanes.
 */
export function listUnneededLanes({ run, groups }: RunWithLanes, before?: RunWithLanes): string[] {
  const ownKeys = (): string[] => [...chooseLeftOutLanes(run, groups).keys()]
  if (!before) return ownKeys()
  const keptKeys = [...keepUnneeded(chooseLeftOutLanes(before.run, before.groups), run, groups).keys()]
  return groups.flatMap((_, variant) => {
    const [earlier, now] = [before.run, run].map(({ scenario }) => withOnlyVariant(scenario, variant))
    const keys = changesFaults(earlier, now) ? ownKeys() : keptKeys
    return keys.filter((key) => key.startsWith(`${variant} `))
  })
}

/** Returns the lanes to leave out, each with its need. A variant keeps its most needed timer, except in a comparison. */
function chooseLeftOutLanes(run: Run, groups: readonly LaneGroup[]): LaneNeeds {
  const needs = laneNeedsOf(run, groups)
  // A timer that decides nothing still has a grip to try. A comparison has its values in the table.
  const leastTimerCount = findComparedColumns(run.scenario) ? 0 : 1
  const leftOut = new Map<string, number>()
  for (const [variant, { lanes }] of groups.entries()) {
    const keys = lanes.map((lane) => laneKeyOf(lane, variant))
    const byNeed = [...needs].filter(([key]) => keys.includes(key)).sort(([, a], [, b]) => b - a)
    for (const [place, [key, need]] of byNeed.entries()) {
      const hasFreePlace = need === NEED.expires && place < USUAL_TIMER_COUNT
      if (place >= leastTimerCount && need !== NEED.stays && !hasFreePlace) leftOut.set(key, need)
    }
  }
  return leftOut
}

/** Returns those of the lanes that were left out before an edit which the edited run has not made important. */
function keepUnneeded(leftOut: LaneNeeds, run: Run, groups: readonly LaneGroup[]): LaneNeeds {
  const needs = laneNeedsOf(run, groups)
  const isUnneeded = ([key, needBefore]: [string, number]): boolean =>
    (needs.get(key) ?? needBefore) <= Math.max(needBefore, NEED.doesNotExpire)
  return new Map([...leftOut].filter(isUnneeded))
}

/** Returns the groups without the lanes that have these keys. */
export const withoutLanes = (groups: readonly LaneGroup[], keys: readonly string[]): LaneGroup[] =>
  groups.map((group, variant) => ({
    ...group,
    lanes: group.lanes.filter((lane) => !keys.includes(laneKeyOf(lane, variant))),
  }))

/** Returns the needs of the timers in `groups`, which has one group for each variant of the run. */
function laneNeedsOf(run: Run, groups: readonly LaneGroup[]): LaneNeeds {
  const { measure, timers, added = [], moments } = questionOf(run, groups)
  // A claim of a document chooses each of its timers. Any other question can have some that only fill it up.
  const namedIds = moments ? timers : added
  const needs = new Map<string, number>()
  for (const [variant, group] of groups.entries()) {
    if (group.lanes.length === 0) continue
    const explainedIds = writtenExplanationOf(run, variant, measure)?.timers ?? []
    const decidingIds = [...timersBehind(run, group, variant, measure), ...explainedIds]

    function needOf(timer: NonNullable<Lane['timer']>): number {
      if (timer.checks || namedIds.includes(timer.id) || isCompared(run, groups, timer)) return NEED.stays
      if (!group.periods?.some((period) => period.timer === timer.id)) return NEED.playsNoPart
      if (decidingIds.includes(timer.id)) return NEED.stays
      // The expiry of an interval is routine.
      const expiries = timer.isInterval ? [] : timer.periods.filter(({ end }) => end === 'expired')
      if (expiries.length === 0) return NEED.doesNotExpire
      return expiries.every(({ isPale }) => isPale) ? NEED.playsNoPart : NEED.expires
    }

    for (const lane of group.lanes) {
      if (lane.timer && !lane.isUnfolded) needs.set(laneKeyOf(lane, variant), needOf(lane.timer))
    }
  }
  return needs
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
