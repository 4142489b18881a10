// The values of the fields that a file omits. Except for the release, they come from the lab's new scenario.

import { defaultKernel } from '../../kafka/kernel/types.ts'
import { releaseName } from '../../kafka/releases.ts'
import type { Lab } from '../lab.ts'
import { fieldIn } from '../parse/reader.ts'

/**
 * The release of a variant without `kafka` in a file of version 1. It stays when Kafka has a newer release, so that
 * the file keeps its results.
 */
export const DEFAULT_FILE_RELEASE = '4.4'

/** Returns the default of a field of the object at `path`. Undefined if it has none. */
export type Defaults = (path: string, key: string) => unknown

/** The defaults of a lab. A workload of another `kind` than the new scenario's inherits nothing from it. */
export function defaultsOf({ blank }: Lab, kind: string | undefined): Defaults {
  const { world, ...fresh } = blank
  const workload = kind === undefined || kind === world.workload.kind ? world.workload : {}
  const variants = [{ name: releaseName(DEFAULT_FILE_RELEASE), kafka: DEFAULT_FILE_RELEASE, config: {} }]
  const scenario = { ...fresh, title: '', world: { ...world, workload }, variants }
  // Items of a list do not inherit from the new scenario's items. These fields have the same default everywhere.
  const anywhere = { at: 0, addresses: 1, kafka: DEFAULT_FILE_RELEASE, release: defaultKernel.release }
  return (path, key) => {
    const steps = path.split('.').filter((step) => step !== '')
    return [...steps, key].reduce<unknown>(fieldIn, scenario) ?? fieldIn(anywhere, key)
  }
}
