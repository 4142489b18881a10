// Models      one in-flight request per destination. A slot is ready, awaiting a response, or backing off.
// Kafka       raft/RequestManager and its ConnectionState: keyed by id up to 3.7, by node from 3.8.
// Leaves out  the underlying connections, which are in networkClient.ts.

import { arrayOf } from '../../../base/core/arrays.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'

export const READY = 0
export const AWAITING = 1
export const BACKING_OFF = 2

/** The request state for one destination. */
export class Slot {
  state = READY
  correlation = 0
  /** When the request times out or the backoff ends. */
  until = 0
  /** The event of the in-flight request or of its failure. */
  event = 0
  /** The kind and sequence number of that request. */
  kind = 0
  nth = 0

  /** @param to the index of the destination node */
  constructor(readonly to: number) {}

  /** isResponseExpected. */
  expects(correlation: number): boolean {
    return this.state === AWAITING && this.correlation === correlation
  }

  /** hasRequestTimedOut: now >= sent + request timeout. */
  timedOut(now: number): boolean {
    return this.state === AWAITING && now >= this.until
  }

  isBackingOff(now: number): boolean {
    return this.state === BACKING_OFF && now < this.until
  }

  /** isReady: there is no request or backoff, or it has expired. */
  ready(now: number): boolean {
    return this.state === READY || now >= this.until
  }
}

/** The slots of one node. */
export class RequestSlots {
  /** Indexed by destination node. */
  readonly all: readonly Slot[]
  /** The number of slots that are not READY, including expired ones. */
  busy = 0

  constructor(
    nodes: number,
    private readonly requestTimeout: number,
    private readonly retryBackoff: number,
  ) {
    this.all = arrayOf(nodes, (to) => new Slot(to))
  }

  of(to: number): Slot {
    return this.all[to]
  }

  /** onRequestSent. */
  sent(slot: Slot, correlation: number, now: number): void {
    if (slot.state === READY) this.busy++
    slot.state = AWAITING
    slot.correlation = correlation
    slot.until = now + this.requestTimeout
  }

  /** onResponseResult, for a failed request. */
  failed(slot: Slot, now: number, event: EventIndex): void {
    slot.state = BACKING_OFF
    slot.until = now + this.retryBackoff
    slot.event = event
  }

  reset(slot: Slot): void {
    if (slot.state === READY) return
    slot.state = READY
    this.busy--
  }

  resetAll(): void {
    if (this.busy === 0) return
    for (const slot of this.all) slot.state = READY
    this.busy = 0
  }

  /** The earliest slot deadline > `now`, or Infinity if there is none. */
  nextDeadline(now: number): number {
    let first = Number.POSITIVE_INFINITY
    if (this.busy === 0) return first
    for (const { state, until } of this.all) if (state !== READY && until > now) first = Math.min(first, until)
    return first
  }
}
