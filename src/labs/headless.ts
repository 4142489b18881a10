// Provides all labs at once, for the command and the library.

import type { LabParts } from '../base/scenario/labs.ts'
import { labOf, labSummaryOf, provideLabs, providePart } from '../base/scenario/labs.ts'
import { labFileIn, labFolders, partFiles } from './index.ts'

const parts = [
  'lab',
  'model',
  'engine',
  'clusterOf',
  'doctor',
  'releaseNotes',
  'convert',
  'consumersModel',
  'consumersEngine',
] as const

const files = import.meta.glob<LabParts>(
  ['./**/{lab,model,engine,doctor,releaseNotes}.ts', './*/{cluster,convert}.ts'],
  { eager: true },
)

export function provideAllLabs(): void {
  for (const lab of labFolders.keys())
    for (const part of parts) providePart(lab, part, labFileIn(files, lab, partFiles[part])?.[part])
  provideLabs([...labFolders.keys()].map((lab) => labSummaryOf(labOf({ lab }))))
}
