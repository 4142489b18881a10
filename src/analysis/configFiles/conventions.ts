// Decides whether the keys of a section are known to reach Kafka, or only look like Kafka's.
//
// These two blocks have the same keys:
//
//   spring.kafka.producer.properties:        gateway.kafka:
//     linger.ms: 5                             linger.ms: 5
//     retries: 0                               retries: 0
//
// Spring Boot documents that it passes the whole left map to the producer. So a wrong value stops the producer, and a
// fix can add or remove a key. Only the code of the gateway knows what happens to the right block. It may read the keys
// one by one, convert their values, and fail without one of them. The left section is known, and the right one is guessed.
//
// Such a documented way is a convention.

import { memoize } from '../../base/core/memoize.ts'
import { definitionOf } from '../../base/kafka/librdkafka/definitions.ts'
import type { ConfigComponent } from '../../base/kafka/verdicts/types.ts'
import { assumed, type ConventionId, chosen, type Fact, type FrameworkId, guessed, shown } from './context.ts'
import { isAnySetting, isJavaClientKey, SERVER_VARIABLE } from './keys.ts'
import type { Pair, Source } from './pair.ts'
import { isCommonName } from './settings.ts'
import { isGuess } from './types.ts'

/** The settings of one component, and what else their map or file has. */
export type SectionCandidate = {
  readonly component: ConfigComponent
  readonly pairs: readonly Pair[]
  readonly framework?: Fact<FrameworkId> | undefined
  /** The framework whose reader has taken these keys, such as `spring-boot` for those below `spring.kafka`. */
  readonly readBy?: FrameworkId | undefined
  /** All pairs of the same map or file, also those that are no settings. */
  readonly neighbors: readonly Pair[]
}

type Convention = {
  /** The sentence that the user reads. */
  readonly says: string
  /** Where that is implemented or documented. */
  readonly source: string
  /** Returns whether this pair reaches Kafka in this way. */
  covers(pair: Pair, candidate: SectionCandidate, source: Source): boolean
}

/** Matches a prefix that Kafka Streams removes, such as `main.consumer.`. */
const STREAMS_PREFIX = /^((main|restore|global)\.)?(producer|consumer|admin|topic)\.$/
const SETTINGS_FILE = /\.(properties|conf|config|cfg)\b/i
const CHART_OVERRIDES = /^(extraConfig(Yaml)?|overrideConfiguration|configurationOverrides)$/
/** Matches `ProducerConfig.ACKS_CONFIG` or `ACKS_CONFIG`. */
const KAFKA_CONSTANT = /^([A-Z]\w*Configs?\.|[A-Z\d_]+_CONFIG$)/
/** Matches the quotes and backslashes that a language puts around a key, as in `:"linger.ms"` or `"linger.ms".into()`. */
const KEY_DECORATION = /^:?["'`]|["'`](\.\w+\(\))?$|\\/g
/** The classes and functions that take a map of settings, in the Java clients, Spring, Flink and librdkafka's bindings. */
const TAKES_MAP =
  /\b(Kafka|Avro|Serializing|Deserializing|AIO|New|HighLevel)(Producer|Consumer|AdminClient|Streams|Sink|Source|Admin)|\b(Producer|Consumer|AdminClient)(\(|Builder\b|Config\b|\.create)|\bkafka\.ConfigMap\b|\bClientConfig\b|\bRdkafka::Config\b|RdKafka\\Conf\b/

/** A file for a client can have this many keys that are no settings, however short it is. */
const TOLERATED_FOREIGN_KEYS = 2

/** Each documented way in which a key reaches Kafka. The first that covers a key counts. docs/config-formats.md has the same list. */
const CONVENTIONS: { readonly [id in Exclude<ConventionId, 'none'>]: Convention } = {
  log: {
    source: 'AbstractConfig.logAll',
    says: 'Kafka has printed these settings.',
    covers: ({ format }) => format === 'log',
  },
  spring: {
    source: 'KafkaProperties of Spring Boot',
    says: 'Spring passes these properties to its Kafka clients.',
    covers: isReadBySpring,
  },
  quarkus: {
    source: 'KafkaRuntimeConfigProducer; SmallRye’s KafkaConnector',
    says: 'Quarkus passes these properties to its Kafka clients.',
    covers: (_, { readBy }) => readBy === 'quarkus',
  },
  strimzi: {
    source: 'KafkaClusterSpec.getConfig',
    says: 'Strimzi passes the config of a resource to Kafka.',
    covers: ({ deployment }) => /^(strimzi|connect|mirror-maker)$/.test(deployment?.framework?.value ?? ''),
  },
  connect: {
    source: 'Worker.baseProducerConfigs and baseConsumerConfigs',
    says: 'Kafka Connect passes settings with the prefix of a client to that client.',
    covers: isReadByConnect,
  },
  image: {
    source: 'KafkaDockerWrapper.prepareServerConfigs; the start scripts of the other images',
    says: 'Kafka’s images turn these variables into settings.',
    covers: isVariableOfImage,
  },
  chart: {
    source: 'The values.yaml of bitnami/kafka and cp-kafka',
    says: 'The Helm charts of Bitnami and Confluent add this block to server.properties.',
    covers: isReadByChart,
  },
  alpakka: {
    source: 'The reference.conf of Pekko Connectors Kafka',
    says: 'Alpakka and Pekko pass kafka-clients to the client. Their own timers are not checked.',
    covers: ({ within }) => within?.at(-1) === 'kafka-clients',
  },
  terraform: {
    source: 'The resources kafka_topic and aws_msk_configuration',
    says: 'Terraform passes the settings of this resource to Kafka.',
    covers: isInTerraformResource,
  },
  code: {
    source: 'The constructors of KafkaProducer and KafkaConsumer; rd_kafka_conf_set',
    says: 'The code builds the configuration of a client, with Kafka’s keys.',
    covers: isGivenToClient,
  },
  file: {
    source: 'Utils.loadProps',
    says: 'Kafka’s keys are at the top level.',
    covers: isAtTopOfFile,
  },
  named: {
    source: 'The text itself',
    says: 'A comment or a command names the component.',
    covers: isNamedByText,
  },
}

const CONVENTION_IDS = Object.keys(CONVENTIONS) as (keyof typeof CONVENTIONS)[]

const NO_CONVENTION = guessed('none', 'The application or the chart decides whether and how these keys reach Kafka.')

/** Returns the convention of the first key if each key has one, and otherwise `none`. It ignores what the user has said. */
export function findConvention(candidate: SectionCandidate, source: Source): Fact<ConventionId> {
  // A pair without a written key is no line of the file. It only shows that a server or a client exists.
  const writtenPairs = candidate.pairs.filter((pair) => pair.written !== '')
  // A server or a client without settings has no key that could be mistaken.
  if (writtenPairs.length === 0)
    return assumed('file', 'It is simulated with the defaults, because the file does not have any of its settings.')
  const ids = writtenPairs.map((pair) => CONVENTION_IDS.find((id) => CONVENTIONS[id].covers(pair, candidate, source)))
  const [firstId] = ids
  if (firstId && !ids.includes(undefined)) return shown(firstId, CONVENTIONS[firstId].says)
  // If the rules of a broker's image may not apply, the reason for that says more.
  const { component, framework } = candidate
  return component === 'broker' && framework?.basis === 'guess' ? guessed('none', framework.evidence) : NO_CONVENTION
}

/** Replaces a guess if the user has named the component, because that says that its keys reach Kafka. */
export function applyUserChoice(convention: Fact<ConventionId>, { options }: Source): Fact<ConventionId> {
  return isGuess(convention) && options.component ? chosen('named') : convention
}

function isReadBySpring(_pair: Pair, { readBy, neighbors }: SectionCandidate, { options }: Source): boolean {
  if (readBy !== 'spring-boot') return false
  // Spring Boot does not load the properties file of a plain client.
  const hasNameOfClientFile = /(producer|consumer)\.properties$/.test(options.name ?? '')
  const isPlainClientFile = hasNameOfClientFile && neighbors.some(({ key }) => key === 'bootstrap.servers')
  return !isPlainClientFile
}

/** Returns whether Connect or MirrorMaker gets the pair. Of the variables, only those that start with `CONNECT_` count. */
function isReadByConnect({ format, written }: Pair, { readBy }: SectionCandidate): boolean {
  if (readBy !== 'connect' && readBy !== 'mirror-maker') return false
  return format !== 'environment' || written.startsWith('CONNECT_')
}

/** Returns whether the pair is a `KAFKA_` variable that the image of a broker turns into a setting. */
function isVariableOfImage({ written, format }: Pair, { component, framework, pairs }: SectionCandidate): boolean {
  if (component !== 'broker' || format !== 'environment' || !written.startsWith('KAFKA_')) return false
  // The framework of a broker is its image, and is a guess if the rules of that image may not apply. If the file names
  // no image, the variables themselves must show a server.
  if (framework) return framework.basis !== 'guess'
  return pairs.some(isOnlyForServer)
}

/**
 * Returns whether only a server would have this variable. An application can have a KAFKA_PORT or a
 * KAFKA_NUM_PARTITIONS too, so a key needs 3 or more words, and must be unknown to the Java clients and to librdkafka
 * (`definitionOf`).
 */
function isOnlyForServer({ key, written }: Pair): boolean {
  if (SERVER_VARIABLE.test(written)) return true
  const isLongKey = key.split('.').length > 2
  return isLongKey && !isJavaClientKey(key) && !definitionOf(key)
}

function isReadByChart(pair: Pair, candidate: SectionCandidate, { text }: Source): boolean {
  if (candidate.component !== 'broker' || !hasKafkaSpelling(pair, candidate)) return false
  const block = pair.within?.at(-1) ?? ''
  // Bitnami's chart does not read the block of Confluent's.
  const isBlockOfOtherChart = block === 'configurationOverrides' && /\bbitnami\w*\/kafka\b/.test(text)
  return CHART_OVERRIDES.test(block) && !isBlockOfOtherChart
}

function isInTerraformResource({ within = [], component }: Pair): boolean {
  if (component === undefined) return false
  return within[0] === 'resource' || within.includes('server_properties')
}

/** Returns whether the pair is in a map of source code that a client gets as its configuration. */
function isGivenToClient(pair: Pair, candidate: SectionCandidate, { text, options }: Source): boolean {
  // The maps of Terraform have the format `code` too, but only they have enclosing blocks.
  if (pair.format !== 'code' || pair.within) return false
  if (pair.promiseClient || KAFKA_CONSTANT.test(pair.written)) return true
  // The classes of the .NET client have a property for each setting, such as `LingerMs`.
  const isDotnetProperty = /^[A-Z][a-z]\w+$/.test(pair.written)
  if (!isDotnetProperty && !hasKafkaSpelling(pair, candidate)) return false
  // A pasted snippet is meant as a configuration. A whole file must also use a class that takes such a map.
  return isPasted(options.name) || TAKES_MAP.test(text)
}

/** Returns whether the pair is in a file that Kafka can load as it is, or in a block named after one, as in a ConfigMap. */
function isAtTopOfFile(pair: Pair, candidate: SectionCandidate, { options, isApplication }: Source): boolean {
  const { format, within = [] } = pair
  if (format === 'environment' || format === 'code' || !hasKafkaSpelling(pair, candidate)) return false
  const block = within.at(-1)
  if (block !== undefined) return format === 'properties' && SETTINGS_FILE.test(block)
  // A framework such as Spring reads the file of an application, and does not pass top-level keys on to Kafka.
  if (isApplication) return false
  // A pasted text is taken as Kafka's own file, unless it has a pair without a key, such as one that stands for a
  // container.
  if (isPasted(options.name)) return !hasPairWithoutKey(candidate)
  const isSettingsFile = format === 'properties' || SETTINGS_FILE.test(options.name ?? '')
  return isSettingsFile && !hasMostlyForeignKeys(candidate)
}

/**
 * Returns whether the file seems to be an application's own, which reads it key by key. A foreign key is one that is no
 * setting of Kafka. If the only settings have common names such as `retries`, a single foreign key is enough.
 */
const hasMostlyForeignKeys = memoize(({ component, pairs, neighbors, framework }: SectionCandidate): boolean => {
  if (component === 'broker' || framework?.value === 'streams') return false
  const foreignPairs = neighbors.filter(({ key }) => !isAnySetting(key) && !/schema|serial|^confluent\./.test(key))
  const hasDistinctiveSetting = pairs.some(({ key }) => isAnySetting(key) && !isCommonName(key))
  if (!hasDistinctiveSetting) return foreignPairs.length > 0
  return foreignPairs.length > Math.max(TOLERATED_FOREIGN_KEYS, neighbors.length / 2)
})

const hasPairWithoutKey = memoize(({ neighbors }: SectionCandidate): boolean => neighbors.some(({ key }) => key === ''))

/** Returns whether a heading such as `# producer` or an option such as `--producer-property` says whose setting this is. */
function isNamedByText(pair: Pair, candidate: SectionCandidate): boolean {
  const isTopLevel = !pair.within?.length
  return pair.component !== undefined && isTopLevel && hasKafkaSpelling(pair, candidate)
}

/** Returns whether the file has Kafka's own name for the setting, without a prefix that Kafka would not remove. */
function hasKafkaSpelling({ key, written }: Pair, { framework }: SectionCandidate): boolean {
  const name = written.replace(KEY_DECORATION, '')
  if (!name.endsWith(key)) return false
  const prefix = name.slice(0, -key.length)
  if (prefix === '') return true
  return framework?.value === 'streams' && STREAMS_PREFIX.test(prefix)
}

/** Standard input and a pasted text have no name, or one without an extension. */
function isPasted(fileName = ''): boolean {
  return !fileName.includes('.')
}
