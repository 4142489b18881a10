// The sentences that answer the questions of the presets.

import type { PresetAnswers } from '../../../analysis/results/result.ts'

export const answers: PresetAnswers = {
  'no-response': [
    {
      when: ['v1.failed > 0', 'v1.duplicated > 0'],
      text: 'Records fail after {v1.slowest}. Yes, there are duplicates.',
    },
    { when: ['v1.failed > 0'], text: 'Records fail after {v1.slowest}. No, there are no duplicates.' },
    { when: ['v1.pending > 0'], text: 'Records wait without an end, and do not fail.' },
    { when: ['v1.duplicated > 0'], text: 'No record fails. Yes, there are duplicates.' },
    { when: [], text: 'No record fails, and there are no duplicates.' },
  ],
  'idle-connection': [
    {
      when: ['v1.slowest > 1 s', 'v1.connections.max.idle.ms > v1.fault.1.idleFor'],
      text: 'The record goes into a connection that no longer exists. connections.max.idle.ms ({v1.connections.max.idle.ms}) must be below the idle limit ({v1.fault.1.idleFor}).',
    },
  ],
}
