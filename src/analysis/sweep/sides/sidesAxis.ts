// Chooses the values of a timeout that a sweep of both sides starts with. Times are in ms.

import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { floorToStep, roundDown, roundUp } from '../../trials/round.ts'
import { ownPositionOf, type SweepAxis } from '../axis.ts'
import { gridOf } from '../grid.ts'
import type { Sides } from './tradeOff.ts'

/** The axis reaches ROOM times the default, and ROOM² times the delay. It starts at LEAST_SHARE of the default, or sooner. */
const [ROOM, LEAST_SHARE] = [1.3, 1 / 8]
/** It reaches this many times the limit, because a value that equals the limit can still meet it. */
const ROOM_ABOVE_LIMIT = 1.1
/** About the most values of a grid over the whole axis, and of one between the delay and the limit. */
const [AXIS_VALUES, CANDIDATE_VALUES] = [13, 13]

/**
 * The range for both sides, if the user has chosen none. It covers Kafka's default, the delay and the limit. The user's own
 * value changes it only if it lies outside, so that a drag does not move the axis.
 */
export function sidesAxisOf(axis: SweepAxis, scenario: Scenario, { length = 0, limit, tradeOff }: Sides): SweepAxis {
  const valuesIn = (of: Scenario): number[] =>
    of.variants
      .flatMap((_, variant) => ownPositionOf(axis, of, variant) ?? [])
      .filter((at) => at > 0 && at < limits.untilMs)
  const own = valuesIn(scenario)
  const [usual = axis.to] = [
    ...valuesIn({ ...scenario, variants: scenario.variants.map((each) => ({ ...each, config: {} })) }),
    ...own,
  ]
  const from = roundDown(Math.min(LEAST_SHARE * usual, (length || usual) / 2, (limit ?? usual) / 3))
  const testedLimit = Math.min(limit ?? 0, tradeOff.longestDelay)
  const to = roundUp(Math.max(ROOM * usual, ROOM * ROOM * length, ROOM_ABOVE_LIMIT * testedLimit))
  return {
    ...axis,
    from: Math.max(1, Math.min(from, ...own.map(roundDown))),
    to: Math.min(limits.untilMs, Math.max(to, ...own.map((at) => (at > to ? roundUp(ROOM * at) : 0)))),
  }
}

/** Returns the first values to test. Safe ones lie between the delay and the limit, so the grid is finer there. */
export function sidesGridOf(axis: SweepAxis, { length = 0, limit = axis.to }: Sides): number[] {
  const between = { from: Math.max(axis.from, length), to: Math.min(axis.to, limit) }
  const candidates = between.from < between.to ? gridOf(between, CANDIDATE_VALUES).map(floorToStep) : []
  const values = new Set([...gridOf(axis, AXIS_VALUES), ...candidates.filter((at) => at > axis.from)])
  return [...values].sort((a, b) => a - b)
}
