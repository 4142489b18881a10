// Labels for the intervals in the lifetime of a record or call.

import { formatMillis } from '../../../../core/text/duration.ts'
import { formatNumber } from '../../../../core/text/number.ts'
import type { DecidedBy, Rule } from '../../../../core/trace/rules.ts'
import type { IntervalKind, WaitInterval } from '../timeSpent/intervals.ts'
import type { BarSegment, LifetimeGroup } from '../timeSpent/lifetimes.ts'
import type { TimeShare } from '../timeSpent/record.ts'
import { OWN_TIMEOUT } from '../timeSpent/worstCase.ts'

const kindLabels: { readonly [what in IntervalKind]: string } = {
  metadata: 'send() waits for metadata',
  memory: 'send() waits for memory',
  queued: 'in the accumulator',
  connection: 'waits for the connection',
  'in flight': 'in flight',
  late: 'over, but nobody has looked yet',
  backoff: 'backs off before the next attempt',
  'no node': 'is with no node',
}

const ownerLabels: { readonly [owner in DecidedBy]: string } = {
  kernel: 'the kernel',
  setting: 'a setting',
  world: 'the world',
  client: 'the client',
}

/** Labels for rules without a setting, by rule id. */
const ruleLabels: { readonly [rule: string]: string } = {
  latency: 'latency',
  service: 'the broker’s own time',
  'nothing-ends': 'no timeout',
  'held-without-leader': 'no leader',
  'held-by-connection': 'the connection',
  'wait-nothing': 'the Sender',
  'data-retransmitted': 'TCP sends again',
  'api-blocks-given': OWN_TIMEOUT,
  'attempt-begins': 'the connection',
}

/** The name of what decides a wait: the key of a setting, or a label such as `latency` or `the kernel`. */
export const decidedByLabel = ({ setting, id, owner }: Rule): string => setting ?? ruleLabels[id] ?? ownerLabels[owner]

/** Whether the wait has no timeout of its own. */
export const isUnbounded = ({ id }: Rule): boolean => id === 'nothing-ends' || id === 'held-without-leader'

/** `in flight, attempt 2`. The first attempt has no number. */
export const describeInterval = (stretch: Pick<WaitInterval, 'what' | 'attempt' | 'forMetadata'>): string =>
  stretch.attempt > 1 ? `${intervalKindLabel(stretch)}, attempt ${stretch.attempt}` : intervalKindLabel(stretch)

/** The label of an interval kind. An admin client's attempts to fetch metadata first get a prefix. */
export const intervalKindLabel = ({ what, forMetadata }: Pick<WaitInterval, 'what' | 'forMetadata'>): string =>
  forMetadata ? `waits for metadata: ${kindLabels[what]}` : kindLabels[what]

const intervalAriaLabel = (stretch: WaitInterval): string =>
  `${formatMillis(stretch.to - stretch.from)} of ${decidedByLabel(stretch.rule)}: ${describeInterval(stretch)}, ${formatNumber(stretch.from)} to ${formatMillis(stretch.to)}`

/**
 * The screen reader label of a segment. For merged intervals, it gives their count and total, then describes the
 * longest.
 */
export const segmentAriaLabel = ({ stretch, parts, from, to }: BarSegment): string =>
  parts === 1
    ? intervalAriaLabel(stretch)
    : `${parts} short stretches, ${formatMillis(to - from)}; the longest: ${intervalAriaLabel(stretch)}`

/** `in flight, 3 times`. */
export const describeShare = (share: TimeShare): string =>
  share.times > 1 ? `${intervalKindLabel(share)}, ${share.times} times` : intervalKindLabel(share)

/** `record 3`, `records 3 to 9`, `12 records, 3 to 40`; `partitionsFor()`. */
export function lifetimeGroupName({ records, call }: LifetimeGroup): string {
  if (call !== undefined) return call
  const first = records[0] ?? 0
  const last = records.at(-1) ?? 0
  if (records.length === 1) return `record ${formatNumber(first)}`
  if (last - first === records.length - 1) return `records ${formatNumber(first)} to ${formatNumber(last)}`
  return `${formatNumber(records.length)} records, ${formatNumber(first)} to ${formatNumber(last)}`
}

/** The outcome of a record or call, such as `ok`, `returns` or `TimeoutException`. */
export function describeOutcome({ outcome, call }: LifetimeGroup): string {
  if (outcome === undefined) return call === undefined ? 'still open' : 'still blocks'
  return outcome === 'response' ? 'returns' : outcome
}

export const isSuccessful = ({ outcome }: LifetimeGroup): boolean => outcome === 'ok' || outcome === 'response'

/** `120 000 ms`, `118 000 to 120 000 ms`. */
export const formatLifetime = ({ total, least }: LifetimeGroup): string =>
  least === total ? formatMillis(total) : `${formatNumber(least)} to ${formatMillis(total)}`
