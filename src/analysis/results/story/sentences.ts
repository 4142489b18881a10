// The words and the color of a milestone. The sentence of a timeout names the timer, its value and what follows.

import { formatDuration, formatResultDuration } from '../../../base/core/text/duration.ts'
import { capitalize, lowerFirstWord } from '../../../base/core/text/grammar.ts'
import { type RichText, strong, toPlainText } from '../../../base/core/text/richText.ts'
import { type TimerPeriod, termOf } from '../../../base/core/timers.ts'
import { ruleOf } from '../../../base/core/trace/trace.ts'
import { isExactIn } from '../measures.ts'
import type { Run } from '../run.ts'
import { briefOf } from './mainCauses.ts'
import type { Milestone, TimedPeriod } from './milestones.ts'

export type ToldMilestone = Pick<Milestone, 'row' | 'at' | 'role'> & {
  /** One sentence, without the time of the event. The name of a timer is bold. */
  readonly sentence: RichText
  /** The sentence as plain text. */
  readonly text: string
  readonly tone: 'failed' | 'kernel' | 'setting' | 'leader' | 'working' | 'plain'
}

export function tell(run: Run, variant: number, milestone: Milestone): ToldMilestone {
  const { row, at, role } = milestone
  const sentence = sentenceOf(run, variant, milestone)
  return { row, at, role, sentence, text: toPlainText(sentence), tone: toneOf(run, variant, milestone) }
}

/** `4 times`, with the range of the limit if that varies. Undefined for a single milestone. */
export function describeRepeats(repeats: readonly Milestone[]): string | undefined {
  if (repeats.length === 1) return undefined
  if (!repeats[0].timed) return `${repeats.length - 1} more like it`
  const limits = repeats.flatMap(({ timed }) => (timed ? limitOf(timed.period) : [])).sort((a, b) => a - b)
  const [least, most] = [limits[0], limits[limits.length - 1]].map(formatDuration)
  return `${repeats.length} times${least === most ? '' : `, after ${least} to ${most}`}`
}

const limitOf = ({ armedAt, deadline }: TimerPeriod): number => deadline - armedAt

function sentenceOf(run: Run, variant: number, { role, row, text, effect, timed }: Milestone): RichText {
  if (!timed) return [text ?? briefOf(run.model.events.causes(run.traces[variant], row, run.scenario, variant)[0])]
  const { timer, period } = timed
  if (role === 'miss') return describeMiss(timed, isExactIn(run.scenario))
  if (timer.owner === 'kernel') {
    const length = formatResultDuration(limitOf(period))
    return [`The kernel gives up on ${period.peer} after ${length} (`, strong(lowerFirstWord(timer.name)), ').']
  }
  const ending = effect
    ? `, so ${effect}`
    : period.outcome
      ? ` (${period.outcome})`
      : period.peer
        ? ` for ${period.peer}`
        : ''
  return [capitalize(possessiveOf(timed)), ...nameAndLimitOf(timed), ` expires${ending}.`]
}

const possessiveOf = ({ timer, period }: TimedPeriod): string => (timer.isPerNode ? `${period.node}’s ` : 'the ')

const nameAndLimitOf = ({ timer, period }: TimedPeriod): RichText => [
  strong(timer.termOnNode ?? termOf(timer)),
  ` of ${formatDuration(limitOf(period))}${period.shortenedBy ? ` (${period.shortenedBy})` : ''}`,
]

const stoppers = {
  response: 'The response',
  connection: 'The connection',
  'TCP connection': 'The TCP connection',
  refusal: 'A refusal',
  'connection reset': 'A connection reset',
  unreachable: 'A network error',
  'other timeout': 'Another timeout',
} as const

function describeMiss(timed: TimedPeriod, isExact: boolean): RichText {
  const { period } = timed
  const { stoppedBy, end, armedAt, endedAt, deadline, peer } = period
  const [left, limit, used] = [deadline - endedAt, limitOf(period), endedAt - armedAt].map((ms) =>
    formatResultDuration(ms, isExact),
  )
  // Give the elapsed time if the time left rounds to the whole timeout, or if the deadline has passed.
  const margin = left === limit || endedAt > deadline ? `after ${used}` : `with ${left} left`
  const name = nameAndLimitOf(timed)
  if (stoppedBy)
    return [
      `${stoppers[stoppedBy]} ${end === 'reset' ? 'resets' : 'stops'} ${possessiveOf(timed)}`,
      ...name,
      ` ${margin}.`,
    ]
  const ending = `${peer ? ` for ${peer}` : ''} ${end === 'reset' ? 'is reset' : 'stops'} ${margin}.`
  return [capitalize(possessiveOf(timed)), ...name, ending]
}

function toneOf({ traces }: Run, variant: number, { role, row, timed, isFailure }: Milestone): ToldMilestone['tone'] {
  if (role === 'fault' || role === 'harm' || isFailure) return 'failed'
  if (role === 'election') return 'leader'
  if (role === 'repair' || role === 'miss' || role === 'end') return 'working'
  if (role !== 'expiry') return 'plain'
  return (timed?.timer ?? ruleOf(traces[variant], row)).owner === 'kernel' ? 'kernel' : 'setting'
}
