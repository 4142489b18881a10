// The scenario format: plain data, version 1. All values have passed `parse`, which bounds every number, text and list.

import { defaultKernel, type Kernel } from '../kafka/kernel/types.ts'
import type { Config } from '../kafka/settings/types.ts'
import type { Fault } from './faults.ts'

/** Exported separately from `limits`, because a run needs none of the other limits. */
export const MAX_EVENTS_PER_INSTANT = 10_000

/** The size limits of a scenario. `parse` reports violations. A run that reaches a limit records a visible event. */
export const limits = {
  nodes: 20,
  /** Applies both to the voters and to the total number of nodes in a quorum. */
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
  /** The kernel's maximum for tcp_syn_retries and tcp_syn_linear_timeouts. */
  syns: 127,
  /** The limit for kernel durations: 1 day. */
  kernelMs: 86_400_000,
  slowerMs: 60_000,
  nth: 1_000,
  partitions: 50,
  /** The total number of records that a scenario sends. */
  records: 10_000,
  recordsPerBatch: 10_000,
  /** In bytes. Slightly below Kafka's default max.request.size, so that no record is rejected as too large. */
  recordSize: 1_000_000,
  calls: 200,
  /** Steps of a schedule. */
  steps: 100,
  /** The inputs that a sweep varies. */
  axes: 2,
  requirements: 8,
  /** The characters of one requirement or one varied input. */
  questionLength: 200,
  /** The steps for presenting a scenario, and the characters of each. */
  presentedSteps: 30,
  stepLength: 240,
  seed: 0xffff_ffff,
  linkLength: 8_000,
  fileBytes: 1_000_000,
} as const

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

/**
 * A broker, or a node in the quorum lab.
 * `bootstrap`: whether it is in bootstrap.servers.
 * `addresses`: how many addresses its name resolves to.
 * `membership`: `left` if the client knows it from earlier metadata but responses no longer list it, `joined` if
 * responses list it but the client does not know it yet, absent if it is both known and listed.
 * `observer`: it fetches from the quorum but does not vote. Absent for a voter.
 */
export type Node = {
  readonly name: string
  readonly bootstrap: boolean
  readonly addresses: number
  readonly membership?: (typeof memberships)[number]
  readonly observer?: true
}

export const memberships = ['left', 'joined'] as const

/** The n-th broker (1-based) with default values. */
export const defaultBrokerNode = (n: number): Node => ({ name: `broker ${n}`, bootstrap: true, addresses: 1 })

/** The values of the client-only fields in a world without a client. */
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
  /** How long a broker takes to respond to a request, in ms. */
  readonly service: number
  /** Whether backoffs and setup timeouts vary by ±20%, as in Kafka. If false, the factor is 1. */
  readonly jitter: boolean
  /** How late a select returns when it times out: 1 models a real selector, 0 an exact clock. */
  readonly selectOvershootMs: 0 | 1
  readonly faults: readonly Fault[]
  readonly workload: Workload
  /** The outcome of the client's first random choice of a broker, as an index into `nodes`. If absent, the seed decides. */
  readonly firstBroker?: number
}

/** One configuration to run the scenario with. `kafka` is a version or draft that the lab's `releases` cover. */
export type Variant = {
  readonly name: string
  readonly kafka: string
  /** Behavior that differs from the release's. */
  readonly knobs?: { readonly [name in SwitchName]?: NonNullable<Switches[name]> }
  readonly config: Config
  /**
   * Values entered for settings that this release lacks. They have no effect, and are kept in case the release changes.
   */
  readonly parked?: Config
  /**
   * Overrides of the shared world. Each entry of `faults` is an index into world.faults and whether that fault is
   * enabled.
   */
  readonly world?: Partial<Pick<World, 'kernel' | 'latency' | 'jitter'>> & {
    readonly seed?: number
    readonly faults?: readonly (readonly [fault: number, on: boolean])[]
  }
}

export const viewTabs = ['cluster', 'sweep'] as const

/** The view state. It never affects a run. */
export type View = {
  readonly from?: number
  readonly to?: number
  readonly playhead?: number
  /** The selected event. */
  readonly selected?: readonly [variant: number, row: number]
  readonly axis?: 'elastic' | 'linear'
  /** The range marked on the axis, for measuring or zooming. */
  readonly brush?: readonly [from: number, to: number]
  /** The two variants that the headline is about. An overlay takes priority. */
  readonly compared?: readonly [first: number, second: number]
  /** The timeline also draws the detail lanes. */
  readonly allLanes?: boolean
  /** The timeline also draws the messages outside the selected chain of causes. */
  readonly allMessages?: boolean
  /** The timeline also draws the recording of a real cluster, for each variant that has one. */
  readonly realRun?: boolean
  /** What is shown instead of the timeline. */
  readonly tab?: (typeof viewTabs)[number]
  /** The name of the node that is selected in the cluster. */
  readonly node?: string
  /** The cluster leaves out routine heartbeats and fetches. */
  readonly hideRoutine?: boolean
  /** Two variants drawn in one group of lanes. */
  readonly overlay?: readonly [first: number, second: number]
  /** The event list shows only the differences between the compared variants. */
  readonly only?: 'differences'
  /** The expanded lane: its id and the index (0-based) of the first inner lane shown. */
  readonly opened?: readonly [lane: string, first: number]
}

/** A moment and a view to present, with a sentence. */
export type PresentedStep = { readonly text: string; readonly view?: View }

export type Scenario = {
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
  /** The link name of the preset that it was edited from. */
  readonly preset?: string
  /** The inputs that a sweep varies, as they were typed: `linger.ms=0..100`. sweep/axis.ts reads them. */
  readonly vary?: readonly string[]
  /** What must hold, as it was typed: `elections = 0`. sweep/requirement.ts reads it. */
  readonly requirements?: readonly string[]
  readonly steps?: readonly PresentedStep[]
  readonly view?: View
}

/** The latest instant that a run can reach, in ms. */
export const endOf = ({ until }: Pick<Scenario, 'until'>): number => (until === 'auto' ? limits.untilMs : until)

/** Sets fields of the world that have no effect on the variants. Otherwise, use `setWorld`. */
export const withWorld = (scenario: Scenario, change: Partial<World>): Scenario => ({
  ...scenario,
  world: { ...scenario.world, ...change },
})

/** Fields to set. Undefined removes a field. */
export type Change<T> = { readonly [key in keyof T]?: T[key] | undefined }
