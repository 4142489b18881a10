// Models      the connection between a consumer and its coordinator. Like TCP, it keeps the order of messages and
//             delivers them with the first retransmission after a cut, or on a new connection.
// Leaves out  FindCoordinator. A request that outlasts its timeout is delivered, where Kafka would send a new one.

import { RANK_NETWORK } from '../../../base/core/engine/engine.ts'
import { NEVER } from '../../../base/core/time.ts'
import type { GroupRequest, GroupResponse } from '../messages.ts'
import { Queue } from '../queue.ts'
import type { QueuedTimer } from '../timers.ts'
import type { GroupClock } from './clock.ts'
import { type ConnectionTcp, RetransmissionWait } from './retransmission.ts'

/** One direction of a connection. */
export class GroupChannel<Message> {
  isBlocked = false
  private isCut = false
  private isRefused = false
  private readonly wait: RetransmissionWait
  private readonly inFlight = new Queue<{ readonly arrivesAt: number; readonly message: Message }>()
  private readonly arrival: QueuedTimer

  /** @param latency one way, in ms */
  constructor(
    private readonly clock: GroupClock,
    tcp: ConnectionTcp | undefined,
    public latency: number,
    deliver: (message: Message) => void,
  ) {
    this.arrival = clock.timer(() => {
      const first = this.inFlight.shift()
      this.arrival.set(this.inFlight.first?.arrivesAt ?? NEVER)
      if (first) deliver(first.message)
    }, RANK_NETWORK)
    this.wait = new RetransmissionWait(clock, tcp, () => this.updateBlock())
  }

  /** When the next message arrives, or Infinity. */
  get nextArrivalAt(): number {
    return this.arrival.deadline
  }

  send(message: Message): void {
    const arrivesAt = this.clock.now + this.latency
    if (!this.inFlight.first && !this.isBlocked) this.arrival.set(arrivesAt)
    this.inFlight.push({ arrivesAt, message })
    if (this.isCut) this.wait.lose()
  }

  /**
   * The latency in ms applies to new messages, and to the held ones when they are released. With `isRefused`, the receiver
   * is not ready, and gets the messages as soon as it is.
   */
  setCondition(latency: number, isCut: boolean, isRefused = false): void {
    const { first } = this.inFlight
    if (isCut && !this.isCut && first) this.wait.lose(Math.max(0, this.clock.now - (first.arrivesAt - this.latency)))
    if (!isCut && this.isCut) this.wait.endCut(2 * latency)
    this.latency = latency
    this.isCut = isCut
    this.isRefused = isRefused
    this.updateBlock()
  }

  private updateBlock(): void {
    const isBlocked = this.isCut || this.isRefused || this.wait.isWaiting
    if (isBlocked === this.isBlocked) return
    this.isBlocked = isBlocked
    this.arrival.set(isBlocked || !this.inFlight.first ? NEVER : this.clock.now + this.latency)
  }

  /** Drops the held messages, because the consumer's process has ended. Its next one has a new connection. */
  dropHeld(): void {
    if (this.isBlocked) this.inFlight.clear()
    this.wait.cancel()
    this.updateBlock()
  }
}

export type GroupConnection = {
  readonly requests: GroupChannel<GroupRequest>
  readonly responses: GroupChannel<GroupResponse>
}
