// The panels of the `replication` lab.

import { lazy } from 'react'
import type { LabPage } from '../../../app/labPage.ts'
import { model } from '../model.ts'
import { followRuns } from './cursor.ts'
import { Schedule } from './Schedule.tsx'

followRuns()

export const page: LabPage = {
  model,
  World: lazy(() => import('./World.tsx')),
  Schedule,
  sections: [
    {
      id: 'partition',
      title: 'Partition',
      keywords: 'logs ISR high watermark next steps add a step schedule real brokers',
      Contents: lazy(() => import('./Partition.tsx')),
    },
    {
      id: 'promises',
      title: 'What each release promises',
      keywords: 'counterexample search model checker durability guarantees KAFKA-1555',
      Contents: lazy(() => import('./promises/Promises.tsx')),
    },
  ],
  help: {
    subject: 'This lab runs one replicated partition through a schedule of steps, with the behavior of each release',
    keys: [
      [
        'Next step',
        [['←', '→'], 'Go to the previous or next button of a broker'],
        [['↑', '↓'], 'Go to the same button of another broker'],
        [['Enter'], 'Add the step in place of all steps after the cursor'],
      ],
    ],
  },
}
