// Lists the fixes that may remove something that Kafka rejects. Those closest to the intent of the file come first.
//
// A candidate is a list of changes, and a change without a value removes its key. For auto.offset.reset=smallest, the
// first candidate sets `earliest`, and the last one removes the setting, so that its default applies. Candidates are only
// guesses here. The caller, repair.ts, tests which of them Kafka accepts.

import { matchWord, similarWord } from '../../base/core/text/spelling.ts'
import { ASSIGNOR_KEY, assignorClassOf } from '../../base/kafka/settings/settings.ts'
import { releasesOf } from '../../base/kafka/verdicts/definitions.ts'
import { itemsOf } from '../../base/kafka/verdicts/judgment.ts'
import type { Rejection } from '../../base/kafka/verdicts/types.ts'
import { numberIn } from '../../base/kafka/verdicts/verdict.ts'
import type { Configuration, SettingChange } from './check.ts'
import { definitionIn } from './definition.ts'
import { isSetByFile } from './frameworkDefaults.ts'
import { convertValueForKey, suggestedKey } from './suggestedKey.ts'
import { changeTo } from './trial.ts'
import { intendedValue, unitFixesOf } from './units.ts'

type Candidate = readonly SettingChange[]

const REQUEST = 'request.timeout.ms'
const DELIVERY = 'delivery.timeout.ms'
const SESSION = 'session.timeout.ms'
const HEARTBEAT = 'heartbeat.interval.ms'
const LINGER = 'linger.ms'
const IN_FLIGHT = 'max.in.flight.requests.per.connection'

// The `shape` of a rejection is its kind. Our recordings of Kafka have these names for conflicts between settings.
const DELIVERY_TOO_SHORT = 'X2'
const CONSUMER_REQUEST_TOO_SHORT = 'X3'
const HEARTBEAT_TOO_LONG = 'X4'
const API_TIMEOUT_TOO_SHORT = 'X5'
const IDEMPOTENCE_CONFLICT = 'X6'

/** A fixed request timeout is this much longer than the waits that it must outlast. */
const REQUEST_MARGIN_MS = 5000
/** Kafka's documentation recommends a heartbeat interval of at most a third of the session timeout. */
const HEARTBEATS_PER_SESSION = 3
/** A delivery timeout was chosen to fail fast if it is at least 1 s, and below this share of the least one allowed. */
const FAIL_FAST_SHARE = 0.9
const MIN_FAIL_FAST_MS = 1000
/** A shorter word is not taken for a typo. */
const MIN_TYPO_LENGTH = 4

const MAXIMUM_BY_TYPE: { readonly [type: string]: string } = {
  short: '32767',
  int: '2147483647',
  long: '9223372036854775807',
}
/** Matches the settings for which a user may want no limit. */
const KEY_OF_LIMIT = /timeout|max|retries|retention/
/** Matches `infinite`, `max` or `Integer.MAX_VALUE`. */
const WORD_FOR_NO_LIMIT = /^\W*(infinite|max|(integer|long)\.max_value)\W*$/i

/** For each of Kafka's words, the words that other clients and formats have for it. */
const SYNONYMS: { readonly [kafkaWord: string]: readonly string[] } = {
  true: ['yes', 'y', 'on', '1', 'enabled'],
  false: ['no', 'n', 'off', '0', 'disabled'],
  earliest: ['smallest', 'beginning'],
  latest: ['largest', 'end'],
  smallest: ['earliest', 'beginning'],
  largest: ['latest', 'end'],
  none: ['error', 'uncompressed'],
  uncompressed: ['none'],
}

/** Each of these can end a conflict with idempotence. */
const IDEMPOTENCE_CHANGES: readonly SettingChange[] = [
  changeTo('acks', 'all'),
  { key: 'retries' },
  changeTo(IN_FLIGHT, 5),
  changeTo(IN_FLIGHT, 1),
  changeTo('enable.idempotence', 'true'),
]

/** From Kafka 3.6, each of the 2 new limits falls back on the old one (LogConfig.getMessageTimestampBeforeMaxMs). */
const SUCCESSORS = new Map([
  ['message.timestamp.difference.max.ms', ['message.timestamp.before.max.ms', 'message.timestamp.after.max.ms']],
])

/** Returns the candidates for a rejection, the best first. The last one removes all of its settings from the file. */
export function repairCandidates(config: Configuration, rejection: Rejection): Candidate[] {
  // `involved` has all settings that take part in the rejection, including those that have their defaults.
  const keysInFile = rejection.involved.filter((key) => isSetByFile(config, key))
  const removals = keysInFile.map((key) => ({ key }))
  if (rejection.shape === 'name-unknown') {
    const renames = keysInFile.map((key) => findRename(config, key)).filter((rename) => rename !== undefined)
    return [...renames, removals]
  }
  // Some settings do not fit the chosen group.protocol. The author probably wants that protocol, so they go first.
  if (rejection.shape === 'group-protocol') {
    const removalsThatKeepProtocol = removals.filter(({ key }) => key !== 'group.protocol')
    return [removalsThatKeepProtocol, removals]
  }

  // One of the rejected timeouts may have been meant in seconds, as in delivery.timeout.ms=60. Those fixes come first.
  const rejectedSettings = Object.fromEntries(keysInFile.map((key) => [key, config.given[key]]))
  const unitFixes = unitFixesOf({ ...config, given: rejectedSettings })
  const singleChanges = [...listSingleChanges(config, rejection), ...removals]
  return [...unitFixes, ...singleChanges.map((change) => [change]), removals]
}

/** Returns the changes that move the value of an unknown key to the settings that were meant, if that is possible. */
function findRename(config: Configuration, key: string): Candidate | undefined {
  const removal = { key }
  const successors = SUCCESSORS.get(key)
  if (successors) {
    const value = config.given[key]
    if (!value) return undefined
    const unsetSuccessors = successors.filter((successor) => !(successor in config.given))
    return [removal, ...unsetSuccessors.map((successor) => changeTo(successor, value))]
  }

  const intendedKey = suggestedKey(config, key)
  if (!intendedKey || intendedKey in config.given) return undefined
  const value = convertValueForKey(config, key, intendedKey)
  return value ? [removal, changeTo(intendedKey, value)] : undefined
}

/** Returns alternatives, of which each one alone may remove the rejection. */
function listSingleChanges(config: Configuration, { shape, involved }: Rejection): readonly SettingChange[] {
  switch (shape) {
    case DELIVERY_TOO_SHORT:
      return listDeliveryChanges(config)
    case CONSUMER_REQUEST_TOO_SHORT: {
      const longestWaitMs = Math.max(numberIn(config, SESSION), numberIn(config, 'fetch.max.wait.ms'))
      return [changeTo(REQUEST, longestWaitMs + REQUEST_MARGIN_MS)]
    }
    case HEARTBEAT_TOO_LONG:
      return listHeartbeatChanges(config)
    case API_TIMEOUT_TOO_SHORT:
      return [changeTo(REQUEST, numberIn(config, 'default.api.timeout.ms'))]
    case IDEMPOTENCE_CONFLICT:
      return IDEMPOTENCE_CHANGES.filter(({ key }) => key in config.given)
    case 'class-not-found':
      return listAssignorChanges(config)
    case 'ordering':
      // One setting must be below another one. A value at that bound is valid but leaves no margin. So the better fix
      // is the default, which the caller offers by removing the setting.
      return []
    default:
      return involved.length > 0 ? guessIntendedValues(config, involved[0]) : []
  }
}

/** Kafka requires delivery.timeout.ms to be at least linger.ms + request.timeout.ms. */
function listDeliveryChanges(config: Configuration): SettingChange[] {
  // The default of linger.ms has grown in Kafka 4.0. With the newest one, the fix still holds after an upgrade.
  const inNewestRelease = { ...config, kafka: releasesOf('producer').at(-1) ?? config.kafka }
  const leastDeliveryMs = numberIn(inNewestRelease, LINGER) + numberIn(config, REQUEST)
  const raiseDelivery = changeTo(DELIVERY, leastDeliveryMs)

  // A file that only sets a much shorter delivery timeout wants to fail fast, so its request timeout is lowered.
  const deliveryMs = numberIn(config, DELIVERY)
  const failsFast = deliveryMs >= MIN_FAIL_FAST_MS && deliveryMs < FAIL_FAST_SHARE * leastDeliveryMs
  if (!failsFast || REQUEST in config.given) return [raiseDelivery]
  return [changeTo(REQUEST, Math.floor(deliveryMs / 2)), raiseDelivery]
}

function listHeartbeatChanges(config: Configuration): SettingChange[] {
  const shorterHeartbeatMs = Math.floor(numberIn(config, SESSION) / HEARTBEATS_PER_SESSION)
  if (shorterHeartbeatMs < 1) return []
  const longerSessionMs = HEARTBEATS_PER_SESSION * numberIn(config, HEARTBEAT)
  return [changeTo(HEARTBEAT, shorterHeartbeatMs), changeTo(SESSION, longerSessionMs)]
}

/** Returns the change that gives each assignor the full name of its class. */
function listAssignorChanges(config: Configuration): SettingChange[] {
  const assignors = itemsOf(config.given[ASSIGNOR_KEY])
  // The reader has replaced the name of a custom class by `…`, so a list with one cannot be written again.
  if (assignors.includes('…')) return []
  return [changeTo(ASSIGNOR_KEY, assignors.map(assignorClassOf).join())]
}

/** Returns the values that an invalid one probably means. A minimum is valid but rarely works, so it is not offered. */
function guessIntendedValues(config: Configuration, key: string): SettingChange[] {
  const text = config.given[key] ?? ''
  const { type = '', max, words = listUsualWords(key) } = definitionIn(config, key) ?? {}
  const values: (string | number)[] = []

  // For example, `30s` becomes `30000`.
  const valueInKafkaFormat = intendedValue(key, text)
  if (valueInKafkaFormat !== undefined) values.push(valueInKafkaFormat)

  // A list keeps all its items.
  const items = type === 'list' ? text.split(',') : [text]
  const intendedWords = items.map((item) => findIntendedWord(item, words))
  if (!intendedWords.includes(undefined)) values.push(intendedWords.join())

  const maximum = max ?? MAXIMUM_BY_TYPE[type]
  const meansNoLimit = Number(text) >= Number(maximum) || WORD_FOR_NO_LIMIT.test(text)
  if (maximum !== undefined && meansNoLimit && KEY_OF_LIMIT.test(key)) values.push(maximum)

  if (key.endsWith('acks')) values.push('all', '-1')
  return values.map((value) => changeTo(key, value))
}

/** Returns the words to try for a setting whose definition lists none. */
function listUsualWords(key: string): readonly string[] {
  if (key === 'auto.offset.reset') return ['earliest', 'latest', 'none']
  if (key === 'compression.type') return ['none', 'gzip', 'snappy', 'lz4', 'zstd']
  return ['true', 'false']
}

/** Returns the allowed word that a text means: the same word, a synonym, or the one that it is a typo of. */
function findIntendedWord(text: string, allowedWords: readonly string[]): string | undefined {
  const firstWord = /[\w-]+/.exec(text)?.[0].toLowerCase() ?? ''
  const sameWord = matchWord(firstWord, allowedWords)
  if (sameWord !== undefined) return sameWord
  const synonym = allowedWords.find((word) => SYNONYMS[word]?.includes(firstWord))
  if (synonym !== undefined) return synonym
  return firstWord.length >= MIN_TYPO_LENGTH ? similarWord(firstWord, allowedWords) : undefined
}
