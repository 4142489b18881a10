// A configuration file after reading. It holds no secrets or host names. Lines count from 1.

import type { WrapperId } from '../../base/kafka/librdkafka/wrappers.ts'
import type { ConfigComponent } from '../../base/kafka/verdicts/types.ts'
import type { PlaceSyntax } from '../../base/scenario/declared/places.ts'
import type { ConventionId, Fact, FrameworkId, Library, Syntax } from './context.ts'

export type Format =
  | 'properties'
  | 'environment'
  | 'spring-properties'
  | 'spring-yaml'
  | 'yaml'
  | 'json'
  | 'code'
  | 'hocon'
  | 'log'

/**
 * A map in code is in a `test`, differs by `branch`, is a `parameter`, or may be a `part` of what a client gets.
 * An `override` is about one setting, whose value later code may replace.
 */
export type CodeDoubt = 'test' | 'branch' | 'parameter' | 'part' | 'override'

/** One setting of a section, without its secrets. */
export type Entry = {
  readonly key: string
  readonly value: string
  readonly line: number
  /** The key as the file spells it. */
  readonly written: string
  /** The value is a stand-in. */
  readonly hidden?: true
  /** What the hidden addresses show: they stand for only one server, or a broker rejects its listeners. */
  readonly addresses?: 'one server' | 'shared port' | 'path in host'
  readonly doubt?: CodeDoubt
  /** The value as the file spells it, if that differs: `3s` for 3000. */
  readonly writtenValue?: string
  /** The form of the line, with `%k` for the key and `%v` for the value. Default: `%k=%v`. */
  readonly template?: string
  /** The name is one of an application or a chart, such as `minInsyncReplicas`. */
  readonly isRenamed?: true
  /** In Spring's YAML, the line is in the map `properties` of one client, which takes any of Kafka's keys. */
  readonly isInProperties?: true
  /** A wrapper computes the value from this line, so a fix overrides it with a new line. */
  readonly isDerived?: true
}

/** A value that a framework or an image gives Kafka, unless the file sets the key. */
export type Default = {
  readonly key: string
  readonly value: string
  /** Who sets it: `Kafka Streams`. */
  readonly source: string
  /** The value is a stand-in. */
  readonly hidden?: true
}

/** A setting in the file that never reaches Kafka, because the framework or the image drops or overrides it. */
export type Ignored = Entry & {
  /** Why, in sentences. */
  readonly says: string
  /** The name under which it would reach Kafka, in place of `written`. */
  readonly rename?: string
  /** The same, if only the author may rename it. */
  readonly instead?: string
}

export type SectionContext = {
  readonly component: Fact<ConfigComponent>
  readonly framework: Fact<FrameworkId>
  /** How the keys reach Kafka. `none` if the section is guessed. */
  readonly convention: Fact<ConventionId>
  /** Absent if the file does not tell. */
  readonly brokers?: Fact<number>
  /** Present if its image has another release than the file as a whole, and no option has chosen one. */
  readonly kafka?: Fact<string>
}

/** Times are in ms, and NaN if they are not in the file. */
export type StreamsSettings = {
  readonly commit?: { readonly line: number; readonly interval: number; readonly transactionTimeout: number }
  /** A value that releases reject `from` one on. */
  readonly invalid?: { readonly key: string; readonly line: number; readonly from: string; readonly allowed: string }
}

/** Where a framework or an image takes any key of Kafka. Equal clients share a section, so it can have several prefixes. */
export type KeyPlace = { readonly syntax: PlaceSyntax; readonly prefixes: readonly string[] }

/** The settings of one component, each key once. */
export type Section = {
  /** Unique in the file: `Producer`, `Consumer 2`. */
  readonly title: string
  readonly format: Format
  readonly component: ConfigComponent
  readonly entries: readonly Entry[]
  readonly context: SectionContext
  /** All of them, even if an entry overrides one. */
  readonly defaults: readonly Default[]
  readonly ignored: readonly Ignored[]
  /** The keys whose value is not known, such as a placeholder or the default of a service. No finding may rest on them. */
  readonly unresolved?: readonly string[]
  /** The keys that a file of the container can set, if that file was not read. For Kafka's own readers, they are unresolved too. */
  readonly unseen?: readonly string[]
  /** Some of those keys are written in the file. */
  readonly hasComputed?: boolean
  /** The number of partitions of a topic. It is no setting. */
  readonly partitions?: number
  /** As in a deployment. */
  readonly layout?: { readonly controllers: number; readonly combinedNodes: boolean }
  readonly lacksRack?: true
  /** A hash for each address of a controller that a server names (quorum.ts). */
  readonly quorum?: readonly number[]
  /** The type of the brokers, if Amazon MSK runs them. */
  readonly msk?: 'standard' | 'express'
  /** Absent if the file has Kafka's own keys, or those of plain Spring Boot. */
  readonly place?: KeyPlace
  /** The wrapper that changes a client's settings. `entries` have the values that librdkafka gets. */
  readonly wrapper?: WrapperId
  /** With a wrapper, new keys go next to this line, where they override the others. Absent if there is no such line. */
  readonly neighbor?: Entry
  /** The settings that Kafka Streams validates itself. */
  readonly ofStreams?: StreamsSettings
  /** The container of this KRaft server lacks KAFKA_CONTROLLER_LISTENER_NAMES, so the server does not start. */
  readonly lacksControllerListener?: true
  /** The entries of other configurations with the same settings, such as further brokers. A fix changes them too. */
  readonly copies: readonly (readonly Entry[])[]
}

/** A line that was not understood, or that a later one overrides. */
export type InputNote = {
  readonly line: number
  readonly says: string
  /** The same for notes that differ only in their settings and lines. */
  readonly topic?: string
  /** A part of the file that can hold settings was not read, so the check is incomplete. */
  readonly unread?: true
  /** Another file can set what this one leaves out. */
  readonly elsewhere?: true
  /** It is about Kafka settings that no section has. */
  readonly skipped?: true
  /** The file has no section, but a key such as `retries` that may be meant for Kafka. */
  readonly generic?: true
}

export type FileContext = {
  readonly syntax: Fact<Syntax>
  readonly library: Fact<Library>
  readonly kafka: Fact<string>
}

/** What an application does that changes when or what a consumer reads. Links store these names. */
export type Behavior =
  | 'assign'
  | 'pause'
  | 'idle-between-polls'
  | 'ack-mode'
  | 'random.uuid'
  | 'KafkaListener.properties'

/** What a file says beside the settings of its sections. A value is undefined if it is not known or could be a secret. */
export type FileFact = { readonly line: number } & (
  | { readonly kind: 'behavior'; readonly behavior: Behavior }
  /** The consumers that a listener of Spring starts in each instance of the application. */
  | { readonly kind: 'concurrency'; readonly consumers: number | undefined }
  | { readonly kind: 'quota' }
  | { readonly kind: 'ephemeral storage' }
  | { readonly kind: 'under-replicated' }
  | { readonly kind: 'zookeeper'; readonly servers: number }
  /** The zones of an MSK cluster, which has 1 subnet in each. */
  | { readonly kind: 'subnets'; readonly count: number }
  /** A broker runs in Docker Compose, and so on the same host as the others. */
  | { readonly kind: 'single host' }
  | { readonly kind: 'rack'; readonly hash: number }
  /** A placeholder, a command or an operator gives each broker its rack. */
  | { readonly kind: 'computed rack' }
  /** A group.instance.id that is the same in each process that reads the file. */
  | { readonly kind: 'instance id'; readonly hash: number }
  | { readonly kind: 'new topic'; readonly replicas: number | undefined }
  /** The setting `key` has `value`, the default of a placeholder. Its `name` is without case and separators. */
  | { readonly kind: 'placeholder'; readonly name: string; readonly key: string; readonly value: string }
  | { readonly kind: 'definition'; readonly name: string; readonly value: string | undefined }
  | {
      readonly kind: 'unread setting'
      readonly key: string
      readonly value: string | undefined
      readonly client: 'producer' | 'consumer' | 'admin' | undefined
    }
)

export type ConfigInput = {
  /** Empty if the text is unreadable. A note then says why. */
  readonly sections: readonly Section[]
  readonly context: FileContext
  readonly notes: readonly InputNote[]
  readonly facts: readonly FileFact[]
}

/** Whether librdkafka reads these settings. Kafka reads those of a broker or a topic in the same text. */
export const isForLibrdkafka = ({ library }: FileContext, { component }: Pick<Section, 'component'>): boolean =>
  library.value === 'librdkafka' && component !== 'broker' && component !== 'topic'

/** The release that judges a section. `file.kafka` differs from what the file shows if an option has replaced that. */
export function releaseOfSection(
  { context }: Section,
  file: { readonly context: FileContext; readonly kafka: string },
): Fact<string> {
  const shownByFile = file.context.kafka
  if (file.kafka !== shownByFile.value) return { ...shownByFile, value: file.kafka }
  return context.kafka ?? shownByFile
}

export const canBeOverridden = ({ doubt }: Entry): boolean => doubt === 'override'

/** Without a convention, keys only look like Kafka's. */
export const isGuess = (convention: Fact<ConventionId>): boolean => convention.value === 'none'

export const isGuessed = ({ context }: Section): boolean => isGuess(context.convention)

/** Whether the framework pauses the partitions and goes on polling (SmallRye's KafkaRecordStreamSubscription, Pekko's KafkaConsumerActor). */
export const keepsPolling = ({ framework, convention }: SectionContext): boolean =>
  framework.value === 'quarkus' || convention.value === 'alpakka'
