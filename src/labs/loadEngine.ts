// Loads the simulation of a lab, for a worker or a command.

import { importLabFile } from './index.ts'
import type { LabEngine } from './lab.ts'

const files = import.meta.glob<{ readonly engine: LabEngine }>('./*/**/engine.ts')

export const loadEngine = async (name: string): Promise<LabEngine> =>
  (await importLabFile(files, name, 'engine.ts')).engine
