// Decides whether the librdkafka settings in a user's file are for a producer, a consumer or an admin client, so that
// they are checked by the right rules. The library has one list of settings for all of them, and a file seldom says
// which it means. For example, a map that sets `group.id` in line 3 is a consumer's, because only a consumer uses it.

import { definitionOf, type LibrdkafkaClient, mainNameOf } from '../../../base/kafka/librdkafka/definitions.ts'
import type { ConfigComponent } from '../../../base/kafka/verdicts/types.ts'
import { componentWithArticle } from '../componentNames.ts'
import { assumed, chosen, type Fact, type ReadOptions, shown } from '../context.ts'
import { findComponentInName } from '../keys.ts'
import { lineNumberAt, type Pair, type Source } from '../pair.ts'

/** One client of a file: its kind and its settings. */
export type ClientPairs = { readonly component: Fact<ConfigComponent>; readonly pairs: readonly Pair[] }

/** `prefix` is what the file has before the key, such as `orders.producer.`. */
type Scope = readonly (Pair & { readonly prefix: string })[]

/** Matches `Producer(`, `NewConsumer(`, `ProducerBuilder` or `AdminClient.create`. */
const CONSTRUCTOR =
  /\b(?:New|Kafka|Avro|Serializing|Deserializing|HighLevel|AIO)?(Producer|Consumer|AdminClient)(?:\(|Builder\b|\.create)/
/** Matches `FutureProducer` or `StreamConsumer`. */
const RUST_TYPE = /\b(?:Future|Base|Stream|Threaded)(Producer|Consumer)\b/
/** Matches `RD_KAFKA_PRODUCER` or `RD_KAFKA_CONSUMER`. */
const C_CONSTANT = /\bRD_KAFKA_(PRODUCER|CONSUMER)\b/
const CLIENT_CREATION = new RegExp(`${CONSTRUCTOR.source}|${RUST_TYPE.source}|${C_CONSTANT.source}`, 'g')

/** A single key of the other client is a mistake, not a second configuration. */
const MIN_KEYS_FOR_SECOND_CLIENT = 2

/**
 * Returns the clients that a file configures, usually one for each scope. If the user has chosen a kind of client
 * (`options.component`), only those of that kind are returned. If none looks like that kind, the user knows better, and
 * each scope counts as one.
 */
export function findLibrdkafkaClients(scopes: readonly Scope[], { text, options }: Source): ClientPairs[] {
  // A constructor such as `Producer(…)` tells whose map it is only if the code has just one map.
  const isOnlyScopeInCode = scopes.length === 1 && scopes[0][0].format === 'code'
  const createdClient = isOnlyScopeInCode ? findCreatedClient(text) : undefined
  const clients = scopes.flatMap((scope) => findClientsOfScope(scope, createdClient, options))

  const chosenKind = options.component
  if (!chosenKind) return clients
  const markAsChosen = (pairs: readonly Pair[]): ClientPairs => ({ component: chosen(chosenKind), pairs })
  const matchingClients = clients.filter((client) => client.component.value === chosenKind)
  if (matchingClients.length > 0) return matchingClients.map((client) => markAsChosen(client.pairs))
  if (!isClient(chosenKind)) return []
  return scopes.map(markAsChosen)
}

/** Returns whether a pair lists the brokers to connect to, under any name, such as `bootstrap.servers`. */
export function isAddress({ key }: { readonly key: string }): boolean {
  return mainNameOf(key) === 'metadata.broker.list'
}

/** Returns the client of one scope, from the strongest evidence. A scope that is shared gives 2 clients. */
function findClientsOfScope(
  scope: Scope,
  createdClient: Fact<ConfigComponent> | undefined,
  options: ReadOptions,
): ClientPairs[] {
  const namedClient = findClientInNames(scope)
  if (namedClient) return [{ component: namedClient, pairs: scope }]
  if (createdClient) return [{ component: createdClient, pairs: scope }]

  const shouldSplit = !options.component && isSharedByBothClients(scope)
  if (shouldSplit) return [extractClient(scope, 'producer'), extractClient(scope, 'consumer')]

  const clientByKeys = findClientByKeys(scope)
  if (clientByKeys) return [{ component: clientByKeys, pairs: scope }]
  return [{ component: guessClientFromFileName(options.name), pairs: scope }]
}

/** Returns the kind of client that source code creates. Returns undefined if it creates none, or several kinds. */
function findCreatedClient(code: string): Fact<ConfigComponent> | undefined {
  const creations = [...code.matchAll(CLIENT_CREATION)]
  const kinds = new Set(creations.map(([matchedText]) => findComponentInName(matchedText)))
  if (kinds.size > 1) return undefined
  const [kind] = kinds
  if (!kind) return undefined
  const line = lineNumberAt(code, creations[0].index)
  return shown(kind, `Line ${line} creates ${componentWithArticle(kind)}.`)
}

/**
 * Returns the client that a name around the keys mentions. That name is the key's prefix, or that of its map, such as
 * `producer_config`, which the parser has turned into a `hint`. The last mention wins.
 */
function findClientInNames(scope: Scope): Fact<ConfigComponent> | undefined {
  for (const { prefix, hint, line } of scope.toReversed()) {
    const client = [findComponentInName(prefix), hint].find(isClient)
    if (client) return shown(client, `The names around line ${line} show ${componentWithArticle(client)}.`)
  }
  return undefined
}

/**
 * Returns whether a producer and a consumer share these settings, as they do in a file for kcat. Each then ignores the
 * keys of the other.
 */
function isSharedByBothClients(scope: Scope): boolean {
  const producerPairs = findExclusivePairs(scope, 'producer')
  const consumerPairs = findExclusivePairs(scope, 'consumer')
  const hasProducer = producerPairs.length >= MIN_KEYS_FOR_SECOND_CLIENT
  const hasConsumer = consumerPairs.length >= MIN_KEYS_FOR_SECOND_CLIENT || hasGroupId(consumerPairs)
  return hasProducer && hasConsumer
}

/** Returns one client of a shared scope, with all pairs except those that only the other client uses. */
function extractClient(scope: Scope, client: LibrdkafkaClient): ClientPairs {
  const [firstExclusivePair] = findExclusivePairs(scope, client)
  const pairs = scope.filter(({ key }) => {
    const onlyUser = definitionOf(key)?.client
    return onlyUser === undefined || onlyUser === client
  })
  return { component: citeExclusivePair(firstExclusivePair, client), pairs }
}

/**
 * Returns the client that has more keys of its own in the scope, or the producer in a tie. `group.id` always means a
 * consumer. Returns undefined if both clients use every key.
 */
function findClientByKeys(scope: Scope): Fact<ConfigComponent> | undefined {
  const producerPairs = findExclusivePairs(scope, 'producer')
  const consumerPairs = findExclusivePairs(scope, 'consumer')
  const isConsumer = hasGroupId(consumerPairs) || consumerPairs.length > producerPairs.length
  if (isConsumer) return citeExclusivePair(consumerPairs[0], 'consumer')
  if (producerPairs.length > 0) return citeExclusivePair(producerPairs[0], 'producer')
  return undefined
}

/** Returns the client that a name such as `consumer.conf` mentions, or else a producer. */
function guessClientFromFileName(fileName = ''): Fact<ConfigComponent> {
  const component = findComponentInName(fileName)
  if (isClient(component)) return shown(component, 'We can tell from the name of the file.')
  return assumed('producer', 'Every client has these settings.')
}

/** Returns the pairs whose keys only this client uses, such as `linger.ms` for a producer. */
function findExclusivePairs(pairs: readonly Pair[], client: LibrdkafkaClient): Pair[] {
  return pairs.filter(({ key }) => definitionOf(key)?.client === client)
}

function citeExclusivePair({ line, key }: Pair, client: LibrdkafkaClient): Fact<ConfigComponent> {
  return shown(client, `Line ${line} sets ${key}, which only a ${client} uses.`)
}

function hasGroupId(pairs: readonly Pair[]): boolean {
  return pairs.some(({ key }) => key === 'group.id')
}

function isClient(component: string | undefined): component is LibrdkafkaClient | 'admin' {
  return component === 'producer' || component === 'consumer' || component === 'admin'
}
