// The values of the fields that a file omits. They come from the lab's new scenario, so a lab declares nothing else.

import { defaultKernel } from '../../kafka/kernel/types.ts'
import type { Lab } from '../lab.ts'
import { fieldIn } from '../parse/reader.ts'

/** Returns the default of a field of the object at `path`. Undefined if it has none. */
export type Defaults = (path: string, key: string) => unknown

/** The defaults of a lab. A workload of another `kind` than the new scenario's inherits nothing from it. */
export function defaultsOf({ blank }: Lab, kind: string | undefined): Defaults {
  const { world, ...fresh } = blank
  const workload = kind === undefined || kind === world.workload.kind ? world.workload : {}
  const scenario = { ...fresh, title: '', world: { ...world, workload } }
  // Items of a list do not inherit from the new scenario's items. These fields have the same default everywhere.
  const anywhere = { at: 0, addresses: 1, kafka: fresh.variants[0].kafka, release: defaultKernel.release }
  return (path, key) => {
    const steps = path.split('.').filter((step) => step !== '')
    return [...steps, key].reduce<unknown>(fieldIn, scenario) ?? fieldIn(anywhere, key)
  }
}
