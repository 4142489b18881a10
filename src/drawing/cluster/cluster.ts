// What a lab provides for the cluster view of one variant. Times are in ms.

import type { Machine } from '../../analysis/results/machine.ts'
import type { MessageType, SequenceHold, SequenceMessage } from '../../analysis/results/sequence.ts'
import type { MachineChoice } from '../../analysis/results/shownMachine.ts'
import type { Tone } from '../../base/core/lanes/lane.ts'
import type { EventIndex, Trace } from '../../base/core/trace/trace.ts'
import type { FaultSite } from '../../base/scenario/faultSubjects.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Card, CardMachine, RunningTimer, Words } from './card.ts'
import type { TimerInRun } from './periods.ts'

/** Exported as `clusterOf` by each lab's `cluster.ts`. */
export type ClusterBuilder = (source: ClusterSource) => LabCluster

export type ClusterSource = {
  readonly scenario: Scenario
  readonly variant: number
  readonly trace: Trace
  readonly messages: readonly SequenceMessage[]
  readonly timers: readonly TimerInRun[]
  /** The periods that run at an instant, the next to expire first. */
  runningAt(at: number, filter?: TimerFilter): readonly RunningTimer[]
}

/** An absent list matches all. */
export type TimerFilter = {
  readonly ids?: readonly string[]
  readonly nodes?: readonly string[]
  readonly peers?: readonly string[]
}

export type LabCluster = {
  /** Each is a card. They follow from the scenario, and not from its run. */
  readonly nodes: readonly ClusterNode[]
  readonly links: readonly ClusterLink[]
  readonly messages: readonly ClusterMessage[]
  /** The main one first. Empty in a lab without time. */
  readonly activities: readonly Activity[]
}

/** A lab's cluster, with what `buildCluster` adds for all labs. */
export type ClusterHistory = LabCluster &
  Pick<ClusterSource, 'timers' | 'runningAt'> & {
    readonly holds: readonly SequenceHold[]
    machineAt(at: number, choice: MachineChoice): Machine
  }

/** What a system does for its users. In a running system, it has a lane of the time strip and a part in the headline. */
export type Activity = {
  /** `Writes`, `Reads`, `Leader`. */
  readonly name: string
  /** Ascending. They include each instant at which its label, the start of its wait or its wait's timer changes. */
  changes(): readonly number[]
  /** Like a card, it has nothing from a later event. */
  stateAt(at: number): ActivityState
}

export type ActivityState = {
  /** For its lane while it works: `n1, epoch 1`. */
  readonly label: string
  readonly tone: Tone
  /** A sentence without its period. If there is a wait, its length follows: `The quorum has had no working leader for`. */
  readonly says: string
  readonly wait?: PresentWait | undefined
}

export type PresentWait = {
  readonly since: number
  /** Some of the partitions that wait have stopped later than that. */
  readonly isLongest?: boolean
  /** Who waits for whom: `The producer waits for a response from broker 1.` */
  readonly reason: string
  /** The timer that would end this part of the wait if nothing else happened. */
  readonly timer: RunningTimer | undefined
}

/** An edit that the user can make in the picture. */
export type Action = {
  readonly label: string
  /** The instant at which its effect shows, if that is after the cursor. */
  readonly showsAt?: number
  apply(scenario: Scenario): Scenario
}

export type ClusterNode = {
  /** It identifies the node, also in links. */
  readonly name: string
  /** What its card calls it, if that is not its name. */
  readonly title?: string | undefined
  /** It follows the name: `Zone A`. */
  readonly note?: string | undefined
  /** Clients stand left and right of the servers in the middle, and a controller above them. Equals are `around`. */
  readonly place: 'left' | 'middle' | 'right' | 'top' | 'around'
  /** The processes that it stands for, if it is not one itself. Its menu offers the faults of each. */
  readonly members?: readonly { readonly name: string; readonly site?: FaultSite }[]
  /** The processes without a card whose timers Messages draws on its lifeline. By default, its members. */
  readonly withTimersOf?: readonly string[]
  /** `timers` has the ids of those that a lesson is about. A card may give them the place of another timer. */
  cardAt(at: number, timers?: readonly string[]): Card
  /** The state machine that a section of its card names. */
  machineAt?(id: number, at: number): CardMachine
  /** The event that began its state. */
  eventAt(at: number): EventIndex
  /** What the fault menu offers here. */
  readonly site?: FaultSite
  /** The steps that it can take, in a lab without faults. */
  actionsAt?(at: number): readonly Action[]
}

export type ClusterLink = {
  readonly ends: readonly [string, string]
  /** Undefined while there is no connection. */
  stateAt(at: number): LinkState | undefined
  readonly site?: FaultSite
}

export type LinkState = {
  readonly state: string
  readonly tone: Tone
  /** It carries no requests yet, or it has a fault. */
  readonly isDashed?: boolean
}

export type ClusterMessage = MessageType &
  Pick<SequenceMessage, 'event' | 'isLost' | 'isRoutine'> & {
    readonly from: string
    readonly to: string
    /** What the picture calls it, if that is not its API. */
    readonly label?: Words | undefined
    /** Its name in Messages, if that says more than its API: `Vote granted`. */
    readonly name?: string | undefined
    readonly sentAt: number
    /** When it arrives, or would have arrived. */
    readonly endsAt: number
    /** The edit that loses it. Absent if the lab has no such fault. */
    readonly lose?: (() => Action) | undefined
  }

declare module '../../base/scenario/labs.ts' {
  interface LabParts {
    readonly clusterOf: ClusterBuilder
  }
}
