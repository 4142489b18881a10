// Short labels for the client events that the start or end of a fault can snap to.

import { fieldOf, kindOf, type Trace, wordAt } from '../../../../base/core/trace/trace.ts'
import { stateNameFor } from '../../../../base/kafka/vocabulary.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import { nodeName, peerOf } from './peers.ts'

type RowLabeler = (trace: Trace, row: number) => string

const withPeerName =
  (what: string | RowLabeler): RowLabeler =>
  (trace, row) =>
    `${peerOf(trace, row)}: ${typeof what === 'string' ? what : what(trace, row)}`

const texts = new Map<number, RowLabeler>([
  [kind.STATE, withPeerName((trace, row) => stateNameFor(trace, wordAt(trace, row, 'to')))],
  [kind.SYN, withPeerName((trace, row) => `SYN ${fieldOf(trace, row, 'nth') + 1}`)],
  [kind.CONNECTED, withPeerName('TCP established')],
  [kind.KERNEL_TIMEOUT, withPeerName('ETIMEDOUT')],
  [kind.REFUSED, withPeerName('RST')],
  [
    kind.DROPPED,
    withPeerName((trace, row) => (wordAt(trace, row, 'error') === 'ECONNRESET' ? 'RST' : wordAt(trace, row, 'error'))),
  ],
  [kind.UNREACHABLE, withPeerName((trace, row) => wordAt(trace, row, 'error'))],
  [kind.CLOSE, withPeerName('close')],
  [kind.SEND, withPeerName((trace, row) => `${wordAt(trace, row, 'api')} request`)],
  [kind.RECEIVE, withPeerName((trace, row) => `${wordAt(trace, row, 'api')} response`)],
  [kind.RETRANSMIT, withPeerName('retransmission')],
  [kind.CHOSEN, (trace, row) => `${nodeName(trace, fieldOf(trace, row, 'node'))}: chosen`],
  [kind.UNBLOCKED, (trace, row) => wordAt(trace, row, 'outcome')],
])

export const snapText = (trace: Trace, row: number): string | undefined => texts.get(kindOf(trace, row))?.(trace, row)
