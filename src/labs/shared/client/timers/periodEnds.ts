// Says what has stopped a client's timer, and which error its expiry gives the application.

import { groupBy } from '../../../../base/core/groupBy.ts'
import type { PeriodStop } from '../../../../base/core/timers.ts'
import {
  causeOf,
  type EventIndex,
  eventsOfKind,
  hasKind,
  kindOf,
  type Trace,
  timeOf,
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
    if (period.end === 'stopped' && period.endEvent >= 0) period.stoppedBy = stopOf(trace, period)
  markErrorResponses(trace, periods)
  const expired = groupBy(
    periods.filter(({ end }) => end === 'expired'),
    ({ endEvent }) => endEvent,
  )
  const counts = new Map<number, number>()
  for (const event of [...eventsOfKind(trace, CALLBACK, THREW, PARTITIONS), ...eventsOfKind(trace, UNBLOCKED)]) {
    const error = wordAt(trace, event, 'outcome')
    if (!isError(error)) continue
    // Follow only the causes at the time of the error. An earlier timeout caused a retry, not this error.
    for (
      let cause = event;
      cause >= 0 && timeOf(trace, cause) === timeOf(trace, event);
      cause = causeOf(trace, cause)
    ) {
      const timeouts = expired.get(cause)?.filter(({ timer }) => timersThatCauseErrors.has(timer))
      if (!timeouts?.length) continue
      const count = (counts.get(cause) ?? 0) + 1
      counts.set(cause, count)
      for (const period of timeouts)
        Object.assign(period, { error, outcome: describeFailure(trace, event, count, `${error}`) })
      break
    }
  }
}

function markErrorResponses(trace: Trace, periods: readonly OpenPeriod[]): void {
  const failedRequests = eventsOfKind(trace, COMPLETED).filter((event) => isErrorResponse(trace, event))
  if (failedRequests.length === 0) return
  const errorResponses = new Set(failedRequests.map((event) => findResponse(trace, event)))
  errorResponses.delete(undefined)
  for (const period of periods)
    if (period.stoppedBy === 'response' && errorResponses.has(findResponse(trace, period.endEvent)))
      period.getsErrorResponse = true
}

/** Returns the response that an event is, or that causes it at the same instant. */
function findResponse(trace: Trace, event: EventIndex): number | undefined {
  const at = timeOf(trace, event)
  for (
    let eventIndex = event;
    eventIndex >= 0 && timeOf(trace, eventIndex) === at;
    eventIndex = causeOf(trace, eventIndex)
  )
    if (hasKind(trace, eventIndex, RECEIVE)) return eventIndex
  return undefined
}

/** The wait for metadata does not end with the send() that has started it, because the Sender thread does the work. */
function describeFailure(trace: Trace, event: EventIndex, records: number, error: string): string {
  const isSendForMetadata = hasKind(trace, event, UNBLOCKED) && wordAt(trace, event, 'what') === 'send()'
  const goesOn = timeOf(trace, trace.eventCount - 1) > timeOf(trace, event)
  if (isSendForMetadata && goesOn) return `the client keeps trying, but the record fails with ${error}`
  return `${failureOf(trace, event, records)} ${error}`
}

/** After max.block.ms, send() returns a future that has failed (KafkaProducer.doSend catches each ApiException). */
function failureOf(trace: Trace, event: EventIndex, records: number): string {
  if (hasKind(trace, event, THREW)) return 'send() throws'
  if (hasKind(trace, event, PARTITIONS)) return 'partitionsFor() throws'
  const call = hasKind(trace, event, UNBLOCKED) ? wordAt(trace, event, 'what') : 'send()'
  if (call !== 'send()') return `${call} fails with`
  return records > 1 ? 'the records fail with' : 'the record fails with'
}

function stopOf(trace: Trace, { timer, endEvent }: OpenPeriod): PeriodStop | undefined {
  if (!timersThatCauseErrors.has(timer)) return undefined
  const at = timeOf(trace, endEvent)
  for (let event = endEvent; event >= 0 && timeOf(trace, event) === at; event = causeOf(trace, event)) {
    const what = kindOf(trace, event)
    if (what === RECEIVE) return 'response'
    if (what === CONNECTED) return 'connection'
    if (what === STALLED) return 'TCP connection'
    const end = endOf(trace, event, what)
    if (end) return stops[end]
    // The timer of a batch or a call stops indirectly, so its causes are searched further. The timer of a connection
    // stops at the event itself, or at the state change that follows it.
    if (connectionTimers.has(timer) && what !== STATE) break
  }
  return undefined
}
