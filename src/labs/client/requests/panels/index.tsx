// The panels of the lab `requests`.

import { lazy } from 'react'
import type { LabPanels } from '../../../panels.ts'
import { panels as client } from '../../panels/index.tsx'
import Application from './Application.tsx'
import { NoEffectNote } from './NoEffectNote.tsx'

export { lab } from '../lab.ts'

const World = () => (
  <>
    <Application />
    <client.World />
  </>
)

export const panels: LabPanels = {
  ...client,
  World,
  SettingNote: NoEffectNote,
  sections: [
    {
      id: 'time-spent',
      title: 'Where the time went',
      keywords: 'worst case breakdown latency',
      Contents: lazy(() => import('./TimeSpent.tsx')),
    },
  ],

  help: {
    ...client.help,
    subject:
      'The page runs a producer and its records, or one call of a consumer or an admin client, against brokers that misbehave as you ask, millisecond by millisecond',
    keys: [
      ['Where the time went', [['←', '→'], 'on a bar: stretch by stretch; Enter leads to its moment']],
      ['The application', [['alt', '↑ ↓'], 'on a call of the application: it passes its neighbour']],
    ],
  },
}
