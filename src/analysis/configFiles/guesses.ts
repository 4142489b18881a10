// Decides whether keys are worth checking when nothing proves that they reach Kafka (see conventions.ts).
//
// An application's own file can have `kafka.producer.retries`, which is probably for Kafka, next to `redis.retries`,
// which is not. The key is `retries` in both, so the words around it must decide.

import { hasComponent } from '../../base/kafka/verdicts/definitions.ts'
import { rejectionsOf } from '../../base/kafka/verdicts/verdict.ts'
import { newestVersion } from '../../base/kafka/versions.ts'
import { guessComponent } from './components.ts'
import type { ReadOptions } from './context.ts'
import { hasExactKey, isAnySetting, isPartitionCount } from './keys.ts'
import type { AddNote, Pair, Source } from './pair.ts'
import { productIn, wordsOf } from './products.ts'
import { isCommonName } from './settings.ts'

/**
 * Returns the pairs that may be meant for Kafka, or none. One of these signs is enough: a key that only Kafka has, the
 * word Kafka around several keys or next to the word producer or consumer, or a value that Kafka rejects.
 * `kafka.retries` alone is not enough, and gets a note.
 */
export function selectPlausiblePairs<Item extends Pair>(pairs: readonly Item[], { options, note }: Source): Item[] {
  // A pair is dropped at once if the nearest product that the words around it name is another one, such as Redis.
  const candidates = pairs.filter((pair) => productIn(listWordsAround(pair)) !== 'other')
  // No sign is needed if the user has chosen the component, or if a container or a resource is known to run one.
  const isInDeployedComponent = candidates.some(({ deployment }) => typeof deployment?.runs === 'object')
  if (options.component || isInDeployedComponent) return candidates

  const keys = candidates.map(({ key }) => key).filter((key) => key !== '' && !isPartitionCount(key))
  const hasKeyOnlyKafkaHas = keys.some((key) => isAnySetting(key) && !isCommonName(key))
  if (hasKeyOnlyKafkaHas) return candidates

  const words = [...wordsOf(options.name ?? ''), ...candidates.flatMap(listWordsAround)]
  const namesKafka = productIn(words) === 'kafka'
  const namesClient = words.some((word) => /producer|consumer/i.test(word))
  const hasSeveralKeys = new Set(keys).size > 1
  if (namesKafka && (hasSeveralKeys || namesClient)) return candidates

  // On its own, `retries` is only an English word, and its value proves nothing.
  const isTelling = ({ key }: Pair): boolean => namesKafka || namesClient || key.includes('.')
  if (hasRejectedValue(candidates.filter(hasExactKey).filter(isTelling), options)) return candidates

  noteCommonNames(candidates, note)
  return []
}

/** Returns the words of the enclosing blocks and of the key's prefix: `app` and `kafka` for `APP_KAFKA_RETRIES`. */
function listWordsAround({ key, written, within = [] }: Pair): string[] {
  const wordCountOfKey = key.split('.').length
  const wordsOfPrefix = wordsOf(written).slice(0, -wordCountOfKey)
  return [...wordsOf(within.join(' ')), ...wordsOfPrefix]
}

/** Returns whether Kafka would refuse to start with one of these values. */
function hasRejectedValue(pairs: readonly Pair[], { kafka = newestVersion, name }: ReadOptions): boolean {
  const given: { [key: string]: string } = {}
  for (const { key, value } of pairs) {
    if (value !== undefined) given[key] = value
  }
  const config = { component: guessComponent(pairs, name).value, kafka, given }
  if (!hasComponent(config)) return false
  return rejectionsOf(config).some(({ involved }) => involved.some((key) => key in given))
}

/** Tells the user how to have a key such as `retries` checked anyway. */
function noteCommonNames(pairs: readonly Pair[], note: AddNote): void {
  for (const { key, line } of pairs) {
    if (!isCommonName(key)) continue
    const component = guessComponent(pairs).value
    const says = `${key} is not checked, because other software has this name too. If it reaches Kafka, choose its component, as with --component ${component}.`
    note(line, says, 'generic', 'generic key')
  }
}
