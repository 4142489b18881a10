// The panels of the `groups` lab.

import { lazy } from 'react'
import type { LabPage } from '../../../app/labPage.ts'
import { model } from '../model.ts'

export const page: LabPage = {
  model,
  Checks: lazy(() => import('./Checks.tsx')),
  sections: [],
  help: {
    subject: 'This lab simulates a consumer group whose members crash, hang or restart, millisecond by millisecond',
    colors: [
      ['ready', 'Green: a partition that is read, or a consumer that polls'],
      ['config', 'Blue: a long batch, or a timer that a Kafka setting decides'],
      ['edge', 'Gray: a consumer that joins the group or waits for its assignment'],
      ['fail', 'Red: a fault, a removed consumer, or a partition that nobody reads'],
    ],
  },
}
