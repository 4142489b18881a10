// The fault kinds of the quorum lab and their labels.

import { formatDuration } from '../../core/text/duration.ts'
import { formatOrdinal } from '../../core/text/grammar.ts'
import { DEFAULT_EXTRA_LATENCY, type Fault, messageLabel } from '../../scenario/faults.ts'
import type { LabFaults } from '../lab.ts'
import { quorumFaultRemarks } from './scenario/advice.ts'
import { type MessageKind, messageKinds } from './scenario/world.ts'

/** The part of a fault's label after its kind: `(2nd Fetch response to n2)`, `from n1`, `to n3 (+100 ms)`. */
function details({ kind, way, slower, message, nth, peer, toldAfter, resumes }: Fault): string {
  const other = peer === undefined ? '' : `n${peer + 1}`
  const ways = { 'to broker': `from ${other || 'all nodes'}`, 'from broker': `to ${other || 'all nodes'}` }
  const link = way ? ways[way] : other && `to and from ${other}`
  const reset = toldAfter === undefined ? '' : `, connection reset after ${formatDuration(toldAfter)}`
  const said: { readonly [kind in Fault['kind']]?: string } = {
    'cut link': link,
    'slow link': `${link} (+${formatDuration(slower ?? DEFAULT_EXTRA_LATENCY)})`,
    'lose message': `(${nth && nth > 1 ? `${formatOrdinal(nth)} ` : ''}${messageLabel(message ?? 'Fetch')}${other && ` to ${other}`}${reset})`,
    pause: resumes === 'inbox' ? '(resumes with queued messages)' : '',
  }
  const own = said[kind]?.trim()
  return own ? ` ${own}` : ''
}

const messages: readonly MessageKind[] = messageKinds.flatMap((kind) => [kind, `${kind} answer`] as const)

export const faults: LabFaults = {
  kinds: {
    'lose message': ['peer', 'message', 'nth', 'toldAfter'],
    'cut link': ['peer', 'way'],
    'slow link': ['peer', 'way', 'slower'],
    pause: ['resumes'],
    stop: [],
    'shut down': [],
    resign: [],
    append: [],
  },
  momentary: ['resign', 'append', 'shut down'],
  messages,
  usual: 'cut link',
  host: 'node',
  details,
  remarks: quorumFaultRemarks,
}
