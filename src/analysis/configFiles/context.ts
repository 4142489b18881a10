// Who reads a file. Each part has its evidence, and an option can override it.

import type { ConfigComponent } from '../../base/kafka/verdicts/types.ts'

export const syntaxes = ['properties', 'environment', 'yaml', 'json', 'code', 'hocon', 'terraform', 'log'] as const
export type Syntax = (typeof syntaxes)[number]

/** For use in a sentence. */
export const syntaxNames: { readonly [syntax in Syntax]: string } = {
  properties: 'Java properties',
  environment: 'environment variables',
  yaml: 'YAML',
  json: 'JSON',
  code: 'source code',
  hocon: 'HOCON',
  terraform: 'Terraform',
  log: 'a log',
}

/** The libraries that have rules here. `java` includes Kafka's brokers. */
export const libraries = ['java', 'librdkafka'] as const
export type Library = (typeof libraries)[number]

export const libraryNames: { readonly [library in Library]: string } = { java: 'Java', librdkafka: 'librdkafka' }

/** What passes the settings of a file on to Kafka. */
export const frameworkIds = [
  'none',
  'spring-boot',
  'spring-cloud-stream',
  'quarkus',
  'streams',
  'connect',
  'mirror-maker',
  'strimzi',
  'apache-image',
  'confluent-image',
  'bitnami-image',
] as const
export type FrameworkId = (typeof frameworkIds)[number]

export const frameworkNames: { readonly [id in FrameworkId]: string } = {
  none: 'No framework',
  'spring-boot': 'Spring Boot',
  'spring-cloud-stream': 'Spring Cloud Stream',
  quarkus: 'Quarkus',
  streams: 'Kafka Streams',
  connect: 'Kafka Connect',
  'mirror-maker': 'MirrorMaker',
  strimzi: 'Strimzi',
  'apache-image': 'Apache’s image',
  'confluent-image': 'Confluent’s image',
  'bitnami-image': 'Bitnami’s image',
}

/** How the keys of a section reach Kafka (conventions.ts). With `none`, the section is guessed. */
export type ConventionId =
  | 'none'
  | 'log'
  | 'spring'
  | 'quarkus'
  | 'strimzi'
  | 'connect'
  | 'image'
  | 'chart'
  | 'alpakka'
  | 'terraform'
  | 'code'
  | 'file'
  | 'named'

/** Something that is known or guessed about a file, such as its release, with the evidence that the user sees. */
export type Fact<Value> = {
  readonly value: Value
  /** `file`: the file shows it. `default`: nothing speaks against the usual value. Only a `guess` is uncertain. */
  readonly basis: 'option' | 'file' | 'default' | 'guess'
  /** One short sentence without secrets or host names: `Line 2 imports confluent_kafka.` */
  readonly evidence: string
}

export const chosen = <Value>(value: Value): Fact<Value> => ({ value, basis: 'option', evidence: 'You chose it.' })

export const shown = <const Value>(value: Value, evidence: string): Fact<Value> => ({ value, basis: 'file', evidence })

export const guessed = <const Value>(value: Value, evidence: string): Fact<Value> => ({
  value,
  basis: 'guess',
  evidence,
})

export const assumed = <const Value>(value: Value, evidence: string): Fact<Value> => ({
  value,
  basis: 'default',
  evidence,
})

export const noFramework = assumed('none', 'The file has no sign of a framework.')

export type ReadOptions = {
  /** The name of the file, without its folder. It is evidence too. */
  readonly name?: string | undefined
  readonly syntax?: Syntax | undefined
  readonly library?: Library | undefined
  readonly framework?: FrameworkId | undefined
  /** Selects among the components of the file, or else replaces the guess. */
  readonly component?: ConfigComponent | undefined
  readonly kafka?: string | undefined
  /** The number of brokers in the cluster. */
  readonly brokers?: number | undefined
  /** The names of the placeholders in other files. A key that defines one becomes a fact. */
  readonly placeholders?: readonly string[]
  /** Each client or broker that the file implies gets a section, even if it has only the defaults of its framework or service. */
  readonly hasImplied?: boolean
  /** Only the profiles of Quarkus that are active in the deployed application are read. */
  readonly isDeployed?: boolean
  /** A value that later code can override is unknown. Otherwise it is read as it is written. */
  readonly needsFinalValues?: boolean
}

/** The text of a file that another one names, such as an `env_file`. Undefined unless the user has given it too. */
export type FileAt = (path: string) => string | undefined

/** For a file that is one of several. */
export type OptionsWithFiles = ReadOptions & { readonly fileAt?: FileAt }
