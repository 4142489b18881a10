// Turns the periods of timers, and the requests that nodes hold, into bars with their names.

import { formatDuration, formatResultDuration } from '../../../base/core/text/duration.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { type Timer, type TimerPeriod, termOf } from '../../../base/core/timers.ts'

import { type Hold, type MessageHistory, participantOf } from '../history.ts'
import type { DiagramNote, LifelineBar, Phrase } from './parts.ts'

const nameOf = ({ name, barName }: Timer): string => barName ?? name

/** Returns the bar of a period. `ending` replaces the usual words at its end. */
export function timerBar(
  history: MessageHistory,
  timer: Timer,
  period: TimerPeriod,
  ending?: readonly Phrase[],
): LifelineBar {
  const { armedAt, deadline, endedAt, end, armedEvent, endEvent } = period
  const tone = timer.isInterval ? 'backoff' : timer.owner
  const color = ({ backoff: 'ink2', kernel: 'warn', setting: 'act' } as const)[tone]
  const limitMs = deadline - armedAt
  const limit = timer.owner === 'kernel' ? formatResultDuration(limitMs) : formatDuration(limitMs)
  return {
    node: participantOf(history.nodes, period.node) ?? history.nodes[0].name,
    peer: participantOf(history.nodes, period.peer),
    timer: timer.id,
    from: armedAt,
    to: endedAt,
    name: [
      { text: nameOf(timer), color, isBold: true },
      { text: limit, color },
    ],
    tone,
    end,
    ending: ending ?? usualEndingOf(timer, period),
    startEvent: armedEvent,
    endEvent,
  }
}

/** Returns the words at the end of a period: `Fetch timeout expires`, `Restarted with 300 ms left`, or none. */
export function usualEndingOf(timer: Timer, { end, endedAt, deadline, peer }: TimerPeriod): Phrase[] {
  if (end === 'reset' && endedAt <= deadline)
    return [{ text: `Restarted with ${formatDuration(deadline - endedAt)} left`, color: 'good', isBold: true }]
  if (end !== 'expired') return []
  if (timer.isInterval) return [{ text: `${nameOf(timer)} expires`, color: 'ink2', isBold: true }]
  const isKernel = timer.owner === 'kernel' && peer !== undefined
  const term = timer.termOnNode ?? termOf(timer)
  const subject = term === timer.input ? term : capitalize(term)
  return [{ text: isKernel ? `The kernel gives up on ${peer}` : `${subject} expires`, color: 'fail', isBold: true }]
}

/** Returns the bar for the time in which a leader holds a Fetch. */
export const holdBar = ({ node, from, to, label, event }: Hold): LifelineBar => ({
  node,
  peer: undefined,
  timer: undefined,
  from,
  to,
  name: [{ text: `No new records, so it ${label}`, color: 'ink2' }],
  tone: 'backoff',
  end: 'stopped',
  ending: [],
  startEvent: event,
  endEvent: -1,
})

/** Returns the end of a bar as a note, for a diagram that has no room for the bar itself. */
export const endingNoteOf = ({ node, to, endEvent, ending }: LifelineBar): DiagramNote => ({
  node,
  at: to,
  event: endEvent,
  phrases: ending,
})
