// Says what has stopped a client's timer, and which error its expiry gives the application.

import { groupBy } from '../../../../base/core/groupBy.ts'
import type { PeriodStop } from '../../../../base/core/timers.ts'
import {
  causeOf,
  hasKind,
  kindOf,
  rowsOfKind,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { isError } from '../../../../base/kafka/vocabulary.ts'
import { stops } from '../../../../simulation/client/trace/connectionEnds.ts'
import { COMPLETED, CONNECTED, RECEIVE, STALLED, STATE, UNBLOCKED } from '../../../../simulation/client/trace/events.ts'
import { CALLBACK, PARTITIONS, THREW } from '../../../../simulation/client/trace/producerEvents.ts'
import { isErrorResponse } from '../events/requests/recordSentences.ts'
import { endOf } from '../results/connectionAttempts.ts'
import type { OpenPeriod } from './periodList.ts'

/** The timers that wait for a broker on one connection. */
const connectionTimers = new Set(['setup', 'syn-retries', 'tcp-retries', 'arp', 'request', 'api-versions', 'idle'])
/** The timers whose expiry can fail a record or a call. */
const timersThatCauseErrors = new Set([...connectionTimers, 'keepalive', 'delivery', 'max-block', 'api', 'close'])

/** Sets `stoppedBy`, `getsErrorResponse` and `outcome` of all periods of a run. */
export function explainEnds(trace: Trace, periods: readonly OpenPeriod[]): void {
  for (const period of periods)
    if (period.end === 'stopped' && period.endRow >= 0) period.stoppedBy = stopOf(trace, period)
  markErrorResponses(trace, periods)
  const expired = groupBy(
    periods.filter(({ end }) => end === 'expired'),
    ({ endRow }) => endRow,
  )
  const counts = new Map<number, number>()
  for (const row of [...rowsOfKind(trace, CALLBACK, THREW, PARTITIONS), ...rowsOfKind(trace, UNBLOCKED)]) {
    const error = wordAt(trace, row, 'outcome')
    if (!isError(error)) continue
    // Follow only the causes at the time of the error. An earlier timeout caused a retry, not this error.
    for (
      let cause = row;
      cause >= 0 && timeOfRow(trace, cause) === timeOfRow(trace, row);
      cause = causeOf(trace, cause)
    ) {
      const timeouts = expired.get(cause)?.filter(({ timer }) => timersThatCauseErrors.has(timer))
      if (!timeouts?.length) continue
      const count = (counts.get(cause) ?? 0) + 1
      counts.set(cause, count)
      for (const period of timeouts)
        Object.assign(period, { error, outcome: `${failureOf(trace, row, count)} ${error}` })
      break
    }
  }
}

function markErrorResponses(trace: Trace, periods: readonly OpenPeriod[]): void {
  const failedRequests = rowsOfKind(trace, COMPLETED).filter((row) => isErrorResponse(trace, row))
  if (failedRequests.length === 0) return
  const errorResponses = new Set(failedRequests.map((row) => findResponse(trace, row)))
  errorResponses.delete(undefined)
  for (const period of periods)
    if (period.stoppedBy === 'response' && errorResponses.has(findResponse(trace, period.endRow)))
      period.getsErrorResponse = true
}

/** Returns the response that an event is, or that causes it at the same instant. */
function findResponse(trace: Trace, event: number): number | undefined {
  const at = timeOfRow(trace, event)
  for (let row = event; row >= 0 && timeOfRow(trace, row) === at; row = causeOf(trace, row))
    if (hasKind(trace, row, RECEIVE)) return row
  return undefined
}

/** After max.block.ms, send() returns a future that has failed (KafkaProducer.doSend catches each ApiException). */
function failureOf(trace: Trace, row: number, records: number): string {
  if (hasKind(trace, row, THREW)) return 'send() throws'
  if (hasKind(trace, row, PARTITIONS)) return 'partitionsFor() throws'
  const call = hasKind(trace, row, UNBLOCKED) ? wordAt(trace, row, 'what') : 'send()'
  if (call !== 'send()') return `${call} fails with`
  return records > 1 ? 'the records fail with' : 'the record fails with'
}

function stopOf(trace: Trace, { timer, endRow }: OpenPeriod): PeriodStop | undefined {
  if (!timersThatCauseErrors.has(timer)) return undefined
  const at = timeOfRow(trace, endRow)
  for (let row = endRow; row >= 0 && timeOfRow(trace, row) === at; row = causeOf(trace, row)) {
    const what = kindOf(trace, row)
    if (what === RECEIVE) return 'response'
    if (what === CONNECTED) return 'connection'
    if (what === STALLED) return 'TCP connection'
    const end = endOf(trace, row, what)
    if (end) return stops[end]
    // The timer of a batch or a call stops indirectly, so its causes are searched further. The timer of a connection
    // stops at the event itself, or at the state change that follows it.
    if (connectionTimers.has(timer) && what !== STATE) break
  }
  return undefined
}
