// Short labels for the events that the start or end of a fault can snap to.

import { kindOf, subjectAt, type Trace, wordAt } from '../../../base/core/trace/trace.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import { messageName } from '../trace/rows.ts'

type EventLabeler = (trace: Trace, row: number) => string

const withNodeName =
  (what: string | EventLabeler): EventLabeler =>
  (trace, row) =>
    `${subjectAt(trace, row).name}: ${typeof what === 'string' ? what : what(trace, row)}`

const texts = new Map<number, EventLabeler>([
  [kind.ROLE, withNodeName((trace, row) => wordAt(trace, row, 'to'))],
  [kind.SENT, withNodeName(messageName)],
  [kind.ARRIVED, withNodeName((trace, row) => `${messageName(trace, row)} arrives`)],
  [kind.TICK, withNodeName('BeginQuorumEpoch timer')],
  [kind.REQUEST_TIMEOUT, withNodeName('request timeout')],
])

export const snapText = (trace: Trace, row: number): string | undefined => texts.get(kindOf(trace, row))?.(trace, row)
