// The fault kinds of the quorum lab and their labels.

import { formatDuration } from '../../core/text/duration.ts'
import { DEFAULT_EXTRA_LATENCY, type Fault } from '../../scenario/faults.ts'
import type { LabFaults } from '../lab.ts'
import { quorumFaultRemarks } from './scenario/advice.ts'
import { type MessageKind, messageKinds } from './scenario/world.ts'

/** The part of a fault's label after its kind: `Fetch answer 2 to n2`, `from n1`, `+100 ms with n3`. */
function details({ kind, way, slower, message, nth, peer, toldAfter, resumes }: Fault): string {
  const other = peer === undefined ? '' : `n${peer + 1}`
  const ways = { 'to broker': `from ${other || 'all'}`, 'from broker': `to ${other || 'all'}` }
  const link = way ? ways[way] : other && `with ${other}`
  const text = toldAfter === undefined ? '' : `, told after ${formatDuration(toldAfter)}`
  const said: { readonly [kind in Fault['kind']]?: string } = {
    'cut link': link,
    'slow link': `+${formatDuration(slower ?? DEFAULT_EXTRA_LATENCY)} ${link}`,
    'lose message': `${message ?? 'Fetch'}${(nth ?? 1) > 1 ? ` ${nth}` : ''}${other && ` to ${other}`}${text}`,
    pause: resumes === 'inbox' ? 'then its inbox first' : '',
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
