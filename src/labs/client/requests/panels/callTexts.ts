// Writes one line for each call in the list where the user edits what the application does. For example, the call
// `{ what: 'send', count: 10, every: 100 }` becomes "send() 10 records, one every 100 ms". Times are in ms.

import { formatDuration, formatFractionalDuration, formatPreciseDuration } from '../../../../base/core/text/duration.ts'
import { formatNumber } from '../../../../base/core/text/number.ts'
import { SECOND_MS } from '../../../../base/core/time.ts'
import type { ConsumerCall, ProduceCall } from '../../../shared/client/scenario/types.ts'
import { callRecordCount } from '../scenario/editCalls.ts'

/** Returns the time of a call, such as `at 0 s` or `at 3.2 s`. */
export function formatCallTime({ at }: ProduceCall): string {
  return at === 0 ? 'at 0 s' : `at ${formatPreciseDuration(at)}`
}

/** Returns a text such as `send() 10 records to partition 2, one every 100 ms`, or `close() with a timeout of 5 s`. */
export function describeProducerCall(call: ProduceCall, partitionCount: number): string {
  if (call.what === 'flush' || call.what === 'partitionsFor') return `${call.what}()`
  if (call.what === 'close') return describeMethod(call.what, call.timeout)

  const recordCount = callRecordCount(call)
  const destination = describeDestination(call.partition, recordCount, partitionCount)
  if (recordCount === 1) return `send() 1 record${destination}`
  return `send() ${formatNumber(recordCount)} records${destination}, ${describeSendRate(call.every)}`
}

/** Returns a text such as `poll() with a timeout of 1 s, 10 times, from 5 s`. */
export function describeConsumerCall({ what, at, timeout, count, every }: ConsumerCall): string {
  const parts = [describeMethod(what, timeout)]
  if (count) {
    parts.push(`${formatNumber(count)} times`)
    if (every) parts.push(`every ${formatDuration(every)}`)
  }
  if (at > 0) parts.push(`from ${formatPreciseDuration(at)}`)
  return parts.join(', ')
}

function describeMethod(method: string, timeoutMs: number | undefined): string {
  if (timeoutMs === undefined) return `${method}()`
  return `${method}() with a timeout of ${formatDuration(timeoutMs)}`
}

/** Returns where the records go, after a space. It is empty if the call names no partition and there is nothing to spread. */
function describeDestination(partition: number | undefined, recordCount: number, partitionCount: number): string {
  if (partition !== undefined) return ` to partition ${partition}`
  return recordCount > 1 && partitionCount > 1 ? ' round-robin' : ''
}

function describeSendRate(intervalMs: number | undefined): string {
  if (intervalMs === undefined || intervalMs === 0) return 'all at once'
  const interval = intervalMs < SECOND_MS ? formatFractionalDuration(intervalMs) : formatDuration(intervalMs)
  return `one every ${interval}`
}
