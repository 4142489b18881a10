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
      title: 'Real brokers',
      keywords: 'recorded runs of this schedule on real Kafka',
      Contents: lazy(() => import('./RealBrokers.tsx')),
    },
    {
      id: 'promises',
      title: 'What each release promises',
      keywords: 'counterexample search model checker durability guarantees KAFKA-1555',
      Contents: lazy(() => import('./promises/Promises.tsx')),
    },
  ],
  help: {
    subject:
      'This lab takes one replicated partition through a list of steps, such as writes, fetches and crashes, with the behavior of each release',
    keys: [
      [
        'Table of steps',
        [['←', '→', '↑', '↓'], 'Go to another cell'],
        [['Enter'], 'Select the event of a cell, or open the menu of a step'],
      ],
    ],
  },
}
