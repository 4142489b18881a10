// Looks up the definition of a setting in a release: its type, its default and its limits. The form, the parser, validation,
// the compiler and links all use it. For example, `settingOf('2.7', 'socket.connection.setup.timeout.ms')` is a `long` with
// the default 10000, and in 2.6 it is undefined.
//
// The definitions were recorded from real Kafka (recorded.ts). There, each key has a list of ranges, and a range is a
// definition that holds `from` one release `to` another. This file picks the range of a release, and makes a `SettingRow`
// of it. It adds the settings of drafts, which are releases with a KIP as it was first proposed.
//
// Labels are in declared/, and help texts are in texts.ts.
//
// A setting's key is its name for the client at hand, and its id is always the Java key. The two differ only for
// librdkafka.

import type { Problem } from '../../core/problem.ts'
import { type ClientChoice, type ClientRole, LIBRDKAFKA_NAME, usesLibrdkafka } from '../clients.ts'
import {
  clientReleases,
  clusterReleases,
  controllerReleases,
  isAfterVersion,
  isAtLeastVersion,
  partitionReleases,
  type Release,
  releaseById,
} from '../releases.ts'
import { newestVersion } from '../versions.ts'
import { CLUSTER_MIN_ISR_KEY, consumerKey, OWN_SESSION_KEY, withoutPrefix } from './consumerKeys.ts'
import { librdkafkaKeyOf, settingIdOf } from './librdkafkaKeys.ts'
import { librdkafkaDefinitions } from './librdkafkaRows.ts'
import { INT_MAX, SHORT_MAX } from './numberLimits.ts'
import {
  brokerSettings,
  controllerSettings,
  groupSettings,
  otherClients,
  producerSettings,
  type RecordedRange,
  topicSettings,
  unchecked,
} from './recorded.ts'
import { bufferRanges } from './socketBuffers.ts'
import type { Component, Value } from './types.ts'

/** The definition of a setting in one release. */
export type SettingRow = {
  readonly key: string
  readonly component: Component
  readonly type: RecordedRange['type']
  /** For a boolean, the string `true` or `false`. */
  readonly default: Value
  /** The range that Kafka accepts. If absent, only the type limits the value. */
  readonly min?: number
  readonly max?: number
  readonly words?: readonly string[]
  /** Whether `words` are case-insensitive. */
  readonly anyCase: boolean
  /** Kafka accepts any integer in addition to `words`. */
  readonly orInteger?: true
  /** The last release that has the setting. Absent if it still exists. */
  readonly until?: string
  readonly deprecated: boolean
  /** Absent for a setting of a Java client or a server. */
  readonly client?: 'librdkafka'
  readonly allowsFraction?: true
}

type RangesByKey = { readonly [key: string]: readonly RecordedRange[] }
type RowsByKey = ReadonlyMap<string, SettingRow>

const ACKS_KEY = 'acks'
const REQUEST_KEY = 'request.timeout.ms'
export const ASSIGNOR_KEY = 'partition.assignment.strategy'
export const INSTANCE_KEY = 'group.instance.id'
/** The setting that the KIP-601 draft adds. */
export const DRAFT_KEY = 'connections.setup.timeout.ms'

/**
 * Returns the definition of a setting, or undefined if the release lacks it or is not supported. `source` is a release such
 * as `2.7`, or a variant's release and clients. If the client that has the setting is librdkafka, the row is that
 * library's. It is found under librdkafka's key, and also under the Java key, which is its id (librdkafkaKeys.ts).
 */
export function settingOf(
  source: string | ClientChoice,
  key: string,
  component: Component = 'producer',
): SettingRow | undefined {
  if (typeof source === 'string') return rowsOfRelease(source, component).get(key)
  const role = source.clients && roleOfSetting(settingIdOf(key), component)
  if (role && usesLibrdkafka(source, role)) return findLibrdkafkaRow(role, librdkafkaKeyOf(key), component)
  return rowsOfRelease(source.kafka, component).get(key)
}

// The settings of the Java clients and the servers.

const NO_ROWS: RowsByKey = new Map()
const cachedRows: { [component in Component]?: Map<string, RowsByKey> } = {}

/** Returns the settings of a component in a release. They are built on first use. */
function rowsOfRelease(kafka: string, component: Component): RowsByKey {
  cachedRows[component] ??= new Map()
  const cached = cachedRows[component].get(kafka)
  if (cached) return cached
  const release = releaseById(kafka, releasesWith(component))
  if (!release || !hasClient(release, component)) return NO_ROWS

  const rows = new Map<string, SettingRow>()
  for (const [key, ranges] of Object.entries(collectRanges(component))) {
    const row = buildRow(key, ranges, release, component)
    if (row) rows.set(key, row)
  }
  cachedRows[component].set(kafka, rows)
  return rows
}

/** The KIP-601 draft specifies only the default. Like the setting that shipped, it has no validator here. */
const draftSetupTimeout: RecordedRange = { from: '2.6.0', to: '2.6.0', type: 'long', default: 10_000 }

/** The request.timeout.ms that the KIP-19 draft adds to 0.8.2. */
const draftRequestTimeout: RecordedRange = { from: '0.8.2.2', to: '0.8.2.2', type: 'int', default: 30_000 }

/** A cluster feature. It is stored in the cluster metadata, not in the broker configuration (KIP-966, KIP-1022). */
const elrFeature: readonly RecordedRange[] = [
  { from: '4.0.0', to: '4.0.2', type: 'string', default: '0', words: ['0', '1'] },
  { from: '4.1.0', to: newestVersion, type: 'string', default: '1', words: ['0', '1'] },
]

/** Returns the settings of a component in all releases. */
function collectRanges(component: Component): RangesByKey {
  if (component === 'controller') return controllerSettings
  if (component === 'topic') return { ...topicSettings, 'eligible.leader.replicas.version': elrFeature }
  if (component === 'group') return { ...groupSettings, ...simulatedChoices }
  if (component === 'cluster') return collectClusterRanges()

  const draftSettings: RangesByKey = { [DRAFT_KEY]: [draftSetupTimeout] }
  if (component === 'producer') return { ...producerSettings, ...draftSettings }
  // The consumer and the admin client are recorded as the keys that they share with the producer, and their own ones.
  const client = otherClients[component]
  const sharedWithProducer = Object.entries(producerSettings).filter(([key]) => client.shared.includes(key))
  return { ...Object.fromEntries(sharedWithProducer), ...client.own, ...draftSettings }
}

/** A cluster has the settings of all its processes. If two of them have the same key, one gets a prefix (consumerKeys.ts). */
function collectClusterRanges(): RangesByKey {
  const { [DRAFT_KEY]: _, ...consumerSettings } = collectRanges('consumer')
  const prefixedConsumerSettings = Object.entries(consumerSettings).map(([key, ranges]) => [consumerKey(key), ranges])
  return {
    ...Object.fromEntries(prefixedConsumerSettings),
    ...collectRanges('group'),
    ...collectRanges('topic'),
    ...producerSettings,
    ...brokerSettings,
    ...bufferRanges,
    // These two keys exist twice as well. With the prefix, they are the session timeout in a broker's own file, as
    // opposed to the controller's, and the cluster's default for min.insync.replicas, as opposed to the topic's.
    [OWN_SESSION_KEY]: brokerSettings[withoutPrefix(OWN_SESSION_KEY)],
    [CLUSTER_MIN_ISR_KEY]: topicSettings[withoutPrefix(CLUSTER_MIN_ISR_KEY)],
  }
}

/** Kafka parses booleans case-insensitively (ConfigDef.parseType). */
const BOOLEAN_WORDS = { words: ['true', 'false'], anyCase: true } as const

/** Returns the definition of a setting in one release, or undefined if that release lacks it. */
function buildRow(
  key: string,
  ranges: readonly RecordedRange[],
  release: Release,
  component: Component,
): SettingRow | undefined {
  const range = findRange(key, ranges, release)
  if (!range) return undefined
  const { type, min, deprecated = false } = range
  const isBoolean = type === 'boolean'
  const { words, anyCase = false } = isBoolean ? BOOLEAN_WORDS : range
  // In the `unchecked` releases, which are those of 0.8.2, the producer checks only the type of a value, and not its
  // range. Brokers validate their settings in all releases. Of a topic's settings, all but `acks` are the broker's.
  const isBrokerSetting = component === 'topic' && key !== ACKS_KEY
  const isValidated = isBrokerSetting || !coversRelease(unchecked, release)
  const lastRelease = ranges.at(-1)?.to ?? newestVersion
  // The setting of the draft also ends before the newest release. But it never shipped, so it was not removed.
  const wasRemoved = lastRelease !== newestVersion && key !== DRAFT_KEY
  return {
    key,
    component,
    type,
    default: isBoolean ? String(range.default) : range.default,
    ...(isValidated && min !== undefined && { min }),
    ...(type === 'int' && { max: INT_MAX }),
    ...(type === 'short' && { max: SHORT_MAX }),
    ...(words && { words }),
    anyCase,
    ...(!isValidated && key === ACKS_KEY && { orInteger: true }),
    ...(wasRemoved && { until: lastRelease }),
    deprecated,
  }
}

/**
 * Returns the range that covers a release. A draft has the version of a real release, so the settings that only a draft
 * has need a check of their own.
 */
function findRange(key: string, ranges: readonly RecordedRange[], release: Release): RecordedRange | undefined {
  if (key === DRAFT_KEY && !release.draft) return undefined
  const isKip19Draft = release.draft && coversRelease(draftRequestTimeout, release)
  if (key === REQUEST_KEY && isKip19Draft) return draftRequestTimeout
  return ranges.find((range) => coversRelease(range, release))
}

const coversRelease = (range: Pick<RecordedRange, 'from' | 'to'>, release: Release): boolean =>
  isAtLeastVersion(release, range.from) && !isAfterVersion(release, range.to)

// The settings of librdkafka.

/** The settings of the Java consumer that librdkafka lacks. Its max.poll.records is only for share consumers. */
const onlyOfJavaConsumer = ['max.poll.records', 'default.api.timeout.ms']

/** Returns the client that has a setting. Undefined for a server's setting, and for one that is the same in all clients. */
export function roleOfSetting(id: string, component: Component): ClientRole | undefined {
  if (component === 'producer') return 'producer'
  if (component === 'consumer') return 'consumers'
  if (component !== 'cluster' && component !== 'group') return undefined

  // A group and a cluster mix the settings of clients and servers, so the id has to tell. A group has no producer. In a
  // cluster, a key that both clients have is the producer's, because that of the consumers has a prefix.
  const isInLibrdkafka = (role: ClientRole): boolean => Object.hasOwn(librdkafkaDefinitions[role], librdkafkaKeyOf(id))
  const isOfProducer =
    Object.hasOwn(producerSettings, id) || id.startsWith('partitioner.') || isInLibrdkafka('producer')
  if (component === 'cluster' && isOfProducer) return 'producer'
  const isOfConsumer = id.startsWith('consumer.') || isInLibrdkafka('consumers') || onlyOfJavaConsumer.includes(id)
  return isOfConsumer ? 'consumers' : undefined
}

/** Returns the definition of a setting if all clients are librdkafka, or undefined for a server's setting. */
export function librdkafkaSettingIn(key: string, component: Component): SettingRow | undefined {
  const role = roleOfSetting(settingIdOf(key), component)
  return role && findLibrdkafkaRow(role, librdkafkaKeyOf(key), component)
}

const cachedLibrdkafkaRows = new Map<string, SettingRow>()

/**
 * Returns librdkafka's definition of a setting, or undefined if it has none. `key` is as a scenario stores it, such as
 * `consumer.socket.timeout.ms` for the consumers of a cluster.
 */
function findLibrdkafkaRow(role: ClientRole, key: string, component: Component): SettingRow | undefined {
  const mayHavePrefix = component === 'cluster' && role === 'consumers'
  const name = mayHavePrefix ? key.replace(/^consumer\./, '') : key
  if (!Object.hasOwn(librdkafkaDefinitions[role], name)) return undefined
  // Only a key that the producer has too gets the prefix. So `consumer.session.timeout.ms` is no setting.
  const hasWrongPrefix = name !== key && consumerKey(name) !== key
  if (hasWrongPrefix) return undefined

  const cacheKey = `${component} ${key}`
  if (!cachedLibrdkafkaRows.has(cacheKey)) {
    const definition = librdkafkaDefinitions[role][name]
    cachedLibrdkafkaRows.set(cacheKey, { key, component, ...definition, deprecated: false, client: 'librdkafka' })
  }
  return cachedLibrdkafkaRows.get(cacheKey)
}

// Which releases have a component.

const serverReleases: { readonly [component in Component]?: readonly Release[] } = {
  controller: controllerReleases,
  topic: partitionReleases,
  cluster: clusterReleases,
}

/** Returns the supported releases for a component. */
export const releasesWith = (component: Component): readonly Release[] => serverReleases[component] ?? clientReleases

/** Returns whether a release has the component. The consumer exists since 0.9, and the admin client since 0.11. */
export function hasClient(release: Release, component: Component): boolean {
  if (component !== 'consumer' && component !== 'admin') return true
  return isAtLeastVersion(release, otherClients[component].since)
}

/** Returns the problem to report if a release lacks this client, and otherwise undefined. */
export function missingClientProblem(kafka: string, component: Component): Pick<Problem, 'what' | 'hint'> | undefined {
  const release = releaseById(kafka)
  if (!release || hasClient(release, component)) return undefined
  const firstRelease = clientReleases.find((candidate) => !candidate.draft && hasClient(candidate, component))
  const clientName = component === 'admin' ? 'admin client' : 'working KafkaConsumer'
  return {
    what: `${release.name} has no ${clientName}.`,
    hint: firstRelease ? `Use ${firstRelease.name} or later.` : 'Use a later release.',
  }
}

// Facts about single settings.

/** Kafka accepts any class and any ID here. The simulator has one value for each way in which a group can behave. */
export const simulatedChoices: RangesByKey = {
  [ASSIGNOR_KEY]: [
    choice('0.9.0.0', '2.3.1', ['RangeAssignor']),
    choice('2.4.0', newestVersion, ['RangeAssignor', 'CooperativeStickyAssignor']),
  ],
  [INSTANCE_KEY]: [choice('2.3.0', newestVersion, ['none', 'per-consumer'])],
}

/** Defines a setting that takes one of these words. The first is its default. */
function choice(from: string, to: string, words: readonly string[]): RecordedRange {
  return { from, to, type: 'string', default: words[0], words }
}

/** Matches the name of one of Kafka's own assignors without its package, such as `RangeAssignor`. */
export const SHORT_ASSIGNOR = /^(Range|RoundRobin|Sticky|CooperativeSticky)Assignor$/

/** Returns the name that a consumer needs for an assignor. Only a short one changes. */
export const assignorClassOf = (name: string): string =>
  SHORT_ASSIGNOR.test(name) ? `org.apache.kafka.clients.consumer.${name}` : name

/** Returns the choice that stands for a list of assignors. A consumer rebalances cooperatively only if all of them can. */
export function simulatedAssignorOf(list: string): string {
  const isCooperative = list.split(',').every((name) => /cooperative-?sticky/i.test(name))
  return isCooperative ? 'CooperativeStickyAssignor' : 'RangeAssignor'
}

/**
 * The default of replica.fetch.wait.max.ms. A broker with a lower replica.lag.time.max.ms does not start (KafkaConfig).
 */
export const FETCH_WAIT_MAX = 500

/**
 * Maps each setting deprecated in 0.9 to its successor. If set, the deprecated setting overrides the successor
 * (KIP-19).
 */
export const successorKeys: { readonly [key: string]: string } = {
  'metadata.fetch.timeout.ms': 'max.block.ms',
  'timeout.ms': 'request.timeout.ms',
  'block.on.buffer.full': 'max.block.ms',
}

/** The names of settings in older releases. 0.8.1 had a different producer (kafka.producer.ProducerConfig). */
export const formerNames: { readonly [key: string]: string } = { [ACKS_KEY]: 'request.required.acks' }

/** Returns the path of a variant's setting in a scenario. */
export const settingPath = (variant: number, key: string, component: Component = 'producer'): string =>
  `variants.${variant}.config.${component}.${key}`

/** Returns where a default comes from, such as `the default of Kafka 2.7`. For a row of librdkafka, it names that library. */
export function defaultOrigin(kafka: string, row?: SettingRow): string {
  if (row?.client) return `the default of ${LIBRDKAFKA_NAME}`
  const release = releaseById(kafka)
  if (release?.draft) return `the default of the ${release.name}`
  return `the default of ${release?.name ?? kafka}`
}
