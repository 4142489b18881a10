// The scenario types specific to a broker failover.

import type { Bounds } from '../../../scenario/parse/fields.ts'
import { fieldBounds } from '../../../scenario/parse/fields.ts'
import type { ClusterBehavior } from '../behavior/behavior.ts'

declare module '../../../scenario/scenario.ts' {
  interface Workloads {
    readonly failover: Failover
  }
  interface Switches extends Partial<ClusterBehavior> {}
}

export const MAX_BROKERS = 5
const HOUR = 3_600_000

/** The numbers of a workload, in the order in which they are written. */
export const failoverBounds = {
  partitions: { name: 'The number of partitions', min: 1, max: 12, unit: '' },
  replicas: { name: 'The number of replicas', min: 1, max: MAX_BROKERS, unit: '' },
  recordEvery: { name: 'The time between records', min: 1, max: 60_000, unit: 'ms' },
  recordSize: { ...fieldBounds.recordSize, min: 0 },
  startupTime: { name: 'The startup time', min: 1, max: HOUR, unit: 'ms' },
  catchUpTime: { name: 'The catch-up time', min: 0, max: HOUR, unit: 'ms' },
  metadataDelay: { name: 'The metadata delay', min: 0, max: 60_000, unit: 'ms' },
  metadataSpread: { name: 'The metadata spread', min: 0, max: 60_000, unit: 'ms' },
  tickTime: { name: 'The tick time', min: 1, max: 60_000, unit: 'ms' },
} as const satisfies { readonly [field: string]: Bounds }

export type FailoverField = keyof typeof failoverBounds

export const failoverFields = Object.keys(failoverBounds) as FailoverField[]

/** A running producer that writes to all partitions of a replicated topic. inputs.ts describes the fields. */
export type Failover = { readonly kind: 'failover'; readonly metadataSpread?: number } & {
  readonly [field in Exclude<FailoverField, 'metadataSpread'>]: number
}

/** In ms. A scenario has the field only if it was set, so that the links and files of 1.0.0 read as they were written. */
export const DEFAULT_METADATA_SPREAD = 300

export const defaultFailover: Failover = {
  kind: 'failover',
  partitions: 1,
  replicas: 3,
  recordEvery: 200,
  recordSize: 0,
  startupTime: 3000,
  catchUpTime: 1000,
  metadataDelay: 100,
  tickTime: 2000,
}
