// How a lab says what an operator can set. Runs decide whether it is offered. Times are in ms.

import type { Value } from '../../base/kafka/settings/types.ts'
import type { Scenario, SwitchName } from '../../base/scenario/scenario.ts'

/** By the id of the input. The first is the point of the change. The others are left out if the release lacks them. */
export type RemedyValues = { readonly [id: string]: Value }

/** A change that a lab suggests against a problem, with the values to try, such as a longer delivery timeout. */
export type Remedy = {
  /** The usual values for the faults of the scenario, the smallest change first. They are offered without a requirement. */
  readonly options: readonly RemedyValues[]
  /** All round values up to the end of the safe range, whatever the faults are. A search takes these, or else `options`. */
  readonly range?: readonly RemedyValues[]
  /** Values below the usual ones, for a wait that fails after `deadline` ms. */
  optionsWithin?(deadline: number): RemedyValues[]
  /** It changes what the system is made of, so no configuration file has it. */
  readonly isDesign?: true
  /** The faults take too many replicas where those are now. No timeout makes up for that, so a search starts with this design. */
  readonly movesReplicas?: true
  /** For an upgrade that fixes a bug: the switch that the fix turns on. */
  readonly fixes?: SwitchName
  /** The sentence that says which guarantee it gives up. Such a change is tried last. */
  readonly givesUp?: string
  /** It lets records wait for longer, which does not help a producer that cannot keep up. */
  readonly isDeadline?: true
  /** The measures whose problem it can remove, and those that it can make smaller. */
  readonly avoids?: readonly string[]
  /** True if it is also for a count that is no problem in itself, such as the rebalances of a deployment. */
  readonly avoidsOrdinary?: true
  readonly reduces?: readonly string[]
  /** The waits that it ends sooner, although with an error. That is offered only if no change makes them succeed. */
  readonly endsSooner?: readonly string[]
  /** It adds a guarantee, so it may fail a write that would be lost. */
  readonly mayFail?: true
  /** It is tried only if nothing before it helps. */
  readonly isLastResort?: boolean
  /** It is tried only if the tests name its input as a cause. */
  readonly onlyIfCause?: true
  /** A sentence that a user of the changed scenario must know, such as what the change leaves open. */
  noteFor?(changed: Scenario): string | undefined
}

/** The present value of an input as a number. NaN if the variant does not have it. */
export type Present = (id: string) => number

/** An offered value still works if the fault or the batch is this many times as long. */
export const MARGIN = 1.25

const ROUND_SECONDS = [1, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60, 90, 120, 180, 300, 600, 900, 1200, 1800, 3600]
export const ROUND_COUNTS = [1, 2, 3, 5, 10, 20, 30, 50, 100, 150, 200, 300, 500]
export const ROUND_TIMES = [...ROUND_COUNTS, ...ROUND_SECONDS.map((seconds) => 1000 * seconds)]

/** What a change of a setting in one direction is for. */
type Direction = Omit<Remedy, 'options' | 'range'> & {
  /** The least and the most that are offered without a requirement. Without it, only a search changes the setting. */
  readonly usual?: readonly [number, number] | false
}

/** A numeric setting that gives two remedies: one for a `lower` value, and one for a `higher` value. */
export type Adjustable = {
  /** The least and the most that are safe for this system. */
  readonly safe: readonly [number, number]
  /** The round values, in ascending order. By default, those of a time. */
  readonly steps?: readonly number[]
  /** The settings that must go with a value. */
  needs?(value: number): RemedyValues
  readonly lower?: Direction
  readonly higher?: Direction
}

/** Declares a setting whose value is a number. Returns a remedy for each direction. settings/gainsAndCosts has its costs. */
export function adjustable(
  now: Present,
  id: string,
  { safe, steps = ROUND_TIMES, needs, lower, higher }: Adjustable,
): Remedy[] {
  const within = ([least, most]: readonly number[], values: readonly number[]): RemedyValues[] =>
    values.filter((value) => least <= value && value <= most).map((value) => ({ [id]: value, ...needs?.(value) }))
  const remedyOf = ({ usual, ...effect }: Direction, values: readonly number[]): Remedy => ({
    ...effect,
    options: usual ? within(usual, values) : [],
    range: within(safe, values),
  })
  return [
    ...(lower ? [remedyOf(lower, steps.filter((value) => MARGIN * value < now(id)).reverse())] : []),
    ...(higher
      ? [
          remedyOf(
            higher,
            steps.filter((value) => value > now(id)),
          ),
        ]
      : []),
  ]
}

/** A range with 1 value. */
export const only = (value: number): [number, number] => [value, value]

/** The largest round time that is at most this. */
export const roundTimeUpTo = (ms: number): number => ROUND_TIMES.findLast((each) => each <= ms) ?? 1

/** Returns the change that raises an input to `value`, unless it is higher already. `atMost` is the opposite. */
export const atLeast = (now: Present, id: string, value: number): RemedyValues => ({ [id]: Math.max(now(id), value) })
export const atMost = (now: Present, id: string, value: number): RemedyValues => ({ [id]: Math.min(now(id), value) })
