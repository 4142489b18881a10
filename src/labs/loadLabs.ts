// Loads all labs without their React panels, for a command.

import { importLabFile, labs } from './index.ts'
import { addLab, type Lab } from './lab.ts'
import { loadDetails } from './loadDetails.ts'

const files = import.meta.glob<{ readonly lab: Lab }>('./*/**/lab.ts')

export async function loadAllLabs(): Promise<void> {
  for (const { name } of labs) {
    addLab((await importLabFile(files, name, 'lab.ts')).lab)
    await loadDetails(name)
  }
}
