// Short labels for the client events that the start or end of a fault can snap to.

import { fieldOf, kindOf, type Trace } from '../../../core/trace/trace.ts'
import { wordAt } from '../../../results/names.ts'
import * as kind from '../trace/events.ts'
import { nodeName, peerOf } from './peers.ts'

type RowLabeler = (trace: Trace, row: number) => string

const withPeerName =
  (what: string | RowLabeler): RowLabeler =>
  (trace, row) =>
    `${peerOf(trace, row)}: ${typeof what === 'string' ? what : what(trace, row)}`

const texts = new Map<number, RowLabeler>([
  [kind.STATE, withPeerName((trace, row) => wordAt(trace, row, 1))],
  [kind.SYN, withPeerName((trace, row) => `SYN ${fieldOf(trace, row, 0) + 1}`)],
  [kind.CONNECTED, withPeerName('TCP established')],
  [kind.KERNEL_TIMEOUT, withPeerName('ETIMEDOUT')],
  [kind.REFUSED, withPeerName('RST')],
  [
    kind.DROPPED,
    withPeerName((trace, row) => (wordAt(trace, row, 0) === 'ECONNRESET' ? 'RST' : wordAt(trace, row, 0))),
  ],
  [kind.UNREACHABLE, withPeerName((trace, row) => wordAt(trace, row, 0))],
  [kind.CLOSE, withPeerName('close')],
  [kind.SEND, withPeerName((trace, row) => `${wordAt(trace, row, 0)} request`)],
  [kind.RECEIVE, withPeerName((trace, row) => `${wordAt(trace, row, 0)} response`)],
  [kind.RETRANSMIT, withPeerName('retransmission')],
  [kind.CHOSEN, (trace, row) => `${nodeName(trace, fieldOf(trace, row, 0))}: chosen`],
  [kind.UNBLOCKED, (trace, row) => wordAt(trace, row, 1)],
])

export const snapText = (trace: Trace, row: number): string | undefined => texts.get(kindOf(trace, row))?.(trace, row)
