// What real consumers did in the scenarios of presets. test/golden/groupRealRuns.test.ts derives it from the recordings.
// The spans start when the real group has formed. A recording does not show gaps of less than 250 ms within 1 consumer.

import type { RealRuns } from '../../analysis/results/picture/realRun.ts'

export const realRuns: RealRuns = {
  'recorded-crash': [
    {
      variant: 0,
      recording: 'group/4.4.0-eager/crash',
      release: 'Kafka 4.4.0',
      measure: 'unread',
      value: 1229,
      spans: [
        [2306, 5981, 'healthy', 'all read'],
        [5981, 7137, 'failed', '2 unread'],
        [7137, 7210, 'failed', '3 unread'],
        [7210, 7270, 'failed', '1 unread'],
        [7270, 11_000, 'healthy', 'all read'],
      ],
    },
    {
      variant: 1,
      recording: 'group/4.4.0-cooperative/crash',
      release: 'Kafka 4.4.0',
      measure: 'unread',
      value: 1367,
      spans: [
        [1861, 5982, 'healthy', 'all read'],
        [5982, 7345, 'failed', '2 unread'],
        [7345, 7349, 'failed', '1 unread'],
        [7349, 11_000, 'healthy', 'all read'],
      ],
    },
  ],
}
