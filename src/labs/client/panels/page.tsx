// The panels of the lab `client`.

import { lazy } from 'react'
import type { LabPage } from '../../../app/labPage.ts'
import { model } from '../model.ts'

export const page: LabPage = {
  model,
  World: lazy(() => import('./World.tsx')),
  sections: [],
  help: {
    subject: 'This lab simulates how a Kafka client connects to brokers that have faults, millisecond by millisecond',
    colors: [
      ['kernel', 'Amber: the kernel decides how long the wait is'],
      ['config', 'Blue: a Kafka setting decides how long the wait is'],
      ['backoff', 'Hatched gray: backoff before the next attempt'],
      ['backoff', 'Solid gray: a pending record, or a wait that no timeout limits'],
      ['ready', 'Green: a connection is ready, or a request succeeded'],
      ['fail', 'Red: a fault or a failure'],
      ['fail', 'Cross-hatched red with a diamond: a request that failed because another request timed out'],
    ],
  },
}
