import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { roundDown, roundUp } from '../../trials/round.ts'
import { ownPositionOf, type SweepAxis } from '../axis.ts'
import type { Sides } from './tradeOff.ts'

/** The axis reaches ROOM times the default, ROOM² times the delay, and the limit. It starts at LEAST_SHARE of the default, or sooner. */
const [ROOM, LEAST_SHARE] = [1.3, 1 / 8]

/**
 * The range for both sides, if the user has chosen none. It covers Kafka's default, the delay and the limit. The user's own
 * value changes it only if it lies outside, so that a drag does not move the axis.
 */
export function sidesAxisOf(axis: SweepAxis, scenario: Scenario, { length = 0, limit }: Sides): SweepAxis {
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
  const to = roundUp(ROOM * Math.max(usual, ROOM * length, (limit ?? 0) / ROOM))
  return {
    ...axis,
    from: Math.max(1, Math.min(from, ...own.map(roundDown))),
    to: Math.min(limits.untilMs, Math.max(to, ...own.map((at) => (at > to ? roundUp(ROOM * at) : 0)))),
  }
}
