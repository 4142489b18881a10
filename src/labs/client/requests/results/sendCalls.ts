// The result of send() itself in scenarios where records can fill buffer.memory: when it first fails, which setting
// decides that, and which calls wait.

import { groupBy } from '../../../../core/groupBy.ts'
import { formatDuration } from '../../../../core/text/duration.ts'
import { formatCount, withArticle } from '../../../../core/text/grammar.ts'
import { code, linkedNumber, type RichTextPart } from '../../../../core/text/richText.ts'
import { type Trace, timeOfRow, wordAt } from '../../../../core/trace/trace.ts'
import { failedSends, sendHeadline } from '../../../../models/client/results/headlineEvent.ts'
import { recordIndexOf } from '../../../../models/client/results/recordIndex.ts'
import type { VariantResult } from '../../../../results/result.ts'
import { joinSentences } from './phrases.ts'
import { producerResult } from './records.ts'

/** The headline is how long after its call the first send() failed. The outcomes of the records follow. */
export function sendResult(trace: Trace): VariantResult {
  const { sentence, caller } = producerResult(trace)
  const waiting = blockedSends(trace).filter((record) => isStillBlocked(trace, record))
  return {
    ...sendHeadline(trace),
    sentence: describeSends(trace),
    caller: joinSentences([sentence, caller]),
    tone: failedSends(trace).length + waiting.length > 0 ? 'bad' : 'good',
  }
}

/** The records whose send() had to wait for memory. */
const blockedSends = (trace: Trace): number[] =>
  [...recordIndexOf(trace).memory].flatMap((row, record) => (row < 0 ? [] : [record]))

const isStillBlocked = (trace: Trace, record: number): boolean => {
  const { ended, appended } = recordIndexOf(trace)
  return (ended[record] ?? -1) < 0 && (appended[record] ?? -1) < 0
}

/** Describes the send() calls that fail, still wait for memory, or get it after a wait. */
function describeSends(trace: Trace): RichTextPart[] {
  const blocked = blockedSends(trace)
  const open = blocked.filter((record) => isStillBlocked(trace, record))
  const { appended } = recordIndexOf(trace)
  const served = blocked.filter((record) => (appended[record] ?? -1) >= 0)
  const description = [
    ...describeFailures(trace),
    ...describeMemoryWaits(trace, open, 'until the end of the run'),
    ...describeMemoryWaits(trace, served, 'until it is free'),
  ]
  return description.length === 0 ? ['No ', code('send()'), ' waits for memory'] : joinSentences(description)
}

/** Describes the failures, grouped by exception and by whether the call waited first. */
function describeFailures(trace: Trace): RichTextPart[][] {
  const kinds = groupBy(failedSends(trace), ({ row, waited }) => `${wordAt(trace, row, 'outcome')} ${waited > 0}`)
  return [...kinds.values()].map((all): RichTextPart[] => {
    const [{ row, waited }] = all
    const exception = withArticle(wordAt(trace, row, 'outcome'))
    const same = all.every((each) => each.waited === waited)
    const after = waited === 0 ? ' immediately' : `${same ? '' : ', the first'} after ${formatDuration(waited)}`
    return [...sendCalls(all.length, 'fail'), ' with ', linkedNumber(exception, row), after]
  })
}

/** Describes how many send() calls waited for memory, and the longest wait. */
function describeMemoryWaits(trace: Trace, records: readonly number[], until: string): RichTextPart[][] {
  const { memory, appended } = recordIndexOf(trace)
  const waits = records.map((record) => {
    const row = memory[record] ?? -1
    const end = appended[record] ?? -1
    return { row, waited: (end < 0 ? trace.until : timeOfRow(trace, end)) - timeOfRow(trace, row) }
  })
  const longest = waits.reduce<(typeof waits)[number] | undefined>(
    (a, b) => (a && a.waited >= b.waited ? a : b),
    undefined,
  )
  if (!longest) return []
  const length = linkedNumber(formatDuration(longest.waited), longest.row)
  return [
    [...sendCalls(waits.length, 'wait'), ` for memory ${until} (${waits.length > 1 ? 'up to ' : ''}`, length, ')'],
  ]
}

/** `send() waits`, `8 calls of send() wait`. */
const sendCalls = (count: number, verb: string): RichTextPart[] =>
  count === 1 ? [code('send()'), ` ${verb}s`] : [`${formatCount(count, 'call')} of `, code('send()'), ` ${verb}`]
