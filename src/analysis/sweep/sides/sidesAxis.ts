// Chooses which values of a timeout a sweep tests first, if the user has given no range.
//
// A safe value outlasts a passing delay, and ends a real failure within the user's limit. So the axis must cover the delay,
// the limit and Kafka's default. For example, with a delay of 10 s, a limit of 30 s and a default of 45 s, it goes from
// 5 s to 60 s. The values are closer together between 10 s and 30 s, where the safe ones are.

import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { floorToStep, roundDown, roundUp } from '../../trials/round.ts'
import { ownPositionOf, type SweepAxis } from '../axis.ts'
import { gridOf } from '../grid.ts'
import type { Sides } from './tradeOff.ts'

/** The axis goes on to this multiple of a value that it must show. The delay gets that room twice. */
const ROOM = 1.3
/** The axis goes beyond the limit, because a value that equals the limit can still meet it. */
const ROOM_ABOVE_LIMIT = 1.1
/** The axis starts at this share of the default, or lower. */
const START_SHARE_OF_DEFAULT = 1 / 8
/** About the most values of the grid over the whole axis. */
const COARSE_GRID_SIZE = 13
/** About the most values of the grid between the delay and the limit. */
const FINE_GRID_SIZE = 13

/** Returns the axis with a range that covers Kafka's default, the delay, the limit and the user's values. */
export function chooseSidesAxis(axis: SweepAxis, scenario: Scenario, sides: Sides): SweepAxis {
  const userValuesMs = listTimeoutValues(axis, scenario)
  const defaultValuesMs = listTimeoutValues(axis, withDefaultSettings(scenario))
  const defaultMs = defaultValuesMs.at(0) ?? userValuesMs.at(0) ?? axis.to
  let fromMs = chooseStart(defaultMs, sides)
  const usualToMs = chooseEnd(defaultMs, sides)
  let toMs = usualToMs

  // A user's value changes the range only if it lies outside, so that a drag does not move the axis.
  for (const valueMs of userValuesMs) {
    fromMs = Math.min(fromMs, roundDown(valueMs))
    if (valueMs > usualToMs) toMs = Math.max(toMs, roundUp(ROOM * valueMs))
  }
  return { ...axis, from: Math.max(1, fromMs), to: Math.min(limits.untilMs, toMs) }
}

/** Returns the first values to test, in ms and in ascending order. */
export function chooseSidesGrid(axis: SweepAxis, sides: Sides): number[] {
  const { length: delayMs = 0, limit: limitMs = axis.to } = sides
  const values = new Set(gridOf(axis, COARSE_GRID_SIZE))

  const promisingRange = { from: Math.max(axis.from, delayMs), to: Math.min(axis.to, limitMs) }
  if (promisingRange.from < promisingRange.to) {
    for (const valueMs of gridOf(promisingRange, FINE_GRID_SIZE).map(floorToStep)) {
      if (valueMs > axis.from) values.add(valueMs)
    }
  }
  return [...values].sort((a, b) => a - b)
}

/** Returns a round value in ms that is well below the default, the delay and the limit. */
function chooseStart(defaultMs: number, sides: Sides): number {
  // The default stands in for a delay or a limit that the user does not have.
  const delayMs = sides.length || defaultMs
  const limitMs = sides.limit ?? defaultMs
  return roundDown(Math.min(START_SHARE_OF_DEFAULT * defaultMs, delayMs / 2, limitMs / 3))
}

/** Returns a round value in ms that is above the default, the delay and the limit. */
function chooseEnd(defaultMs: number, sides: Sides): number {
  const delayMs = sides.length ?? 0
  // Runs that are longer than the lab's longest delay take too much time and memory.
  const limitMs = Math.min(sides.limit ?? 0, sides.tradeOff.longestDelay)
  return roundUp(Math.max(ROOM * defaultMs, ROOM * ROOM * delayMs, ROOM_ABOVE_LIMIT * limitMs))
}

/** Returns the timeout in ms of each variant that has it, except for values that are 0 or too long to simulate. */
function listTimeoutValues(axis: SweepAxis, scenario: Scenario): number[] {
  const valuesMs = scenario.variants.map((_, variant) => ownPositionOf(axis, scenario, variant) ?? 0)
  return valuesMs.filter((valueMs) => valueMs > 0 && valueMs < limits.untilMs)
}

function withDefaultSettings(scenario: Scenario): Scenario {
  return { ...scenario, variants: scenario.variants.map((variant) => ({ ...variant, config: {} })) }
}
