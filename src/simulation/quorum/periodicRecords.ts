// Models      the empty record that the active controller writes after each metadata.max.idle.interval.ms.
// Kafka       controller/QuorumController (registerWriteNoOpRecord; maybeScheduleNextWriteNoOpRecord up to 3.9),
//             PeriodicTaskControlManager.activate; raft/KafkaRaftClient (ListenerContext.maybeFireLeaderChange).
// Leaves out  all other metadata records, and the time in which a new controller loads the log.

import type { Instant } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { computeQuietMs } from '../../base/kafka/fetchBound.ts'
import { LEADER, UNSET } from './codes.ts'
import { rhythmOf } from './input/rhythm.ts'
import type { NodeState } from './node/nodeState.ts'
import { NO_OP } from './trace/events.ts'
import { PERIODIC_RECORD } from './trace/rules.ts'

export class PeriodicRecords {
  private readonly writeEntry: number

  /** @param append gives the node's Raft client the record of an event */
  constructor(
    private readonly node: NodeState,
    private readonly append: (event: EventIndex) => void,
  ) {
    this.writeEntry = node.context.clock.registerEvent((epoch) => this.write(epoch))
  }

  /** Starts the interval. A leader becomes active once a majority has the first record of its epoch. */
  activate(): void {
    this.schedule(this.node.now + this.node.context.config.idleInterval)
  }

  /**
   * Starts in the middle of the rhythm. At 0 ms, the followers have just got the last response before the leader's quiet
   * time, so their first wait is the longest one, and no longer than the later ones.
   */
  beginSteady(): void {
    const { context, index } = this.node
    const { config, network, voters } = context
    const roundTripsMs = voters.map((voter) => (voter === index ? 0 : network.roundTripOf(index, voter)))
    const commitMs = roundTripsMs.sort((a, b) => a - b)[voters.length >> 1]
    const followers = voters.filter((voter) => voter !== index)
    const wayBackMs = Math.max(0, ...followers.map((voter) => network.latencyOf(index, voter)))
    const appendAt = computeQuietMs(rhythmOf(context), commitMs) - wayBackMs
    this.schedule(Math.max(0, appendAt - config.appendLinger))
  }

  private schedule(at: number): void {
    const { clock } = this.node.context
    clock.scheduleEvent(at as Instant, this.writeEntry, this.node.epoch, 0)
  }

  private write(epoch: number): void {
    const { node } = this
    if (node.role !== LEADER || node.epoch !== epoch) return
    if (node.pausedUntil !== UNSET) return this.schedule(Math.max(node.pausedUntil, node.now + 1))
    this.append(node.context.writer.startEvent(node.now, node.subject, NO_OP, PERIODIC_RECORD, node.roleEvent, -1))
    this.activate()
  }
}
