import type { LabParts } from '../base/scenario/labs.ts'

/** The parts of the labs that the first screen of a lab does not need. */
export const laterFiles = import.meta.glob<LabParts>([
  './**/{doctor.ts,releaseNotes.ts,presetTexts.ts,thingsToTry.ts,Modeled.tsx}',
  './*/{cluster,convert}.ts',
  './*/consumers/model.ts',
])
