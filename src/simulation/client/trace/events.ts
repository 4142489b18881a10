// The event kinds of a client run. See also producerEvents.ts and callEvents.ts.

import { defineKindsFrom, defineRoutine } from '../../../base/core/trace/eventKinds.ts'

export { FAULT, HEALED, LIMIT, NONE, RUN } from '../../../base/core/trace/eventKinds.ts'

const kind = defineKindsFrom(4)

// The caller of the client.
/** The caller invokes the client (ready, send, disconnect, close, update). Subject: the caller. */
export const CALL = kind('CALL', { what: 'word', node: 'node' })
/** The caller begins to wait for metadata. `deadline`: max.block.ms. */
export const BLOCKED = kind('BLOCKED', { what: 'word', deadline: 'instant' })
/** The caller's wait is over. `outcome`: metadata or TimeoutException. */
export const UNBLOCKED = kind('UNBLOCKED', { what: 'word', outcome: 'word', waited: 'ms' })

// The poll loop (NetworkClient.poll). Subject: the client.
/**
 * A select starts. `callerWait` is poll's argument and `timeout` is the select timeout. The event's rule identifies the
 * shortest candidate timeout.
 */
export const POLL = kind('POLL', { callerWait: 'ms', timeout: 'ms', wakesAt: 'instant' }, undefined, 'quiet')
/**
 * The metadata state changed. `retryAt` is the earliest next attempt after a failed update. The remaining fields are
 * the node list.
 */
export const METADATA = kind('METADATA', { what: 'word', retryAt: 'instant' }, 'node')
/** leastLoadedNode chose a node for metadata. Recorded only if the choice led to a connect or a send. */
export const CHOSEN = kind('CHOSEN', { node: 'node', offset: 'count' })
export const DRAW = kind(
  'DRAW',
  { name: 'word', node: 'node', k: 'count', argument: 'count', value: 'count' },
  undefined,
  'quiet',
)
/** poll threw an exception, and the client is unusable. */
export const THROWN = kind('THROWN', { class: 'word' })

// One connection: a client's view of a node. Subject: the connection.
/**
 * `until` is when the state's timer expires (setup timeout, reconnect backoff). `count` is the number of consecutive
 * failed attempts.
 */
export const STATE = kind('STATE', { from: 'word', to: 'word', until: 'instant', count: 'count' })
export const CONNECT = kind('CONNECT', { address: 'count', setupTimeout: 'ms', kernelGivesUpAt: 'instant' })
export const SYN = kind('SYN', { nth: 'count', fate: 'word', nextAt: 'instant' })
export const CONNECTED = kind('CONNECTED', {})
export const CHANNEL_READY = kind('CHANNEL_READY', {})
/** TCP is established, but the TLS or SASL handshake never completes. */
export const STALLED = kind('STALLED', {})
export const KERNEL_TIMEOUT = kind('KERNEL_TIMEOUT', {})
export const REFUSED = kind('REFUSED', {})
/** The attempt fails with an errno after an ARP timeout or an ICMP error. */
export const UNREACHABLE = kind('UNREACHABLE', { error: 'word' })
/** An established connection is lost. `error` is the errno of the next read. */
export const DROPPED = kind('DROPPED', { error: 'word' })
export const AUTH_FAILED = kind('AUTH_FAILED', {})
export const CLOSE = kind('CLOSE', {})

// Requests. Subject: the connection.
/**
 * `request` is the caller's id for the request (NONE if internal). `expiresAt` is now plus request.timeout.ms.
 * `arrivesAt` is when it reaches the broker. The remaining fields are the batches of a PRODUCE.
 */
export const SEND = kind(
  'SEND',
  { api: 'word', correlation: 'count', request: 'count', expiresAt: 'instant', arrivesAt: 'instant' },
  'count',
)
/**
 * A request reached the broker, and no earlier one is ahead of it. `fate` is `answers`, `waits` (paused) or `swallowed`
 * (no response). `arrivesAt` is when the response reaches the client.
 */
export const REACHED = kind('REACHED', { api: 'word', correlation: 'count', fate: 'word', arrivesAt: 'instant' })
/** A request or response was lost in transit. `sentAt` is when it was sent. */
export const LOST = kind('LOST', { api: 'word', correlation: 'count', what: 'word', sentAt: 'instant' })
/**
 * TCP retransmits a request or response. `half` is `request` or `answer`. `nth` counts retransmissions from 1. `fate`
 * is `lost` or `answered`. `nextAt` is the next retransmission, or when the kernel times out the connection.
 */
export const RETRANSMIT = kind('RETRANSMIT', {
  api: 'word',
  correlation: 'count',
  half: 'word',
  nth: 'count',
  fate: 'word',
  nextAt: 'instant',
})
export const RECEIVE = kind('RECEIVE', { api: 'word', correlation: 'count' })
/** A single request timed out, and its connection stays open (KIP-19 draft). */
export const EXPIRED = kind('EXPIRED', { api: 'word', correlation: 'count' })
/** For a PRODUCE response, the remaining fields are the errors of the batches, in SEND order. NONE means success. */
export const COMPLETED = kind('COMPLETED', { request: 'count', outcome: 'word' }, 'word')
/**
 * A request reached the broker, and waits for `ahead` earlier requests of its connection. Its REACHED event follows when
 * the broker reads it, unless the connection is closed by then.
 */
export const QUEUED = kind('QUEUED', { api: 'word', correlation: 'count', ahead: 'count' })

defineRoutine(SEND, REACHED, RECEIVE, COMPLETED)
