// The answers to presets that the table of explanations cannot give: a direct question, or a comparison of more than two variants.

import type { PresetAnswers } from '../../analysis/results/result.ts'

export const answers: PresetAnswers = {
  rebootstrap: [
    {
      when: [
        'v2.metadata < v1.metadata',
        'v4.metadata < v3.metadata',
        'v4.metadata > v4.metadata.recovery.rebootstrap.trigger.ms',
      ],
      text: 'The client finds the new brokers only if it returns to its bootstrap servers (rebootstrap). If the old brokers are offline, the client returns only since Kafka 4.0, and gets metadata after {v4.metadata}.',
    },
  ],
  'claim-127-times-m': [
    {
      when: ['v1.attempts = v1.offlineServers', 'v1.metadata ~ v1.attempts × v1.attempt'],
      text: 'The wait is {v1.attempts} × {v1.attempt} if the client tries each broker once. Kafka 2.6 picks brokers at random, so the wait can be shorter or longer.',
    },
  ],
}
