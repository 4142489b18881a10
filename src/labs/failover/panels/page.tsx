// The panels of the `failover` lab.

import type { LabPage } from '../../../app/labPage.ts'
import { model } from '../model.ts'

export const page: LabPage = {
  model,
  sections: [],
  help: {
    subject:
      'This lab simulates a producer, a replicated topic and its consumers while brokers fail, millisecond by millisecond',
    colors: [
      ['ready', 'Green: writes are acknowledged, or a follower is in sync'],
      ['config', 'Blue: a wait that a Kafka setting decides'],
      ['backoff', 'Hatched gray: the producer backs off'],
      ['fail', 'Red: a fault, blocked writes, or records that fail or are lost'],
    ],
  },
}
