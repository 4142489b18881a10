// Finds the times in which a connection to a faulty broker is ready but unused. Times are in ms.
//
// For example, a broker stops responding to Produce requests, and the only record fails at 10 s. The producer connects
// again, but has nothing left to send. A green bar from 10 s would look like a recovery.

import type { Range } from '../../../base/core/range.ts'
import {
  eventsOfKind,
  fieldOf,
  hasKind,
  subjectAt,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { BLOCKED, FAULT, UNBLOCKED } from '../../../simulation/client/trace/events.ts'
import { ASKED, CALLBACK, PARTITIONS, THREW } from '../../../simulation/client/trace/producerEvents.ts'
import type { Phase } from './connectionPhases.ts'

/** Shorter pauses are part of steady traffic. */
const MIN_PAUSE_MS = 2000

/** The parts of the ready phases in which no record or call is pending, from when their broker has a fault. */
export function unusedPhasesOf(trace: Trace, phases: readonly Phase[]): Phase[] {
  // The loss of a single message has no end time, so it would look like a permanent fault.
  const faults = eventsOfKind(trace, FAULT).filter((event) => wordAt(trace, event, 'what') !== 'lose message')
  const ready = phases.filter(({ kind }) => kind === 'ready')
  return pausesOf(trace).flatMap((pause) =>
    ready.flatMap((phase): Phase | [] => {
      const [start, to] = [Math.max(pause.from, phase.from), Math.min(pause.to, phase.to)]
      if (start >= to) return []
      const fault = faults.find(
        (event) =>
          subjectAt(trace, event).name === phase.broker &&
          timeOf(trace, event) < to &&
          fieldOf(trace, event, 'until') > start,
      )
      return fault === undefined ? [] : { ...phase, kind: 'unused', from: Math.max(start, timeOf(trace, fault)), to }
    }),
  )
}

function pausesOf(trace: Trace): Range[] {
  const starts = eventsOfKind(trace, ASKED, BLOCKED).filter(
    (event) => !hasKind(trace, event, ASKED) || ['send', 'partitionsFor'].includes(wordAt(trace, event, 'what')),
  )
  const ends = [...eventsOfKind(trace, CALLBACK, THREW, PARTITIONS), ...eventsOfKind(trace, UNBLOCKED)].sort(
    (a, b) => a - b,
  )
  // After n records or calls have ended, nothing is pending until number n + 1 starts.
  return ends.flatMap((event, n) => {
    const [from, to] = [timeOf(trace, event), n + 1 < starts.length ? timeOf(trace, starts[n + 1]) : trace.until]
    return to - from > MIN_PAUSE_MS ? { from, to } : []
  })
}
