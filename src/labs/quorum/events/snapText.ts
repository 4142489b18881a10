// Short labels for the events that the start or end of a fault can snap to.

import { type EventIndex, kindOf, subjectAt, type Trace, wordAt } from '../../../base/core/trace/trace.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import { messageName } from '../trace/queries.ts'

type EventLabeler = (trace: Trace, event: EventIndex) => string

const withNodeName =
  (what: string | EventLabeler): EventLabeler =>
  (trace, event) =>
    `${subjectAt(trace, event).name}: ${typeof what === 'string' ? what : what(trace, event)}`

const texts = new Map<number, EventLabeler>([
  [kind.ROLE, withNodeName((trace, event) => wordAt(trace, event, 'to'))],
  [kind.SENT, withNodeName(messageName)],
  [kind.ARRIVED, withNodeName((trace, event) => `${messageName(trace, event)} arrives`)],
  [kind.TICK, withNodeName('BeginQuorumEpoch timer')],
  [kind.REQUEST_TIMEOUT, withNodeName('request timeout')],
])

export const snapText = (trace: Trace, event: EventIndex): string | undefined =>
  texts.get(kindOf(trace, event))?.(trace, event)
