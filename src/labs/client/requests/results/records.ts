// The result of a producer's run: the outcomes of its records, flush() and close().

import type { VariantResult } from '../../../../analysis/results/result.ts'
import { groupBy } from '../../../../base/core/groupBy.ts'
import { formatDuration } from '../../../../base/core/text/duration.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import { joinWithAnd, linkedNumber, linkedText, type TextPiece } from '../../../../base/core/text/richText.ts'
import { type EventIndex, type Trace, timeOf, wordAt } from '../../../../base/core/trace/trace.ts'
import { isErrorCode } from '../../../../base/kafka/vocabulary.ts'
import { hasBatchFailed, recordIndexOf } from '../../../shared/client/results/recordIndex.ts'
import { durationOf } from '../headline/records.ts'
import { describeOtherCalls } from './flushAndClose.ts'
import { formatRecords, joinSentences } from './phrases.ts'
import { recordsByOutcome } from './recordEnds.ts'

/** The result of a producer's run. The headline is the time at which its last record succeeded or failed. */
export function producerResult(trace: Trace): VariantResult {
  const { ended } = recordIndexOf(trace)
  const event = ended.includes(-1) ? -1 : ended.reduce((last, each) => Math.max(last, each), -1)
  const facts = [joinSentences([...describeManyRecords(trace), ...describeLogCopies(trace)]), describeOtherCalls(trace)]
  return { headline: event < 0 ? undefined : timeOf(trace, event), event, facts }
}

/**
 * How long after its call of send() the first record failed without joining a batch, in ms. `word` is set if it
 * failed immediately or none failed.
 */
export function sendHeadline(trace: Trace): Pick<VariantResult, 'headline' | 'event' | 'of' | 'word'> {
  const { appended, ended } = recordIndexOf(trace)
  const [event] = ended.filter((end, record) => end >= 0 && appended[record] < 0).sort((a, b) => a - b)
  if (event === undefined) return { headline: undefined, event: -1, of: 'a record fails in send()', word: 'never' }
  const headline = durationOf(trace, ended.indexOf(event))
  return headline > 0
    ? { headline, event, of: 'until a record fails in send()' }
    : { headline, event, of: 'a record fails in send()', word: 'immediately' }
}

/** One clause per outcome: `2 of 5 records succeed`, `3 of 5 records fail (TimeoutException)`. */
function describeManyRecords(trace: Trace): TextPiece[][] {
  const { count, ok, failed, open } = recordsByOutcome(trace)
  if (count === 0) return [['no record is sent']]
  const clause = ({ length }: readonly number[], one: string, many: string, ...rest: TextPiece[]): TextPiece[] =>
    length === 0 ? [] : [`${formatRecords(length, count)} ${length === 1 ? one : many}`, ...rest]
  return [
    clause(ok, 'succeeds', 'succeed'),
    clause(failed, 'fails', 'fail', ' (', ...joinWithAnd(describeExceptionCounts(trace, failed)), ')'),
    clause(open, 'is', 'are', ` still pending at ${formatDuration(trace.until)}`),
  ]
}

/** How many records got each exception, the most frequent first. */
function describeExceptionCounts(trace: Trace, failed: readonly number[]): TextPiece[][] {
  const { ended } = recordIndexOf(trace)
  const groups = groupBy(failed, (record) => wordAt(trace, ended[record], 'outcome'))
  return [...groups]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([name, records]) => [
      linkedNumber(
        groups.size === 1 ? name : formatCount(records.length, name, isErrorCode(name) ? name : `${name}s`),
        ended[records[0]],
      ),
    ])
}

/**
 * Describes batches that are in the log more than once, were deduplicated by idempotence, or are in the log although
 * they failed in the producer.
 */
function describeLogCopies(trace: Trace): TextPiece[][] {
  const { copies, written, knownAgain } = recordIndexOf(trace)
  const clause = (events: readonly EventIndex[], one: string, many: string, rest: string): TextPiece[] =>
    events.length === 0 ? [] : [linkedText(`${formatCount(events.length, one, many)} ${rest}`, events.at(-1) ?? -1)]
  const duplicated = written.filter((_, batch) => copies[batch] > 1)
  const deduplicated = knownAgain.filter((event) => event >= 0)
  const failed = written.filter((event, batch) => event >= 0 && hasBatchFailed(trace, batch))
  return [
    clause(duplicated, 'batch is', 'batches are', 'in the log more than once'),
    clause(deduplicated, 'retried batch is', 'retried batches are', 'deduplicated by the broker'),
    clause(failed, 'batch that failed in the producer is', 'batches that failed in the producer are', 'in the log'),
  ]
}
