// The headline of the Connections lab: when each of the compared variants reaches the goal of its workload.

import { formatCount } from '../../../core/text/grammar.ts'
import { formatNumber } from '../../../core/text/number.ts'
import { code } from '../../../core/text/richText.ts'
import { ruleOf, type Trace } from '../../../core/trace/trace.ts'
import { formatResultDuration } from '../../../results/answer.ts'
import type { ComparedVariant, Headline, ShortResult } from '../../../results/result.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { analyzeRun, type Goal, type RunAnalysis } from './analysis.ts'
import { describeLateId, inVariant, isClientName, reasonOf } from './reason.ts'
import { shortResults } from './shortResults.ts'

type Sentence = Headline['sentence']
type Side = RunAnalysis & Pick<ShortResult, 'figure' | 'tone'>

export function connectionHeadline(
  scenario: Scenario,
  traces: readonly Trace[],
  first: ComparedVariant,
  second?: ComparedVariant,
): Headline {
  const short = shortResults(scenario, traces)
  const sideOf = ({ index, name }: ComparedVariant): Side => ({
    ...analyzeRun(scenario, traces, index, name),
    ...short[index],
  })
  const a = sideOf(first)
  if (!second)
    return {
      sentence: isClientName(a.name) ? [`${a.name} `, ...predicate(a)] : withoutName(a),
      reason: reasonOf(scenario, a),
    }
  const b = sideOf(second)
  return sendHeadline(a, b) ?? sendHeadline(b, a) ?? { sentence: compare(a, b), reason: reasonOf(scenario, a, b) }
}

/** The headline if send() fails in only one variant, and slower metadata is not the reason. */
function sendHeadline(failed: Side, other: Side): Headline | undefined {
  const { send, trace } = failed
  if (send?.state !== 'failed' || !other.send || other.send.state === 'failed' || failed.stopped || other.stopped)
    return undefined
  if ((failed.at ?? Number.POSITIVE_INFINITY) > (other.at ?? Number.POSITIVE_INFINITY)) return undefined
  const key = ruleOf(trace, send.row).setting ?? ''
  const setting = failed.setting(key)
  const lateId = describeLateId(failed, other)
  return {
    sentence: [
      'send() ',
      { text: `fails after ${formatResultDuration(send.waited)}`, tone: 'bad' },
      ` ${inVariant(failed)} and `,
      other.send.state === 'blocked' ? { text: 'is still blocked', tone: 'plain' } : { text: 'succeeds', tone: 'good' },
      ` ${inVariant(other)}`,
    ],
    reason: [
      code(setting ? `${setting.key}=${setting.value}` : key),
      ` limits the wait for metadata ${inVariant(failed)}.`,
      ...(lateId ? [' ', ...lateId] : []),
    ],
  }
}

function compare(a: Side, b: Side): Sentence {
  const isAlike = a.goal === b.goal && !a.stopped && !b.stopped
  if (isAlike && a.at === b.at) {
    return a.at !== undefined || a.attempts.length === b.attempts.length
      ? [...withoutName(a), ` with either ${a.name} or ${b.name}`]
      : compareAttempts(a, b)
  }
  const omitsVerb = isAlike && a.at !== undefined && b.at !== undefined
  const second = omitsVerb ? [phrases[b.goal].preposition, highlight(b)] : predicate(b, a, 'short')
  if (isClientName(a.name) && isClientName(b.name)) return [`${a.name} `, ...predicate(a, b), `, ${b.name} `, ...second]
  if (omitsVerb) return [...withoutName(a), ` with ${a.name}, `, ...second, ` with ${b.name}`]
  return [
    'The client ',
    ...predicate(a, b, a.goal === 'metadata' ? 'full' : 'short'),
    ` with ${a.name} and `,
    ...second,
    ` with ${b.name}`,
  ]
}

/** Neither variant reaches the goal, so only the attempts differ. */
const compareAttempts = (a: Side, b: Side): Sentence => [
  `There is ${a.figure}, after `,
  { text: formatCount(a.attempts.length, 'attempt'), tone: 'bad' },
  ` ${inVariant(a)} and `,
  { text: formatNumber(b.attempts.length), tone: 'bad' },
  ` ${inVariant(b)}`,
]

const phrases: { readonly [goal in Goal]: { full: string; short: string; preposition: string } } = {
  metadata: { full: 'waits', short: 'waits', preposition: '' },
  connect: { full: 'connects to its leader', short: 'connects', preposition: 'after ' },
  detect: { full: 'detects the failed connection', short: 'detects a failure', preposition: 'after ' },
  reconnect: { full: 'reconnects to its leader', short: 'reconnects', preposition: 'at ' },
}

const highlight = ({ figure, tone }: Side, text: string = figure): Sentence[number] => ({ text, tone })

const hasOldMetadata = ({ world }: Side): boolean => world.workload.kind === 'refresh'

/** What the client of a variant does. The short form relies on the other variant's to name the goal. */
function predicate(side: Side, other?: Side, form: 'full' | 'short' = 'full'): Sentence {
  const { goal, at, trace } = side
  if (side.stopped) return ['is ', highlight(side)]
  if (at === undefined)
    return goal === 'metadata'
      ? ['gets ', highlight(side)]
      : [highlight(side, `does not ${goal} within ${formatResultDuration(trace.until)}`)]
  // The time of a first connection cannot be compared with that of a reconnect.
  if (goal === 'connect' && other?.goal === 'reconnect' && trace.ended === 'until')
    return [highlight(side, 'stays connected')]
  const length = other?.stopped ? 'full' : form
  const object = hasOldMetadata(side) ? ' for new metadata' : ' for its first metadata'
  return [
    `${phrases[goal][length]} ${phrases[goal].preposition}`,
    highlight(side),
    goal === 'metadata' && length === 'full' ? object : '',
  ]
}

/** A variant's result as a sentence that does not name the variant. */
function withoutName(side: Side): Sentence {
  if (side.goal !== 'metadata' || side.at === undefined) return ['The client ', ...predicate(side)]
  return [hasOldMetadata(side) ? 'New metadata takes ' : 'The first metadata takes ', highlight(side)]
}
