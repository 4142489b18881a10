// Messages, and a pool that reuses them to avoid allocations.

import { RESPONSE } from './codes.ts'
import type { Epochs } from './node/raftLog.ts'

const NO_NODES: readonly number[] = []
const NO_EPOCHS: Epochs = []

/** A request or a response. Fields that `MessagePool.make` does not set keep their values from the previous use. */
export class Message {
  kind = 0
  /** The indexes of the sender and the receiver. */
  from = 0
  to = 0
  error = 0
  /** Delivery failed, and the sender will be notified. */
  isReturned = false
  /** By how many ms it arrives later than the latency says. */
  delay = 0
  /** The sequence number among messages of this kind on this link. */
  nth = 0
  epoch = 0
  /** The correlation id. It is unique per request and shared with the response. */
  correlation = 0
  /** The number of the connection that carries the request and its response. */
  connection = 0
  /** The incarnation of the process that sent the request. */
  incarnation = 0
  /** The message's latest event: SENT, ARRIVED or PARKED. */
  event = 0
  /** When a waiting Fetch expires. While it waits, `d` and `e` hold the epoch and high watermark of its response. */
  until = 0
  /**
   * The payload. UNSET means no value.
   * Fetch: offset, last epoch, high watermark
   * Fetch response: leader, record count, high watermark, diverging epoch, its end offset
   * Vote, PreVote: last offset, last epoch
   * Vote and PreVote responses: leader, granted
   * Other responses: leader
   */
  a = 0
  b = 0
  c = 0
  d = 0
  e = 0
  /** `successors` is for EndQuorumEpoch. `records` holds the epochs of the records in a Fetch response. */
  successors = NO_NODES
  records = NO_EPOCHS

  /** Turns a request into its response in place. The correlation id and incarnation are kept. */
  becomeResponse(epoch: number, error: number): void {
    const { from, to } = this
    this.kind += RESPONSE
    this.from = to
    this.to = from
    this.epoch = epoch
    this.error = error
    this.delay = 0
  }
}

export class MessagePool {
  private readonly free: Message[] = []
  private correlations = 0

  make(kind: number, from: number, to: number, epoch: number): Message {
    const message = this.free.pop() ?? new Message()
    message.kind = kind
    message.from = from
    message.to = to
    message.epoch = epoch
    message.error = 0
    message.isReturned = false
    message.delay = 0
    return message
  }

  newCorrelation(): number {
    return ++this.correlations
  }

  /** Returns a message to the pool. */
  release(message: Message): void {
    message.successors = NO_NODES
    message.records = NO_EPOCHS
    this.free.push(message)
  }
}
