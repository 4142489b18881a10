// The labs' chapters of the dialog "What is modeled". They are loaded with that dialog, not with their labs.

import { labs } from './index.ts'
import type { Modeled } from './panels.ts'

const files = import.meta.glob<Modeled>('./*/**/panels/Modeled.tsx', { eager: true, import: 'modeled' })

export const modeledByLabs: readonly Modeled[] = labs.flatMap(
  ({ folder }) => files[`./${folder}/panels/Modeled.tsx`] ?? [],
)
