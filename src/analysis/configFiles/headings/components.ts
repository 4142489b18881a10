// Gives the settings below a heading such as `# producer` to the component that it names.
//
// People paste several files as one text. In this one, the two timeouts belong to different clients:
//
//   # producer
//   request.timeout.ms=10000
//   # consumer
//   request.timeout.ms=60000
//
// A single file has such comments too. A server.properties can have `# Topic` above num.partitions, and `# Controller`
// above its voters. So a comment counts only if the settings below it fit, and the parts of one server stay together.
// A producer.properties can have `# Broker` above its address and its request timeout. Kafka ignores that comment, so a
// text is not divided if its name, the chosen component or its keys show that it is the file of one client.
// The keys cannot show that if the comments name 2 different clients, because clients share many keys.
//
// A part has the settings below one heading, with the component that they are for.

import { definitionOf } from '../../../base/kafka/librdkafka/definitions.ts'
import type { ConfigComponent } from '../../../base/kafka/verdicts/types.ts'
import { guessComponent } from '../components.ts'
import { type Library, shown } from '../context.ts'
import { findComponentInName, hasKey, isJavaClientKey, isKafkaKey, isPartitionCount, isSecurityKey } from '../keys.ts'
import { isKeyOfClient } from '../librdkafka/topicMaps.ts'
import type { Pair, Source } from '../pair.ts'
import { type ComponentHeading, findHeadings, shareAnyKey } from './headings.ts'

/** The settings of one component. `word` and `line` are those of its first heading. */
type Part = {
  readonly component: ConfigComponent
  readonly word: string
  readonly line: number
  readonly pairs: Pair[]
}

const CLIENTS: readonly ConfigComponent[] = ['producer', 'consumer', 'admin']

/** The reader of a framework with such a key takes the settings around it too. */
const FRAMEWORK_KEY =
  /^(spring|quarkus|micronaut|mp\.messaging|connector)\.|^(application\.id|clusters|key\.converter)$/

const NOT_DIVIDED =
  'This comment does not divide the text, because all settings could belong to one client. To divide it, repeat bootstrap.servers in each part.'

/** Gives each plain setting the component that its heading names. Returns the same array if no heading counts. */
export function applyHeadings(source: Source, pairs: readonly Pair[], library: Library): readonly Pair[] {
  const headings = findHeadings(source)
  if (headings.length === 0) return pairs
  const settings = pairs.filter((pair) => isPlain(pair) && isSetting(pair.key, library))
  const parts = confirmParts(divideIntoParts(settings, headings, library), settings, library, source)
  if (parts.length === 0) return pairs

  const hasFramework = pairs.some(({ key }) => FRAMEWORK_KEY.test(key))
  const replacements = new Map<Pair, Pair>()
  for (const part of parts) {
    const { component, line } = part
    // The first part of each kind stays in the scope of the settings above all headings, which the clients share. A
    // second producer needs its own scope, or it would be merged with the first. So does a broker or a topic next to a
    // framework, whose reader would take its settings too.
    const isFirstOfKind = parts.find((other) => other.component === component) === part
    const isForServer = component === 'broker' || component === 'topic'
    const needsOwnScope = !isFirstOfKind || (hasFramework && isForServer)
    const runs = shown(component, `The comment in line ${line} names the component.`)
    const changes = needsOwnScope ? { component, scope: `${component} ${line}`, deployment: { runs } } : { component }
    for (const pair of part.pairs) replacements.set(pair, { ...pair, ...changes })
  }
  return pairs.map((pair) => replacements.get(pair) ?? pair)
}

/**
 * Returns whether a pair is at the top level, and nothing else says whose it is. The scope of such a pair has no names,
 * but only numbers, such as that of its part of the text.
 */
function isPlain({ scope, component, deployment }: Pair): boolean {
  return !component && !deployment && /^[\d ]*$/.test(scope)
}

function isSetting(key: string, library: Library): boolean {
  if (library === 'librdkafka') return definitionOf(key) !== undefined
  return isKafkaKey(key) || isPartitionCount(key)
}

function isUnder({ line }: Pair, heading: ComponentHeading): boolean {
  return line > heading.line && line < heading.nextHeadingLine
}

/** Returns a part for each heading whose settings fit it. The parts of one server are joined. */
function divideIntoParts(settings: readonly Pair[], headings: readonly ComponentHeading[], library: Library): Part[] {
  const parts: Part[] = []
  const firstHeadingLine = headings[0].line
  const topSettings = settings.filter(({ line }) => line < firstHeadingLine)
  // A server.properties has settings above its first comment. They start the broker's part, which later parts can join.
  const startsWithBroker =
    library === 'java' && topSettings.length > 0 && guessComponent(topSettings).value === 'broker'
  if (startsWithBroker) parts.push({ component: 'broker', word: '', line: firstHeadingLine, pairs: topSettings })

  for (const heading of headings) {
    const pairs = settings.filter((pair) => isUnder(pair, heading))
    if (pairs.length === 0) continue
    const component = chooseComponent(heading.word, pairs, library)
    if (!component) continue
    const part = { component, word: heading.word, line: heading.line, pairs }
    const lastServer = parts.findLast((earlier) => earlier.component === 'broker')
    if (component === 'broker' && lastServer && isSameServer(lastServer, part)) lastServer.pairs.push(...pairs)
    else parts.push(part)
  }
  return parts
}

/** Returns the component that a heading names, or a broker if more keys fit that. Returns undefined if none fits either. */
function chooseComponent(word: string, pairs: readonly Pair[], library: Library): ConfigComponent | undefined {
  // The one word that names no component is `server`, as in `# server.properties`.
  const named = findComponentInName(word) ?? 'broker'
  if (library === 'librdkafka') return named === 'producer' || named === 'consumer' ? named : undefined
  const fittingCount = countFittingKeys(named, pairs)
  if (countFittingKeys('broker', pairs) > fittingCount) return 'broker'
  return fittingCount > 0 ? named : undefined
}

function countFittingKeys(component: ConfigComponent, pairs: readonly Pair[]): number {
  return pairs.filter(({ key }) => hasKey(component, key) || (component === 'topic' && key === 'partitions')).length
}

function isSameServer(first: Part, next: Part): boolean {
  // `# broker` and `# controller` are two servers if process.roles has only one of these roles.
  const roles = [...first.pairs, ...next.pairs].find(({ key }) => key === 'process.roles')?.value
  const hasOneRole = /^\s*(broker|controller)\s*$/.test(roles ?? '')
  const words = [first.word, next.word]
  if (hasOneRole && words.includes('broker') && words.includes('controller')) return false
  return !shareAnyKey([first.pairs, next.pairs])
}

/** Returns the parts that count. In the file of one client, a heading can only say which client that is. */
function confirmParts(parts: Part[], settings: Pair[], library: Library, { options, note }: Source): Part[] {
  const chosenComponent = options.component
  // If the user has chosen a component that has all the keys, the whole text is its file. Otherwise the parts count,
  // provided that one of them is for that component.
  if (chosenComponent) {
    const hasChosenPart = parts.some(({ component }) => component === chosenComponent)
    return hasChosenPart && !hasAllKeys(chosenComponent, settings, library) ? parts : []
  }
  if (!isFileOfOneClient(settings, parts, library)) return parts

  // The text is one client's file. If a heading names a client that has all the keys, that client gets them all. A
  // heading for another client is overruled, and the user is told so.
  const clientParts = parts.filter(({ component }) => CLIENTS.includes(component))
  const owner = clientParts.find(({ component }) => hasAllKeys(component, settings, library))
  const overruledPart = clientParts.find(({ component }) => component !== owner?.component)
  if (overruledPart) note(overruledPart.line, NOT_DIVIDED)
  return owner ? [{ ...owner, pairs: settings }] : []
}

/**
 * Returns whether the text is the file of one client, so that its headings are only comments. `settings` are all those
 * of the text, and `parts` is what its headings would make of them.
 */
function isFileOfOneClient(settings: readonly Pair[], parts: readonly Part[], library: Library): boolean {
  const namedClients = CLIENTS.filter((client) => parts.some(({ component }) => component === client))
  if (namedClients.length > 1) return false

  const settingsOfParts = parts.map(({ pairs }) => pairs)
  const settingsInAnyPart = new Set(settingsOfParts.flat())
  const otherSettings = settings.filter((pair) => !settingsInAnyPart.has(pair))
  // A single heading above all settings divides nothing. If they all fit it, it counts, even if they fit a client too.
  const hasOneHeadingForAll = parts.length === 1 && otherSettings.length === 0
  if (hasOneHeadingForAll && hasAllKeys(parts[0].component, settings, library)) return false
  // Parts with different syntaxes have different scopes.
  const hasOneSyntax = settings.every(({ scope }) => scope === settings[0].scope)
  if (!hasOneSyntax || shareAnyKey([otherSettings, ...settingsOfParts])) return false

  // A file can also be for all clients of an application.
  if (namedClients.length === 0 && settings.every(({ key }) => isJavaClientKey(key))) return true
  return CLIENTS.some((client) => hasAllKeys(client, settings, library))
}

function hasAllKeys(component: ConfigComponent, pairs: readonly Pair[], library: Library): boolean {
  if (library === 'java') return pairs.every(({ key }) => hasKey(component, key) || isSecurityKey(key))
  return pairs.every(({ key }) => {
    const onlyUser = definitionOf(key)?.client
    return onlyUser === undefined || onlyUser === component
  })
}

/**
 * Returns the settings below headings such as `# topic` that a client of librdkafka does not get. That library has settings
 * for topics and brokers too, so a part needs a key that only a server has. A key that both have, such as
 * message.max.bytes, stays with the client if the part has other keys of the client.
 */
export function findServerPairs(source: Source, pairs: readonly Pair[]): Set<Pair> {
  if (source.options.component) return new Set()
  const serverHeadings = findHeadings(source).filter(({ word }) => !CLIENTS.some((client) => client === word))
  const serverPairs = serverHeadings.flatMap((heading) => {
    const part = pairs.filter((pair) => isUnder(pair, heading) && isPlain(pair))
    const pairsNoClientHas = part.filter((pair) => !isKeyOfClient(pair))
    if (!pairsNoClientHas.some(isKeyOfServer)) return []
    const hasKeyOnlyClientsHave = part.some((pair) => isKeyOfClient(pair) && !isKeyOfServer(pair))
    return hasKeyOnlyClientsHave ? pairsNoClientHas : part
  })
  return new Set(serverPairs)
}

function isKeyOfServer({ key }: Pair): boolean {
  return hasKey('broker', key) || hasKey('topic', key) || isPartitionCount(key)
}
