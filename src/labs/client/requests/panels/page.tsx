// The panels of the lab `requests`.

import { lazy } from 'react'
import type { LabPage } from '../../../../app/labPage.ts'
import { page as client } from '../../panels/page.tsx'
import { model } from '../model.ts'

export const page: LabPage = {
  ...client,
  model,
  Application: lazy(() => import('./Application.tsx')),
  sections: [],
  VariantDetail: lazy(() => import('./WorstCase.tsx')),

  help: {
    ...client.help,
    subject: 'This lab simulates a producer’s records, or one consumer or admin call, against brokers that have faults',
    keys: [['Application', [['alt', '↑ ↓'], 'Move the focused call up or down']]],
  },
}
