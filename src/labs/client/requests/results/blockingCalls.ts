// Finds the producer calls other than send() in a run: partitionsFor(), flush() and close().

import { memoize } from '../../../../base/core/memoize.ts'
import { causeOf, type EventIndex, kindOf, type Trace, timeOf, wordAt } from '../../../../base/core/trace/trace.ts'
import * as producerKind from '../../../../simulation/client/trace/producerEvents.ts'

export type BlockingCall = {
  /** For example, `flush()`. */
  readonly name: string
  readonly event: EventIndex
  readonly at: number
  /** The event at which it returned or threw, or -1. */
  readonly end: number
  readonly ms: number
  /** `future fails`: send() returns, and its future has the error. */
  readonly outcome: 'returns' | 'throws' | 'future fails' | 'blocks'
  /** Whether it is a close() whose timeout expired. */
  readonly isForced: boolean
}

export const blockingCallsOf = memoize((trace: Trace): readonly BlockingCall[] => {
  const ends = new Map<number, number>()
  const calls: number[] = []
  let forced = -1
  for (let event = 0; event < trace.eventCount; event++) {
    const what = kindOf(trace, event)
    if (what === producerKind.ASKED && wordAt(trace, event, 'what') !== 'send') calls.push(event)
    if (what === producerKind.FLUSHED || what === producerKind.PARTITIONS) ends.set(causeOf(trace, event), event)
    if (what === producerKind.FORCE) forced = event
    if (what === producerKind.CLOSED)
      for (const call of calls) if (wordAt(trace, call, 'what') === 'close' && !ends.has(call)) ends.set(call, event)
  }
  return calls.map((event) => {
    const what = wordAt(trace, event, 'what')
    const at = timeOf(trace, event)
    const end = ends.get(event) ?? -1
    const call = { name: `${what}()`, event, at, end }
    if (end < 0) return { ...call, ms: trace.until - at, outcome: 'blocks', isForced: false }
    const outcome = what === 'partitionsFor' && wordAt(trace, end, 'outcome') !== 'ok' ? 'throws' : 'returns'
    return { ...call, ms: timeOf(trace, end) - at, outcome, isForced: forced > event && what === 'close' }
  })
})
