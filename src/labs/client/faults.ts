// The faults of a client's broker, and their descriptions.

import { formatDuration } from '../../core/text/duration.ts'
import { DEFAULT_EXTRA_LATENCY, type Fault, messageLabel } from '../../scenario/faults.ts'
import type { LabFaults } from '../lab.ts'
import { clientFaultRemarks } from './scenario/faultRemarks.ts'
import { losableMessages } from './scenario/types.ts'

/** Formats a fault's parameters, to follow its label: ` (no ARP response)`, ` (partition 1)`, ` (address 2)`. */
function details({ kind, way, by, slower, message, nth, resets, address, answers, partition, error }: Fault): string {
  const direction = way && (way === 'to broker' ? 'inbound' : 'outbound')
  const byKind: { readonly [kind: string]: string | false | undefined } = {
    'cut link': direction,
    'slow link': [`+${formatDuration(slower ?? DEFAULT_EXTRA_LATENCY)}`, direction].filter(Boolean).join(' '),
    unreachable: by && (by === 'ARP' ? 'no ARP response' : `${by} error`),
    'lose message': `${messageLabel(message ?? 'request')}${(nth ?? 1) > 1 ? ` ${nth}` : ''}`,
    'forget connections': resets && 'with RST',
    mute: answers === 'all but PRODUCE' ? 'to PRODUCE' : answers?.replace('API versions', 'except to API_VERSIONS'),
    'take over': partition !== undefined && `partition ${partition}`,
    'answer error': error ?? 'NOT_ENOUGH_REPLICAS',
  }
  const parts = [byKind[kind], address !== undefined && `address ${address}`].filter(Boolean)
  return parts.length > 0 ? ` (${parts.join(', ')})` : ''
}

export const faults: LabFaults = {
  kinds: {
    'black hole': [],
    unreachable: ['by'],
    'backlog full': [],
    refuse: [],
    stop: [],
    pause: [],
    mute: ['answers'],
    stall: [],
    'cut link': ['way'],
    'slow link': ['way', 'slower'],
    'lose message': ['message', 'nth'],
    'forget connections': ['resets'],
    'take over': ['partition'],
    'no leader': [],
    'answer error': ['error'],
  },
  momentary: ['forget connections'],
  messages: losableMessages,
  usual: 'black hole',
  host: 'broker',
  details,
  remarks: clientFaultRemarks,
}
