// What a lab provides for the cluster view of one variant. Times are in ms, and a row is -1 if there is none.

import type { Machine } from '../../analysis/results/machine.ts'
import type { MessageType, SequenceMessage } from '../../analysis/results/sequence.ts'
import type { MachineChoice } from '../../analysis/results/shownMachine.ts'
import type { LaneGroup, Tone } from '../../base/core/lanes/lane.ts'
import type { Timer } from '../../base/core/timers.ts'
import type { Trace } from '../../base/core/trace/trace.ts'
import type { FaultSite } from '../../base/scenario/faultSubjects.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { TimerInRun } from './periods.ts'

/** Exported as `clusterOf` by each lab's `cluster.ts`. */
export type ClusterBuilder = (source: ClusterSource) => LabCluster

export type ClusterSource = {
  readonly scenario: Scenario
  readonly variant: number
  readonly trace: Trace
  /** Its lanes. The detail lanes of a partial group are missing. */
  readonly group: LaneGroup
  readonly messages: readonly SequenceMessage[]
}

export type LabCluster = {
  /** The hubs are on one side and the others on the opposite side. Without a hub, each side has half of them. */
  readonly nodes: readonly ClusterNode[]
  /** Absent if the nodes are not in zones. */
  readonly zones?: readonly ClusterZone[]
  readonly links: readonly ClusterLink[]
  readonly messages: readonly ClusterMessage[]
}

/** A lab's cluster, with what `buildCluster` adds for all labs. */
export type ClusterHistory = LabCluster & {
  readonly timers: readonly TimerInRun[]
  /** The most important first. */
  timersAt(at: number): readonly ClusterTimer[]
  /** What the measures with these ids amount to so far. */
  countersAt(at: number, ids: readonly string[]): readonly NodeItem[]
  machineAt(at: number, choice: MachineChoice): Machine
}

export type ClusterZone = {
  readonly name: string
  /** What its fault does, after its name: `drops all packets`. Undefined while it works. */
  faultAt(at: number): string | undefined
}

/** A period of a timer, as a ring. */
export type ClusterTimer = Pick<Timer, 'id' | 'owner'> & {
  /** The name that tells it from the others in the picture: `fetch timeout, n2`. */
  readonly name: string
  /** The words next to its node. */
  readonly label: string
  /** The name of the node that runs it. */
  readonly node: string
  /** The row that armed it. */
  readonly row: number
  readonly armedAt: number
  readonly deadline: number
  /** It is shown only on request. */
  readonly isMinor: boolean
  /** It has expired and no longer runs. */
  readonly isPast: boolean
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
  readonly isHub?: true
  /** The names of the processes that it stands for, whose timers it shows. */
  readonly members?: readonly string[]
  /** The name of its zone. */
  readonly zone?: string | undefined
  /** It plays no part, so it can be summarized. */
  readonly isMinor?: boolean
  stateAt(at: number): NodeState
  /** What the fault menu offers here. */
  readonly site?: FaultSite
  /** The steps that it can take, in a lab without faults. */
  actionsAt?(at: number): readonly Action[]
}

/** One with the tone `failed` is drawn even if others must be left out. */
export type NodeItem = { readonly label: string; readonly tone: Tone }

/** A marked item, unless `count` is 0. */
export const marked = (count: number, label: string): NodeItem[] => (count > 0 ? [{ label, tone: 'failed' }] : [])

export type NodeState = {
  readonly state: string
  readonly tone: Tone
  /** The event that began the state. */
  readonly row: number
  /** Further facts, for its details. */
  readonly facts?: readonly string[]
  /** Its records or partitions. */
  readonly items?: readonly NodeItem[]
  /** The state of each node that this one stands for. */
  readonly grid?: readonly Tone[]
  readonly log?: NodeLog | undefined
}

export type NodeLog = {
  /** Oldest first. */
  readonly cells: readonly NodeItem[]
  /** The number of cells that are below the high watermark. */
  readonly highWatermark?: number | undefined
  /** The cells are only the end of the log, and have no labels. */
  readonly isExcerpt?: true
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
  Pick<SequenceMessage, 'row' | 'isLost' | 'isRoutine'> & {
    readonly from: string
    readonly to: string
    /** What the picture calls it, if that is not its API. With little room, only its end after a comma. */
    readonly label?: string | undefined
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
