// Finds the Kafka settings among the pairs of a file, and gives them Kafka's names.

import { componentIn, isChecked, isKafkaKey, looksLikeSetting, MAX_KEY_LENGTH } from './keys.ts'
import type { AddNote, Pair } from './pair.ts'
import { fromSpring, isSpringKey } from './spring.ts'

/** Looking for a typo is slow, so only this many unknown names are examined. */
const MAX_UNKNOWN = 200
const MAX_UNCHECKED = 2000

/** Variables that the start scripts and the images use themselves. */
const SCRIPT_VARIABLE =
  /^KAFKA_(\w*OPTS|(JMX|LOG4J|TOOLS|TLS|KRAFT)_\w+|\w+_(USERS?|PASSWORDS)|CLUSTER_ID|ENABLE_KRAFT|CREATE_TOPICS|VERSION|HOME)$/
/** As in Kafka Connect, MirrorMaker, Spring Cloud Stream and Quarkus. */
const CLIENT_PREFIX =
  /^(?:[\w>-]+\.)*?(?:(producer|consumer|admin)(?:\.override|[.-]?properties|\.configuration)?|messaging\.(incoming|outgoing)\.[\w-]+)\./i
const KAFKA_PREFIX = /^(?:[\w-]+\.)*?kafka\.(?:binder\.configuration\.|properties\.)?/

export const isVariable = (name: string): boolean => /^[A-Z][A-Z\d]*_[A-Z\d_]+$/.test(name)

/** In Kafka's image, `_` stands for a period, `__` for an underscore and `___` for a hyphen. */
function fromVariable(pair: Pair): Pair | undefined {
  const prefix = /^(?:(?=SPRING_KAFKA_)|(?:\w*?_)??KAFKA_(?:CFG_)?|CONNECT_(?=PRODUCER|CONSUMER|ADMIN))/.exec(
    pair.key,
  )?.[0]
  const name = pair.key.slice(prefix?.length).toLowerCase()
  const key = name.replace(/_{1,3}/g, (run) => '._-'[run.length - 1])
  if (SCRIPT_VARIABLE.test(pair.key) || (prefix === undefined && !isChecked(key))) return undefined
  return { ...pair, key, format: 'environment', hint: prefix ? (pair.hint ?? 'broker') : pair.hint }
}

function withoutPrefix(pair: Pair): Pair {
  const match = CLIENT_PREFIX.exec(pair.key) ?? KAFKA_PREFIX.exec(pair.key)
  if (!match || isChecked(pair.key)) return pair
  const [prefix, client = '', channel] = match
  const key = pair.key.slice(prefix.length)
  // The broker has names of this form too: `group.consumer.max.size`.
  if (isKafkaKey(pair.key) && (prefix.startsWith('group.') || !isChecked(key))) return pair
  const component = channel ? (channel === 'incoming' ? 'consumer' : 'producer') : componentIn(client)
  return { ...pair, key, component, scope: `${pair.scope} ${prefix}` }
}

/** `${NAME:5}` and `${NAME:-5}` have a default. Kafka's own `${env:NAME}` and `${file:path:key}` have none. */
function withoutPlaceholder(pair: Pair): Pair {
  const value = pair.value?.trim() ?? ''
  if (!/\$[{(]|\{\{|^\$\w|^#\{|^<.*>$|^\*+$|^@[\w.]+@$/.test(value)) return pair
  const [, fallback] = /^\$\{(?!env:)[\w.-]+:([^${}:?]*)\}$/.exec(value) ?? []
  const isShell = !isSpringKey(pair.key)
  return { ...pair, value: isShell ? fallback?.replace(/^[-=]/, '') : fallback, writtenValue: value }
}

function settingOf(written: Pair, note: AddNote): Pair | undefined {
  const resolved = withoutPlaceholder(written)
  const pair = isVariable(resolved.key) ? fromVariable(resolved) : resolved
  return pair && (isSpringKey(pair.key) ? fromSpring(pair, note) : withoutPrefix(pair))
}

/** The pairs that are settings, or were meant to be. Their keys are safe to show. */
export function settingsIn(pairs: readonly Pair[], note: AddNote): Pair[] {
  const isApplication = pairs.some(({ key }) => isSpringKey(key))
  const worker = pairs.find(
    ({ key }) => key === 'connector.class' || key === 'key.converter' || key.endsWith('.storage.replication.factor'),
  )
  if (worker) note(worker.line, 'Of Kafka Connect, only the producer., consumer. and admin. settings are checked.')
  let unknown = 0
  let unchecked = 0
  const isSetting = (key: string): boolean =>
    isChecked(key) ||
    (++unchecked <= MAX_UNCHECKED && (isKafkaKey(key) || ++unknown <= MAX_UNKNOWN) && looksLikeSetting(key))
  return pairs.flatMap((written) => {
    const isShort = written.key.length <= MAX_KEY_LENGTH
    const pair = isShort ? settingOf(written, note) : written
    if (!pair || (pair.scope === worker?.scope && !pair.component)) return []
    // Most of an application's properties are not meant for Kafka.
    if (isApplication && pair.format === 'properties' && !pair.component && !isChecked(pair.key)) return []
    if (isShort && isSetting(pair.key)) return [pair]
    const isInvisible = /[\u00a0\u200b-\u200f\u202f\ufeff]/.test(pair.key)
    note(
      pair.line,
      isInvisible ? 'This name contains an invisible character. Type it again.' : 'This is not a known Kafka setting.',
    )
    return []
  })
}
