// The panels of the `failover` lab.

import type { LabPage } from '../../../app/labPage.ts'
import { model } from '../model.ts'

export const page: LabPage = {
  model,
  sections: [],
  help: {
    subject:
      'This lab simulates a producer, a replicated topic and its consumers while brokers fail, millisecond by millisecond',
  },
}
