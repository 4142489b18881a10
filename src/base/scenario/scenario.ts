// The scenario format: plain data, version 1. All values have passed `parse`, which bounds every number, text and list.

import type { Clients } from '../kafka/clients.ts'
import { defaultKernel } from '../kafka/kernel/types.ts'
import type { Config } from '../kafka/settings/types.ts'
import type { Node } from './declared/nodes.ts'
import type { optionalFields } from './declared/optional.ts'
import type { networkFields, overrideFields } from './declared/world.ts'
import type { Fault } from './faults.ts'
import type { ValuesOf } from './fields/field.ts'
import { limits } from './limits.ts'

/**
 * Application workloads by kind. Each lab adds its kinds by declaration merging (see `labs/quorum/scenario/types.ts`),
 * so no shared file has to list them.
 */
// biome-ignore lint/suspicious/noEmptyInterface: labs fill it.
export interface Workloads {}
export type Workload = Workloads[keyof Workloads]

/** The behavior switches that a variant can override. Each lab adds its own. */
// biome-ignore lint/suspicious/noEmptyInterface: labs fill it.
export interface Switches {}
export type SwitchName = keyof Switches

/** The values of the client-only fields in a world without a client. */
export const noClientDefaults = {
  kernel: defaultKernel,
  service: 0,
  jitter: false,
  selectOvershootMs: 0,
} as const satisfies Partial<World>

export type World = ValuesOf<typeof networkFields> & {
  readonly nodes: readonly Node[]
  readonly faults: readonly Fault[]
  readonly workload: Workload
  /** The outcome of the client's first random choice of a broker, as an index into `nodes`. If absent, the seed decides. */
  readonly firstBroker?: number
  /** The random choices after that go through the other brokers once, in the order of `nodes`. */
  readonly inOrder?: boolean
  /** networkaddress.cache.ttl of the client's JVM, in seconds. */
  readonly dnsCacheTtl?: number
}

/** One configuration to run the scenario with. `kafka` is a version or draft that the lab's `releases` cover. */
export type Variant = {
  readonly name: string
  /** The user proposes this variant as a change of another one. Ask `isProposal`, which also reads the name. */
  readonly proposal?: true
  readonly kafka: string
  /** The clients that are not Java clients of `kafka`. `parse` fills it from `targets`, so no other code reads those. */
  readonly clients?: Clients
  /** Behavior that differs from the release's. */
  readonly knobs?: { readonly [name in SwitchName]?: NonNullable<Switches[name]> }
  readonly config: Config
  /**
   * Values entered for settings that this release or client lacks. They have no effect, and are kept in case that changes.
   */
  readonly parked?: Config
  /** Overrides of the shared world. */
  readonly world?: ValuesOf<typeof overrideFields>
}

export type Scenario = ValuesOf<typeof optionalFields> & {
  readonly v: 1
  /** The lab that simulates it, by its name in `labs/index.ts`. */
  readonly lab: string
  readonly title: string
  readonly seed: number
  /** The last instant of the run, in ms. With `auto`, a run lasts until its outcome is known (runs/outcome.ts). */
  readonly until: number | 'auto'
  readonly world: World
  readonly variants: readonly Variant[]
  /** The id of the measure that the user chose. By default, variants are compared on the most serious one. */
  readonly measure?: string
}

/** The latest instant that a run can reach, in ms. */
export const endOf = ({ until }: Pick<Scenario, 'until'>): number => (until === 'auto' ? limits.untilMs : until)

/** Sets fields of the world that have no effect on the variants. Otherwise, use `setWorld`. */
export const withWorld = (scenario: Scenario, change: Partial<World>): Scenario => ({
  ...scenario,
  world: { ...scenario.world, ...change },
})

/** Fields to set. Undefined removes a field. */
export type Patch<T> = { readonly [key in keyof T]?: T[key] | undefined }
