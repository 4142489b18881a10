// Describes what is wrong with a configuration in one version of librdkafka, and lists the changes that may help.
//
// A problem is something that the library rejects, misreads or warns about. For example, it rejects
// enable.idempotence=yes, and the candidate for a fix is enable.idempotence=true. A candidate is a list of changes, and
// a change without a value removes its key. Candidates are only guesses here. They are tested later, in fixes.ts.

import { intendedLibrdkafkaKey, isJavaClientKey } from '../../../analysis/configFiles/keys.ts'
import { code, type RichText } from '../../../base/core/text/richText.ts'
import { similarWord } from '../../../base/core/text/spelling.ts'
import { definitionOf, type LibrdkafkaDefinition, mainNameOf } from '../../../base/kafka/librdkafka/definitions.ts'
import type {
  LibrdkafkaConfig,
  LibrdkafkaRejection,
  LibrdkafkaVerdict,
  LibrdkafkaWarning,
} from '../../../base/kafka/librdkafka/types.ts'
import { numberOf } from '../../../base/kafka/librdkafka/values.ts'
import type { CheckTexts, FindingSeverity, SettingChange } from '../check.ts'
import { intendedValue } from '../units.ts'
import { texts } from './texts.ts'

export type LibrdkafkaProblem = {
  readonly texts: CheckTexts
  readonly severity: FindingSeverity
  /** The main names of the settings, and not their aliases. The one to change comes first. */
  readonly keys: readonly string[]
  readonly sentence: RichText
  /** The fixes to try, the best first. */
  readonly candidates: readonly (readonly SettingChange[])[]
  /** The rejection that it reports. */
  readonly rejection?: LibrdkafkaRejection
}

/** Words that librdkafka rejects, with its own word for each. An entry that starts with a key is only for that setting. */
const SYNONYMS = new Map([
  ['yes', 'true'],
  ['on', 'true'],
  ['no', 'false'],
  ['off', 'false'],
  ['auto.offset.reset none', 'error'],
  ['request.required.acks none', '0'],
  ['request.required.acks leader', '1'],
])

const INTEGER = /^-?\d+$/
/** Matches each class of Java in lowercase, such as `org.apache.kafka.clients.consumer.rangeassignor`, and captures `range`. */
const ASSIGNOR_CLASS = /[\w.]*?(\w+)assignor/g

/** Returns the value that the file gives a setting under any of its names. It is undefined if it is not set, or not known. */
export function findGivenText({ given }: LibrdkafkaConfig, mainName: string): string | undefined {
  return given.findLast(([name]) => mainNameOf(name) === mainName)?.[1]
}

/**
 * Returns the problem for something that keeps the client from starting. The rejection `says` why in a sentence. If two
 * settings conflict, its `remedy` is a change that resolves that.
 */
export function rejectionProblem(rejection: LibrdkafkaRejection, config: LibrdkafkaConfig): LibrdkafkaProblem {
  const { reason, keys, says, remedy } = rejection
  if (reason === 'unknown') return describeUnknownKey(rejection, config)

  const [key] = keys
  const problem = { severity: 'broken', keys, sentence: [`The client does not start. ${says}`], rejection } as const
  // A wrapper is a library around librdkafka, which refuses some keys itself.
  if (reason === 'wrapper') return { ...problem, texts: texts.wrapper, candidates: [[{ key }]] }
  if (remedy) {
    const conflictTexts = keys.includes('enable.idempotence') ? texts.idempotence : texts.conflict
    return { ...problem, texts: conflictTexts, candidates: [[remedy]] }
  }

  // Otherwise the value itself is invalid.
  const text = findGivenText(config, key) ?? ''
  const candidates: SettingChange[][] = guessIntendedValues(key, text).map((value) => [{ key, value }])
  // The value may come from a Java client, which accepts 0 or -1 for some settings. librdkafka's default is then right,
  // so the last candidate removes the key.
  if (text === '' || INTEGER.test(text)) candidates.push([{ key }])
  return { ...problem, texts: texts.value, candidates }
}

function describeUnknownKey(rejection: LibrdkafkaRejection, config: LibrdkafkaConfig): LibrdkafkaProblem {
  const [key] = rejection.keys
  // A name that another version has is no typo.
  const intendedKey = definitionOf(key) ? undefined : intendedLibrdkafkaKey(key)
  const hint = writeHint(key, intendedKey)
  return {
    texts: { ...texts.unknown, title: `librdkafka rejects ${key}` },
    severity: 'broken',
    keys: [key],
    sentence: ['The client does not start, because librdkafka has no setting ', code(key), '.', ...hint],
    candidates: listFixesForUnknownKey(key, intendedKey, config),
    rejection,
  }
}

function writeHint(unknownKey: string, intendedKey: string | undefined): RichText {
  if (intendedKey) return [' Did you mean ', code(intendedKey), '?']
  if (unknownKey === 'max.poll.records') return [' In later versions, only a share consumer uses it.']
  if (isJavaClientKey(unknownKey) && !definitionOf(unknownKey)) return [' It is a setting of the Java clients.']
  return []
}

/** Returns the fix that renames a key to the intended one. If that is not possible, the fix removes the key. */
function listFixesForUnknownKey(
  key: string,
  intendedKey: string | undefined,
  config: LibrdkafkaConfig,
): SettingChange[][] {
  const removal = { key }
  // Only a share consumer uses max.poll.records, so that name would not help.
  if (!intendedKey || intendedKey === 'max.poll.records') return [[removal]]
  const isAlreadySet = config.given.some(([name]) => mainNameOf(name) === mainNameOf(intendedKey))
  if (isAlreadySet) return [[removal]]

  const text = findGivenText(config, key)
  // A value that is not known, such as a password, cannot be written under the new name.
  if (text === undefined) return []
  return [[removal, { key: intendedKey, value: intendedValue(intendedKey, text) ?? text }]]
}

/** Returns the values that an invalid text may mean, the most likely first. */
function guessIntendedValues(key: string, text: string): string[] {
  const definition = definitionOf(key)
  if (!definition) return []
  const word = text.trim().toLowerCase()
  if (key === 'partition.assignment.strategy') {
    return [word.replace(ASSIGNOR_CLASS, '$1').replace('cooperativesticky', 'cooperative-sticky')]
  }

  const wordsOfType = definition.type === 'boolean' ? ['true', 'false'] : []
  const guesses = [
    SYNONYMS.get(word),
    SYNONYMS.get(`${key} ${word}`),
    intendedValue(key, text),
    similarWord(word, definition.words ?? wordsOfType),
    findNearestAllowedNumber(definition, text),
  ]
  return guesses.filter((value) => value !== undefined)
}

/** Moves a positive number into the range of its setting. Returns undefined for any other text. */
function findNearestAllowedNumber(definition: LibrdkafkaDefinition, text: string): string | undefined {
  const { min = 0, max = 0 } = definition
  // `numberOf` reads a text as the library does, but the digits can be a number beyond 32 bits.
  const number = INTEGER.test(text.trim()) ? Number(text) : numberOf(definition, text)
  if (number === undefined || number <= 0) return undefined
  return String(Math.min(Math.max(number, min), max))
}

/** Returns a problem for each value that the library accepts as another number than a person reads: `90s`, `30_000`, `010`. */
export function findMisreadNumbers(
  { given, version }: LibrdkafkaConfig,
  { rejections }: LibrdkafkaVerdict,
): LibrdkafkaProblem[] {
  const problems: LibrdkafkaProblem[] = []
  for (const [name, text] of given) {
    const definition = definitionOf(name, version)
    if (!definition || text === undefined || text.toLowerCase() === 'all') continue
    const usedNumber = numberOf(definition, text)
    if (usedNumber === undefined) continue

    const key = definition.name
    // This is how a person reads the text. For example, `010` means 10, and `90s` means 90000 in a setting in ms.
    const intendedText = Number.isNaN(Number(text)) ? intendedValue(name, text) : String(Number(text))
    const isReadAsIntended = Math.abs(Number(intendedText) - usedNumber) < 1
    const isRejected = rejections.some(({ reason, keys }) => reason === 'value' && keys[0] === key)
    if (isReadAsIntended || isRejected) continue

    const unit = key.endsWith('.ms') ? ' ms' : ''
    problems.push({
      texts: texts.number,
      severity: 'risky',
      keys: [key],
      sentence: ['librdkafka reads ', code(`${name}=${text}`), ` as ${usedNumber}${unit}, without a warning.`],
      candidates: intendedText ? [[{ key, value: intendedText }]] : [],
    })
  }
  return problems
}

/** Returns the problem for a warning. It has no fix, because an application can share one configuration between its clients. */
export function warningProblem({ kind, keys, says }: LibrdkafkaWarning): LibrdkafkaProblem {
  const isOldAutoCommit = kind === 'deprecated' && keys[0] === 'auto.commit.enable'
  const advice = isOldAutoCommit ? ' A consumer in a group uses enable.auto.commit instead.' : ''
  const sentence = [`librdkafka logs a warning. ${says}${advice}`]
  return { texts: texts.warning, severity: 'notable', keys, sentence, candidates: [] }
}
