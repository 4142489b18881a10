// Reads roles, epochs, messages and timers from a quorum trace.

import {
  type EventIndex,
  fieldOf,
  kindOf,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../src/base/core/trace/trace.ts'
import { gapsAndOverlaps, leadershipsOf, quorumHistory } from '../../../src/labs/quorum/results/history.ts'
import { FETCH_TIMER, ROLE, SENT, SPIN, TICK } from '../../../src/simulation/quorum/trace/events.ts'

const eventsOf = (trace: Trace, kind: number): EventIndex[] =>
  Array.from({ length: trace.eventCount }, (_, event) => event).filter((event) => kindOf(trace, event) === kind)

const nameOf = (trace: Trace, event: EventIndex): string => trace.subjects[subjectOf(trace, event)]?.storedName ?? ''

/** `2020 n2 Leader 2`: each role that is entered after the start, with its epoch. */
export const roleChanges = (trace: Trace, role?: string): string[] =>
  eventsOf(trace, ROLE)
    .filter((event) => timeOf(trace, event) > 0 && (role === undefined || wordAt(trace, event, 'to') === role))
    .map(
      (event) =>
        `${timeOf(trace, event)} ${nameOf(trace, event)} ${wordAt(trace, event, 'to')} ${fieldOf(trace, event, 'epoch')}`,
    )

/** `n2 Leader 2`: every node's role and epoch at the end. */
export function finalRoles(trace: Trace): string[] {
  const last = new Map<string, string>()
  for (const event of eventsOf(trace, ROLE))
    last.set(nameOf(trace, event), `${wordAt(trace, event, 'to')} ${fieldOf(trace, event, 'epoch')}`)
  return [...last].map(([name, role]) => `${name} ${role}`)
}

/** The highest epoch that any node reached. */
export const highestEpoch = (trace: Trace): number =>
  Math.max(...eventsOf(trace, ROLE).map((event) => fieldOf(trace, event, 'epoch')))

/** The least time left on a fetch timer at a successful response, in ms. */
export const fetchTimerMargin = (trace: Trace): number =>
  Math.min(
    ...eventsOf(trace, FETCH_TIMER).flatMap((event) =>
      fieldOf(trace, event, 'left') >= 0 ? [fieldOf(trace, event, 'left')] : [],
    ),
  )

/** The send time and recipient of each message of a type, such as `1000 n2`. */
export const sentMessages = (trace: Trace, message: string): string[] =>
  eventsOf(trace, SENT)
    .filter((event) => wordAt(trace, event, 'message') === message)
    .map((event) => `${timeOf(trace, event)} n${fieldOf(trace, event, 'to')}`)

/** The time of each tick. */
export const tickTimes = (trace: Trace): number[] => eventsOf(trace, TICK).map((event) => timeOf(trace, event))

/** When each thread entered a busy loop, such as `600 n2`. */
export const spinStarts = (trace: Trace): string[] =>
  eventsOf(trace, SPIN).map((event) => `${timeOf(trace, event)} ${nameOf(trace, event)}`)

/** The intervals with no leader and with several leaders. A paused or isolated leader counts until it steps down. */
export const leadershipOf = (trace: Trace) => gapsAndOverlaps(trace, leadershipsOf(quorumHistory(trace)))
