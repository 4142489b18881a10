// What the cards of a group are made from. Times are in ms, and consumers are identified by their index.

import type { RunningTimer } from '../../../drawing/cluster/card.ts'
import type { ClusterSource } from '../../../drawing/cluster/cluster.ts'
import type { GroupFault, GroupWorld } from '../../../simulation/group/input/world.ts'
import type { GroupHistory } from './history.ts'

export const COORDINATOR = 'coordinator'

export type GroupSource = ClusterSource & {
  readonly world: GroupWorld
  readonly history: GroupHistory
  /** The name of each consumer. */
  readonly names: readonly string[]
}

/** The faults of a consumer that are in force. A rolling restart is a fault of each consumer in turn. */
export const faultsOf = ({ world }: GroupSource, consumer: number, at: number): GroupFault[] =>
  world.faults.filter(
    (fault) => fault.consumer === consumer && fault.kind !== 'move coordinator' && fault.at <= at && at < fault.until,
  )

/** The session of some consumers that expires first. */
export const findFirstExpiringSession = (
  source: GroupSource,
  consumers: readonly number[],
  at: number,
): RunningTimer | undefined =>
  source.runningAt(at, {
    ids: ['session'],
    nodes: [COORDINATOR],
    peers: consumers.map((each) => source.names[each]),
  })[0]
