// Loads all labs and their engines on import, so that the library is synchronous and `require` can load it.

import { labs } from '../labs/index.ts'
import { addDetails, addLab, type Lab, type LabDetails, type LabEngine } from '../labs/lab.ts'

const labFiles = import.meta.glob<Lab>('../labs/*/**/lab.ts', { eager: true, import: 'lab' })
const detailFiles = import.meta.glob<LabDetails>(['../labs/*/**/details.ts', '!../labs/**/{results,explain}/*'], {
  eager: true,
  import: 'details',
})
const engineFiles = import.meta.glob<LabEngine>('../labs/*/**/engine.ts', { eager: true, import: 'engine' })

for (const { name, folder } of labs) {
  addLab(labFiles[`../labs/${folder}/lab.ts`])
  addDetails(name, detailFiles[`../labs/${folder}/details.ts`])
}

/** By the name of the lab. */
export const engines: { readonly [lab: string]: LabEngine } = Object.fromEntries(
  labs.map(({ name, folder }) => [name, engineFiles[`../labs/${folder}/engine.ts`]]),
)
