// The faults of a client's broker, and their descriptions.

import { formatDuration } from '../../core/text/duration.ts'
import { DEFAULT_EXTRA_LATENCY, type Fault } from '../../scenario/faults.ts'
import type { LabFaults } from '../lab.ts'
import { clientFaultRemarks } from './scenario/faultRemarks.ts'
import { losableMessages } from './scenario/types.ts'

/** Formats a fault's parameters: `to broker`, `by ARP`, `partition 1`, `address 2`. */
function details({ kind, way, by, slower, message, nth, resets, address, answers, partition, error }: Fault): string {
  const said = {
    'cut link': way,
    'slow link': [`+${formatDuration(slower ?? DEFAULT_EXTRA_LATENCY)}`, way].filter(Boolean).join(' '),
    unreachable: by && `by ${by}`,
    'lose message': `${message ?? 'request'}${(nth ?? 1) > 1 ? ` ${nth}` : ''}`,
    'forget connections': resets ? 'and resets' : undefined,
    mute: answers === 'API versions' ? 'but for API versions' : answers && 'to PRODUCE',
    'take over': partition !== undefined && `partition ${partition}`,
    'answer error': error ?? 'NOT_ENOUGH_REPLICAS',
  }
  const own = Object.hasOwn(said, kind) ? said[kind as keyof typeof said] : undefined
  return [own, address !== undefined && `address ${address}`]
    .filter(Boolean)
    .map((each) => ` ${each}`)
    .join(',')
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
