// The outcomes of producer calls other than send(): partitionsFor(), flush() and close().

import { formatDuration } from '../../../../core/text/duration.ts'
import { formatCount, withArticle } from '../../../../core/text/grammar.ts'
import { code, linkedNumber, type RichTextParts } from '../../../../core/text/richText.ts'
import { causeOf, kindOf, type Trace, timeOfRow, wordAt } from '../../../../core/trace/trace.ts'
import * as producerKind from '../../trace/producerEvents.ts'
import { joinSentences } from './phrases.ts'

export type BlockingCall = {
  /** For example, `flush()`. */
  readonly name: string
  readonly row: number
  readonly at: number
  /** The row at which it returned or threw, or -1. */
  readonly end: number
  readonly ms: number
  readonly outcome: 'returns' | 'throws' | 'blocks'
  /** Whether it is a close() whose timeout expired. */
  readonly isForced: boolean
}

export function blockingCallsOf(trace: Trace): BlockingCall[] {
  const ends = new Map<number, number>()
  const calls: number[] = []
  let forced = -1
  for (let row = 0; row < trace.rows; row++) {
    const what = kindOf(trace, row)
    if (what === producerKind.ASKED && wordAt(trace, row, 'what') !== 'send') calls.push(row)
    if (what === producerKind.FLUSHED || what === producerKind.PARTITIONS) ends.set(causeOf(trace, row), row)
    if (what === producerKind.FORCE) forced = row
    if (what === producerKind.CLOSED)
      for (const call of calls) if (wordAt(trace, call, 'what') === 'close' && !ends.has(call)) ends.set(call, row)
  }
  return calls.map((row) => {
    const what = wordAt(trace, row, 'what')
    const at = timeOfRow(trace, row)
    const end = ends.get(row) ?? -1
    const call = { name: `${what}()`, row, at, end }
    if (end < 0) return { ...call, ms: trace.until - at, outcome: 'blocks', isForced: false }
    const outcome = what === 'partitionsFor' && wordAt(trace, end, 'outcome') !== 'ok' ? 'throws' : 'returns'
    return { ...call, ms: timeOfRow(trace, end) - at, outcome, isForced: forced > row && what === 'close' }
  })
}

/** Further calls are only counted. */
const MAX_DESCRIBED_CALLS = 2

/** Describes the outcome of each call. Empty if there are no such calls. */
export function describeOtherCalls(trace: Trace): RichTextParts {
  const calls = blockingCallsOf(trace)
  const more = calls.length - MAX_DESCRIBED_CALLS
  return joinSentences([
    ...calls.slice(0, MAX_DESCRIBED_CALLS).map((call) => describeCall(trace, call)),
    more > 0 ? [formatCount(more, 'more call follows', 'more calls follow')] : [],
  ])
}

function describeCall(trace: Trace, { name, outcome, end, ms, isForced }: BlockingCall): RichTextParts {
  if (outcome === 'blocks') return [code(name), ' has not returned by the end of the run']
  const verb = outcome === 'throws' ? `throws ${withArticle(wordAt(trace, end, 'outcome'))}` : 'returns'
  return [
    code(name),
    ` ${verb} after `,
    linkedNumber(formatDuration(ms), end),
    ...(isForced ? [', when its timeout expires'] : []),
  ]
}
