// The direct answers to the presets that ask for a yes or a no. The folder `explanations` says why a run goes as it does.

import type { PresetAnswers } from '../../analysis/results/result.ts'

export const answers: PresetAnswers = {
  'broker-roll': [
    {
      when: ['v1.lost > 0'],
      text: 'No. Records that the cluster has acknowledged are lost while the brokers restart.',
      isYesOrNo: true,
    },
    {
      when: ['v1.failed > 0'],
      text: 'No. The producer reports some records as failed while the brokers restart.',
      isYesOrNo: true,
    },
    {
      when: ['v1.lost = 0', 'v1.failed = 0', 'v1.duplicates = 0', 'v1.outage < 2 s'],
      text: 'Yes. Each broker hands over its partitions before it stops. The producer may have to retry, but no record fails or is lost.',
      isYesOrNo: true,
    },
  ],
}
