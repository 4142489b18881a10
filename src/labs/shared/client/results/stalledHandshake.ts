// Points out a handshake that stays stalled after its fault has ended, which a broker that is only slow would complete.

import {
  causeOf,
  fieldOf,
  hasKind,
  rowsOfKind,
  subjectOf,
  type Trace,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { FAULT, HEALED, STALLED, STATE } from '../../../../simulation/client/trace/events.ts'

/** Undefined if the client closes each stalled connection while its fault lasts. */
export function describeLastingStall(trace: Trace): string | undefined {
  /** By the subject of each stalled connection, the index of its fault. */
  const stalled = new Map<number, number>()
  for (const row of rowsOfKind(trace, STALLED, STATE, HEALED)) {
    if (hasKind(trace, row, STALLED) && hasKind(trace, causeOf(trace, row), FAULT))
      stalled.set(subjectOf(trace, row), fieldOf(trace, causeOf(trace, row), 'fault'))
    else if (hasKind(trace, row, STATE) && wordAt(trace, row, 'to') === 'DISCONNECTED')
      stalled.delete(subjectOf(trace, row))
    else if (hasKind(trace, row, HEALED) && [...stalled.values()].includes(fieldOf(trace, row, 'fault')))
      return 'A connection stays stalled after the fault has ended. To simulate a handshake that continues when the fault ends, use the fault "pause".'
  }
  return undefined
}
