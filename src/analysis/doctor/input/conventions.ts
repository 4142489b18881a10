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

import { definitionOf } from '../../../base/kafka/librdkafka/definitions.ts'
import type { ConfigComponent } from '../../../base/kafka/verdicts/types.ts'
import { assumed, type ConventionId, chosen, type Fact, type FrameworkId, guessed, shown } from './context.ts'
import { isAnySetting, isJavaClientKey, SERVER_VARIABLE } from './keys.ts'
import { usesPromiseApi } from './librdkafka/promiseApi.ts'
import type { Pair, Source } from './pair.ts'
import { isCommonName } from './settings.ts'
import { isGuess } from './types.ts'

/** The settings of one component, and what else their scope has. */
export type SectionCandidate = {
  readonly component: ConfigComponent
  readonly pairs: readonly Pair[]
  readonly framework?: Fact<FrameworkId> | undefined
  /** The framework whose own prefix the keys have. */
  readonly readBy?: FrameworkId | undefined
  /** All pairs of the same map or file, also those that are no settings. */
  readonly neighbors: readonly Pair[]
}

type Convention = {
  readonly says: string
  /** Where that is implemented or documented. */
  readonly source: string
  covers(pair: Pair, candidate: SectionCandidate, source: Source): boolean
}

const STREAMS_PREFIX = /^((main|restore|global)\.)?(producer|consumer|admin|topic)\.$/
const SETTINGS_FILE = /\.(properties|conf|config|cfg)\b/i
const CHART_OVERRIDES = /^(extraConfig(Yaml)?|overrideConfiguration|configurationOverrides)$/
const KAFKA_CONSTANT = /^([A-Z]\w*Configs?\.|[A-Z\d_]+_CONFIG$)/
/** The classes and functions that take a map of settings, in the Java clients, Spring, Flink and librdkafka's bindings. */
const TAKES_MAP =
  /\b(Kafka|Avro|Serializing|Deserializing|AIO|New|HighLevel)(Producer|Consumer|AdminClient|Streams|Sink|Source|Admin)|\b(Producer|Consumer|AdminClient)(\(|Builder\b|Config\b|\.create)|\bkafka\.ConfigMap\b|\bClientConfig\b|\bRdkafka::Config\b|RdKafka\\Conf\b/

/** Standard input and a pasted text have no name, or one without an extension. */
const isPasted = (name = ''): boolean => !name.includes('.')

/** Whether the file has Kafka's own name for the setting, without a prefix that Kafka would not remove. */
function isAsInKafka({ key, written }: Pair, { framework }: SectionCandidate): boolean {
  const name = written.replace(/^:?["'`]|["'`](\.\w+\(\))?$|\\/g, '')
  const prefix = name.slice(0, -key.length)
  return name.endsWith(key) && (prefix === '' || (framework?.value === 'streams' && STREAMS_PREFIX.test(prefix)))
}

/** An application reads a file with mostly other keys, or a lone `retries` among them, key by key. */
function isMostlyOwn({ component, pairs, neighbors, framework }: SectionCandidate): boolean {
  if (component === 'broker' || framework?.value === 'streams') return false
  const others = neighbors.filter(({ key }) => !isAnySetting(key) && !/schema|serial|^confluent\./.test(key))
  const settings = pairs.filter(({ key }) => isAnySetting(key) && !isCommonName(key))
  return others.length > (settings.length === 0 ? 0 : Math.max(2, neighbors.length / 2))
}

function isTopOfFile(pair: Pair, candidate: SectionCandidate, source: Source): boolean {
  const { name = '' } = source.options
  const { format, within = [] } = pair
  if (format === 'environment' || format === 'code' || !isAsInKafka(pair, candidate)) return false
  if (within.length > 0) return format === 'properties' && SETTINGS_FILE.test(within[within.length - 1])
  if (isPasted(name)) return !source.isApplication && !candidate.neighbors.some(({ key }) => key === '')
  const isFile = format === 'properties' || SETTINGS_FILE.test(name)
  return isFile && !source.isApplication && !isMostlyOwn(candidate)
}

/** An application has a KAFKA_PORT or a KAFKA_NUM_PARTITIONS too. It has no key of a server with 3 or more words. */
const isOnlyForServer = ({ key, written }: Pair): boolean =>
  SERVER_VARIABLE.test(written) || (key.split('.').length > 2 && !isJavaClientKey(key) && !definitionOf(key))

function isVariableOfImage({ written, format }: Pair, { component, framework, pairs }: SectionCandidate): boolean {
  if (component !== 'broker' || format !== 'environment' || !written.startsWith('KAFKA_')) return false
  return framework ? framework.basis !== 'guess' : pairs.some(isOnlyForServer)
}

function isGivenToClient(pair: Pair, candidate: SectionCandidate, { text, options }: Source): boolean {
  if (pair.format !== 'code' || pair.within) return false
  if (KAFKA_CONSTANT.test(pair.written)) return true
  // The classes of the .NET client have a property for each setting.
  const isKafkas = isAsInKafka(pair, candidate) || /^[A-Z][a-z]\w+$/.test(pair.written)
  return isKafkas && (isPasted(options.name) || TAKES_MAP.test(text) || usesPromiseApi(text))
}

/** Bitnami's chart does not read the block of Confluent's. */
const isReadByChart = (block: string, text: string): boolean =>
  CHART_OVERRIDES.test(block) && !(block === 'configurationOverrides' && /\bbitnami\w*\/kafka\b/.test(text))

/** Each documented way in which a key reaches Kafka. docs/config-formats.md has the same list. */
const conventions: { readonly [id in Exclude<ConventionId, 'none'>]: Convention } = {
  log: {
    source: 'AbstractConfig.logAll',
    says: 'Kafka has printed these settings.',
    covers: ({ format }) => format === 'log',
  },
  spring: {
    source: 'KafkaProperties of Spring Boot',
    says: 'Spring passes these properties to its Kafka clients.',
    // Spring Boot does not load the properties file of a plain client.
    covers: (_, { readBy, neighbors }, { options: { name = '' } }) =>
      readBy === 'spring-boot' &&
      !(/(producer|consumer)\.properties$/.test(name) && neighbors.some(({ key }) => key === 'bootstrap.servers')),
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
    covers: ({ format, written }, { readBy }) =>
      (readBy === 'connect' || readBy === 'mirror-maker') &&
      (format !== 'environment' || written.startsWith('CONNECT_')),
  },
  image: {
    source: 'KafkaDockerWrapper.prepareServerConfigs; the start scripts of the other images',
    says: 'Kafka’s images turn these variables into settings.',
    covers: isVariableOfImage,
  },
  chart: {
    source: 'The values.yaml of bitnami/kafka and cp-kafka',
    says: 'The Helm charts of Bitnami and Confluent add this block to server.properties.',
    covers: (pair, candidate, { text }) =>
      candidate.component === 'broker' &&
      isAsInKafka(pair, candidate) &&
      isReadByChart(pair.within?.at(-1) ?? '', text),
  },
  alpakka: {
    source: 'The reference.conf of Pekko Connectors Kafka',
    says: 'Alpakka and Pekko pass kafka-clients to the client. Their own timers are not checked.',
    covers: ({ within }) => within?.at(-1) === 'kafka-clients',
  },
  terraform: {
    source: 'The resources kafka_topic and aws_msk_configuration',
    says: 'Terraform passes the settings of this resource to Kafka.',
    covers: ({ within = [], component }) =>
      component !== undefined && (within[0] === 'resource' || within.includes('server_properties')),
  },
  code: {
    source: 'The constructors of KafkaProducer and KafkaConsumer; rd_kafka_conf_set',
    says: 'The code builds the configuration of a client, with Kafka’s keys.',
    covers: isGivenToClient,
  },
  file: {
    source: 'Utils.loadProps',
    says: 'Kafka’s keys are at the top level.',
    covers: isTopOfFile,
  },
  named: {
    source: 'The text itself',
    says: 'A comment or a command names the component.',
    covers: (pair, candidate) => pair.component !== undefined && !pair.within?.length && isAsInKafka(pair, candidate),
  },
}

const ids = Object.keys(conventions) as (keyof typeof conventions)[]

const NO_CONVENTION = guessed('none', 'The application or the chart decides whether and how these keys reach Kafka.')

/** The convention of the first key, if each key has one. It ignores what the user has said. */
export function conventionOf(candidate: SectionCandidate, source: Source): Fact<ConventionId> {
  const written = candidate.pairs.filter((pair) => pair.written !== '')
  // A server or a client without settings has no key that could be mistaken.
  if (written.length === 0) return assumed('file', 'It runs with the defaults, because the file sets none of its keys.')
  const found = written.map((pair) => ids.find((id) => conventions[id].covers(pair, candidate, source)))
  const [first] = found
  return first && !found.includes(undefined) ? shown(first, conventions[first].says) : NO_CONVENTION
}

/** A user who names the component says that its keys reach Kafka. */
export const withChoice = (found: Fact<ConventionId>, { options }: Source): Fact<ConventionId> =>
  isGuess(found) && options.component ? chosen('named') : found
