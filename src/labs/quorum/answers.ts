// The sentences that answer the questions of the presets.

import type { PresetAnswers } from '../../analysis/results/result.ts'

export const answers: PresetAnswers = {
  'far-apart': [
    {
      when: ['v1.elections > 0'],
      text: 'A fetch timeout of {v1.controller.quorum.fetch.timeout.ms} does not avoid an election here.',
    },
    { when: [], text: 'A fetch timeout of {v1.controller.quorum.fetch.timeout.ms} avoids elections here.' },
  ],
}
