// Turns the keys and values of a file (its pairs) into sections, if librdkafka reads that file.
//
// For example, a Python file with `Producer({'linger.ms': 5})` and `Consumer({'group.id': 'billing'})` gives the
// sections "Producer" and "Consumer".

import { groupBy } from '../../../base/core/groupBy.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { definitionOf, mainNameOf } from '../../../base/kafka/librdkafka/definitions.ts'
import { componentNames, componentWithArticle } from '../componentNames.ts'
import { noteComputed } from '../computedValues.ts'
import { type ConventionId, type Fact, noFramework } from '../context.ts'
import { applyUserChoice, findConvention } from '../conventions.ts'
import { selectPlausiblePairs } from '../guesses.ts'
import { noteUnseenKeys } from '../includedValues.ts'
import { isPrivateKey } from '../keys.ts'
import type { AddNote, Pair, Source } from '../pair.ts'
import { findDotnetPlace } from '../place.ts'
import { toLibrdkafkaEntry } from '../redact.ts'
import { canBeOverridden, type Entry, isGuess, type Section } from '../types.ts'
import { type ClientPairs, findLibrdkafkaClients, isAddress } from './clients.ts'
import { throughPromiseApi } from './promiseApi.ts'
import { findClientScopes } from './settings.ts'

/** Returns the sections, and the pairs that were given to any client. Clients with the same settings give one section. */
export function buildLibrdkafkaSections(
  source: Source,
  pairs: readonly Pair[],
): { sections: Section[]; placedPairs: Pair[] } {
  const { options, note } = source
  const scopes = findClientScopes(pairs, source)
  const clients = findLibrdkafkaClients(scopes, source)
  if (options.component && scopes.length > 0 && clients.length === 0)
    note(1, `The file has no settings of librdkafka for ${componentWithArticle(options.component)}.`)

  // A map with only credentials is left out next to a real configuration, but is checked if the file has nothing else.
  const clientsWorthChecking = clients.filter(isWorthChecking)
  const checkedClients = clientsWorthChecking.length > 0 ? clientsWorthChecking : clients
  const sections = checkedClients
    .map((client) => readClient(client, pairs, source))
    .filter((section) => section !== undefined)
  // This tells the user which values are only known when the application runs.
  noteComputed(sections.flatMap(listComputedEntries), sections, note)
  return { sections: mergeEqualSections(sections), placedPairs: clients.flatMap((client) => client.pairs) }
}

/** Returns whether a client has more than addresses, IDs and security settings, or is known to exist anyway. */
function isWorthChecking({ component, pairs }: ClientPairs): boolean {
  if (pairs.some(({ key }) => !isPrivateKey(key) || !definitionOf(key))) return true
  // An address alone does not tell which client uses it. The basis `default` means that the kind was only assumed.
  const isKindKnown = component.basis !== 'default'
  return isKindKnown && pairs.some((pair) => isAddress(pair) || pair.key === 'group.id')
}

/** Returns the section of a client, or undefined if it has no convention and too little speaks for Kafka. */
function readClient(client: ClientPairs, allPairs: readonly Pair[], source: Source): Section | undefined {
  const neighbors = allPairs.filter(({ scope }) => scope === client.pairs[0].scope)
  const convention = findConvention({ component: client.component.value, pairs: client.pairs, neighbors }, source)
  const pairs = isGuess(convention) ? selectPlausiblePairs(client.pairs, source) : client.pairs
  if (pairs.length === 0) return undefined

  const writtenSection = createSection({ ...client, pairs }, applyUserChoice(convention, source), source.note)
  // The promise API of Confluent's JavaScript client changes some settings before it passes them on.
  const section = throughPromiseApi(writtenSection, pairs, source)
  // A container can take more variables from a file that was not read. That file may set any of the `unseen` keys.
  const unseen = noteUnseenKeys({ component: section.component, origin: pairs[0], pairs }, source)
  return unseen.length > 0 ? { ...section, unseen } : section
}

function createSection({ component, pairs }: ClientPairs, convention: Fact<ConventionId>, note: AddNote): Section {
  const settings = keepLastOfEachSetting(pairs, note)
  const unresolvedKeys = settings
    .filter(({ key, value }) => value === undefined && definitionOf(key) && !isPrivateKey(key))
    .map(({ key }) => key)
  // A value is unresolved if it is not in the file. That limits the verdict only if it is more than a free text.
  const hasComputed = unresolvedKeys.some((key) => definitionOf(key)?.type !== 'string')
  // The place tells a fix to write a new key in the spelling of .NET, such as `LingerMs`.
  const place = findDotnetPlace(pairs)
  return {
    title: capitalize(componentNames[component.value]),
    format: pairs[0].format,
    component: component.value,
    entries: settings.map(toLibrdkafkaEntry).sort((a, b) => a.line - b.line),
    unresolved: unresolvedKeys,
    ...(hasComputed && { hasComputed }),
    context: { component, framework: noFramework, convention },
    defaults: [],
    ignored: [],
    ...(place && { place }),
    copies: [],
  }
}

/** Returns the last pair for each setting. It notes a setting with two names, such as linger.ms and queue.buffering.max.ms. */
function keepLastOfEachSetting(pairs: readonly Pair[], note: AddNote): Pair[] {
  const lastPairByMainName = new Map<string, Pair>()
  for (const pair of pairs) {
    const mainName = mainNameOf(pair.key)
    const earlierPair = lastPairByMainName.get(mainName)
    if (earlierPair && earlierPair.key !== pair.key) {
      const says = `${pair.key} in line ${pair.line} is the same setting. The one that your client library applies last wins, and in Go or Rust that order is random. Keep only one of them. The check uses the last one.`
      note(earlierPair.line, says, undefined, 'alias')
    }
    lastPairByMainName.set(mainName, pair)
  }
  return pairs.filter((pair) => lastPairByMainName.get(mainNameOf(pair.key)) === pair)
}

/** Returns the entries whose value is known only when the application runs. */
function listComputedEntries({ entries, unresolved = [], hasComputed }: Section): Entry[] {
  return hasComputed ? entries.filter(({ key }) => unresolved.includes(key)) : []
}

/** Keeps the first of equal sections, with the others as its copies. Further clients of a kind get titles such as "Producer 2". */
function mergeEqualSections(sections: readonly Section[]): Section[] {
  const mergedSections: Section[] = []
  for (const [first, ...copies] of groupBy(sections, describeSettings).values()) {
    const earlierCount = mergedSections.filter(({ component }) => component === first.component).length
    const title = earlierCount > 0 ? `${first.title} ${earlierCount + 1}` : first.title
    mergedSections.push({ ...first, title, copies: copies.map(({ entries }) => entries) })
  }
  return mergedSections
}

/** Returns a text that is the same for sections that get the same findings. */
function describeSettings({ component, entries, context, neighbor }: Section): string {
  const settings = entries.map(({ key, value, hidden }) => `${key}=${value} ${hidden}`).sort()
  // A copy has no neighbor of its own, so a fix could not add a key to it.
  return [component, neighbor?.line, context.convention.value, entries.some(canBeOverridden), ...settings].join()
}
