// The 2 situations that bound a timeout. Each lab declares them in its tradeOffs.ts.
//
// A timeout that is too long prolongs a failure. One that is too short takes a passing delay for a failure. For example,
// a consumer's session timeout detects a crash, and the partitions stay unread until it expires. It must also outlast a
// garbage collection of 10 s, or a healthy consumer is removed. Times are in ms.

import type { Fault } from '../../../base/scenario/faults.ts'
import { partOf } from '../../../base/scenario/labs.ts'
import type { Scenario, World } from '../../../base/scenario/scenario.ts'
import type { UsualFault } from '../../results/remedy.ts'

declare module '../../../base/scenario/labs.ts' {
  interface LabParts {
    /** The trade-offs of `system`, which has 1 variant. Undefined in a lab without time. */
    readonly tradeOffs: ((system: Scenario) => readonly TradeOff[]) | undefined
  }
}

/** What a timeout detects. */
type DetectedFailure = {
  /** It starts a sentence: `if a consumer is killed`. */
  readonly label: string
  /** The id of the time that grows with the timeout. */
  readonly measure: string
  /** The kinds of fault that can stand for it, if the user's scenario has one. */
  readonly kinds: readonly string[]
  /** What replaces the faults, and perhaps the workload, of the user's system. */
  readonly world: Partial<World>
}

/** `measure` is the id of a count that must be 0, or of a wait that must not fail. The texts follow `a pause of 10 s`. */
export type DelayOutcome = { readonly measure: string; readonly harm: string; readonly noHarm: string }

/** What a timeout must outlast. In its texts, # stands for its length. */
type TemporaryDelay = DelayOutcome & {
  /** `A healthy consumer pauses for #.` */
  readonly sentence: string
  /** `a pause of #`. */
  readonly name: string
  /** The length that is shown as an example. */
  readonly length: number
  readonly kinds: readonly string[]
  worldFor(length: number): Partial<World>
  /** A lesser harm that even a system without any delay can have. It is drawn for such a system, and bounds no range. */
  readonly sideEffect?: DelayOutcome
}

/** `timer` is an id. The timer knows its setting in each release and client. */
export type TradeOff = { readonly timer: string; readonly failure: DetectedFailure; readonly delay: TemporaryDelay }

/** One of a lab's usual faults as the failure. */
export const usualFailure = ({ label, fault, measure }: UsualFault, kinds: readonly string[]): DetectedFailure => ({
  label,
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

export const usualFaultsOf = (system: Scenario): readonly UsualFault[] =>
  partOf(system.lab, 'model').verification?.(system).usualFaults ?? []
