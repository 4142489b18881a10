// The list of labs. The entry points import the files of this folder, and provide the labs to all other code.
//
// A lab is several modules, its parts, so that each thread loads only what it needs. Three files name them:
//
//   forPage.ts     loads `lab` and `page` for the first screen, and laterParts.ts for the rest
//   forWorker.ts   loads `engine` and `job`
//   headless.ts    imports all that the command and the library need
//
// Each module exports its part under the part's name, and the compiler checks that through `Loaders`.

import type { LabParts, PartName } from '../base/scenario/labs.ts'

/** The folder of each lab, in the order of the tabs. */
export const labFolders = {
  client: 'client',
  requests: 'client/requests',
  failover: 'failover',
  quorum: 'quorum',
  replication: 'replication',
  groups: 'groups',
} as const

export type LabName = keyof typeof labFolders

type Loader<Part extends PartName> = () => Promise<{ readonly [name in Part]: LabParts[Part] }>

/** For each lab, the imports of the parts that it must have and of those that it may have. */
export type Loaders<Needed extends PartName, Optional extends PartName = never> = {
  readonly [lab in LabName]: { readonly [part in Needed]: Loader<part> } & {
    readonly [part in Optional]?: Loader<part>
  }
}

type AnyLoaders = { readonly [lab: string]: { readonly [part in PartName]?: () => Promise<Partial<LabParts>> } }

/** Resolves to undefined if the lab has no such part. */
export const loadFrom = async (loaders: AnyLoaders, lab: string, part: PartName): Promise<unknown> =>
  (await loaders[lab][part]?.())?.[part]
