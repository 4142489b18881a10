// Models      the wait of a connection after a cut link. TCP doubles its pause after each retransmission, so a message
//             that is lost at the start of a cut of 14 s arrives after 26 s.
// Kafka       NetworkClient.handleTimedOutRequests closes the connection of a request that takes too long.
// Leaves out  the setup of the new connection, which works here as soon as the cut ends.

import { RANK_WORLD } from '../../../base/core/engine/engine.ts'
import { NEVER } from '../../../base/core/time.ts'
import { findRetransmission } from '../../../base/kafka/kernel/dataSchedule.ts'
import type { GroupTimer } from '../context.ts'
import type { GroupTcp } from '../input/world.ts'
import type { GroupClock } from './clock.ts'

/** What lets a connection work again after the cut has ended. */
export type CutRecovery = 'retransmission' | 'new connection'

/** One direction of a connection, from the loss of a message until messages get through again. */
export class RetransmissionWait {
  /** When the first unacknowledged message was sent, in scenario time. */
  private lostAt: number = NEVER
  private recovery: CutRecovery = 'retransmission'
  private readonly timer: GroupTimer

  constructor(
    private readonly clock: GroupClock,
    private readonly tcp: GroupTcp | undefined,
    onRecovered: (recovery: CutRecovery) => void,
  ) {
    this.timer = clock.scenarioTimer(() => {
      this.cancel()
      onRecovered(this.recovery)
    }, RANK_WORLD)
  }

  get isWaiting(): boolean {
    return this.lostAt !== NEVER
  }

  /** Notes that the link drops a message which was sent `agoMs` before now. The first such message sets the rhythm. */
  lose(agoMs = 0): void {
    this.lostAt = Math.min(this.lostAt, this.clock.scenarioTime - agoMs)
    this.timer.set(NEVER)
  }

  /** Starts the wait for the next retransmission, because the cut has ended. It ends at once if there is nothing to wait for. */
  endCut(roundTripMs: number): void {
    const { tcp, lostAt } = this
    const now = this.clock.scenarioTime
    const closedAt = tcp ? lostAt + tcp.requestTimeout : now
    if (!tcp || !this.isWaiting || closedAt <= now) return this.cancel()
    const resentAt = findRetransmission(tcp.kernel, lostAt, roundTripMs, (at) => at >= now)
    this.recovery = resentAt <= closedAt ? 'retransmission' : 'new connection'
    this.timer.set(Math.min(resentAt, closedAt))
  }

  cancel(): void {
    this.lostAt = NEVER
    this.timer.set(NEVER)
  }
}
