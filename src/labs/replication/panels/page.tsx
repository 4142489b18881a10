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
    colors: [
      [
        'leads',
        'Violet: the leader, which has a crown in the Partition section. A violet dot marks a result seen on real brokers.',
      ],
      ['ready', 'Green: an in-sync replica or an acknowledged record. A green frame surrounds the ISR.'],
      ['kernel', 'Amber: an eligible leader replica (ELR), which is not in the ISR.'],
      ['backoff', 'Hatched gray: a replica that is out of sync. Plain gray: a broker that is down.'],
      [
        'config',
        'Blue: an unacknowledged record. In the Partition section, blue records are below the high watermark. Consumers cannot read dashed ones yet.',
      ],
      [
        'fail',
        'Red: a lost record, or a write that is rejected or blocked. A record that is struck out was removed from the log.',
      ],
    ],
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
