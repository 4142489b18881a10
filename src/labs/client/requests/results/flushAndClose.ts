// Describes the outcomes of producer calls other than send(): partitionsFor(), flush() and close().

import { formatDuration } from '../../../../base/core/text/duration.ts'
import { formatCount, withArticle } from '../../../../base/core/text/grammar.ts'
import { code, linkedNumber, type RichText } from '../../../../base/core/text/richText.ts'
import { type Trace, wordAt } from '../../../../base/core/trace/trace.ts'
import { type BlockingCall, blockingCallsOf } from './blockingCalls.ts'
import { joinSentences } from './phrases.ts'

/** Further calls are only counted. */
const MAX_DESCRIBED_CALLS = 2

/** Describes the outcome of each call. Empty if there are no such calls. */
export function describeOtherCalls(trace: Trace): RichText {
  const calls = blockingCallsOf(trace)
  const more = calls.length - MAX_DESCRIBED_CALLS
  return joinSentences([
    ...calls.slice(0, MAX_DESCRIBED_CALLS).map((call) => describeCall(trace, call)),
    more > 0 ? [formatCount(more, 'more call follows', 'more calls follow')] : [],
  ])
}

function describeCall(trace: Trace, { name, outcome, end, ms, isForced }: BlockingCall): RichText {
  if (outcome === 'blocks') return [code(name), ' has not returned by the end of the run']
  const verb = outcome === 'throws' ? `throws ${withArticle(wordAt(trace, end, 'outcome'))}` : 'returns'
  return [
    code(name),
    ` ${verb} after `,
    linkedNumber(formatDuration(ms), end),
    ...(isForced ? [', when its timeout expires'] : []),
  ]
}
