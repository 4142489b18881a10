// The sentences that answer the questions of the presets.

import type { PresetAnswers } from '../../analysis/results/result.ts'

export const answers: PresetAnswers = {
  'two-fail': [
    { when: ['v1.lost > 0'], text: 'Yes. These steps lose an acknowledged record.' },
    { when: ['v1.acked = 0'], text: 'Not with these steps, because no record is acknowledged.' },
    { when: [], text: 'Not with these steps. Another order of failures can still lose one.' },
  ],
}
