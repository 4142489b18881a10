// Reads the text of one setting as librdkafka does. The library uses C's functions for numbers, which ignore anything
// after the digits. So `linger.ms=5s` is 5 ms, and `retries=010` is octal for 8.
//
// librdkafka  rd_kafka_anyconf_set_prop, which calls strtol with base 0 and strtod.
// Leaves out  the words of `debug`, `builtin.features` and `partitioner`. Floats that are `nan` or hexadecimal fractions.

import type { LibrdkafkaDefinition } from './definitions.ts'

/** The limits of C's `long`, which has 64 bits. */
const LONG_MAX = 0x7fff_ffff_ffff_ffffn
const LONG_MIN = -0x8000_0000_0000_0000n

/** Both match white space, a sign and a number, as in ` -0x1f` and `1.5e3`. The groups are the sign and the number. */
const LEADING_INTEGER = /^[ \t-\r]*([-+]?)(0x[\da-f]+|0[0-7]*|\d+)/i
const LEADING_FLOAT = /^[ \t-\r]*([-+]?)(0x[\da-f]+|(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?)/i

/** The words of auto.offset.reset that the library holds under another name. */
const SYNONYMS = new Map([
  ['earliest', 'smallest'],
  ['beginning', 'smallest'],
  ['latest', 'largest'],
  ['end', 'largest'],
])

/** Returns the value as the library holds it, or undefined if the library rejects the text. */
export function parseValue(definition: LibrdkafkaDefinition, text: string): string | undefined {
  const { type, min = 0, max = 0, words = [], default: defaultValue = '' } = definition
  // Such a setting, like a callback, can be set only through a function of the library.
  if (type === 'api') return undefined
  if (type === 'string') return text.trimStart() || defaultValue
  if (type === 'boolean') return parseBoolean(text)
  if (type === 'enum') return parseWord(text, words)

  const number = numberOf(definition, text)
  const isInRange = number !== undefined && number >= min && number <= max
  return isInRange ? String(number) : undefined
}

function parseBoolean(text: string): string | undefined {
  const word = text.toLowerCase()
  if (['true', 't', '1'].includes(word)) return 'true'
  if (['false', 'f', '0'].includes(word)) return 'false'
  return undefined
}

function parseWord(text: string, allowedWords: readonly string[]): string | undefined {
  const givenWord = text.toLowerCase().trimStart()
  const word = allowedWords.find((allowed) => allowed.toLowerCase() === givenWord)
  if (word === undefined) return undefined
  return SYNONYMS.get(word) ?? word
}

/** Returns the number that the library reads before it checks the range, or undefined if there is none. */
export function numberOf({ name, type }: LibrdkafkaDefinition, text: string): number | undefined {
  if (name === 'request.required.acks' && /^all$/i.test(text)) return -1
  if (type === 'integer') return leadingInteger(text)
  if (type === 'float') return leadingFloat(text)
  return undefined
}

/**
 * Returns the integer that a text starts with, or undefined. A leading `0` is octal, and `0x` hexadecimal. The number
 * stops at the limits of a `long`, and then keeps its lowest 32 bits.
 */
export function leadingInteger(text: string): number | undefined {
  const match = LEADING_INTEGER.exec(text)
  if (!match) return undefined
  const [, sign, digits] = match
  // JavaScript writes C's `010` as `0o10`.
  const magnitude = BigInt(digits.replace(/^0(?=\d)/, '0o'))
  let long = sign === '-' ? -magnitude : magnitude
  if (long > LONG_MAX) long = LONG_MAX
  if (long < LONG_MIN) long = LONG_MIN
  return Number(BigInt.asIntN(32, long))
}

function leadingFloat(text: string): number | undefined {
  const match = LEADING_FLOAT.exec(text)
  if (!match) return undefined
  const [, sign, digits] = match
  return sign === '-' ? -Number(digits) : Number(digits)
}

/** Returns what a setting takes, for use in a sentence: `a number from 1 to 900000`. */
export function describeAllowed({ type, min, max, words }: LibrdkafkaDefinition): string {
  if (type === 'api') return 'a function of the library, not a text'
  if (type === 'boolean') return 'true or false'
  if (words) return `one of ${words.join(', ')}`
  return `a number from ${min} to ${max}`
}
