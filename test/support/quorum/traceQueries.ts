// Reads roles, epochs, messages and timers from a quorum trace.

import { fieldOf, kindOf, subjectOf, type Trace, timeOfRow, wordAt } from '../../../src/base/core/trace/trace.ts'
import { gapsAndOverlaps, leadershipsOf, quorumHistory } from '../../../src/labs/quorum/results/history.ts'
import { FETCH_TIMER, ROLE, SENT, SPIN, TICK } from '../../../src/simulation/quorum/trace/events.ts'

const rowsOf = (trace: Trace, kind: number): number[] =>
  Array.from({ length: trace.rows }, (_, row) => row).filter((row) => kindOf(trace, row) === kind)

const nameOf = (trace: Trace, row: number): string => trace.subjects[subjectOf(trace, row)]?.name ?? ''

/** `2020 n2 Leader 2`: each role that is entered after the start, with its epoch. */
export const roleChanges = (trace: Trace, role?: string): string[] =>
  rowsOf(trace, ROLE)
    .filter((row) => timeOfRow(trace, row) > 0 && (role === undefined || wordAt(trace, row, 'to') === role))
    .map(
      (row) =>
        `${timeOfRow(trace, row)} ${nameOf(trace, row)} ${wordAt(trace, row, 'to')} ${fieldOf(trace, row, 'epoch')}`,
    )

/** `n2 Leader 2`: every node's role and epoch at the end. */
export function finalRoles(trace: Trace): string[] {
  const last = new Map<string, string>()
  for (const row of rowsOf(trace, ROLE))
    last.set(nameOf(trace, row), `${wordAt(trace, row, 'to')} ${fieldOf(trace, row, 'epoch')}`)
  return [...last].map(([name, role]) => `${name} ${role}`)
}

/** The highest epoch that any node reached. */
export const highestEpoch = (trace: Trace): number =>
  Math.max(...rowsOf(trace, ROLE).map((row) => fieldOf(trace, row, 'epoch')))

/** The least time left on a fetch timer at a successful response, in ms. */
export const fetchTimerMargin = (trace: Trace): number =>
  Math.min(
    ...rowsOf(trace, FETCH_TIMER).flatMap((row) =>
      fieldOf(trace, row, 'left') >= 0 ? [fieldOf(trace, row, 'left')] : [],
    ),
  )

/** The send time and recipient of each message of a type, such as `1000 n2`. */
export const sentMessages = (trace: Trace, message: string): string[] =>
  rowsOf(trace, SENT)
    .filter((row) => wordAt(trace, row, 'message') === message)
    .map((row) => `${timeOfRow(trace, row)} n${fieldOf(trace, row, 'to')}`)

/** The time of each tick. */
export const tickTimes = (trace: Trace): number[] => rowsOf(trace, TICK).map((row) => timeOfRow(trace, row))

/** When each thread entered a busy loop, such as `600 n2`. */
export const spinStarts = (trace: Trace): string[] =>
  rowsOf(trace, SPIN).map((row) => `${timeOfRow(trace, row)} ${nameOf(trace, row)}`)

/** The intervals with no leader and with several leaders. A paused or isolated leader counts until it steps down. */
export const leadershipOf = (trace: Trace) => gapsAndOverlaps(trace, leadershipsOf(quorumHistory(trace)))
