// Loads the labs' parts of the configuration check, for the page or a command.

import type { LabDoctor } from '../doctor/check.ts'
import { labs } from './index.ts'

const files = import.meta.glob<{ readonly doctor: LabDoctor }>('./*/**/doctor/doctor.ts')

/** In the order of the labs. A lab need not have one. Rejects if a script cannot be fetched. */
export async function loadDoctors(): Promise<readonly LabDoctor[]> {
  const loaders = labs.flatMap(({ folder }) => files[`./${folder}/doctor/doctor.ts`] ?? [])
  return Promise.all(loaders.map(async (load) => (await load()).doctor))
}
