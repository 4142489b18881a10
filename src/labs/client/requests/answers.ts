// The answers to presets that the table of explanations cannot give: a direct question, or a comparison of more than two variants.

import type { PresetAnswers } from '../../../analysis/results/result.ts'

export const answers: PresetAnswers = {
  'no-response': [
    {
      when: ['v1.failed > 0', 'v1.duplicated > 0'],
      text: 'Records fail, and there are duplicates. The slowest record takes {v1.slowest}.',
    },
    {
      when: ['v1.failed > 0'],
      text: 'Records fail, and there are no duplicates. The slowest record takes {v1.slowest}.',
    },
    { when: ['v1.pending > 0'], text: 'Records are still waiting when the simulation ends, and have not failed.' },
    { when: ['v1.duplicated > 0'], text: 'No record fails, but there are duplicates.' },
    { when: [], text: 'No record fails, and there are no duplicates.' },
  ],
  'delivery-budget': [
    {
      when: [
        'v1.failed > 0',
        'v1.slowest ~ v1.delivery.timeout.ms',
        'v2.failed > 0',
        'v2.slowest ~ v2.delivery.timeout.ms',
        'v3.failed > 0',
        'v3.slowest ~ v3.delivery.timeout.ms',
      ],
      text: 'delivery.timeout.ms limits the whole wait of a record, whether it waits for a response, for a leader or for a connection.',
    },
  ],
  'admin-attempts': [
    {
      when: ['v1.attempts = 1', 'v2.attempts = 1', 'v3.attempts > 1'],
      text: 'The admin client makes only one attempt in both releases. Kafka 2.7 retries only if it notices the request timeout before the whole call expires.',
    },
  ],
}
