// The library's view of scenarios. It imports nothing, so that no internal type becomes a promise to its users.

/** A complete, valid scenario. Times are in ms. docs/reference.md describes all fields. */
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
  /** A sweep tests both sides of this timeout (docs/choose.md). Times are in ms. */
  readonly bothSides?: BothSides<number>
  readonly note?: string
  /** The settings that are not simulated, and assumed to have no effect. */
  readonly assume?: readonly string[]
  /** The settings and components that no proposed change may touch. */
  readonly keep?: readonly string[]
  /** The changes that a review tests in place of its search, such as `{ set: ['delivery.timeout.ms=20 s'] }`. The first variant is 0. */
  readonly proposals?: readonly { readonly variant?: number; readonly set?: readonly string[] }[]
  /** The default clients of the variants, and the platform that changes are written for. */
  readonly targets?: {
    readonly producer?: 'librdkafka'
    readonly consumers?: 'librdkafka'
    readonly brokers?: 'strimzi' | 'msk'
    /** @deprecated Only a file has this. A variant with librdkafka has topic.request.timeout.ms in its `config` instead. */
    readonly ackTimeout?: number
    /** @deprecated Only a file has this. A variant with librdkafka has socket.timeout.ms in its `config` instead. */
    readonly socketTimeout?: number
    /** @deprecated Only a file has this. A variant with librdkafka has queue.buffering.max.messages in its `config` instead. */
    readonly queueRecords?: number
    readonly topic?: 'strimzi'
    readonly producerFile?: 'spring' | 'spring-environment'
    readonly consumerFile?: 'spring' | 'spring-environment'
    /** Where another framework or an image takes any key of Kafka. */
    readonly producerPlace?: TargetPlace
    readonly consumerPlace?: TargetPlace
    readonly brokerPlace?: TargetPlace
    /** The type of the brokers of Amazon MSK, if they are not standard brokers. */
    readonly brokerType?: 'express'
  }
  readonly world: World
  readonly variants: readonly Variant[]
}

type TargetPlace = {
  readonly syntax?:
    | 'properties'
    | 'spring'
    | 'yaml'
    | 'nested-yaml'
    | 'json'
    | 'hocon'
    | 'environment'
    | 'environment-map'
    | 'environment-list'
    | 'environment-entries'
    | 'dotnet-json'
    | 'dotnet-code'
  /** What stands before a key, such as `producer.override.`. */
  readonly prefixes?: readonly string[]
  /** `promise-api` is that of Confluent's JavaScript client. */
  readonly framework?: 'streams' | 'promise-api'
}

/** Further fields, which depend on the lab. */
export type LabFields = { readonly [field: string]: unknown }

/** The cluster, the network and the application. A variant can override a few of these values in its own `world`. */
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

type Client = 'java' | 'librdkafka'
type Clients = { readonly producer?: Client; readonly consumers?: Client }

/** A Kafka release and its settings. */
export type Variant = LabFields & {
  readonly name: string
  readonly kafka: string
  /** The default is `targets`, or else the Java client of the release. A librdkafka client has its own keys in `config`. */
  readonly clients?: Clients
  /** `{ producer: { 'request.timeout.ms': 5000 } }` */
  readonly config: { readonly [component: string]: { readonly [key: string]: number | string | boolean } | undefined }
}

/** A preset's name, a `Scenario`, or an object with the contents of a scenario file. */
export type ScenarioInput = string | Scenario | ScenarioFile | AnyObject

/** Keeps each object valid that is no literal, or that has further fields. */
// biome-ignore lint/suspicious/noExplicitAny: only this index type accepts an interface.
type AnyObject = { readonly [field: string]: any } | object

/** A number of ms, or a text such as `30 s`. */
type Time = number | string

type BothSides<Duration> = {
  readonly timeout: string
  readonly limit?: Duration
  readonly delay?: Duration
  readonly faultsAre?: 'failure' | 'delay' | 'unused'
  readonly proposed?: Duration
  /** The index of the only variant to test. The first variant is 0. */
  readonly variant?: number
}

/** An object such as `{ name: 'a' }` or `{ observer: true }`. `parse` checks its fields. */
// biome-ignore lint/suspicious/noExplicitAny: programs omit `name`, and others read it as a string. No other type allows both.
type NodeOfFile = any

/** Values for each librdkafka producer without its own. A `Scenario` has them in the settings of its variants instead. */
type ProducerValuesOfFile = {
  /** librdkafka's request.timeout.ms. */
  readonly ackTimeout?: number
  /** librdkafka's socket.timeout.ms, if message.timeout.ms ends a request sooner. */
  readonly socketTimeout?: number
  /** librdkafka's queue.buffering.max.messages. 0 means no limit. */
  readonly queueRecords?: number
}

/** A scenario as people write it. Each field has a default. docs/reference.md describes all of them. */
export type ScenarioFile = Partial<
  Pick<Scenario, 'title' | 'seed' | 'measure' | 'vary' | 'requirements' | 'note' | 'assume' | 'keep'>
> & {
  readonly targets?: Omit<NonNullable<Scenario['targets']>, keyof ProducerValuesOfFile> & ProducerValuesOfFile
  readonly lab?: 'client' | 'requests' | 'failover' | 'quorum' | 'replication' | 'groups'
  readonly until?: Time
  readonly bothSides?: BothSides<Time>
  readonly $schema?: string
  readonly v?: number
  readonly preset?: string
  readonly wording?: string
  /** The failures of a review. */
  readonly review?: { readonly [list in 'without' | 'with' | 'lengths' | 'own' | 'ifFailing']?: readonly string[] }
  readonly unsimulated?: readonly string[]
  readonly unsimulatedValues?: readonly string[]
  /** The steps of a presentation. */
  readonly steps?: readonly object[]
  /** What the page shows. */
  readonly view?: object
  readonly world?: LabFields & {
    readonly nodes?: number | readonly NodeOfFile[]
    readonly latency?: Time
    readonly faults?: readonly (LabFields & {
      readonly kind: string
      readonly node?: number
      readonly at?: Time
      readonly until?: Time
      readonly length?: Time
    })[]
    readonly workload?: LabFields & {
      readonly partitions?: number
      readonly replicas?: number
      readonly zones?: number
      readonly zoneLatency?: Time
      readonly consumers?: number
      readonly rate?: number | string
      readonly recordSize?: number
    }
  }
  readonly variants?: readonly (LabFields & {
    readonly name?: string
    readonly kafka?: string
    readonly clients?: Client | Clients
    readonly config?: LabFields
  })[]
}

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
  /** Stops after a few runs of each failure. One that misses no requirement in them is then not tested. */
  readonly quick?: boolean
}

/** As the options of `timeout-lab doctor`. `name` is that of the file, which helps to recognize it. */
export type DoctorOptions = {
  readonly name?: string
  readonly kafka?: string
  readonly to?: string
  readonly component?: 'producer' | 'consumer' | 'admin' | 'broker' | 'topic'
}

type Severity = 'broken' | 'risky' | 'notable' | 'fine'

/** What `timeout-lab doctor --format json` prints. docs/cli.md describes the further keys. */
export type DoctorReport = LabFields & {
  readonly kafka: string
  readonly sections: readonly (LabFields & {
    readonly component: string
    readonly headline: string
    readonly severity: Severity
    readonly findings: readonly (LabFields & {
      readonly id: string
      readonly severity: Severity
      readonly keys: readonly string[]
      readonly sentence: string
    })[]
  })[]
  /** Why a part of the text was not checked. */
  readonly failures: readonly string[]
}

/** What `timeout-lab diagnose --format json` prints. docs/cli.md describes the further keys. */
export type DiagnosisReport = LabFields & {
  /** What the text proves. */
  readonly proven: string
  /** It names the first cause. */
  readonly headline: string
  readonly summary: string
  /** The causes of all messages. The most likely one is first. */
  readonly causes: readonly (LabFields & {
    readonly id: string
    readonly text: string
    readonly helps: string
    readonly link: string | null
  })[]
  readonly matches: readonly (LabFields & {
    readonly id: string
    readonly title: string
    readonly settings: readonly string[]
    readonly causes: readonly (LabFields & {
      readonly id: string
      readonly text: string
      readonly link: string | null
    })[]
  })[]
}
