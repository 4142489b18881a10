// The sentences that answer the questions of the presets.

import type { PresetAnswers } from '../../analysis/results/result.ts'

export const answers: PresetAnswers = {
  'slow-poll': [
    { when: ['v1.removals > 0'], text: 'No. A timeout removes it from the group.' },
    { when: ['v1.lagGrowth > 0'], text: 'Yes, but it cannot keep up with the records.' },
    { when: [], text: 'Yes. It calls poll() in time.' },
  ],
}
