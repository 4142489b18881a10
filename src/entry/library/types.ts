// The library's view of scenarios. It imports nothing, so that no internal type becomes a promise to its users.

/** A complete, valid scenario. Times are in ms. docs/scenario.md describes all fields. */
export type Scenario = {
  readonly v: 1
  readonly lab: string
  readonly title: string
  readonly seed: number
  /** The last instant of the run. With `auto`, it lasts until the outcome is known. */
  readonly until: number | 'auto'
  /** The id of the measure that the headline is about. By default, it is the most serious one that occurs. */
  readonly measure?: string
  /** The inputs that a sweep varies, such as `linger.ms=0..100`. */
  readonly vary?: readonly string[]
  /** What must hold, such as `elections = 0`. */
  readonly requirements?: readonly string[]
  readonly note?: string
  readonly world: World
  readonly variants: readonly Variant[]
}

/** Further fields, which depend on the lab. */
export type LabFields = { readonly [field: string]: unknown }

/** The cluster, the network and the application, shared by all variants. */
export type World = LabFields & {
  readonly nodes: readonly (LabFields & { readonly name: string })[]
  /** One way. */
  readonly latency: number
  readonly faults: readonly Fault[]
  readonly workload: LabFields & { readonly kind: string }
}

export type Fault = LabFields & {
  readonly kind: string
  /** An index into `world.nodes`. */
  readonly node: number
  readonly at: number
  /** Absent if the fault is permanent or instantaneous. */
  readonly until?: number
  readonly on: boolean
}

/** A Kafka release and its settings. */
export type Variant = LabFields & {
  readonly name: string
  readonly kafka: string
  /** `{ producer: { 'request.timeout.ms': 5000 } }` */
  readonly config: { readonly [component: string]: { readonly [key: string]: number | string | boolean } | undefined }
}

/** A preset's name, a `Scenario`, or an object with the contents of a scenario file. */
export type ScenarioInput = string | object

export type Preset = {
  /** Its name, such as `two-dead-of-three`. */
  readonly id: string
  readonly title: string
  /** The question that it explores, in one sentence. */
  readonly question: string
  readonly scenario: Scenario
}

export type Problem = {
  /** Where it is, such as `world.latency`. Empty if it is about the whole input. */
  readonly path: string
  /** What is wrong. */
  readonly what: string
  /** What is allowed. May be empty. */
  readonly hint: string
}

export type ParseOptions = {
  /** Called for each part of the input that is ignored, such as an unknown key. The default prints to stderr. */
  readonly onWarning?: (warning: Problem) => void
}

export type ReviewOptions = {
  /** They replace those of the scenario. */
  readonly requirements?: readonly string[]
  /** Kafka configuration files of the system. `name` is that of the file, such as `producer.properties`. */
  readonly configs?: readonly { readonly name: string; readonly text: string }[]
}
