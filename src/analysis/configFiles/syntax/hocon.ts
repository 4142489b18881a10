// Reads the Kafka settings in HOCON, the syntax of Typesafe Config. Source: its specification, HOCON.md.
//
// HOCON does not tell a nested block from a period in a name. `kafka.producer { linger.ms = 5 }` is one field with the
// path ['kafka', 'producer', 'linger', 'ms'], so we must find out where Kafka's key starts. The result is a pair with the
// key `linger.ms` and the value `5`. Its scope, which it shares with the other settings of that client, is `kafka.producer`.
//
// A field is any assignment in the file, and a pair is a field that is a setting of Kafka.

import { groupBy } from '../../../base/core/groupBy.ts'
import { findComponentInName, hasKey, isJavaClientKey } from '../keys.ts'
import type { AddNote, Pair } from '../pair.ts'
import { parseSourceFields, type SourceField } from './fields.ts'

/** Matches the names of blocks that an application passes to a client as they are, such as `orders-producer` or `props`. */
const CLIENT_BLOCK =
  /kafka|producer|consumer|admin|streams|^(properties|props|config|settings|client|common|defaults?)$/i
/** Matches the end of `kafka.producer.properties`. Such a block holds the settings of its parent. */
const CONTAINER_SUFFIX = /\.(properties|props|config|settings|common|defaults?)$/
/** Matches keys that other software has too, such as `retries` and `client.id`. */
const AMBIGUOUS_KEY = /^(retries$|ssl\.|client\.id|group\.id)/
const STREAMS_KEYS = ['application.id', 'processing.guarantee']

/** Matches `30s` or `16 kB`. Typesafe Config reads these as a duration or a size. Kafka does not. */
const VALUE_WITH_UNIT = /^\d+ ?[a-z]+$/i
/** Matches `${kafka.common}`, and captures the path. */
const SUBSTITUTION = /^\$\{([\w.-]+)\}$/
/** Matches `${?LINGER_MS}`, which has no effect unless the variable is set. */
const OPTIONAL_SUBSTITUTION = /^\$\{\?[^}]*\}$/

// Blocks that copy each other can grow exponentially, so the copying has limits.
const MAX_SUBSTITUTIONS = 200
const MAX_COPIED_FIELDS = 200
const MAX_PATH_LENGTH = 40

const NO_KEY = -1

/** Returns the Kafka settings of a file, and never throws. A later value replaces an earlier one, unless it is `${?NAME}`. */
export function readHocon(text: string, note: AddNote): Pair[] {
  const fields = expandSubstitutions(parseSourceFields(text, 'hocon', note))
  const pairsByPath = new Map<string, Pair>()
  for (const field of fields) {
    const pair = toPair(field)
    if (!pair) continue
    const path = field.path.join('.')
    const keepsEarlierValue = OPTIONAL_SUBSTITUTION.test(field.writtenValue) && pairsByPath.has(path)
    if (!keepsEarlierValue) pairsByPath.set(path, pair)
  }
  return moveCommonSettingsToClients([...pairsByPath.values()])
}

/** Replaces `a = ${b}` by the fields that the block `b` has at that point. This also covers `a = ${b} { … }`. */
function expandSubstitutions(fields: readonly SourceField[]): SourceField[] {
  const topLevelNames = new Set(fields.map(({ path }) => path[0]))
  const expandedFields: SourceField[] = []
  let substitutionCount = 0
  for (const field of fields) {
    const sourcePath = SUBSTITUTION.exec(field.writtenValue)?.[1].split('.')
    const refersToThisFile = sourcePath !== undefined && topLevelNames.has(sourcePath[0])
    if (!refersToThisFile || substitutionCount >= MAX_SUBSTITUTIONS) {
      expandedFields.push(field)
      continue
    }
    substitutionCount++
    const copies = copyBlock(expandedFields, sourcePath, field.path)
    if (copies.length > 0) expandedFields.push(...copies)
    else expandedFields.push(field)
  }
  return expandedFields
}

/** Returns copies of the fields below `sourcePath`, moved below `targetPath`. */
function copyBlock(
  fields: readonly SourceField[],
  sourcePath: readonly string[],
  targetPath: readonly string[],
): SourceField[] {
  const fieldsInBlock = fields.filter(
    ({ path }) => path.length > sourcePath.length && sourcePath.every((name, index) => name === path[index]),
  )
  return fieldsInBlock.slice(0, MAX_COPIED_FIELDS).map((field) => {
    const path = [...targetPath, ...field.path.slice(sourcePath.length)]
    return { ...field, path: path.slice(-MAX_PATH_LENGTH) }
  })
}

/** Returns the setting that a field stands for, or undefined if the field is not for Kafka. */
function toPair({ path, written, value, writtenValue, line, template }: SourceField): Pair | undefined {
  const keyStart = findKeyStart(path)
  if (keyStart === NO_KEY) return undefined
  const key = path.slice(keyStart).join('.')
  const within = path.slice(0, keyStart)
  const block = within.join('.')
  // These settings are always a client's, even if the name of the block mentions a topic or a broker.
  const client = findComponentInName(block.replace(/topic|broker|controller/gi, ''))
  const pair: Pair = { key, written, value, writtenValue, line, format: 'hocon', template, scope: block, within }
  if (path.includes('kafka-clients')) return { ...pair, component: client }

  // The application decides how it reads its own blocks, so a value with a unit is unknown, and the client is only a hint.
  const hasUnit = VALUE_WITH_UNIT.test(value ?? '')
  return { ...pair, value: hasUnit ? undefined : value, scope: block.replace(CONTAINER_SUFFIX, ''), hint: client }
}

/** Returns the index in a path at which Kafka's key starts, or `NO_KEY`. */
function findKeyStart(path: readonly string[]): number {
  // The libraries Alpakka and Pekko pass everything in the block `kafka-clients` on to Kafka, and nothing else.
  if (path.includes('kafka-clients')) {
    const keyStart = path.indexOf('kafka-clients') + 1
    return keyStart < path.length ? keyStart : NO_KEY
  }
  if (path.includes('akka') || path.includes('pekko')) return NO_KEY

  for (let index = 0; index < path.length; index++) {
    if (startsClientKey(path, index)) return index
  }
  return NO_KEY
}

/** Returns whether the path from `index` on is a client's key, and the blocks before it fit that. */
function startsClientKey(path: readonly string[], index: number): boolean {
  const isInBlock = index > 0
  if (isInBlock && !CLIENT_BLOCK.test(path[index - 1])) return false

  const key = path.slice(index).join('.')
  const isKnownKey = isJavaClientKey(key) || (isInBlock && isScalaClientKey(key)) || STREAMS_KEYS.includes(key)
  if (!isKnownKey) return false
  if (!AMBIGUOUS_KEY.test(key)) return true
  return path.slice(0, index).some((blockName) => /kafka|producer|consumer/i.test(blockName))
}

function isScalaClientKey(key: string): boolean {
  return hasKey('old-producer', key) || hasKey('old-consumer', key)
}

/** Copies the settings in `kafka { … }` to a client such as `kafka.producer { … }`, so that they are not checked alone. */
function moveCommonSettingsToClients(pairs: readonly Pair[]): Pair[] {
  const pairsByScope = groupBy(pairs, ({ scope }) => scope)
  const namesClient = (scope: string): boolean => pairsByScope.get(scope)?.[0].hint !== undefined
  // A client's scope is one whose name mentions a client, while its parent's does not. That parent has the common
  // settings, and is dropped once its clients have them.
  const clientScopes = new Set(
    [...pairsByScope.keys()].filter((scope) => namesClient(scope) && !namesClient(parentScope(scope))),
  )
  const commonScopes = new Set([...clientScopes].map(parentScope))

  return [...pairsByScope].flatMap(([scope, pairsOfScope]) => {
    if (commonScopes.has(scope)) return []
    if (!clientScopes.has(scope)) return pairsOfScope
    return inheritSettings(pairsOfScope, pairsByScope.get(parentScope(scope)) ?? [])
  })
}

/** Returns the settings of a client, after those common settings that the client does not override. */
function inheritSettings(clientPairs: readonly Pair[], commonPairs: readonly Pair[]): Pair[] {
  const { scope, hint } = clientPairs[0]
  const clientKeys = new Set(clientPairs.map(({ key }) => key))
  const inheritedPairs = commonPairs.filter(({ key }) => !clientKeys.has(key)).map((pair) => ({ ...pair, scope, hint }))
  return [...inheritedPairs, ...clientPairs]
}

/** Returns `kafka` for `kafka.producer`, and an empty string for `kafka`. */
function parentScope(scope: string): string {
  return scope.replace(/\.?[^.]*$/, '')
}
