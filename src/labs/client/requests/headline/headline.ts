// The headline of the requests lab: one clause per variant, about the aspect in which they differ.

import { formatCount } from '../../../../core/text/grammar.ts'
import { formatResultDuration } from '../../../../results/answer.ts'
import type { Headline, ResultTone } from '../../../../results/result.ts'
import type { LabResults } from '../../../lab.ts'
import type { BlockingCall } from '../results/flushAndClose.ts'
import { formatRecords } from '../results/phrases.ts'
import { type Aspect, type Comparison, compare, type Side } from './comparison.ts'
import { deliveredCount, type Status } from './outcome.ts'
import { reasonOf } from './reason.ts'
import { formatLowerBound, toneOf } from './shortResults.ts'

/**
 * `fail the record` `after` `60 s`. The action starts with a regular verb in its plural form. The second variant does
 * not repeat the action of the first.
 */
type Clause = readonly [action: string, preposition: string, result: string, tone: ResultTone]

export const headline: LabResults['headline'] = (scenario, traces, first, second) => {
  const comparison = compare(scenario, traces, second ? [first, second] : [first])
  return { sentence: sentenceOf(comparison), reason: reasonOf(scenario, comparison) }
}

export function sentenceOf({ aspect, sides: [a, b] }: Comparison): Headline['sentence'] {
  const first = clauseOf(aspect, a, b ?? a)
  const opening = withResult(`${a.name} ${singular(first[0])}`, first)
  if (!b) return opening
  const second = clauseOf(aspect, b, a)
  if (first.join() === second.join()) return withResult(`${a.name} and ${b.name} ${first[0]}`, first)
  const isRepeated = first[0] === second[0] && second[1] !== ''
  const action = first[0].endsWith('the record') ? second[0].replace('the record', 'it') : second[0]
  return [...opening, ...withResult(isRepeated ? `, ${b.name}` : `, ${b.name} ${singular(action)}`, second)]
}

const singular = (action: string): string => action.replace(/^\w+/, '$&s')

const withResult = (start: string, [, preposition, text, tone]: Clause): Headline['sentence'] => [
  preposition ? `${start} ${preposition} ` : `${start} `,
  { text, tone },
]

function clauseOf(aspect: Aspect, side: Side, other: Side): Clause {
  const { status, records, call, apiCall } = side
  if (call) return blockingCallClause(call, other.call)
  const timed = timedClause(side, other)
  switch (aspect) {
    case 'status':
      return records.length > 1 && isCounted(status) ? countClause(status, side, other) : timed
    case 'exception':
      return [timed[0], 'with', side.exception ?? '', 'bad']
    case 'attempts':
      return [`call ${apiCall?.name}`, 'with', formatCount(apiCall?.attempts ?? 0, 'attempt'), toneOf(side)]
    case 'call':
    case 'time':
    case 'none':
      return timed
    default:
      return countClause(aspect, side, other)
  }
}

/** For a send() without memory, how long it blocks matters more than how often. */
const isCounted = (status: Side['status']): status is Status =>
  !['stopped', 'empty', 'rejected', 'blocked'].includes(status)

/** A failed record is called lost only if it is not in the log, and the other variant delivers more. */
const failureVerb = (side: Side, other: Side): string =>
  side.isLost && other.isLost && deliveredCount(other) > deliveredCount(side) && other.counts.failed === 0
    ? 'lose'
    : 'fail'

function countClause(status: Status, side: Side, other: Side): Clause {
  const count = side.counts[status]
  const records = formatRecords(count, side.records.length)
  const tone = count === 0 || status === 'ok' ? 'good' : 'bad'
  switch (status) {
    case 'rejected':
      return ['fail send()', 'for', records, tone]
    case 'blocked':
      return ['block send()', 'for', records, tone]
    case 'failed':
      return [failureVerb(side, other), '', records, tone]
    case 'duplicated':
      return ['duplicate', '', records, tone]
    case 'pending':
      return ['keep waiting', 'for', records, tone]
    case 'unwritten':
      return ['report success', 'for', formatCount(count, 'unwritten record'), tone]
    case 'ok':
      return other.status === 'duplicated' ? ['write', '', 'no duplicate', tone] : ['deliver', '', records, tone]
  }
}

function timedClause(side: Side, other: Side): Clause {
  const { status, ms, counts, apiCall } = side
  const time = formatResultDuration(ms, [other.ms])
  const tone = toneOf(side)
  if (status === 'stopped') return ['stop early', 'at', time, tone]
  if (status === 'empty') return ['send', '', 'no records', tone]
  if (apiCall && status === 'pending') return [`block in ${apiCall.name}`, 'for', formatLowerBound(ms), tone]
  if (apiCall) return [`${status === 'ok' ? 'return from' : 'time out in'} ${apiCall.name}`, 'after', time, tone]
  const records = formatRecords(counts[status], side.records.length)
  // The time is that of the slowest record.
  const ended = (action: string): Clause =>
    ms === 0 ? [action, '', 'immediately', tone] : [action, counts[status] > 1 ? 'within' : 'after', time, tone]
  switch (status) {
    case 'rejected':
      return ms === 0 ? ended('fail send()') : ['fail send()', 'after', time, tone]
    case 'blocked':
      return ['block send()', 'for', formatLowerBound(ms), tone]
    case 'failed':
      return ended(`${failureVerb(side, other)} ${records}`)
    case 'duplicated':
      return ended(`duplicate ${records}`)
    case 'pending':
      return [side.records.length > 1 ? `leave ${records} pending` : 'wait', 'for', formatLowerBound(ms), tone]
    case 'unwritten':
      return countClause(status, side, other)
    case 'ok':
      return ended(`deliver ${records}`)
  }
}

function blockingCallClause({ name, outcome, ms }: BlockingCall, other: BlockingCall | undefined): Clause {
  const time = formatResultDuration(ms, [other?.ms])
  if (outcome === 'throws') return [`fail ${name}`, 'after', time, 'bad']
  return outcome === 'blocks'
    ? [`block in ${name}`, 'for', formatLowerBound(ms), 'bad']
    : [`block in ${name}`, 'for', time, 'plain']
}
