// Models      the wait of a connection after a cut link. TCP doubles its pause after each retransmission, so a message
//             that is lost at the start of a cut of 14 s arrives after 26 s.
// Kafka       NetworkClient.handleTimedOutRequests closes the connection of a request that takes too long.
// Leaves out  that a consumer which starts during a cut has no connection yet.

import { RANK_WORLD } from '../../../base/core/engine/engine.ts'
import { uniform } from '../../../base/core/random.ts'
import { NEVER } from '../../../base/core/time.ts'
import { findRetransmission } from '../../../base/kafka/kernel/dataSchedule.ts'
import { type JitterRoll, Reconnector, SETUP_ROUND_TRIPS } from '../../network/reconnect.ts'
import type { GroupTimer } from '../context.ts'
import type { GroupTcp, GroupWorld } from '../input/world.ts'
import type { GroupClock } from './clock.ts'

/** What a connection waits for after the cut has ended. A request timeout and a SYN both lead to a new connection. */
export type CutRecovery = 'retransmission' | 'request timeout' | 'SYN'

export type ConnectionTcp = GroupTcp & { readonly reconnector: Reconnector }

/** Returns the TCP of one connection of a consumer. Both of its directions get the same jitter. */
export function connectionTcpOf(
  { tcp, seed }: GroupWorld,
  consumer: number,
  peer: 'coordinator' | 'leader',
): ConnectionTcp | undefined {
  if (!tcp) return undefined
  const roll: JitterRoll = (wait, failures) => uniform(seed, `consumer ${consumer}`, `${wait} to ${peer}`, failures)
  return { ...tcp, reconnector: new Reconnector(tcp.kernel, tcp.reconnectWaits, roll) }
}

/** One direction of a connection, from the loss of a message until messages get through again. */
export class RetransmissionWait {
  /** When the first unacknowledged message was sent, in scenario time. */
  private lostAt: number = NEVER
  private recovery: CutRecovery = 'retransmission'
  private readonly timer: GroupTimer

  constructor(
    private readonly clock: GroupClock,
    private readonly tcp: ConnectionTcp | undefined,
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

  /** Starts the wait for a retransmission or a new connection, because the cut has ended. It ends at once if there is nothing to wait for. */
  endCut(roundTripMs: number): void {
    const { tcp, lostAt } = this
    const now = this.clock.scenarioTime
    if (!tcp || !this.isWaiting) return this.cancel()
    const isAfterCut = (at: number): boolean => at >= now
    const closedAt = lostAt + tcp.requestTimeout
    const resentAt = findRetransmission(tcp.kernel, lostAt, roundTripMs, isAfterCut)
    if (resentAt <= closedAt) {
      this.recovery = 'retransmission'
      return this.timer.set(resentAt)
    }
    this.recovery = isAfterCut(closedAt) ? 'request timeout' : 'SYN'
    this.timer.set(tcp.reconnector.findSyn(closedAt, isAfterCut) + SETUP_ROUND_TRIPS * roundTripMs)
  }

  cancel(): void {
    this.lostAt = NEVER
    this.timer.set(NEVER)
  }
}
