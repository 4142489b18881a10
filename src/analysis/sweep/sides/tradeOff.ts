// The 2 situations that bound a timeout. Each lab declares them in its tradeOffs.ts.
//
// A timeout that is too long prolongs a failure. One that is too short takes a passing delay for a failure. For example,
// a consumer's session timeout detects a crash, and the partitions stay unread until it expires. It must also outlast a
// garbage collection of 10 s, or a healthy consumer is removed. Times are in ms.

import type { Timer } from '../../../base/core/timers.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { partOf } from '../../../base/scenario/labs.ts'
import type { Scenario, World } from '../../../base/scenario/scenario.ts'
import { type SituationParameters, worldOfEntry } from '../../results/catalog.ts'
import type { TradeOffWords } from './tradeOffWords.ts'

declare module '../../../base/scenario/labs.ts' {
  interface LabParts {
    /** The trade-offs of `system`, which has 1 variant. Undefined in a lab without time. */
    readonly tradeOffs: ((system: Scenario) => readonly TradeOff[]) | undefined
  }
}

/** What a timeout detects. */
type DetectedFailure = {
  /** The id of the time that grows with the timeout. */
  readonly measure: string
  /** The kinds of fault that can stand for it, if the user's scenario has one. */
  readonly kinds: readonly string[]
  /** What replaces the faults, and perhaps the workload, of the user's system. */
  readonly world: Partial<World>
  /** An error ends the wait as well as a recovery does. Any other wait must end with a recovery. */
  readonly endsInError?: true
  /** The lab marks the runs with a race that no value rules out (`Reading.isRaced`). They do not decide the range. */
  readonly hasRareRace?: true
}

/** A failure that looks like the detected one and has the same measure, but which another timer ends. */
type RelatedFailure = {
  /** The id of that timer. */
  readonly timer: string
  readonly world: Partial<World>
}

/** A timeout of `boundMs` or less is never safe. `reason` says why, in whole sentences. */
export type LeastTimeout = { readonly boundMs: number; readonly reason: string }

/** What a timeout must outlast. */
type TemporaryDelay = {
  /** The id of a count that must be 0, or of a wait that must not fail. */
  readonly measure: string
  /** The length that is shown as an example. */
  readonly length: number
  readonly kinds: readonly string[]
  worldFor(length: number): Partial<World>
  /** The measure of a lesser harm that even a system without any delay can have. It is marked for such a system, and bounds no range. */
  readonly sideEffect?: string
  /** The id of another timer that must outlast the delay too. */
  readonly alsoLimitedBy?: string
  /** A wait that the timeout must outlast even without the delay, and that the runs of the delay do not have. */
  leastIn?(system: Scenario): LeastTimeout
}

export type TradeOff = {
  /** The id of the timer, which knows its setting in each release and client. */
  readonly timer: string
  readonly failure: DetectedFailure
  readonly delay: TemporaryDelay
  readonly related?: RelatedFailure
  /** The runs for a longer delay take too much time and memory. The axis does not follow a limit beyond it either. */
  readonly longestDelay: number
  /** The limit that the page starts with. Kafka's default meets it in a usual system. */
  readonly exampleLimit: number
  readonly words: TradeOffWords
}

/** Another timeout that ends a delay first. A delay of `delay` does harm with the present value of `input`, but not with `enough`. */
export type EarlierLimit = { readonly input: Input; readonly delay: number; readonly enough: number }

/** What a scenario stores. */
export type SidesKey = NonNullable<Scenario['bothSides']>

/** A timeout's two situations in one scenario: the scenario's key `bothSides`, completed by the lab's declaration. Times are in ms. */
export type Sides = Omit<SidesKey, 'faultsAre'> & {
  readonly timer: Timer
  readonly tradeOff: TradeOff
  readonly faultsAre: NonNullable<SidesKey['faultsAre']>
  /** The length of the delay. It is the key's `delay`, if that is set. Undefined if the delay is the user's faults and none has a length. */
  readonly length: number | undefined
  /** The user's faults that are on, and the clause that names them: `consumer 1 is killed`. */
  readonly ownFaults: readonly Fault[]
  readonly ownFaultsClause: string
}

/** One fault of a lab's catalog as the failure. */
export const usualFailure = (fault: Fault, measure: string, kinds: readonly string[]): DetectedFailure => ({
  measure,
  kinds,
  world: { faults: [fault] },
})

/** The `worldFor` of faults that end after the delay. With a length of 0, there is no fault. */
export const temporaryFaults =
  (faults: readonly Fault[], rest: Partial<World> = {}) =>
  (length: number): Partial<World> => ({
    ...rest,
    faults: length > 0 ? faults.map((fault) => ({ ...fault, until: fault.at + length })) : [],
  })

/** The same fault on each node. */
export const onAllNodes = ({ world }: Scenario, kind: string, at: number): Fault[] =>
  world.nodes.map((_, node) => ({ kind, node, at, on: true }))

/** Returns the first fault of an entry of the lab's catalog, without an end. */
export function faultOfEntry(system: Scenario, id: string, own: Partial<SituationParameters> = {}): Fault {
  const catalog = partOf(system.lab, 'model').catalog?.(system)
  return worldOfEntry(catalog, id, { lengthMs: undefined, ...own }).faults[0]
}
