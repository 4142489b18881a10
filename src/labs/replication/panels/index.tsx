// The panels of the `replication` lab.

import { lazy } from 'react'
import type { LabPanels } from '../../panels.ts'
import World from './World.tsx'

export { lab } from '../lab.ts'

export const panels: LabPanels = {
  World,
  sections: [
    {
      id: 'partition',
      title: 'Partition',
      keywords: 'logs ISR high watermark next step',
      Contents: lazy(() => import('./Partition.tsx')),
    },
  ],
  legend: [
    ['leads', 'leader'],
    ['healthy', 'in sync'],
    ['plain', 'down'],
    ['failed', 'lost'],
  ],
  help: {
    subject: 'The page takes one replicated partition through a schedule, step by step, as each release would',
    colors: [
      ['leads', 'violet, with a crown: leads; to be seen on real brokers is violet, too'],
      ['ready', 'green: in the ISR, which a frame holds together; of a record: acknowledged, ✓'],
      ['kernel', 'amber: out of the ISR, and an eligible leader replica (ELR)'],
      ['backoff', 'grey, hatched: out of the ISR; of a record: its producer cannot know'],
      ['config', 'blue: a record below the high watermark; in a dashed frame it is above, and no consumer reads it'],
      ['fail', 'red: down, refused, blocked or lost; struck out: what a log held there once'],
    ],
    keys: [
      [
        'What happens next',
        [['←', '→'], 'on a step: to the next one of that broker'],
        [['↑', '↓'], 'on a step: to the same place of another broker'],
        [['Enter'], 'takes it; what came after the cursor gives way to it'],
      ],
    ],
  },
}
