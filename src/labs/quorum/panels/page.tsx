// The panels of the lab `quorum`.

import { lazy } from 'react'
import type { LabPage } from '../../../app/labPage.ts'
import { model } from '../model.ts'

export const page: LabPage = {
  model,
  World: lazy(() => import('./World.tsx')),
  Checks: lazy(() => import('./Checks.tsx')),

  sections: [],
  help: {
    subject: 'This lab simulates a KRaft quorum whose nodes fail or lose messages, millisecond by millisecond',
  },
}
