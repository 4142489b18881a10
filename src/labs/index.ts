// The list of labs. Only the entry points import the files of this folder, and provide the labs to all other code.

import type { PartName } from '../base/scenario/labs.ts'

/** In the order of the tabs. A lab has the name of its folder. */
const folders = ['client', 'client/requests', 'failover', 'quorum', 'replication', 'groups']

/** Each file exports its part under this name. The globs in the other files of this folder must match these paths. */
export const partFiles: { readonly [part in PartName]: string } = {
  lab: 'lab.ts',
  model: 'model.ts',
  engine: 'engine.ts',
  consumersModel: 'consumers/model.ts',
  consumersEngine: 'consumers/engine.ts',
  job: 'job.ts',
  clusterOf: 'cluster.ts',
  doctor: 'doctor/doctor.ts',
  releaseNotes: 'releaseNotes.ts',
  convert: 'convert.ts',
  presetTexts: 'presetTexts.ts',
  thingsToTry: 'thingsToTry.ts',
  page: 'panels/page.tsx',
  modeled: 'panels/Modeled.tsx',
}

/** By the name of the lab. */
export const labFolders = new Map(folders.map((folder) => [folder.replace(/.*\//, ''), folder]))

/** Finds a file in the result of `import.meta.glob`. A lab inside another one's folder inherits the files that it lacks. */
export function labFileIn<File>(files: { readonly [path: string]: File }, lab: string, file: string): File | undefined {
  const folder = labFolders.get(lab)
  return files[`./${folder}/${file}`] ?? files[`./${folder?.split('/')[0]}/${file}`]
}
