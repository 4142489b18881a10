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
  },
}
