// Models      the attempts of a node to connect again while its link is cut. The kernel pauses longer and longer between the
//             SYNs of one attempt, and the node starts a new attempt after its setup timeout.
// Kafka       NetworkClient.handleTimedOutConnections; ClusterConnectionStates.disconnected, which lets the setup timeout
//             and the reconnect backoff grow.
// Leaves out  that a Java client notices its setup timeout only when its poll returns.
//
// For example, an attempt with a setup timeout of 20 s sends SYNs after 0, 1, 2, 3, 4, 5, 7, 11 and 19 s. If the cut ends
// after 12 s, the node connects 7 s later. A client with its own packets in the trace does the same in selector.ts.

import { jittered } from '../../base/core/engine/randomSource.ts'
import { NEVER } from '../../base/core/time.ts'
import { attemptSchedule } from '../../base/kafka/kernel/synSchedule.ts'
import type { KernelTimers } from '../../base/kafka/kernel/types.ts'
import { type Backoff, nominalBackoff } from '../client/backoff.ts'

/** A new connection needs one round trip for TCP, and one for ApiVersions. TLS and SASL would add more. */
export const SETUP_ROUND_TRIPS = 2

/** The two waits that grow with each failed attempt. Without a `setup` timeout, only the kernel ends an attempt. */
export type ReconnectWaits = { readonly reconnect: Backoff; readonly setup: Backoff | undefined }

/** Returns a random number in [0, 1) for the jitter of a wait. */
export type JitterRoll = (wait: keyof ReconnectWaits, failures: number) => number

/** When the SYN that gets through is sent, or else when the next attempt can start. The other one is NEVER. */
export type AttemptOutcome = { readonly synAt: number; readonly retryAt: number }

export class Reconnector {
  constructor(
    private readonly kernel: KernelTimers,
    private readonly waits: ReconnectWaits,
    private readonly roll: JitterRoll,
  ) {}

  /** Returns the outcome of the attempt that starts at `startAt`, after `failures` failed ones. */
  attempt(startAt: number, failures: number, getsThrough: (at: number) => boolean): AttemptOutcome {
    const { syns, givesUpAfter } = attemptSchedule(this.kernel, startAt)
    const attemptMs = Math.min(this.drawMs('setup', failures), givesUpAfter)
    const synMs = syns.find((afterMs) => afterMs <= attemptMs && getsThrough(startAt + afterMs))
    if (synMs !== undefined) return { synAt: startAt + synMs, retryAt: NEVER }
    // The loss of the old connection was the first failure that the backoff counts.
    const backoffMs = this.drawMs('reconnect', failures + 1)
    return { synAt: NEVER, retryAt: startAt + Math.max(attemptMs + backoffMs, 1) }
  }

  /** Returns when the first SYN gets through, if the node closes its connection at `closedAt` and never stops trying. */
  findSyn(closedAt: number, getsThrough: (at: number) => boolean): number {
    let startAt = closedAt + this.waits.reconnect.initial
    for (let failures = 0; startAt !== NEVER; failures++) {
      const { synAt, retryAt } = this.attempt(startAt, failures, getsThrough)
      if (synAt !== NEVER) return synAt
      startAt = retryAt
    }
    return NEVER
  }

  private drawMs(wait: keyof ReconnectWaits, failures: number): number {
    const backoff = this.waits[wait]
    if (!backoff) return Infinity
    // ExponentialBackoff has no jitter if it cannot grow.
    if (backoff.exponentMax === 0) return backoff.initial
    return jittered(this.roll(wait, failures), nominalBackoff(backoff, failures), backoff.cap)
  }
}
