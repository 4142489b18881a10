// The panels of the labs `client` and `requests`.

import type { LabPanels } from '../../panels.ts'
import Application from '../requests/panels/Application.tsx'
import TimeSpent from '../requests/panels/TimeSpent.tsx'
import { FaultFields } from './FaultFields.tsx'
import { modeled } from './Modeled.tsx'
import { World } from './World.tsx'

export { labs } from '../lab.ts'

const RequestWorld = () => (
  <>
    <Application />
    <World />
  </>
)

export const panels: { readonly [lab: string]: LabPanels } = {
  client: { World, FaultFields, modeled },
  requests: {
    World: RequestWorld,
    FaultFields,
    section: { title: 'Where the time went', Contents: TimeSpent },
  },
}
