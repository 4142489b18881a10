// Models      which controller a broker's heartbeat goes to, and its timeout.
// Kafka       NodeToControllerRequestThread.
// Leaves out  the time that a broker takes to learn of an election, and the setup timeout of its connection.
//
// A broker sends to the same controller until a request fails. If the controller is killed, the connection is reset, and
// the heartbeat goes to the next controller as soon as that is active. If the controller only stops responding, the
// broker waits for the whole timeout, even after an election. For example, a controller drops all packets from 5 s, and a
// heartbeat is sent at 6 s with a timeout of 30 s. A new controller is active at 8 s. It gets no heartbeat from the
// healthy broker until 36 s. With a session timeout of 9 s, it can fence the broker from 17 s.

import type { Stopwatch } from '../../base/core/trace/periodLog.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { BrokerProcess } from './process.ts'
import { HEARTBEAT_EXPIRED, HEARTBEAT_WAITS, NO_LEADER } from './trace/events.ts'
import { HEARTBEAT_TIMEOUT, QUORUM_STATE } from './trace/rules.ts'

/** `event` is its HEARTBEAT_WAITS event, once its timeout runs. */
type Heartbeat = { onResponse(): void; onTimeout(): void; event?: EventIndex }

export class HeartbeatChannel {
  /** The latest event in which a heartbeat waits or times out. A response clears it. */
  failureEvent: EventIndex | undefined
  /** The index of the controller that the broker takes to be active. */
  private target: number
  private inFlight: Heartbeat | undefined
  private readonly stopwatch: Stopwatch | undefined

  constructor(private readonly process: BrokerProcess) {
    const { context, controller, id } = process
    this.target = controller.voters.leader
    this.stopwatch = context.periods?.watch({
      timer: 'broker-heartbeat',
      node: context.nameOf(id),
      peer: 'controller',
      waitsFor: 'a response',
    })
  }

  /** Does nothing while another heartbeat is in flight. */
  send(heartbeat: Heartbeat): void {
    if (this.inFlight) return
    this.inFlight = heartbeat
    this.attempt(heartbeat)
  }

  /** Called when the broker's process ends. `event` is the one that ends it. */
  close(event: EventIndex): void {
    this.stopwatch?.stop(event)
    this.inFlight = undefined
    this.failureEvent = undefined
    this.target = NO_LEADER
  }

  private attempt(heartbeat: Heartbeat): void {
    if (heartbeat !== this.inFlight) return
    if (this.process.isIsolated) return this.process.afterIsolation(() => this.attempt(heartbeat))
    const { voters, isAvailable } = this.process.controller
    if (!voters.silent.includes(this.target)) this.target = voters.leader
    const isUnreachable = this.target === NO_LEADER || voters.silent.includes(this.target)
    if (isAvailable && !isUnreachable) {
      this.inFlight = undefined
      this.stopwatch?.stop(-1, 'response')
      heartbeat.onResponse()
      this.failureEvent = undefined
      return
    }
    // A leader without a majority still receives heartbeats until it resigns, so they do not time out here.
    if (isUnreachable && heartbeat.event === undefined) this.startTimeout(heartbeat)
    this.process.afterQuorumChange(() => this.attempt(heartbeat))
  }

  private startTimeout(heartbeat: Heartbeat): void {
    const { context, controller, id } = this.process
    const { length } = context.input.heartbeatTimeout
    const [subject, expiresAt] = [context.tracing.broker(id), context.now + length]
    const event = context.record(subject, HEARTBEAT_WAITS, QUORUM_STATE, controller.lossEvent, [this.target, expiresAt])
    heartbeat.event = event
    this.failureEvent = event
    this.stopwatch?.start(length, 0, event)
    this.process.at(expiresAt, () => {
      if (heartbeat !== this.inFlight) return
      this.inFlight = undefined
      this.failureEvent = context.record(subject, HEARTBEAT_EXPIRED, HEARTBEAT_TIMEOUT, event, [], event)
      this.stopwatch?.expire(this.failureEvent)
      // The broker looks up the controller before its backoff, so it can choose the silent one again.
      this.target = controller.voters.leader
      heartbeat.onTimeout()
    })
  }
}
