// The waits of the slowest record and of the caller.

import { partsWithin, type Wait, type WaitPart, withoutOverlaps } from '../../../../analysis/results/waits/wait.ts'
import { arrayOf } from '../../../../base/core/arrays.ts'
import { memoize } from '../../../../base/core/memoize.ts'
import type { Timer } from '../../../../base/core/timers.ts'
import { NO_RULE, rules } from '../../../../base/core/trace/rules.ts'
import {
  armedByOf,
  causeOf,
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasKind,
  hasRule,
  ruleOf,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { API_RETRIES_EXHAUSTED } from '../../../../simulation/client/trace/callRules.ts'
import { CLOSE, SEND, STATE } from '../../../../simulation/client/trace/events.ts'
import { BATCH } from '../../../../simulation/client/trace/producerEvents.ts'
import { CLOSE_FORCED, HELD_BY_BACKOFF, RETRIES_EXHAUSTED } from '../../../../simulation/client/trace/producerRules.ts'
import { RECONNECT_BACKOFF, SETUP_TIMED_OUT, WAIT_AGE } from '../../../../simulation/client/trace/rules.ts'
import { isRequestTimeout } from '../../../../simulation/client/trace/timeoutRules.ts'
import { errorOf } from '../../../shared/client/results/batchError.ts'
import type { WaitInterval } from '../../../shared/client/results/batchIntervals.ts'
import { failingLimitOf } from '../../../shared/client/results/deadline.ts'
import { lacksProducerId } from '../../../shared/client/results/producerId.ts'
import { recordIndexOf, recordLifetimeOf } from '../../../shared/client/results/recordIndex.ts'
import { recordIntervalsOf } from '../../../shared/client/results/recordIntervals.ts'
import { asPart, FULL_BUFFER } from '../../../shared/client/results/recordTime.ts'
import { divideConnectionWait, withRespondingNode } from '../../../shared/client/results/waits.ts'
import { JITTER } from '../../../shared/client/timers/periodList.ts'
import { findLongestCall } from '../headline/readings.ts'
import { slowestRecordOf, statusOf } from '../headline/records.ts'
import { apiCallIn, callIntervalsOf } from './callIntervals.ts'

export const waitsOf = memoize((trace: Trace, timers: readonly Timer[]): Wait[] =>
  dividedWaitsOf(trace, timers).map((wait) => withRespondingNode(trace, wait)),
)

function dividedWaitsOf(trace: Trace, timers: readonly Timer[]): Wait[] {
  const call = apiCallIn(trace)
  if (call) {
    const deadline =
      call.end < 0 || wordAt(trace, call.end, 'outcome') === 'response'
        ? undefined
        : failingLimitOf(trace, timers, call.end)
    return [
      {
        measure: 'blocked',
        parts: callIntervalsOf(trace, call).map(asPart),
        deadline,
        exhaustsRetries: hasRule(trace, call.end, API_RETRIES_EXHAUSTED),
      },
    ]
  }
  const slowest = slowestRecordOf(trace)
  const failed = findFirstFailedRecord(trace)
  return [
    ...(slowest < 0 ? [] : [{ measure: 'slowest', ...waitOfRecord(trace, timers, slowest) }]),
    ...waitsOfCaller(trace, timers),
    ...(failed < 0 ? [] : [{ measure: 'failed', isOfCount: true as const, ...waitOfRecord(trace, timers, failed) }]),
  ]
}

/** Returns the record that fails first, which need not be the oldest, or -1 if none fails. */
function findFirstFailedRecord(trace: Trace): number {
  const { ended } = recordIndexOf(trace)
  const failedRecords = [...ended.keys()].filter((record) => hasFailed(trace, record))
  return failedRecords.sort((a, b) => ended[a] - ended[b]).at(0) ?? -1
}

const hasFailed = (trace: Trace, record: number): boolean => ['failed', 'rejected'].includes(statusOf(trace, record))

/** The retry backoff of a batch, or of the batch ahead of it. A new leader ends it early (KIP-951). */
function retryOf(trace: Trace, { batch, behind = batch, from }: WaitInterval): Pick<WaitPart, 'error' | 'isCutShort'> {
  const changes = recordIndexOf(trace)
    .eventsOf(behind)
    .filter((event) => hasKind(trace, event, BATCH))
  const index = changes.findLastIndex((event) => timeOf(trace, event) <= from)
  if (index < 0) return {}
  const [retry, next] = [changes[index], changes.at(index + 1)]
  const start = timeOf(trace, retry)
  const least = Math.floor((1 - JITTER) * (fieldOf(trace, retry, 'until') - start))
  return { error: errorOf(trace, retry), isCutShort: next !== undefined && timeOf(trace, next) - start < least }
}

function waitOfRecord(trace: Trace, timers: readonly Timer[], record: number): Omit<Wait, 'measure'> {
  const { ended } = recordIndexOf(trace)
  const parts = recordIntervalsOf(trace, record)
    .map(asPart)
    .flatMap((part): WaitPart[] => {
      if (part.what === 'metadata') return metadataPartsOf(trace, part, part.to === recordLifetimeOf(trace, record).to)
      if (part.what === 'memory') return [{ ...part, ...FULL_BUFFER }]
      if (part.rule === rules[RECONNECT_BACKOFF] && hasKind(trace, part.event, STATE))
        return [{ ...part, isCutShort: part.to < fieldOf(trace, part.event, 'until') }]
      return [part.rule === rules[HELD_BY_BACKOFF] ? { ...part, ...retryOf(trace, part) } : part]
    })
  if (!hasFailed(trace, record)) return { parts }
  const hasOutcome = (rule: number): boolean =>
    [ended[record], causeOf(trace, ended[record])].some((event) => hasRule(trace, event, rule))
  const isAborted = hasOutcome(CLOSE_FORCED)
  return {
    parts,
    deadline: failingLimitOf(trace, timers, ended[record]),
    isAborted,
    exhaustsRetries: hasOutcome(RETRIES_EXHAUSTED),
  }
}

const timedOutAttemptsOf = memoize((trace: Trace): readonly WaitPart[] => {
  const parts = divideConnectionWait(trace, trace.eventCount, SETUP_TIMED_OUT).filter(
    ({ state, rule, tone }) =>
      state === 'ended' ||
      state === 'late' ||
      (state === 'open' && tone !== 'backoff' && rule !== rules[WAIT_AGE] && rule.setting !== undefined),
  )
  const requests = eventsOfKind(trace, CLOSE).flatMap((event) => {
    const sent = isRequestTimeout(ruleOf(trace, event)) ? armedByOf(trace, event) : -1
    if (!hasKind(trace, sent, SEND) || wordAt(trace, sent, 'api') !== 'METADATA') return []
    return {
      label: 'metadata',
      from: timeOf(trace, sent),
      to: fieldOf(trace, sent, 'expiresAt'),
      event,
      rule: ruleOf(trace, event),
    }
  })
  return withoutOverlaps({ measure: 'metadata', parts: [...parts, ...requests].sort((a, b) => a.from - b.from) }).parts
})

/** Divides a wait for metadata at the connection attempts and requests that time out within it. Its own limit ends no part. */
function metadataPartsOf(
  trace: Trace,
  { from, to, event }: Pick<WaitPart, 'from' | 'to' | 'event'>,
  isCutOff: boolean,
): WaitPart[] {
  const attempts = timedOutAttemptsOf(trace).filter(
    (attempt) => attempt.to > from && (attempt.to <= to || (isCutOff && attempt.from < to)),
  )
  const gapBefore = (n: number): WaitPart => ({
    label: 'metadata',
    from: attempts[n - 1]?.to ?? from,
    to: attempts[n]?.from ?? to,
    event,
    rule: rules[NO_RULE],
  })
  return partsWithin([...attempts.flatMap((attempt, n) => [gapBefore(n), attempt]), gapBefore(attempts.length)], {
    from,
    to,
  })
}

function waitsOfCaller(trace: Trace, timers: readonly Timer[]): Wait[] {
  const call = findLongestCall(trace)
  if (!call || call.ms === 0) return []
  const { name, record, event, end, ms, outcome } = call
  const range = { from: timeOf(trace, event), to: timeOf(trace, event) + ms, event: Math.max(event, end) }
  const fails = outcome === 'throws' || outcome === 'future fails'
  const own = { measure: 'blocked', deadline: fails ? failingLimitOf(trace, timers, end) : undefined }
  if (name === 'partitionsFor()') return [{ ...own, parts: metadataPartsOf(trace, range, outcome !== 'returns') }]
  if (record !== undefined) return [{ ...own, parts: partsWithin(waitOfRecord(trace, timers, record).parts, range) }]
  // flush() and close() wait for the record that ends last.
  const last = recordIndexOf(trace).called.findIndex(
    (called, each) => called < event && recordLifetimeOf(trace, each).to === range.to,
  )
  if (last < 0) return [{ ...own, parts: [{ ...range, label: 'pending records', rule: ruleOf(trace, range.event) }] }]
  const { parts, ...ending } = waitOfRecord(trace, timers, last)
  return [{ ...own, ...ending, parts: partsWithin(parts, range) }]
}

/** The second write of a duplicate, or the event that holds a batch without a producer ID. */
export function keyEventIn(trace: Trace, measure: string): EventIndex | undefined {
  const { written, copies, batch, ended, opened, fronts } = recordIndexOf(trace)
  if (measure === 'duplicated') return written.find((_, each) => copies[each] > 1)
  const slowest = slowestRecordOf(trace)
  const isHeld = measure === 'slowest' && ended[slowest] < 0 && batch[slowest] >= 0 && lacksProducerId(trace)
  return isHeld ? fronts.get(subjectOf(trace, opened[batch[slowest]]))?.why.at(-1) : undefined
}

/** The records that are pending at an instant in ms, or the longest that one has taken until then. */
export function valueAt(trace: Trace, measure: string, at: number): number | undefined {
  if (measure !== 'pending' && measure !== 'slowest') return undefined
  const sent = lifetimesOf(trace).filter(({ from }) => from <= at)
  if (measure === 'pending') return sent.filter(({ to }) => to > at).length
  return sent.reduce((most, { from, to }) => Math.max(most, Math.min(to, at) - from), 0)
}

const lifetimesOf = memoize((trace: Trace) =>
  arrayOf(recordIndexOf(trace).count, (record) => recordLifetimeOf(trace, record)),
)
