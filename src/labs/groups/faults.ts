// The fault kinds of the consumer group lab and their wording.

import { formatDuration } from '../../core/text/duration.ts'
import { DEFAULT_EXTRA_LATENCY, type FaultWording, faultLabel } from '../../scenario/faults.ts'
import type { LabFaults } from '../lab.ts'
import { faultRemarks } from './advice/faultRemarks.ts'

const restart: FaultWording = {
  end: 'Restarts at',
  phrase: ({ kind, at, until }, format) =>
    `${faultLabel(kind)} at ${format(at)}${until === undefined ? '' : ` and restarts at ${format(until)}`}`,
}

const slowBatch: FaultWording = {
  end: 'Done at',
  phrase: ({ at, until }, format) =>
    `${until === undefined ? 'hangs in a batch' : `needs ${format(until - at)} for one batch`} at ${format(at)}`,
}

const coordinatorMove: FaultWording = {
  target: 'coordinator',
  end: 'Ready at',
  phrase: ({ at, until }, format) =>
    `moves to another broker at ${format(at)} and ${until === undefined ? 'stays unavailable' : `is ready at ${format(until)}`}`,
}

export const faults: LabFaults = {
  kinds: {
    crash: [],
    close: [],
    start: [],
    pause: [],
    'slow batch': [],
    'cut link': [],
    'slow link': ['slower'],
    'move coordinator': [],
  },
  momentary: ['start'],
  messages: [],
  usual: 'crash',
  host: 'consumer',
  wording: { crash: restart, close: restart, 'slow batch': slowBatch, 'move coordinator': coordinatorMove },
  details: ({ kind, slower = DEFAULT_EXTRA_LATENCY }) => (kind === 'slow link' ? ` (+${formatDuration(slower)})` : ''),
  remarks: faultRemarks,
}
