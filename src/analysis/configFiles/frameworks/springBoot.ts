// Finds the settings that Spring Boot passes to its Kafka clients (KafkaProperties), also with Spring Cloud Stream or
// Kafka Streams on top of it. Not every property that looks like a setting arrives:
//
//   spring.kafka.producer.batch-size=32KB           Spring Boot's own name for batch.size. It converts the value.
//   spring.kafka.producer.properties.linger.ms=5    Everything below `properties` is passed on as it is.
//   spring.kafka.producer.linger-ms=5               Spring Boot has no such property, so the setting is `ignored`.
//
// A property is a pair that still has Spring's key, and a setting is one whose key has been translated to Kafka's.

import type { ConfigComponent } from '../../../base/kafka/verdicts/types.ts'
import type { PairGroup } from '../components.ts'
import { type Fact, type FrameworkId, guessed } from '../context.ts'
import {
  findComponentInName,
  findKeyByLooseName,
  hasKey,
  isChecked,
  isSecurityKey,
  isSerializerKey,
  squash,
} from '../keys.ts'
import type { AddNote, FileKey, Pair } from '../pair.ts'
import { type FileReading, isVariable } from '../settings.ts'
import { isSpringKey } from '../spring.ts'
import { findPlainBindings } from './bindings.ts'
import { binderPrefixOf, binderSettings, impliesBinder, isBinderKey, streamsBinderSettings } from './cloudStream.ts'
import { buildClientGroups, citeFramework, clientKeyNamed, type FrameworkResult } from './layers.ts'
import { convertSpringValue } from './springValues.ts'
import { buildStreamsGroups } from './streams.ts'

/** Spring Boot's own properties for the settings that are checked, by client. */
const BOOT_PROPERTIES: { readonly [component: string]: string } = {
  clients: 'bootstrap-servers',
  admin: '',
  producer: 'acks batch-size bootstrap-servers buffer-memory compression-type retries transaction-id-prefix',
  consumer: `auto-commit-interval auto-offset-reset bootstrap-servers enable-auto-commit fetch-max-wait fetch-min-size
    group-id heartbeat-interval isolation-level max-poll-interval max-poll-records`,
}
/** Those of the properties whose name has other words than Kafka's key. They are written without hyphens here. */
const RENAMED_PROPERTIES = new Map([
  ['fetchminsize', 'fetch.min.bytes'],
  ['transactionidprefix', 'transactional.id'],
])

/** Captures `producer`, `properties.` and `linger.ms` in `spring.kafka.producer.properties.linger.ms`. Only the last is required. */
const CLIENT_PROPERTY = /^spring\.kafka\.(?:(producer|consumer|admin)\.)?(properties\.)?(.*)/s
const STREAMS_PROPERTY = /^spring\.kafka\.streams\.(properties\.)?(.*)/s
/** Matches the files that Spring Boot loads itself, such as `application-prod.properties` or `application.yml`. */
const BOOT_FILE = /^(application|bootstrap)[\w-]*\.properties(\.(ya?ml|json))?$|^application\.ya?ml$/

const STREAMS_PREFIX = 'spring.kafka.streams.properties.'
const STREAMS_BINDER_PREFIX = 'spring.cloud.stream.kafka.streams.binder.configuration.'

/** A property of one client wins over a common one. Among equals, a key below `properties` wins. */
const CLIENT_PRIORITY = 2
const PASSED_ON_PRIORITY = 1
/** A property of Kafka Streams wins over all of those. */
const STREAMS_PRIORITY = 4

const NOT_PASSED_ON = 'Spring Boot passes only its own properties to Kafka.'
const ONLY_AS_VARIABLE = 'Spring Boot reads such a name only from the environment, and not from its own files.'
const NEW_PROPERTY =
  'This property reaches Kafka from Spring Boot 3.5. In an older version, write spring.kafka.consumer.properties.max.poll.interval.ms.'

/** Returns the clients of a Spring application, or undefined if none of the pairs is one of Spring's Kafka properties. */
export function readSpringBoot(pairs: readonly Pair[], reading: FileReading): FrameworkResult | undefined {
  const properties = pairs.filter(({ key }) => isSpringKey(key)).map(normalizeProperty)
  if (properties.length === 0) return undefined
  const bootSettings = readBootSettings(properties, reading)
  const streamsSettings = [
    ...properties.map((pair) => toStreamsSetting(pair, reading.note)).filter((setting) => setting !== undefined),
    ...streamsBinderSettings(properties),
  ]
  const clientGroups = buildGroupsOfClients(properties, bootSettings, streamsSettings, reading)
  const streamsGroups = buildGroupsOfStreams(properties, bootSettings, streamsSettings, reading)
  return { groups: [...clientGroups, ...streamsGroups], rest: pairs.filter(({ key }) => !isSpringKey(key)) }
}

/** Writes the key `a[b.c]` as `a.b.c` and `a[0]` as `a`, and marks the format as one of Spring's. */
function normalizeProperty(pair: Pair): Pair {
  const key = pair.key.replace(/\[\d+\]$|\]/g, '').replace(/\.?\[/g, '.')
  const { format } = pair
  return { ...pair, key, format: format === 'yaml' || format === 'properties' ? `spring-${format}` : format }
}

/** Returns the Kafka settings among the properties below `spring.kafka`, with Kafka's keys. */
function readBootSettings(properties: readonly Pair[], { options, note }: FileReading): Pair[] {
  const settings = properties.map((pair) => toClientSetting(pair, note)).filter((setting) => setting !== undefined)
  // In a file that Spring Boot loads itself, a line such as `SPRING_KAFKA_PRODUCER_ACKS=all` has no effect. Any other
  // file may be a list of variables for the environment.
  if (!BOOT_FILE.test(options.name ?? '')) return settings
  return settings.map((setting) => {
    const isTopLevelVariable = !setting.within?.length && isVariable(setting.written)
    return isTopLevelVariable ? { ...setting, ignored: { says: ONLY_AS_VARIABLE } } : setting
  })
}

/** Returns the setting that a property stands for, or undefined if it is for Spring itself or for the application. */
function toClientSetting(property: Pair, note: AddNote): Pair | undefined {
  const match = CLIENT_PROPERTY.exec(property.key)
  if (!match) return undefined
  const [, client = '', propertiesPrefix, name] = match
  const component = findComponentInName(client) ?? 'clients'
  const priority = (client ? CLIENT_PRIORITY : 0) + (propertiesPrefix ? PASSED_ON_PRIORITY : 0)
  const setting: Pair = { ...property, component, priority }
  // A key such as `spring.json.trusted.packages` is for Spring's own serializers.
  if (propertiesPrefix) return name.startsWith('spring.') ? undefined : { ...setting, key: name }

  const uncheckedKey = findUncheckedKey(name)
  if (uncheckedKey) return { ...setting, key: uncheckedKey }
  // What is left counts only if it is another spelling of a setting whose value the check reads, and is not empty.
  const key = RENAMED_PROPERTIES.get(squash(name)) ?? findKeyByLooseName(name) ?? ''
  if (!isChecked(key) || property.value === '') return undefined

  if (!isBootProperty(name, component, property)) {
    // A fix does not rename it, because the application may read it under this name.
    const instead = client ? `spring.kafka.${client}.properties.${key}` : `spring.kafka.properties.${key}`
    return { ...setting, key, ignored: { says: NOT_PASSED_ON, instead } }
  }
  if (key === 'max.poll.interval.ms') note(property.line, NEW_PROPERTY)
  const value = property.value === undefined ? undefined : convertSpringValue(key, property.value)
  return { ...setting, key, value, writtenValue: property.writtenValue ?? property.value }
}

/** Returns whether Spring Boot has a property of this name, such as `batch-size`, for this client. */
function isBootProperty(name: string, component: string, { format, written }: Pair): boolean {
  // From Spring Boot 2.0, a period does not stand for a hyphen. The underscore of a variable still does.
  const hasRealPeriod = name.includes('.') && format.startsWith('spring-') && !isVariable(written)
  if (hasRealPeriod) return false
  const knownNames = squash(BOOT_PROPERTIES[component]).split(/\s+/)
  return knownNames.includes(squash(name))
}

/**
 * Returns Kafka's key for a serializer or a security property, such as ssl.truststore.location for
 * `ssl.trust-store-location`. The check does not read their values, but lists them.
 */
function findUncheckedKey(name: string): string | undefined {
  const hyphenatedName = name.replace(/[a-z](?=[A-Z])/g, '$&-').toLowerCase()
  const key = hyphenatedName.replace(/[-.]store/, 'store').replaceAll('-', '.')
  const isSecurityProperty = isSecurityKey(key) && !key.startsWith('sasl.') && hasKey('producer', key)
  return isSerializerKey(key) || isSecurityProperty ? key : undefined
}

/**
 * Returns the setting of Kafka Streams that a property below `spring.kafka.streams` stands for. KafkaProperties.Streams
 * has a few properties of its own, and none for a producer or a consumer.
 */
function toStreamsSetting(property: Pair, note: AddNote): Pair | undefined {
  const match = STREAMS_PROPERTY.exec(property.key)
  if (!match) return undefined
  const [, propertiesPrefix, name] = match
  const setting = { ...property, key: name, priority: STREAMS_PRIORITY }
  if (propertiesPrefix) return setting
  if (squash(name) === 'replicationfactor') return { ...setting, key: 'replication.factor' }

  // This splits `consumer.properties.max-poll-records` into `consumer.` and `max-poll-records`.
  const [, clientPrefix = '', nameInClient] = /^((?:producer|consumer)\.)?(?:properties\.)?(.*)/s.exec(name) ?? []
  const clientKey = clientKeyNamed(nameInClient)
  if (clientKey) {
    const key = clientPrefix + clientKey
    return { ...setting, key, ignored: { says: NOT_PASSED_ON, instead: STREAMS_PREFIX + key } }
  }
  // These two are settings of Streams itself, so no client's group could list them as ignored. They get a note instead.
  const streamsKey = ['processing.guarantee', 'commit.interval.ms'].find((key) => squash(key) === squash(name))
  if (streamsKey) {
    const says = `${NOT_PASSED_ON} Unless your own code passes this one on, write ${STREAMS_PREFIX}${streamsKey}.`
    note(property.line, says, 'skipped', 'unbound')
  }
  // Without a key, it still shows that the application uses Kafka Streams.
  return { ...setting, key: '' }
}

/** Returns the clients that Spring Boot or the binder of Spring Cloud Stream creates. */
function buildGroupsOfClients(
  properties: readonly Pair[],
  bootSettings: readonly Pair[],
  streamsSettings: readonly Pair[],
  reading: FileReading,
): PairGroup[] {
  const framework = detectFramework(properties, reading.keys ?? [])
  const hasBinder = framework.value === 'spring-cloud-stream'
  const settingsOfBoot = bootSettings.map((setting) => ignoreIfCommonIsolation(setting, bootSettings))
  const settings = hasBinder ? binderSettings(properties, settingsOfBoot) : settingsOfBoot
  // If Streams is configured and no setting names a client, the common settings are only checked as those of Streams.
  const usesOnlyStreams = streamsSettings.length > 0 && settings.every(({ component }) => component === 'clients')
  if (usesOnlyStreams) return []

  const rules = { framework, always: findImpliedClients(properties, bootSettings), origin: properties[0] }
  // With a binder, each binding has a client, also one without settings. A fix needs the binder's prefix for it.
  if (!hasBinder) return buildClientGroups(settings, reading, rules)
  const groups = buildClientGroups([...settings, ...findPlainBindings(properties, settings)], reading, rules)
  return groups.map((group) => ({ ...group, prefixes: [binderPrefixOf(group, settings)] }))
}

/** Returns whether Spring Boot or Spring Cloud Stream creates the clients, with the evidence. */
function detectFramework(properties: readonly Pair[], keys: readonly FileKey[]): Fact<FrameworkId> {
  const binderProperty = properties.find(({ key }) => isBinderKey(key))
  if (binderProperty) {
    const hasNamedBinders = keys.some(({ name }) => name.includes('.stream.binders.'))
    if (!hasNamedBinders)
      return citeFramework('spring-cloud-stream', binderProperty, 'a property of Spring Cloud Stream')
    const doubt = 'The file has named binders, and the check assumes that each inherits the other properties.'
    return guessed('spring-cloud-stream', doubt)
  }
  if (impliesBinder(keys)) {
    const doubt = 'The file has bindings, which are assumed to use the Kafka binder of Spring Cloud Stream.'
    return guessed('spring-cloud-stream', doubt)
  }
  return citeFramework('spring-boot', properties[0], 'a property of Spring Boot')
}

/**
 * Marks `spring.kafka.properties.isolation.level` as ignored. KafkaProperties.Consumer always has an isolation level of
 * its own, read_uncommitted by default, which replaces the common one. That is no mistake if the values are the same,
 * or if the consumer's level is set too.
 */
function ignoreIfCommonIsolation(setting: Pair, allSettings: readonly Pair[]): Pair {
  if (setting.key !== 'isolation.level' || setting.value?.trim() === 'read_uncommitted') return setting
  const isSetForOneClient = allSettings.some(({ key, component }) => key === setting.key && component !== 'clients')
  if (isSetForOneClient) return setting
  const says =
    'Spring Boot replaces it with its own default, read_uncommitted. Write spring.kafka.consumer.isolation-level.'
  const rename = setting.written
    .replace(/(?<=kafka\.)properties/, 'consumer.$&')
    .replace(/(?<=KAFKA_)PROPERTIES/, 'CONSUMER_$&')
  return { ...setting, ignored: rename === setting.written ? { says } : { says, rename } }
}

/**
 * Returns the clients that must be checked even without a Kafka setting of their own. If the file has a timeout for all
 * clients, a producer with only a serializer gets it too. So any property shows that its client exists.
 */
function findImpliedClients(properties: readonly Pair[], bootSettings: readonly Pair[]): ConfigComponent[] {
  const hasCommonTimeout = bootSettings.some(({ component, key }) => component === 'clients' && key.endsWith('.ms'))
  if (!hasCommonTimeout) return []
  const clients: ConfigComponent[] = ['producer', 'consumer']
  return clients.filter((client) => properties.some(({ key }) => key.startsWith(`spring.kafka.${client}.`)))
}

/** Returns the clients of Kafka Streams. They also get the common settings that those of Streams do not replace. */
function buildGroupsOfStreams(
  properties: readonly Pair[],
  bootSettings: readonly Pair[],
  streamsSettings: readonly Pair[],
  reading: FileReading,
): PairGroup[] {
  if (streamsSettings.length === 0) return []
  const replacedKeys = new Set(streamsSettings.filter(({ ignored }) => !ignored).map(({ key }) => key))
  const commonSettings = bootSettings.filter(({ component, key }) => component === 'clients' && !replacedKeys.has(key))
  const framework = citeFramework('streams', streamsSettings[0], 'a setting of Kafka Streams')
  const prefix = streamsBinderSettings(properties).length > 0 ? STREAMS_BINDER_PREFIX : STREAMS_PREFIX
  return buildStreamsGroups([...streamsSettings, ...commonSettings], reading, framework, prefix)
}
