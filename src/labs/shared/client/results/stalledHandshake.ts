// Points out a handshake that stays stalled after its fault has ended, which a broker that is only slow would complete.

import {
  causeOf,
  eventsOfKind,
  fieldOf,
  hasKind,
  subjectOf,
  type Trace,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { FAULT, HEALED, STALLED, STATE } from '../../../../simulation/client/trace/events.ts'

/** Undefined if the client closes each stalled connection while its fault lasts. */
export function describeLastingStall(trace: Trace): string | undefined {
  /** By the subject of each stalled connection, the index of its fault. */
  const stalled = new Map<number, number>()
  for (const event of eventsOfKind(trace, STALLED, STATE, HEALED)) {
    if (hasKind(trace, event, STALLED) && hasKind(trace, causeOf(trace, event), FAULT))
      stalled.set(subjectOf(trace, event), fieldOf(trace, causeOf(trace, event), 'fault'))
    else if (hasKind(trace, event, STATE) && wordAt(trace, event, 'to') === 'DISCONNECTED')
      stalled.delete(subjectOf(trace, event))
    else if (hasKind(trace, event, HEALED) && [...stalled.values()].includes(fieldOf(trace, event, 'fault')))
      return 'A connection stays stalled after the fault has ended. To simulate a handshake that continues when the fault ends, use the fault "pause".'
  }
  return undefined
}
