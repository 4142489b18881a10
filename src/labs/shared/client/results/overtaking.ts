// Finds the attempts of librdkafka that succeed while earlier ones still wait. If brokers 1 and 2 drop all packets, its
// attempt to broker 3 overtakes both.

import { memoize } from '../../../../base/core/memoize.ts'
import { causeOf, type EventIndex, hasRule, type Trace } from '../../../../base/core/trace/trace.ts'
import { CONNECT_ANY } from '../../../../simulation/client/trace/sparseRules.ts'
import { type ConnectionAttempt, connectionAttemptsIn } from './connectionAttempts.ts'

const overtakenIn = memoize((trace: Trace): ReadonlyMap<number, readonly string[]> => {
  const overtaken = new Map<number, string[]>()
  let waiting: ConnectionAttempt[] = []
  for (const attempt of connectionAttemptsIn(trace, trace.eventCount)) {
    const { event, at, readyAt, readyEvent } = attempt
    waiting = waiting.filter((each) => waitsAt(each, at))
    if (readyAt !== undefined && hasRule(trace, causeOf(trace, event), CONNECT_ANY))
      overtaken.set(readyEvent, [...new Set(waiting.filter((each) => waitsAt(each, readyAt)).map(({ name }) => name))])
    waiting.push(attempt)
  }
  return overtaken
})

const waitsAt = ({ readyAt, end, endAt }: ConnectionAttempt, at: number): boolean =>
  at < (readyAt ?? (end === 'open' ? Infinity : endAt))

/** The names of the brokers whose attempts still wait when a later one becomes ready at this event. */
export const overtakenBy = (trace: Trace, event: EventIndex): readonly string[] => overtakenIn(trace).get(event) ?? []
