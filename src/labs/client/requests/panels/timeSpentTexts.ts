// Labels for the intervals in the lifetime of a record or call.

import { formatMillis } from '../../../../base/core/text/duration.ts'
import { formatNumber } from '../../../../base/core/text/number.ts'
import type { DecidedBy, Rule } from '../../../../base/core/trace/rules.ts'
import { keyFor, termsOf, type WithClients } from '../../../../base/kafka/vocabulary.ts'
import type { IntervalKind, WaitInterval } from '../../../../models/client/results/batchIntervals.ts'
import { DELIVERY } from '../presets/parts.ts'
import type { BarSegment, LifetimeGroup, TimeShare } from '../timeSpent/lifetimes.ts'
import { OWN_TIMEOUT } from '../timeSpent/worstCase.ts'

const kindLabels: { readonly [what in Exclude<IntervalKind, 'queued'>]: string } = {
  metadata: 'waiting for metadata',
  memory: 'send() waiting for memory',
  'producer ID': 'waiting for the producer ID',
  connection: 'waiting for a connection',
  'in flight': 'in flight',
  late: 'timeout not detected yet',
  backoff: 'retry backoff',
  'no node': 'no broker assigned',
}

const ownerLabels: { readonly [owner in DecidedBy]: string } = {
  kernel: 'the kernel',
  setting: 'a setting',
  world: 'cluster and network',
  client: 'the client',
}

/** Labels for rules without a setting, by rule id. */
const ruleLabels: { readonly [rule: string]: string } = {
  latency: 'latency',
  service: 'broker processing',
  'one-request-at-a-time': 'earlier requests at the broker',
  'nothing-ends': 'no timeout',
  'held-without-leader': 'no leader',
  'held-by-connection': 'the connection',
  'data-retransmitted': 'TCP retransmission',
  'close-forced': 'the timeout of close()',
  'api-blocks-given': OWN_TIMEOUT,
  'attempt-begins': 'the connection',
}

/** The name of what decides a wait: the key of a setting, or a label such as `latency` or `the kernel`. */
export function decidedByLabel(of: WithClients, { setting, id, owner }: Rule): string {
  if (setting) return keyFor(of, setting)
  return id === 'wait-nothing' ? `the ${termsOf(of).sender}` : (ruleLabels[id] ?? ownerLabels[owner])
}

/** Whether the delivery timeout expired during an attempt. */
const isCutShort = ({ what, rule }: Pick<WaitInterval, 'what' | 'rule'>): boolean =>
  what === 'in flight' && rule.setting === DELIVERY

/** The text in a segment. The delivery timeout covers all segments, so it names none of them. */
export function segmentLabel(of: WithClients, interval: WaitInterval): string {
  if (isCutShort(interval)) return `attempt ${interval.attempt}, cut short`
  return interval.rule.setting === DELIVERY ? intervalKindLabel(of, interval) : decidedByLabel(of, interval.rule)
}

/** Whether the wait has no timeout of its own. */
export const isUnbounded = ({ id }: Rule): boolean => id === 'nothing-ends' || id === 'held-without-leader'

/** `in flight, attempt 2`. The first attempt has no number. */
export const describeInterval = (of: WithClients, interval: WaitInterval): string =>
  interval.attempt > 1
    ? `${intervalKindLabel(of, interval)}, attempt ${interval.attempt}`
    : intervalKindLabel(of, interval)

/** The label of an interval kind. An admin client's attempts to fetch metadata first are marked. */
export function intervalKindLabel(
  of: WithClients,
  interval: Pick<WaitInterval, 'what' | 'forMetadata' | 'rule'>,
): string {
  const label = interval.what === 'queued' ? `in the ${termsOf(of).queue}` : kindLabels[interval.what]
  if (isCutShort(interval)) return `${label} and cut short`
  return interval.forMetadata ? `${label} (metadata request)` : label
}

const intervalAriaLabel = (of: WithClients, interval: WaitInterval): string =>
  `${formatMillis(interval.to - interval.from)} of ${decidedByLabel(of, interval.rule)}: ${describeInterval(of, interval)}, ${formatNumber(interval.from)} to ${formatMillis(interval.to)}`

/**
 * The screen reader label of a segment. For merged intervals, it gives their count and total, then describes the
 * longest.
 */
export const segmentAriaLabel = (of: WithClients, { interval, parts, from, to }: BarSegment): string =>
  parts === 1
    ? intervalAriaLabel(of, interval)
    : `${parts} short intervals, ${formatMillis(to - from)} in total. The longest is ${intervalAriaLabel(of, interval)}`

/** `in flight, 3 times`. */
export const describeShare = (of: WithClients, share: TimeShare): string =>
  share.count > 1 ? `${intervalKindLabel(of, share)}, ${share.count} times` : intervalKindLabel(of, share)

/** `Record 3`, `Records 3 to 9`, `12 records, 3 to 40`; `partitionsFor()`. */
export function lifetimeGroupName({ records, call }: LifetimeGroup): string {
  if (call !== undefined) return call
  const first = records[0] ?? 0
  const last = records.at(-1) ?? 0
  if (records.length === 1) return `Record ${formatNumber(first)}`
  if (last - first === records.length - 1) return `Records ${formatNumber(first)} to ${formatNumber(last)}`
  return `${formatNumber(records.length)} records, ${formatNumber(first)} to ${formatNumber(last)}`
}

/** The outcome of a record or call, such as `succeeded`, `returned` or `TimeoutException`. */
export function describeOutcome({ outcome, call }: LifetimeGroup): string {
  if (outcome === undefined) return call === undefined ? 'pending' : 'still blocked'
  return outcome === 'response' ? 'returned' : outcome === 'ok' ? 'succeeded' : outcome
}

export const isSuccessful = ({ outcome }: LifetimeGroup): boolean => outcome === 'ok' || outcome === 'response'

/** `120,000 ms`, `118,000 to 120,000 ms`. */
export const formatLifetime = ({ total, least }: LifetimeGroup): string =>
  least === total ? formatMillis(total) : `${formatNumber(least)} to ${formatMillis(total)}`
