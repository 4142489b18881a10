// Tells the names of Kafka's settings from other text, and finds the setting that a name stands for.
//
// A user's file can have `linger.ms` as it is, in another spelling (`lingerMs`), or with a typo (`lingre.ms`), next to many
// names that are not for Kafka at all. There are three lists to compare with:
//
// - The checked keys are those of Kafka whose values the check reads, such as request.timeout.ms.
// - Kafka's other keys are known only by name, so that they are not taken for typos.
// - librdkafka, the C library below many clients for other languages, has names of its own.

import { similarWord } from '../../base/core/text/spelling.ts'
import { definitionOf, librdkafkaNames } from '../../base/kafka/librdkafka/definitions.ts'
import { keysOf } from '../../base/kafka/verdicts/definitions.ts'
import { isOtherKafkaKey, otherKeysOf } from '../../base/kafka/verdicts/names.ts'
import { type ConfigComponent, configComponents } from '../../base/kafka/verdicts/types.ts'

export const MAX_KEY_LENGTH = 200

/** Matches the environment variables that only a server has, such as `KAFKA_NODE_ID`. */
export const SERVER_VARIABLE = /^KAFKA_(CFG_|(ADVERTISED_)?LISTENERS$|(BROKER|NODE)_ID$|PROCESS_ROLES$)/
/** Matches the end of a host name, such as `.com` or `.de`, but not the `.ms`, `.id` or `.ip` of a setting. */
const DOMAIN_SUFFIX = /\.(com|net|org|local|internal|cloud|corp|lan|svc|dev|(?!ms|id|ip)[a-z]{2})$/

const JAVA_CLIENTS = ['producer', 'consumer', 'admin'] as const

/** Settings that have no definition here, but that a check reads. */
const EXTRA_CHECKED_KEYS: { readonly [component in ConfigComponent]?: readonly string[] } = {
  broker: ['process.roles', 'node.id', 'broker.id', 'message.max.bytes', 'zookeeper.connect'],
  consumer: ['partition.assignment.strategy'],
  topic: ['replication.factor'],
  'old-consumer': ['zookeeper.connect'],
}

const checkedKeysByComponent = new Map(
  configComponents.map((component) => [component, new Set(listCheckedKeys(component))]),
)
const checkedKeys = new Set(configComponents.flatMap(listCheckedKeys))
const checkedKeysBySquashedName = new Map([...checkedKeys].map((key) => [squash(key), key]))
const uncheckedKeys = [...new Set(configComponents.flatMap((component) => [...otherKeysOf(component)]))]

/** The settings of librdkafka that can be written as text. The others are set through its API. */
const librdkafkaKeys = librdkafkaNames.filter((key) => definitionOf(key)?.type !== 'api')
const librdkafkaKeysBySquashedName = new Map(librdkafkaKeys.map((key) => [squash(key), key]))

const firstWordsOfClientKeys = new Set(
  [...librdkafkaKeys.map(firstWord), 'connection', 'buffer'].filter((word) => word !== 'topic'),
)
/** The words of which the names of Kafka's settings, and of those usually next to them, are made. */
const kafkaWords = new Set([
  ...[...checkedKeys].flatMap((key) => key.split('.')),
  ...'schema registry url keepalive username password basic auth user info credentials source kbytes sec'.split(' '),
])

function listCheckedKeys(component: ConfigComponent): string[] {
  return [...keysOf(component), ...(EXTRA_CHECKED_KEYS[component] ?? [])]
}

function firstWord(key: string): string {
  return key.split('.')[0]
}

/** Returns a name without letter case and separators: `lingerms` for both `linger.ms` and `LINGER_MS`. */
export function squash(name: string): string {
  return name.toLowerCase().replace(/[._-]/g, '')
}

/** Returns whether the check reads the value of this setting. */
export function isChecked(key: string): boolean {
  return checkedKeys.has(key)
}

/** Returns whether Kafka's own client, broker or topic has this setting, be it checked or not. */
export function hasKey(component: ConfigComponent, key: string): boolean {
  return checkedKeysByComponent.get(component)?.has(key) || isOtherKafkaKey(component, key)
}

/** Returns whether any component of Kafka has this setting. Any security key counts, so that its typos get a suggestion. */
export function isKafkaKey(key: string): boolean {
  return isSecurityKey(key) || isKeyOfAnyComponent(key)
}

function isKeyOfAnyComponent(key: string): boolean {
  return configComponents.some((component) => hasKey(component, key))
}

/** Returns whether one of the current Java clients has this setting. */
export function isJavaClientKey(key: string): boolean {
  return JAVA_CLIENTS.some((client) => hasKey(client, key))
}

/** Returns whether librdkafka has this setting, and Kafka does not. Names without a period are common words, and do not count. */
export function isLibrdkafkaOnly(key: string): boolean {
  return key.includes('.') && definitionOf(key) !== undefined && !isKeyOfAnyComponent(key)
}

/** Returns whether Kafka or librdkafka has this setting. */
export function isAnySetting(key: string): boolean {
  return isKafkaKey(key) || definitionOf(key) !== undefined
}

/** Returns whether the key is the number of partitions, which tools take next to the settings of a topic. */
export function isPartitionCount(key: string): boolean {
  return /^(num\.)?partitions$/.test(key)
}

export function isSerializerKey(key: string): boolean {
  return /^(key|value)\.(de)?serializer$/.test(key)
}

export function isSecurityKey(key: string): boolean {
  return /^(ssl|sasl|security)\./.test(key)
}

/** Returns whether the key is for security, an ID or an address. A report does not show its value, and a fix leaves it alone. */
export function isPrivateKey(key: string): boolean {
  return /ssl|sasl|secur|https|auth|pass|secret|token|user|servers?$|broker\.list|[._]id$/i.test(key)
}

/** Returns whether a name starts as those of a client do. A wrapper starts the names of its own settings with its own name. */
export function startsLikeClientKey(key: string): boolean {
  return firstWordsOfClientKeys.has(firstWord(key))
}

/**
 * Returns whether a file has written Kafka's own name for a setting, under any prefix. `app.linger.ms` and `APP_LINGER_MS`
 * have it, and `lingerMs` only resembles it.
 */
export function hasExactKey({ key, written }: { readonly key: string; readonly written: string }): boolean {
  if (!isAnySetting(key)) return false
  const variableName = key.toUpperCase().replaceAll('.', '_')
  return written.includes(key) || written.includes(variableName)
}

/** Returns whether a key was probably meant as a setting. Java also reads a stray host name or a line of a password as a key. */
export function looksLikeSetting(key: string): boolean {
  const isWellFormed = /^[a-z][\w.-]*$/i.test(key)
  if (!isWellFormed || DOMAIN_SUFFIX.test(key)) return false
  return isMadeOfKafkaWords(key) || intendedKey(key) !== undefined
}

/** Returns whether a key has several words, of which the last one and at least half of all are in `kafkaWords`. */
function isMadeOfKafkaWords(key: string): boolean {
  const words = key.split(/[._-]/).map((word) => word.toLowerCase())
  if (words.length < 2 || !kafkaWords.has(words[words.length - 1])) return false
  const knownWords = words.filter((word) => kafkaWords.has(word))
  return knownWords.length >= words.length / 2
}

/** Returns the key itself if Kafka has it, or else the setting that it is a typo of, or undefined. */
export function intendedKey(key: string): string | undefined {
  if (isKafkaKey(key)) return key
  return similarWord(key, [...checkedKeys]) ?? similarWord(key, uncheckedKeys)
}

/** Returns the setting of librdkafka that an unknown name probably means. A setting of the Java clients is no typo. */
export function intendedLibrdkafkaKey(key: string): string | undefined {
  // The two libraries have these words in a different order.
  if (key === 'fetch.max.wait.ms') return 'fetch.wait.max.ms'
  if (isJavaClientKey(key) || isChecked(key)) return undefined
  const keyWithUnit = `${key}.ms`
  if (definitionOf(keyWithUnit)) return keyWithUnit
  const similarKey = similarWord(key, librdkafkaKeys)
  // An application's own `log.level` is no typo of `log_level`.
  return similarKey?.includes('.') ? similarKey : undefined
}

/** Returns the setting of librdkafka for a property of the .NET client: message.timeout.ms for `MessageTimeoutMs`. */
export function findKeyOfDotnetProperty(name: string): string | undefined {
  const isPascalCase = /^[A-Z][a-z][A-Za-z]*$/.test(name)
  return isPascalCase ? librdkafkaKeysBySquashedName.get(squash(name)) : undefined
}

/** Returns the setting for a name in another spelling, such as `lingerMs`, or `METADATA_MAX_AGE` without its unit. */
export function findKeyByLooseName(name: string): string | undefined {
  const dotnetKey = findKeyOfDotnetProperty(name)
  if (dotnetKey) return dotnetKey
  const squashedName = squash(name)
  return checkedKeysBySquashedName.get(squashedName) ?? checkedKeysBySquashedName.get(`${squashedName}ms`)
}

/** Returns the last component that a name such as `orders.producer.config` mentions. */
export function findComponentInName(name: string): ConfigComponent | undefined {
  const mentions = name.toLowerCase().match(/producer|consumer|admin|broker|topic|controller|server\.properties/g)
  if (!mentions) return undefined
  const lastMention = mentions.at(-1)
  // A controller and a server.properties count as a broker.
  return configComponents.find((component) => component === lastMention) ?? 'broker'
}
