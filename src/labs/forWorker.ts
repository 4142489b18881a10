// Provides the engines and jobs of the labs to a worker. It needs nothing else of them.

import type { LabParts } from '../base/scenario/labs.ts'
import { provideLabs } from '../base/scenario/labs.ts'
import { labFileIn, partFiles } from './index.ts'

const files = import.meta.glob<LabParts>('./**/{engine,job}.ts')

provideLabs([], async (lab, part) => (await labFileIn(files, lab, partFiles[part])?.())?.[part])
