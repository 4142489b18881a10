// What a person asks for: plain data, version 1. Everything here has passed `parse`, which bounds every number, text and list.

import { defaultKernel, type Kernel } from '../kafka/kernel/types.ts'
import type { Config } from '../kafka/settings/types.ts'
import type { Fault } from './faults.ts'

/** How much may happen at one instant. Apart from the other limits, which no run needs. */
export const MAX_EVENTS_PER_INSTANT = 10_000

/** How many of each thing a scenario may hold. `parse` says them; reaching one in a run is a row that is shown. */
export const limits = {
  nodes: 20,
  /** Voters of a quorum, and all nodes of it. */
  voters: 9,
  faults: 200,
  variants: 4,
  untilMs: 24 * 3_600_000,
  rows: 1_000_000,
  rowsHeadless: 10_000_000,
  eventsAnInstant: MAX_EVENTS_PER_INSTANT,
  nameLength: 32,
  titleLength: 120,
  latencyMs: 60_000,
  serviceMs: 3_600_000,
  /** Addresses that one name resolves to. */
  addresses: 16,
  /** The kernel's own largest tcp_syn_retries and tcp_syn_linear_timeouts. */
  syns: 127,
  /** A day, as the kernel's own lengths go. */
  kernelMs: 86_400_000,
  slowerMs: 60_000,
  nth: 1_000,
  partitions: 50,
  /** Records that one question sends, in all. */
  records: 10_000,
  recordsPerBatch: 10_000,
  /** Bytes. A little less than Kafka's default max.request.size, so that none is refused for that. */
  recordSize: 1_000_000,
  calls: 200,
  /** Steps of a schedule. */
  steps: 100,
  scheduleLength: 2_000,
  seed: 0xffff_ffff,
  linkLength: 8_000,
  fileBytes: 1_000_000,
} as const

/**
 * What an application does, by its kind. Each lab adds its own kinds to this interface, from its folder, so that no shared file lists them
 * (declaration merging, as in `labs/quorum/scenario/types.ts`).
 */
// biome-ignore lint/suspicious/noEmptyInterface: labs fill it.
export interface Workloads {}
export type Workload = Workloads[keyof Workloads]

/** How Kafka behaves, as named switches that a variant may set against its release. Each lab adds its own. */
// biome-ignore lint/suspicious/noEmptyInterface: labs fill it.
export interface Switches {}
export type SwitchName = keyof Switches

/**
 * One broker, or in the quorum lab one node of it. `bootstrap`: it is in bootstrap.servers. `addresses`: how many addresses its name
 * resolves to. `membership`: `left`, the client knows it from earlier metadata and no answer lists it any more; `joined`, answers list
 * it and the client has yet to learn of it; absent: both. `observer`: it fetches from the quorum and has no vote; absent: a voter.
 */
export type Node = {
  readonly name: string
  readonly bootstrap: boolean
  readonly addresses: number
  readonly membership?: (typeof memberships)[number]
  readonly observer?: true
}

export const memberships = ['left', 'joined'] as const

/** The n-th broker, counted from 1, as it comes. */
export const defaultBrokerNode = (n: number): Node => ({ name: `broker ${n}`, bootstrap: true, addresses: 1 })

/** What a world has that only clients know, where it has none of them. */
export const noClientDefaults = {
  kernel: defaultKernel,
  service: 0,
  jitter: false,
  selectOvershootMs: 0,
} as const satisfies Partial<World>

export type World = {
  readonly nodes: readonly Node[]
  readonly kernel: Kernel
  /** One way, in ms. */
  readonly latency: number
  /** How long a broker takes to answer a request, in ms. */
  readonly service: number
  /** Backoffs and setup timeouts vary by ±20 % as Kafka's do; off: factor 1. */
  readonly jitter: boolean
  /** How late a select returns whose wait ran its full length: 1 for people, as a real selector is late; 0 for an exact clock. */
  readonly selectOvershootMs: 0 | 1
  readonly faults: readonly Fault[]
  readonly workload: Workload
}

/** One answer to the question. `kafka`: a release or draft that `releases` lists. */
export type Variant = {
  readonly name: string
  readonly kafka: string
  /** Behavior that differs from the release's. */
  readonly knobs?: { readonly [name in SwitchName]?: NonNullable<Switches[name]> }
  readonly config: Config
  /** Values typed for settings that this release does not have: kept for when the release changes, never used. */
  readonly parked?: Config
  /** What differs from the common world; `faults`: index in world.faults, and whether it is on here. */
  readonly world?: Partial<Pick<World, 'kernel' | 'latency' | 'jitter'>> & {
    readonly seed?: number
    readonly faults?: readonly (readonly [fault: number, on: boolean])[]
  }
}

/** Where the reader looks; never changes a run. */
export type View = {
  readonly from?: number
  readonly to?: number
  readonly playhead?: number
  /** Variant and row. */
  readonly selected?: readonly [variant: number, row: number]
  readonly axis?: 'elastic' | 'linear'
  /** A stretch that is marked on the axis, to measure or to zoom into. */
  readonly brush?: readonly [from: number, to: number]
  /** Two variants drawn in one group of lanes. */
  readonly overlay?: readonly [first: number, second: number]
  /** The list shows only where neighbouring variants differ. */
  readonly only?: 'differences'
  /** A lane that stands for many, opened: its id, and which of them is the first that is shown, counted from 0. */
  readonly opened?: readonly [lane: string, first: number]
}

export type Scenario = {
  readonly v: 1
  /** The lab that simulates it, by its name in `labs/index.ts`. */
  readonly lab: string
  readonly title: string
  readonly seed: number
  /** The last instant of the run, in ms. */
  readonly until: number
  readonly world: World
  readonly variants: readonly Variant[]
  readonly view?: View
}
