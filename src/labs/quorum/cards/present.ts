// The state of a quorum at an instant, without anything from a later event. Times are in ms, and nodes are ids.

import { countUpTo } from '../../../base/core/binarySearch.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { indexLastEvents, type LastEvent } from '../../../base/core/trace/lastEvents.ts'
import { type EventIndex, eventsOfKind, fieldOf, timeOf } from '../../../base/core/trace/trace.ts'
import type { RunningTimer } from '../../../drawing/cluster/card.ts'
import type { ClusterSource } from '../../../drawing/cluster/cluster.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import { isGranted } from '../events/votes.ts'
import { leadershipsOf, outageAt, type QuorumHistory, quorumHistory, type StateInterval } from '../results/history.ts'
import { quorumWorldOf } from '../results/variantWorlds.ts'
import { isSent, nodeOf, raftNodeName } from '../trace/queries.ts'

/** What a node knows. `leader` is NONE if it knows none. */
export type Belief = Pick<StateInterval, 'node' | 'role' | 'epoch' | 'leader'>

/** Each role runs one of these timers, whose expiry ends it. */
export const ROLE_TIMERS = ['fetch', 'election', 'check-quorum', 'election-backoff', 'successor-backoff']

export const asksForVotes = ({ role }: Belief): boolean => role === 'Candidate' || role === 'Prospective'

export class PresentQuorum {
  readonly world: QuorumWorld
  readonly history: QuorumHistory
  /** The number of voters that are a majority. */
  readonly majority: number
  private readonly lastEvents: LastEvent
  private readonly leaderships: readonly StateInterval[]
  /** The events of the responses that grant a vote, by voter. */
  private readonly grants: ReadonlyMap<number, readonly number[]>

  constructor(readonly source: ClusterSource) {
    const { scenario, variant, trace } = source
    this.world = quorumWorldOf(scenario, variant)
    this.history = quorumHistory(trace)
    this.majority = Math.floor(this.world.voters.length / 2) + 1
    this.lastEvents = indexLastEvents(trace, [kind.ROLE, kind.LOG, kind.HIGH_WATERMARK, kind.VOTES, kind.HAPPENED])
    this.leaderships = leadershipsOf(this.history)
    this.grants = groupBy(
      eventsOfKind(trace, kind.SENT).filter((event) => isSent(trace, event, 'Vote answer') && isGranted(trace, event)),
      (event) => nodeOf(trace, event),
    )
  }

  nameOf(node: number): string {
    return raftNodeName(this.source.trace, node)
  }

  /** A node's latest event of a kind, or -1. */
  lastEvent(what: number, node: number, at: number): EventIndex {
    return this.lastEvents(
      what,
      this.source.trace.subjects.findIndex((subject) => subject.node === node),
      at,
    )
  }

  outageOf(node: number, at: number): 'paused' | 'stopped' | undefined {
    return outageAt(this.history, node, at)
  }

  /** A stopped node has its last belief. Each node has one from the start of the run. */
  beliefOf(node: number, at: number): Belief {
    const { states } = this.history.of(node)
    return states[Math.max(0, countUpTo(states, at, (state) => state.at) - 1)]
  }

  /** The winner of the latest election, unless it has stopped or left its role. It can be paused or cut off. */
  leaderAt(at: number): Belief | undefined {
    const winner = this.leaderships[countUpTo(this.leaderships, at, (state) => state.at) - 1]
    const leads = winner && this.beliefOf(winner.node, at) === winner && this.outageOf(winner.node, at) !== 'stopped'
    return leads ? winner : undefined
  }

  /** The other node that a voter has voted for in its epoch. */
  voteOf({ node, epoch }: Belief, at: number): number | undefined {
    const { trace } = this.source
    if (this.world.start === 'elected' && epoch === 1) return this.world.voters[0]
    const events = this.grants.get(node) ?? []
    const event = events[countUpTo(events, at, (each) => timeOf(trace, each)) - 1]
    return event !== undefined && fieldOf(trace, event, 'epoch') === epoch ? fieldOf(trace, event, 'to') : undefined
  }

  /** The next timer to expire on any of these nodes. By default, it is the timer of a role. */
  nextTimer(nodes: readonly number[], at: number, ids: readonly string[] = ROLE_TIMERS): RunningTimer | undefined {
    return this.source.runningAt(at, { ids, nodes: nodes.map((node) => this.nameOf(node)) })[0]
  }
}
