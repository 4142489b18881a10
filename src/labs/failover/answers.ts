// The sentences that answer the questions of the presets.

import type { PresetAnswers } from '../../analysis/results/result.ts'

export const answers: PresetAnswers = {
  'broker-roll': [
    { when: ['v1.lost > 0'], text: 'No. Acknowledged records are lost.' },
    { when: ['v1.failed > 0'], text: 'No. Records fail in the producer.' },
    { when: ['v1.duplicates > 0'], text: 'No record fails or is lost, but some are written twice.' },
    { when: [], text: 'Yes. No record fails or is lost.' },
  ],
}
