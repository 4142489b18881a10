// Recognizes a Kafka setting under any spelling, and tells from the names around it whether it is meant for Kafka.
//
// Each name is split into words, so `lingerMs`, `LINGER_MS_CONFIG` and `linger-ms` are all linger.ms. Other software has
// some of these names too: `sessionTimeoutMs` is Kafka's below `kafka:`, not Kafka's below `zookeeper:`, and uncertain
// if nothing around it names a product.

import { keysOf } from '../../base/kafka/verdicts/definitions.ts'
import { intendedKey, isKafkaKey, isPrivateKey, squash } from './keys.ts'
import { productIn, wordsOf } from './products.ts'

/** `name` is the key as far as the file spells it, which can be without `.ms`. */
type KnownName = { readonly key: string; readonly name: string }

export type RecognizedName = KnownName & {
  /** The words before the setting, such as `sink` for SINK_RETRIES. */
  readonly prefix: string
  /** False if nothing in or around the name shows that it is Kafka's. */
  readonly isCertain: boolean
}

/** The name of a setting is looked for in this many words at the end of a name. */
const MAX_WORDS = 9

const COMPONENTS = ['producer', 'consumer', 'admin', 'broker', 'topic'] as const
/** The settings of librdkafka, Connect and MirrorMaker that are looked for too. */
const OTHER_KEYS = `message.timeout.ms socket.timeout.ms queue.buffering.max.ms request.required.acks message.send.max.retries
  fetch.wait.max.ms rebalance.timeout.ms worker.sync.timeout.ms worker.unsync.backoff.ms offset.flush.timeout.ms
  offset.flush.interval.ms task.shutdown.graceful.timeout.ms scheduled.rebalance.max.delay.ms replication.factor
  offset.storage.replication.factor config.storage.replication.factor status.storage.replication.factor
  checkpoints.topic.replication.factor heartbeats.topic.replication.factor offset-syncs.topic.replication.factor`
/** Matches the settings that are not looked for, such as `zookeeper.connect` and `controller.quorum.voters`. */
const EXCLUDED_KEY = /^(timeout\.ms|zookeeper\..*|bootstrap\.controllers)$|voters$/
/** Matches a key that is still clear without its unit, such as `session.timeout.ms`, and captures the rest. */
const KEY_WITH_UNIT = /^(.+\..+|linger)\.ms$/

/** Matches the settings with words that other software does not use, such as `max.poll.records`. */
const ONLY_KAFKA = /linger\.ms|max\.poll|insync|\.isr|idempotence|unclean|in\.flight|quorum|offset|auto\.commit|^acks/
/** Matches a word for a part of Kafka, such as `producer` or `topics`. */
const KAFKA_PART = /^(producer|consumer|broker|topic|stream)s?$|^(connect|mirror)$/
/** Matches `KAFKA_PRODUCER_RETRIES` or `APP_KAFKA_CLIENT_RETRIES`. */
const KAFKA_RETRIES_VARIABLE = /^(\w+_)?KAFKA_(CLIENT|PRODUCER)_RETRIES$/
/** Matches a name with the form of Kafka's timers, such as `sesion.timeout.ms`. */
const TIMER_NAME = /^[a-z]+(\.[a-z]+){1,5}\.ms$/

/** The settings by their words without separators, such as `lingerms` and `linger`. */
const knownNamesByWords = indexKnownNames()

/**
 * Returns the setting that a name stands for. Returns undefined if there is none, or if it is another product's.
 * `mapNames` are the names of the maps around it. `textsBefore` has all the text before it that may name its owner.
 */
export function recognizeSettingName(
  written: string,
  mapNames: readonly string[],
  textsBefore: readonly string[],
): RecognizedName | undefined {
  const words = wordsOf([...mapNames, written.replace(/_CONFIG$/, '')].join(' '))
  // The longest ending that is a setting wins.
  for (let length = Math.min(words.length, MAX_WORDS); length > 0; length--) {
    const setting = knownNamesByWords.get(words.slice(-length).join(''))
    if (!setting) continue
    const contextWords = wordsOf([...textsBefore, written].join(' '))
    // `productIn` looks at the last product that the words name, so `kafka.zookeeper` is another product's.
    if (productIn(contextWords) === 'other') return undefined
    const prefix = words.slice(0, -length).join(' ')
    return { ...setting, prefix, isCertain: isCertainlyForKafka(setting, written, contextWords) }
  }
  if (isMisspelledTimer(written, textsBefore)) return { key: written, name: written, prefix: '', isCertain: true }
  return undefined
}

/** Returns whether the name itself, or the words around it, show that the setting is Kafka's. */
function isCertainlyForKafka({ key, name }: KnownName, written: string, contextWords: readonly string[]): boolean {
  // A health check or a script that waits for Kafka has retries too.
  if (key === 'retries') return KAFKA_RETRIES_VARIABLE.test(written)
  if (written === key || ONLY_KAFKA.test(name)) return true
  return productIn(contextWords) === 'kafka' || contextWords.some((word) => KAFKA_PART.test(word))
}

/** Returns whether a name near the word Kafka differs from one of its timers by a typo. Such a name holds no secret. */
function isMisspelledTimer(written: string, textsBefore: readonly string[]): boolean {
  if (!TIMER_NAME.test(written)) return false
  if (productIn(wordsOf(textsBefore.join(' '))) !== 'kafka') return false
  return !isKafkaKey(written) && intendedKey(written) !== undefined
}

function indexKnownNames(): Map<string, KnownName> {
  const keys = [...COMPONENTS.flatMap((component) => keysOf(component)), ...OTHER_KEYS.split(/\s+/)]
  const namesByWords = new Map<string, KnownName>()
  for (const key of keys) {
    if (isPrivateKey(key) || EXCLUDED_KEY.test(key)) continue
    const withoutUnit = key.replace(KEY_WITH_UNIT, '$1')
    namesByWords.set(squash(withoutUnit), { key, name: withoutUnit })
    namesByWords.set(squash(key), { key, name: key })
  }
  return namesByWords
}
