// The outcomes of producer calls other than send(): partitionsFor(), flush() and close().

import { formatSecondsOrMillis } from '../../../../core/text/duration.ts'
import { formatCount, withArticle } from '../../../../core/text/grammar.ts'
import {
  code,
  joinRichText,
  linkedNumber,
  type RichTextPart,
  type RichTextParts,
} from '../../../../core/text/richText.ts'
import { causeOf, kindOf, type Trace, timeOfRow } from '../../../../core/trace/trace.ts'
import { wordAt } from '../../../../results/names.ts'
import * as producerKind from '../../trace/producerEvents.ts'

/** Describes the outcome of each call. Empty if there are no such calls. */
export function describeOtherCalls(trace: Trace): RichTextParts {
  const says: RichTextPart[][] = []
  const returned = new Map<number, number>()
  let forced = -1
  const calls: number[] = []
  for (let row = 0; row < trace.rows; row++) {
    const what = kindOf(trace, row)
    if (what === producerKind.ASKED && wordAt(trace, row, 0) !== 'send') calls.push(row)
    if (what === producerKind.FLUSHED || what === producerKind.PARTITIONS) returned.set(causeOf(trace, row), row)
    if (what === producerKind.FORCE) forced = row
    if (what === producerKind.CLOSED)
      for (const call of calls) if (wordAt(trace, call, 0) === 'close') returned.set(call, row)
  }
  for (const call of calls) {
    const what = wordAt(trace, call, 0)
    const end = returned.get(call)
    const how = what === 'close' && forced >= 0 ? ', by force' : ''
    if (end === undefined) says.push([code(`${what}()`), ' has not returned by the end of the run'])
    else if (what === 'partitionsFor') says.push(describePartitionsFor(trace, call, end))
    else
      says.push([
        code(`${what}()`),
        ' returns after ',
        linkedNumber(formatSecondsOrMillis(timeOfRow(trace, end) - timeOfRow(trace, call)), end),
        how,
      ])
  }
  const more = says.length - MAX_DESCRIBED_CALLS
  return joinRichText(
    more > 0 ? [...says.slice(0, MAX_DESCRIBED_CALLS), [`and ${formatCount(more, 'more call', 'more calls')}`]] : says,
    '; ',
  )
}

function describePartitionsFor(trace: Trace, call: number, end: number): RichTextPart[] {
  const outcome = wordAt(trace, end, 0)
  const how = outcome === 'ok' ? ' returns after ' : ` throws ${withArticle(outcome)} after `
  return [
    code('partitionsFor()'),
    how,
    linkedNumber(formatSecondsOrMillis(timeOfRow(trace, end) - timeOfRow(trace, call)), end),
  ]
}

/** Further calls are only counted. */
const MAX_DESCRIBED_CALLS = 2
