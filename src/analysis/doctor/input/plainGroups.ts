// Groups the settings that no framework for clients reads: those of a server, a topic or the user's own code.

import { groupBy } from '../../../base/core/groupBy.ts'
import type { ConfigComponent } from '../../../base/kafka/verdicts/types.ts'
import { groupNamed, groupUnnamed, guessComponent, type PairGroup } from './components.ts'
import type { Fact } from './context.ts'
import { imageIn } from './deployment/image.ts'
import { LAYER, shownBy } from './frameworks/layers.ts'
import { withMicronautPrefix } from './frameworks/micronaut.ts'
import { streams } from './frameworks/streams.ts'
import { throughImage } from './frameworks/variables.ts'
import {
  componentIn,
  hasKey,
  isChecked,
  isKafkaKey,
  isSerializerKey,
  keyNamed,
  MAX_KEY_LENGTH,
  SERVER_VARIABLE,
  squash,
} from './keys.ts'
import { lineNumberAt, type Pair } from './pair.ts'
import { type FileReading, MAX_GROUPS, TOO_MANY } from './settings.ts'
import { isSpringKey } from './spring.ts'

const CLIENT_PREFIX = /^((?:[\w>-]+\.)*?)(producer|consumer|admin)(?:\.override|[.-]?properties|\.configuration)?\./i
/** As in Micronaut. */
const NAMED_CLIENT = /^kafka\.(producer|consumer)s\.[\w-]{1,99}\./
const NAMED_STREAMS = /^kafka\.streams\.(?!producer|consumer|admin|properties|topic)[\w-]{1,99}\.(?=(.*))/
const KAFKA_PREFIX = /^((?:[\w-]+\.)*?kafka\.)(?:streams\.)?(?:properties\.)?/
const RELAXED_NAME = /^(.*\.)?([a-z]+[A-Z-][\w-]*)$/
const CLIENTS: readonly unknown[] = ['producer', 'consumer', 'admin', 'clients']
/** A blank ends a key, so only the start of `{{ name }}` can be in it. */
const IN_TEMPLATE = /\{[{%]|\$[{(a-z]|<%/i
const SPRING_CONSUMER = /^import org\.springframework\.kafka\.(config|listener)\./m
const OWN_CONSUMER = /\bKafkaConsumer(?:<[^>\n]{0,99}>)?\(/

/** Removes a prefix such as `kafka.` or `kafka.producer.`. Pairs with the same `stem` belong together. */
function withoutPrefix(pair: Pair): { readonly stem: string; readonly pair: Pair } {
  const [own, owner] = NAMED_CLIENT.exec(pair.key) ?? []
  const [application, setting = ''] = NAMED_STREAMS.exec(pair.key) ?? []
  if (application && isKafkaKey(setting) && !isKafkaKey(pair.key.replace(KAFKA_PREFIX, '')))
    return { stem: application, pair: { ...pair, key: setting } }
  if (own) return { stem: own, pair: { ...pair, key: pair.key.slice(own.length), component: componentIn(owner) } }
  const match = pair.key.length <= MAX_KEY_LENGTH && (CLIENT_PREFIX.exec(pair.key) ?? KAFKA_PREFIX.exec(pair.key))
  if (!match || isChecked(pair.key)) return { stem: '', pair }
  const [prefix, stem, client = ''] = match
  const key = pair.key.slice(prefix.length)
  // The broker has names of this form too: `group.consumer.max.size`.
  if (isKafkaKey(pair.key) && (prefix.startsWith('group.') || !isChecked(key))) return { stem: '', pair }
  return withKafkaName(stem, { ...pair, key, component: componentIn(client) ?? pair.component })
}

/**
 * Spring binds `shop.kafka.returns.auto-offset-reset` in properties as it does in YAML, so both are read alike. The parts
 * before the name, here `returns`, belong to the stem.
 */
function withKafkaName(stem: string, pair: Pair): { readonly stem: string; readonly pair: Pair } {
  const [, path = '', name] = (pair.format === 'properties' && RELAXED_NAME.exec(pair.key)) || []
  const key = name && /kafka/i.test(stem) && !isSpringKey(pair.written) ? keyNamed(name) : undefined
  return key && squash(key) === squash(name)
    ? { stem: stem + path, pair: { ...pair, key, isRenamed: true } }
    : { stem, pair }
}

function settingsAmong(pairs: readonly Pair[], { isSetting, note }: FileReading, others: 'noted' | 'skipped'): Pair[] {
  return pairs.filter(({ key, line, written }) => {
    // Confluent's servers have many settings of their own.
    if (key.startsWith('confluent.')) return false
    if (isSetting(key)) return true
    const isInvisible = /[\u00a0\u200b-\u200f\u202f\ufeff]/.test(key)
    if (isInvisible) note(line, 'This name contains an invisible character. Type it again.')
    else if (others === 'noted' && written !== '')
      note(
        line,
        IN_TEMPLATE.test(key)
          ? 'This name has a placeholder, so it is not checked.'
          : 'This is not a known Kafka setting.',
      )
    return false
  })
}

/** What reaches a broker through its image. */
function passedOn(group: PairGroup, reading: FileReading): PairGroup {
  if (group.component !== 'broker') return group
  const named = group.origin.format === 'environment' && !group.origin.deployment ? imageIn(reading.text) : undefined
  const framework = group.framework ?? named
  const id = reading.options.framework ?? framework?.value ?? 'none'
  return {
    ...group,
    framework,
    pairs: throughImage(group.pairs, id),
  }
}

/** Settings without a client's name next to settings with one are common to the clients. */
function groupFamily(pairs: readonly Pair[], reading: FileReading): PairGroup[] {
  const unnamed = pairs.filter(({ component }) => !component)
  const clients = pairs.filter(({ component }) => CLIENTS.includes(component))
  const others = pairs.filter(({ component }) => component && !CLIENTS.includes(component))
  const areCommon = clients.length > 0 && CLIENTS.includes(guessComponent(unnamed).value)
  const layered = [
    ...(areCommon ? unnamed.map((pair): Pair => ({ ...pair, component: 'clients' })) : []),
    ...clients.map((pair) => ({ ...pair, priority: (pair.priority ?? 0) + LAYER })),
  ]
  return [
    ...(others.length > 0 ? groupNamed(others, undefined) : []),
    ...(clients.length > 0 ? groupNamed(layered, reading.options.component) : []),
    ...(unnamed.length > 0 && !areCommon ? groupUnnamed(unnamed, reading) : []),
  ]
}

function declaredGroup(pairs: readonly Pair[], runs: Fact<ConfigComponent>, reading: FileReading): PairGroup {
  const origin = pairs.find(({ deployment }) => deployment?.runs === runs) ?? pairs[0]
  const framework = origin.deployment?.framework
  const isUnknown = framework?.basis === 'guess'
  const group = passedOn({ component: runs.value, identified: runs, origin, pairs, framework }, reading)
  return {
    ...group,
    pairs: settingsAmong(group.pairs, reading, isUnknown ? 'skipped' : 'noted'),
    exists: isUnknown ? 'alone' : 'certainly',
  }
}

/** The clients of Kafka Streams, if the settings under a prefix are its own. */
function streamsBelow(family: readonly Pair[], reading: FileReading): readonly PairGroup[] | undefined {
  if (reading.options.framework === 'none') return undefined
  return streams(
    family.map((pair) => (pair.component ? { ...pair, key: `${pair.component}.${pair.key}` } : pair)),
    reading,
  )?.groups
}

const isForClient = ({ key, component }: Pair): boolean =>
  (isChecked(key) || isSerializerKey(key)) &&
  (component === 'topic' || hasKey('producer', key) || hasKey('consumer', key) || hasKey('admin', key))

const forClients = (pair: Pair): Pair => ({ ...pair, component: pair.component ?? 'clients' })

/** An application has variables and properties of its own, which may only look like Kafka's. */
function ownGroups(family: readonly Pair[], reading: FileReading): PairGroup[] {
  return (streamsBelow(family, reading) ?? groupFamily(family.filter(isForClient), reading)).filter(
    ({ component }) => component !== 'broker',
  )
}

/** Code that builds Spring's listener containers gets their defaults, unless it also builds a consumer of its own. */
function withImports(group: PairGroup, { text }: FileReading): PairGroup {
  const found =
    group.component === 'consumer' &&
    group.origin.format === 'code' &&
    !OWN_CONSUMER.test(text) &&
    SPRING_CONSUMER.exec(text)
  const line = found ? lineNumberAt(text, found.index) : 0
  return found ? { ...group, framework: shownBy('spring-boot', { line }, 'an import of Spring’s listeners') } : group
}

const CLIENT_VARIABLE =
  /KAFKA_(BROKERS?(_(URLS?|LIST|HOSTS?|ADDRESS(ES)?))?|(BOOTSTRAP_)?SERVERS?|(GROUP|CLIENT)_ID|CONSUMER_GROUP\w*|TOPIC)$/

/** Variables such as KAFKA_PORT or KAFKA_NUM_PARTITIONS show no broker next to the address, group or topic of a client. */
const areVariablesOfClient = (pairs: readonly Pair[], { options }: FileReading): boolean =>
  !options.component &&
  pairs.some(({ format, written }) => format === 'environment' && CLIENT_VARIABLE.test(written)) &&
  !pairs.some(({ written }) => SERVER_VARIABLE.test(written) || written === 'KAFKA_ZOOKEEPER_CONNECT')

/** The groups of one scope. */
export function plainGroups(pairs: readonly Pair[], reading: FileReading): PairGroup[] {
  const runs = pairs.find(({ deployment }) => deployment?.runs)?.deployment?.runs
  if (typeof runs === 'object') return [declaredGroup(pairs, runs, reading)]
  const families = [...groupBy(pairs.map(withoutPrefix), ({ stem }) => stem)].filter(
    ([stem, members]) => stem === '' || members.some(({ pair }) => reading.isSetting(pair.key)),
  )
  if (families.length > MAX_GROUPS) reading.note(families[MAX_GROUPS][1][0].pair.line, TOO_MANY, 'unread')
  const isShared = families.length > 1 || /^application\b/.test(reading.options.name ?? '')
  const isOfClient = areVariablesOfClient(pairs, reading)
  const found = families.slice(0, MAX_GROUPS).flatMap(([stem, members]) => {
    const family = members.map(({ pair }) => pair)
    const { format } = family[0]
    if (runs === 'application' || (reading.isApplication && format !== 'log')) return ownGroups(family, reading)
    // Only in a file for Kafka alone is every name meant to be a setting.
    const isForKafka =
      stem === '' &&
      !/^(environment|code|hocon)$/.test(format) &&
      (!isShared || family.some(({ key, component }) => !component && isChecked(key)))
    const groups =
      (stem !== '' && streamsBelow(family, reading)) ||
      groupFamily(settingsAmong(family, reading, isForKafka ? 'noted' : 'skipped'), reading).map((group) =>
        withImports(passedOn(group, reading), reading),
      )
    return isOfClient && groups.some(({ component }) => component === 'broker')
      ? groupFamily(family.filter(isForClient).map(forClients), reading)
      : groups
  })
  return found.map((group) => withMicronautPrefix(group, reading))
}
