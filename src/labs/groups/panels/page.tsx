// The panels of the `groups` lab.

import { lazy } from 'react'
import type { LabPage } from '../../page.ts'
import { model } from '../model.ts'
import { ADVICE_SECTION, AdviceLink } from './AdviceLink.tsx'

export const page: LabPage = {
  model,
  World: lazy(() => import('./World.tsx')),
  Advice: () => (
    <p className="part">
      <AdviceLink />
    </p>
  ),
  inputRows: {
    timePerRecord: ({ children }) => (
      <>
        {children}
        <AdviceLink />
      </>
    ),
  },
  sections: [
    {
      ...ADVICE_SECTION,
      keywords: 'max.poll.records max.poll.interval.ms enough fix calculator consumer poll timeout has expired',
      Contents: lazy(() => import('./Checks.tsx')),
    },
  ],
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
