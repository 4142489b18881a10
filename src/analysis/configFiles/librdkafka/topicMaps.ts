// Finds the settings of topics in code that uses librdkafka. Its admin client sends them to Kafka, so they are no settings
// of a client. In `NewTopic("invoices", config={"min.insync.replicas": "2"})`, Kafka's rules for a topic apply.
//
// The keys decide, because each binding has its own class for a new topic, and because a name such as `topic_conf` can
// also stand for librdkafka's own settings.

import { groupBy } from '../../../base/core/groupBy.ts'
import { definitionOf } from '../../../base/kafka/librdkafka/definitions.ts'
import { hasKey, isJavaClientKey } from '../keys.ts'
import type { Pair } from '../pair.ts'

/** Returns the pairs of the maps that have a key which only topics have, and none which only clients have. */
export function findTopicPairs(pairs: readonly Pair[]): Pair[] {
  const pairsInCode = pairs.filter(({ format, within }) => format === 'code' && !within)
  return [...groupBy(pairsInCode, ({ scope }) => scope).values()].filter(isMapOfTopic).flat()
}

function isMapOfTopic(map: readonly Pair[]): boolean {
  // The settings of a map have no doubt if the code shows that a client gets it.
  const [{ hint, doubt }] = map
  const isGivenToClient = (hint === 'producer' || hint === 'consumer') && doubt === undefined
  if (isGivenToClient) return false
  const hasKeyOfTopicsOnly = map.some((pair) => isKeyOfTopic(pair) && !isKeyOfClient(pair))
  const hasKeyOfClientsOnly = map.some((pair) => isKeyOfClient(pair) && !isKeyOfTopic(pair))
  return hasKeyOfTopicsOnly && !hasKeyOfClientsOnly
}

const isKeyOfTopic = ({ key }: Pair): boolean => hasKey('topic', key)

/** Returns whether librdkafka or a Java client has the key. */
export const isKeyOfClient = ({ key }: Pair): boolean => definitionOf(key) !== undefined || isJavaClientKey(key)
