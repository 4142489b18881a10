// Loads all labs and their engines on import, so that the library is synchronous and `require` can load it.

import { labs } from '../src/labs/index.ts'
import { addDetails, addLab, type Lab, type LabDetails, type LabEngine } from '../src/labs/lab.ts'

const labFiles = import.meta.glob<Lab>('../src/labs/*/**/lab.ts', { eager: true, import: 'lab' })
const detailFiles = import.meta.glob<LabDetails>(
  ['../src/labs/*/**/details.ts', '!../src/labs/**/{results,explain}/*'],
  { eager: true, import: 'details' },
)
const engineFiles = import.meta.glob<LabEngine>('../src/labs/*/**/engine.ts', { eager: true, import: 'engine' })

for (const { name, folder } of labs) {
  addLab(labFiles[`../src/labs/${folder}/lab.ts`])
  addDetails(name, detailFiles[`../src/labs/${folder}/details.ts`])
}

/** By the name of the lab. */
export const engines: { readonly [lab: string]: LabEngine } = Object.fromEntries(
  labs.map(({ name, folder }) => [name, engineFiles[`../src/labs/${folder}/engine.ts`]]),
)
