// The labs' texts for the dialogs on behavior switches and on what is modeled. They are loaded with these dialogs, not with their labs.

import { labs } from './index.ts'
import type { Modeled } from './panels.ts'

const files = import.meta.glob<Modeled>('./*/**/panels/Modeled.tsx', { eager: true, import: 'modeled' })

export const modeledByLabs: readonly Modeled[] = labs.flatMap(
  ({ folder }) => files[`./${folder}/panels/Modeled.tsx`] ?? [],
)

/** The texts of all labs' behavior switches, by name. */
export const allSwitchTexts: Modeled['switches'] = Object.assign({}, ...modeledByLabs.map(({ switches }) => switches))
