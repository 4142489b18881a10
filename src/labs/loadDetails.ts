// Loads the details of a lab, for the page or a command.

import { importLabFile } from './index.ts'
import { addDetails, type LabDetails } from './lab.ts'

const files = import.meta.glob<{ readonly details: LabDetails }>(['./*/**/details.ts', '!./**/{results,explain}/*'])

/** Rejects if their script cannot be fetched. */
export async function loadDetails(name: string): Promise<void> {
  addDetails(name, (await importLabFile(files, name, 'details.ts')).details)
}
