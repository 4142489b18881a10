// Reads the clients of the promise API of Confluent's JavaScript client. Each gets its settings from two objects:
//
//   const kafka = new Kafka({ kafkaJS: { brokers, requestTimeout: 9000 } })
//   const producer = kafka.producer({ kafkaJS: { acks: 1 }, 'socket.timeout.ms': 20000 })
//
// The second object overrides the first, and their `kafkaJS` blocks are merged too (`Kafka.#mergeConfiguration`). A
// setting outside the block overrides what the block gives (`#finalizedConfig`). So this producer has acks=1 and
// socket.timeout.ms=20000.

import { groupBy } from '../../../../base/core/groupBy.ts'
import { definitionOf, mainNameOf } from '../../../../base/kafka/librdkafka/definitions.ts'
import { componentNames } from '../../componentNames.ts'
import { type BlockSetting, hasOption, type PromiseClient, translateBlock } from '../../librdkafka/kafkaJsBlock.ts'
import { type AddNote, lineNumberAt, type Pair } from '../../pair.ts'
import { type CodeObject, type CodeProperty, EMPTY, mergeObjects, ObjectReader, UNKNOWN } from './objects.ts'
import type { Item } from './outline.ts'
import { stringIn } from './values.ts'

/** What the reader of all code has found, and how it treats a setting. */
export type ReadCode = {
  readonly text: string
  readonly items: readonly Item[]
  /** The settings of the maps that look like Kafka's, with a scope for each way through a map's conditions. */
  readonly mapPairs: readonly Pair[]
  readonly note: AddNote
  /** `isPart` says that the client can have further settings. */
  toPair(property: CodeProperty, isPart: boolean): Pair
}

type Client = {
  readonly kind: PromiseClient
  /** The line of the call that creates it. Undefined if the file does not show a call that gets its object. */
  readonly callLine: number | undefined
  /** The argument of `new Kafka()`, and the client's own. */
  readonly common: CodeObject
  readonly own: CodeObject
  /** The settings of `own` as a map, if code changes it. Only the reader of maps follows assignments and conditions. */
  readonly map: readonly Pair[]
}

type Place = Pick<Pair, 'line' | 'written'>

const MAX_CLIENTS = 100
const FROM_ELSEWHERE = 'This client can get further settings from elsewhere. The check uses their defaults.'
const BLOCK = 'kafkaJS'
const CONSTRUCTOR = /\bnew (?:\w{1,20}\.)?Kafka\(/g
/** Matches `kafka.producer(`, and captures the variable, which a chain of calls lacks, and the kind of client. */
const CLIENT_CALL = /(?:(?<![\w.#])([\w.#]{1,100})!?|\))\s{0,100}\??\.(producer|consumer|admin)\(/g
/** Matches `CompressionTypes.GZIP` or `KafkaJS.PartitionAssigners.roundRobin`, and captures the member. */
const ENUM_MEMBER = /^(?:\w+\.)?(?:CompressionTypes|PartitionAssign[eo]rs)\.(\w+)$/

/** Returns the pairs of all clients, with a scope for each. */
export function readPromiseClients(code: ReadCode): Pair[] {
  const objects = new ObjectReader(code.text, code.items)
  return findClients(code, objects).flatMap((client, index) => {
    const hint = client.callLine === undefined ? client.map[0].hint : client.kind
    return listPairs(client, code, objects).map((pair) => ({ ...pair, hint, scope: `client ${index}` }))
  })
}

// Finding the clients

const isIn = (places: readonly Place[], { line, written }: Place): boolean =>
  places.some((place) => place.line === line && place.written === written)

const listSettings = ({ properties }: CodeObject): CodeProperty[] =>
  [...properties.values()].filter(({ key }) => /\.|^(acks|retries)$/.test(key))

/** Returns a client for each call such as `kafka.producer()`, and one for each map that no such call is seen to get. */
function findClients({ text, items, mapPairs }: ReadCode, objects: ObjectReader): Client[] {
  const constructors = [...text.matchAll(CONSTRUCTOR)].slice(0, MAX_CLIENTS)
  function readCommon(variable: string | undefined, at: number): CodeObject {
    const createdAt = variable && objects.findValue(variable, at)?.at
    const nearest = constructors.findLast(({ index }) => index < at) ?? constructors.at(0)
    const match = constructors.find(({ index }) => index === createdAt) ?? nearest
    return match ? objects.readArgument(match.index + match[0].length - 1) : UNKNOWN
  }
  const calls = [...text.matchAll(CLIENT_CALL)].slice(0, MAX_CLIENTS).map(
    ({ 0: call, 1: variable, 2: kind, index }): Client => ({
      kind: kind as PromiseClient,
      callLine: lineNumberAt(text, index + call.length),
      common: readCommon(variable, index),
      own: objects.readArgument(index + call.length - 1),
      map: [],
    }),
  )

  const maps = [...groupBy(mapPairs, ({ scope }) => scope).values()].slice(0, MAX_CLIENTS)
  const settingsOfCalls = calls.flatMap(({ common, own }) => [...listSettings(common), ...listSettings(own)])
  const otherMaps = maps.filter((map) => !map.some((pair) => isIn(settingsOfCalls, pair)))
  const otherClients = otherMaps.map((map): Client => {
    const [{ line, written }] = map
    const bracket = items.find((item) => item.line === line && item.text.startsWith(written))?.bracket
    const own = bracket?.sign === '{' ? objects.read({ text: '{', at: bracket.at }) : EMPTY
    return { kind: guessKind(map), callLine: undefined, common: readCommon(undefined, bracket?.at ?? 0), own, map }
  })

  // A call such as `kafka.producer(buildConfig())` most likely gets one of the other maps.
  const isReplaced = ({ own, kind }: Client): boolean =>
    own.isOpen && own.properties.size === 0 && otherClients.some((other) => other.kind === kind)
  const keptCalls = calls.filter((call) => !isReplaced(call))
  return [...keptCalls.flatMap((call) => withMaps(call, maps, settingsOfCalls)), ...otherClients]
}

function guessKind(map: readonly Pair[]): PromiseClient {
  const [{ hint }] = map
  if (hint === 'producer' || hint === 'consumer' || hint === 'admin') return hint
  return map.some(({ key }) => definitionOf(key)?.client === 'consumer') ? 'consumer' : 'producer'
}

/** Returns the client once for each map that its own object can become. */
function withMaps(client: Client, maps: readonly Pair[][], settingsOfCalls: readonly Place[]): Client[] {
  const settings = listSettings(client.own)
  if (!client.own.isOpen || settings.length === 0) return [client]
  const isOfOtherCall = (pair: Pair): boolean => isIn(settingsOfCalls, pair) && !isIn(settings, pair)
  const ownMaps = maps.filter((map) => map.some((pair) => isIn(settings, pair)) && !map.some(isOfOtherCall))
  return ownMaps.length > 0 ? ownMaps.map((map) => ({ ...client, map })) : [client]
}

// Reading one client

function listPairs(client: Client, code: ReadCode, objects: ObjectReader): Pair[] {
  const { kind, callLine, common, own, map } = client
  const merged = mergeObjects([common, own])
  const block = readBlock(client, objects)
  const isOpen = merged.isOpen || Boolean(block?.isOpen)
  const isPart = isOpen || callLine === undefined
  const direct = [...listSettings(merged).map((property) => code.toPair(property, isPart)), ...map]
  const directByKey = new Map(direct.map((pair) => [pair.key, pair]))

  const options = new Map<string, Pair>()
  for (const [name, property] of block?.properties ?? []) {
    options.set(name, code.toPair({ ...property, value: evaluateOption(property) }, isPart))
  }
  const protocol = directByKey.get('group.protocol')
  const isClassic = !protocol || protocol.value?.toLowerCase() === 'classic'
  const values = new Map([...options].map(([name, { value }]) => [name, value]))
  const blockSettings = block ? translateBlock(kind, values, isClassic) : []

  const { pairs, defaults } = applyOverrides(blockSettings, options, directByKey, kind, code.note)
  if (isOpen && pairs.length > 0) code.note(callLine ?? map[0].line, FROM_ELSEWHERE, 'elsewhere')

  const lastProperty = listSettings(own).at(-1) ?? own.properties.get(BLOCK)
  const neighbor = map.at(-1) ?? (lastProperty && code.toPair(lastProperty, isPart))
  const promiseClient = { defaults, neighbor, readLines: listReadLines(client, objects) }
  return pairs.map((pair) => ({ ...pair, promiseClient }))
}

function listReadLines({ kind, common, own }: Client, objects: ObjectReader): number[] {
  const properties = [common, own].flatMap((object) => {
    const options = listOptions(objects.readProperty(object, BLOCK), objects).properties
    const usedOptions = [...options].filter(([name]) => hasOption(kind, name))
    return [...listSettings(object), ...usedOptions.map(([, property]) => property)]
  })
  return properties.map(({ line }) => line)
}

/** Returns the options of both blocks. Returns undefined if there are none. */
function readBlock({ common, own }: Client, objects: ObjectReader): CodeObject | undefined {
  const [commonBlock, ownBlock] = [common, own].map((object) => objects.readProperty(object, BLOCK))
  const block = mergeObjects([commonBlock, ownBlock])
  return block.properties.size > 0 || block.isOpen ? listOptions(block, objects) : undefined
}

/** Returns the block with its nested options under names such as `retry.retries`. */
function listOptions(block: CodeObject, objects: ObjectReader): CodeObject {
  const retry = objects.readProperty(block, 'retry')
  const properties = new Map(block.properties)
  for (const [name, property] of retry.properties) properties.set(`retry.${name}`, property)
  return { properties, isOpen: block.isOpen || retry.isOpen }
}

/** Returns the value of an option, which can also be a member of one of the client's enums, or a list. */
function evaluateOption({ value, expression }: CodeProperty): string | undefined {
  const list = /^\[([^[\]]*?),?\s*\]$/.exec(expression.text)?.[1]
  const words = (list?.split(/,(?=\s*['"`A-Z])/) ?? [expression.text]).map((item) => {
    const member = ENUM_MEMBER.exec(item.trim())?.[1]
    return member?.toLowerCase().replace('sticky', '-sticky') ?? stringIn(item.trim())?.content
  })
  return words.includes(undefined) ? value : words.join()
}

/**
 * Returns the settings that stay in force, and notes the lines of the others. A key outside the block takes the place
 * of the same key from the block. Of two names for one setting, librdkafka uses the later one.
 */
function applyOverrides(
  blockSettings: readonly BlockSetting[],
  options: ReadonlyMap<string, Pair>,
  directByKey: ReadonlyMap<string, Pair>,
  kind: PromiseClient,
  note: AddNote,
): { pairs: Pair[]; defaults: BlockSetting[] } {
  const keysInOrder = new Set([...blockSettings.map(({ key }) => key), ...directByKey.keys()])
  const lastKeys = new Map([...keysInOrder].map((key) => [mainNameOf(key), key]))
  const lastKeyFor = (key: string): string => lastKeys.get(mainNameOf(key)) ?? key
  const noteOverride = ({ line, key }: Pair): void =>
    note(line, `For the ${componentNames[kind]}, another value of ${lastKeyFor(key)} overrides the one from this line.`)

  const pairs: Pair[] = []
  const defaults: BlockSetting[] = []
  for (const setting of blockSettings) {
    const { key, value } = setting
    const isInForce = lastKeyFor(key) === key && !directByKey.has(key)
    const option = options.get(setting.option ?? '')
    if (!option && isInForce) defaults.push(setting)
    if (!option) continue
    // A shorthand such as `{ acks }` has no value that a fix could replace.
    const isDerived = setting.isDerived || !option.template?.includes('%v')
    const pair = { ...option, key, value, isRenamed: true, isDerived }
    if (isInForce) pairs.push(pair)
    else noteOverride(pair)
  }
  for (const pair of directByKey.values()) {
    if (directByKey.has(lastKeyFor(pair.key))) pairs.push(pair)
    else noteOverride(pair)
  }
  return { pairs, defaults }
}
