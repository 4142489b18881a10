// Names the parts of the wait of a record or a call.

import type { WaitPart } from '../../../../analysis/results/waits/wait.ts'
import { type Rule, ruleByNumber } from '../../../../base/core/trace/rules.ts'
import { MEMORY_FREED } from '../../../../simulation/client/trace/producerRules.ts'
import { isBackoffRule } from './backoffs.ts'
import type { IntervalKind, WaitInterval } from './batchIntervals.ts'

/** Each text follows `waits for`. */
const labels: { readonly [what in IntervalKind]: string } = {
  metadata: 'metadata',
  memory: 'buffer memory',
  queued: 'its turn in the accumulator',
  'producer ID': 'the producer ID',
  connection: 'a connection',
  'in flight': 'a response',
  late: 'the timeout check',
  backoff: 'a backoff',
  'no node': 'an available broker',
}

const labelsByRule: { readonly [rule: string]: string } = {
  'held-by-linger': 'more records',
  'held-by-backoff': labels.backoff,
  'held-without-leader': 'a leader',
  'held-by-update': 'a metadata update',
}

/** The work that is ahead of a record, by rule. */
const backlogs: { readonly [rule: string]: string } = {
  'held-by-order': 'earlier requests',
  'held-by-requests': 'earlier requests',
  'held-by-earlier-batch': 'earlier retries',
  'held-by-sequence': 'earlier requests',
  'held-until-drained': 'earlier requests',
  'held-by-records-in-flight': 'earlier requests',
  'one-request-at-a-time': 'earlier requests at the broker',
}

/** Whether a rule holds a record back because of the work that is ahead of it. */
export const isBacklogRule = ({ id }: Rule): boolean => id in backlogs

export const asPart = (interval: WaitInterval): WaitInterval & WaitPart => ({
  ...interval,
  isBacklog: isBacklogRule(interval.rule),
  isLate: interval.what === 'late',
  label: chooseLabel(interval) + (interval.forMetadata ? ' to get metadata' : ''),
  ...(isBackoffRule(interval.rule) && { tone: 'backoff' }),
})

function chooseLabel({ what, rule }: WaitInterval): string {
  if (what === 'metadata') return labels.metadata
  return backlogs[rule.id] ?? labelsByRule[rule.id] ?? labels[what]
}

/** What send() waits for while it blocks for memory. */
export const FULL_BUFFER = {
  label: 'the records that fill the buffer',
  rule: ruleByNumber(MEMORY_FREED),
  isBacklog: true,
} as const
