// Selects what a diagram needs to show single events: those that a claim is about, or one that the user has selected.

import type { Run } from '../../../analysis/results/run.ts'
import { periodKnownAt } from '../../../base/core/timers.ts'
import { type EventIndex, timeOf } from '../../../base/core/trace/trace.ts'
import { routineWithin, type TimerInRun } from '../../cluster/periods.ts'
import { type MessageHistory, participantAt } from '../history.ts'
import { holdBar, timerBar } from './bars.ts'
import { messagesBehind } from './exchanges.ts'
import type { DiagramNote, DiagramParts, LifelineBar } from './parts.ts'

/** Returns the messages that the events send or receive, the bars that they start or end, and a note for each other event. */
export function selectEvents(run: Run, history: MessageHistory, events: readonly EventIndex[]): DiagramParts {
  const { trace, timers, holds } = history
  const instants = events.map((event) => timeOf(trace, event))
  const messages = events.flatMap((event, n) => messagesBehind(history, event, instants[n]).slice(0, 1))
  const endsAt = Math.max(...instants, ...messages.map((message) => message.endsAt))
  const takesPart = ({ node, peer }: LifelineBar): boolean =>
    [node, peer ?? node].every((name) => messages.some(({ from, to }) => name === from || name === to))
  const asked = timers.filter(({ isAsked }) => isAsked).flatMap((timer) => barsAt(history, timer, instants, endsAt))
  const bars = [...asked.filter(takesPart), ...holds.filter(({ event }) => events.includes(event)).map(holdBar)]
  const isDrawn = (event: EventIndex): boolean =>
    history.messagesByEvent.has(event) ||
    bars.some(({ startEvent, endEvent }) => event === startEvent || event === endEvent)
  return {
    messages,
    bars,
    notes: events.filter((event) => !isDrawn(event)).map((event) => eventNote(run, history, event)),
    remark: undefined,
  }
}

/** Returns a note with the sentence that the list of events has for an event. */
export const eventNote = ({ model }: Run, history: MessageHistory, event: EventIndex): DiagramNote => ({
  node: participantAt(history, event),
  at: timeOf(history.trace, event),
  event,
  phrases: [{ text: model.events.sentence(history.trace, event), color: 'ink' }],
})

/** Returns the bars of the periods that expire at these times, or else of those that start at them. They end by `until`. */
function barsAt(history: MessageHistory, timer: TimerInRun, instants: readonly number[], until: number): LifelineBar[] {
  const range = { from: Math.min(...instants), to: Math.max(...instants) }
  const periods = timer.periods.flatMap((entry) => [...routineWithin(entry, timer, range), entry])
  const expired = periods.filter(({ end, endedAt }) => end === 'expired' && instants.includes(endedAt))
  const chosen = expired.length > 0 ? expired : periods.filter(({ armedAt }) => instants.includes(armedAt))
  return chosen.map((period) => timerBar(history, timer, periodKnownAt(period, until) ?? period))
}
