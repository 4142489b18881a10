// The labs' parts of the JSON Schema of scenario files, by lab name. The page and the command do not load them.

import type { LabSchema } from '../scenario/schema/parts.ts'
import { labs } from './index.ts'

const files = import.meta.glob<LabSchema>('./*/**/scenario/schema.ts', { eager: true, import: 'schema' })

export const labSchemas: { readonly [lab: string]: LabSchema } = Object.fromEntries(
  labs.map(({ name, folder }) => [name, files[`./${folder}/scenario/schema.ts`]]),
)
