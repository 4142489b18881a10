// Models      when a metadata update is due, and the node list of the current cluster.
// Kafka       clients/Metadata (timeToNextUpdate, timeToAllowUpdate, failedUpdate, update, rebootstrap).
// Leaves out  topic metadata (see producer/topicMetadata.ts).

import { elapsed, type Instant, type Ms, ms } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { type Backoff, nominalBackoff } from './backoff.ts'
import type { ClientConfig } from './input/world.ts'

export type Metadata = {
  /** The node list of the current cluster, shuffled when it was built. */
  order: readonly number[]
  requested: boolean
  /** An update for new topics only has been requested (2.5, needPartialUpdate). */
  partial: boolean
  lastRefreshAt: Instant
  lastSuccessAt: Instant
  /** The numbers of consecutive failed updates and of consecutive responses without changes (3.7, KIP-580). */
  attempts: number
  equivalent: number
  /** The latest metadata event. */
  event: EventIndex
}

export type MetadataContext = {
  readonly now: Instant
  readonly config: ClientConfig
  /** Undefined if retry.backoff.ms does not grow (up to 3.6). */
  readonly retry: Backoff | undefined
  /** The retry backoff for a number of failures. It is drawn again at every check. */
  drawRetry(failures: number, backoff: Backoff, lastRefreshAt: Instant): Ms
}

/** The time until the next update is both allowed and due, and the setting that determines it. */
export type UpdateWait = { wait: Ms; owner: 'retry' | 'age' }

/** Computes timeToNextUpdate at `x.now` and also stores it in `found`. */
export function timeToNextUpdate(m: Metadata, x: MetadataContext, found: UpdateWait): Ms {
  const toExpire = m.requested || m.partial ? 0 : Math.max(x.config.metadataMaxAge - elapsed(m.lastSuccessAt, x.now), 0)
  const toAllow = timeToAllowUpdate(m, x)
  found.owner = toAllow >= toExpire ? 'retry' : 'age'
  found.wait = ms(Math.max(toExpire, toAllow))
  return found.wait
}

function timeToAllowUpdate(m: Metadata, x: MetadataContext): number {
  const since = elapsed(m.lastRefreshAt, x.now)
  if (x.retry === undefined) return Math.max(x.config.retryBackoff - since, 0)
  const afterFailures = Math.max(x.drawRetry(Math.max(m.attempts - 1, 0), x.retry, m.lastRefreshAt) - since, 0)
  // An update that is due because of age resets the equivalent response count.
  if (x.config.metadataMaxAge - elapsed(m.lastSuccessAt, x.now) <= 0) m.equivalent = 0
  const afterEquivalent =
    m.equivalent > 0 ? Math.max(x.drawRetry(m.equivalent - 1, x.retry, m.lastRefreshAt) - since, 0) : 0
  return Math.max(afterFailures, afterEquivalent)
}

/** When the next attempt is allowed after the last failure, before jitter. */
export const retryAt = (m: Metadata, x: MetadataContext): Instant =>
  (m.lastRefreshAt +
    (x.retry ? Math.floor(nominalBackoff(x.retry, Math.max(m.attempts - 1, 0))) : x.config.retryBackoff)) as Instant

export function failedUpdate(m: Metadata, now: Instant): void {
  m.lastRefreshAt = now
  m.attempts += 1
  m.equivalent = 0
}

/** Applies a successful update. `part` means that it covered new topics only. */
export function applyUpdate(m: Metadata, now: Instant, order: readonly number[], part: boolean): void {
  m.lastRefreshAt = now
  if (!part) {
    m.lastSuccessAt = now
    m.requested = false
  }
  m.partial = false
  m.attempts = 0
  m.equivalent += 1
  m.order = order
}

/** requestUpdate(resetEquivalentResponseBackoff). */
export function requestUpdate(m: Metadata, byCaller: boolean): void {
  m.requested = true
  if (byCaller) m.equivalent = 0
}

/** rebootstrap: returns to the bootstrap list. The time of the last refresh is unchanged. */
export function applyRebootstrap(m: Metadata, order: readonly number[]): void {
  m.order = order
  m.requested = true
}
