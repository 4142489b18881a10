// Short labels for the client events that the start or end of a fault can snap to.

import { type EventIndex, fieldOf, kindOf, type Trace, wordAt } from '../../../../base/core/trace/trace.ts'
import { stateNameFor } from '../../../../base/kafka/vocabulary.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import { nodeName, peerOf } from './peers.ts'

type EventLabeler = (trace: Trace, event: EventIndex) => string

const withPeerName =
  (what: string | EventLabeler): EventLabeler =>
  (trace, event) =>
    `${peerOf(trace, event)}: ${typeof what === 'string' ? what : what(trace, event)}`

const texts = new Map<number, EventLabeler>([
  [kind.STATE, withPeerName((trace, event) => stateNameFor(trace, wordAt(trace, event, 'to')))],
  [kind.SYN, withPeerName((trace, event) => `SYN ${fieldOf(trace, event, 'nth') + 1}`)],
  [kind.CONNECTED, withPeerName('TCP established')],
  [kind.KERNEL_TIMEOUT, withPeerName('ETIMEDOUT')],
  [kind.REFUSED, withPeerName('RST')],
  [
    kind.DROPPED,
    withPeerName((trace, event) =>
      wordAt(trace, event, 'error') === 'ECONNRESET' ? 'RST' : wordAt(trace, event, 'error'),
    ),
  ],
  [kind.UNREACHABLE, withPeerName((trace, event) => wordAt(trace, event, 'error'))],
  [kind.CLOSE, withPeerName('close')],
  [kind.SEND, withPeerName((trace, event) => `${wordAt(trace, event, 'api')} request`)],
  [kind.RECEIVE, withPeerName((trace, event) => `${wordAt(trace, event, 'api')} response`)],
  [kind.RETRANSMIT, withPeerName('retransmission')],
  [kind.CHOSEN, (trace, event) => `${nodeName(trace, fieldOf(trace, event, 'node'))}: chosen`],
  [kind.UNBLOCKED, (trace, event) => wordAt(trace, event, 'outcome')],
])

export const snapText = (trace: Trace, event: EventIndex): string | undefined =>
  texts.get(kindOf(trace, event))?.(trace, event)
