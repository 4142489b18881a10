// What a release does with a complete configuration.

export const configComponents = [
  'producer',
  'consumer',
  'admin',
  'broker',
  'topic',
  'old-producer',
  'old-consumer',
] as const
/** Kafka's own configuration classes. `broker` includes controllers. */
export type ConfigComponent = (typeof configComponents)[number]

/** Values by Kafka key, as text. */
export type Settings = { readonly [key: string]: string }

/** The configuration of one component, such as a producer, in one release. It is often only a fragment of a file. */
export type GivenConfig = {
  readonly component: ConfigComponent
  /** An existing version. `3.9` means its last patch release. */
  readonly kafka: string
  readonly given: Settings
  /** The required settings that are assumed to be there, except those in `unset`. By default, it follows from `given`. */
  readonly base?: 'plain' | 'zk' | 'kraft' | 'kraft-broker' | 'kraft-controller'
  readonly unset?: readonly string[]
}

export type Definition = {
  readonly type: 'long' | 'int' | 'short' | 'string' | 'boolean' | 'list'
  readonly default?: string
  readonly min?: number
  readonly max?: number
  readonly words?: readonly string[]
  readonly anyCase?: boolean
  readonly required?: boolean
  /** The name of a validator that checks more than a range. */
  readonly rule?: string
  readonly deprecated?: boolean
}

/** An error of Kafka's own validation. */
export type Rejection = {
  /** The kind of error, as the recordings name it: `below-minimum`, `X2`. */
  readonly shape: string
  /** When Kafka notices it. With `constructor`, that is only when the client is created. */
  readonly stage: 'config' | 'constructor' | 'timer'
  /** Class names, outermost first. */
  readonly exception: readonly string[]
  /** The settings that Kafka's message names. */
  readonly keys: readonly string[]
  /** All settings that take part, the one to change first. */
  readonly involved: readonly string[]
  /** A sentence that can stand alone. */
  readonly says: string
  /** The same for a place that already names the setting. */
  readonly saysOfValue?: string
}

export type Verdict = {
  readonly verdict: 'accepted' | 'accepted-adjusted' | 'rejected'
  /** Kafka reports the first. */
  readonly rejections: readonly Rejection[]
  /** Accepted now, but fails when a timer starts. */
  readonly later?: Rejection
  /** The values that differ from the given or default ones. */
  readonly effective: Settings
  /** Waits that do not grow, in ms. */
  readonly constant: { readonly reconnect?: string; readonly setup?: string; readonly retry?: string }
  readonly unknown: readonly string[]
  readonly warns: readonly { readonly id: string; readonly says: string }[]
  /** Why a value is adjusted. */
  readonly notes: readonly { readonly key: string; readonly says: string }[]
}
