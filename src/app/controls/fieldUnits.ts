// Converts between a value and the number in its field. A field has one unit, which stands beside it and never changes.
//
// For example, the field of request.timeout.ms shows 30000 beside "ms", as a properties file has it. The field of a fault's
// length shows 30 beside "s". In both, the user can type "2 min", because a typed unit always wins. The parsers read a
// bare duration as ms, so a field in seconds adds its unit before it passes the text on.

import type { Measure } from '../../base/core/measure.ts'
import { toSignificant } from '../../base/core/text/number.ts'
import { matchWord } from '../../base/core/text/spelling.ts'
import type { Unit } from '../../base/core/text/typedNumber.ts'
import { INT_MAX } from '../../base/kafka/settings/numberLimits.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'

/** A field with `s` holds a duration, whose value is in ms like any other. */
export type FieldUnit = Unit | 's'

/** Kafka uses the largest int for a count without a limit, such as `retries`. */
const UNLIMITED = 'unlimited'
/** Enough for any duration to the microsecond, and few enough to hide the noise of a division. */
const SIGNIFICANT_DIGITS = 15

/** Matches `1.125`, which is 1125 to a German reader. The parser refuses it unless its unit is large. */
const AMBIGUOUS_DECIMAL = /^[1-9]\d{0,2}\.\d{3}$/
/** Matches a text that ends in a number, such as `20` or `<= 20`, but not `20 s`. */
const ENDS_WITHOUT_UNIT = /^[^a-z]*[\d.]$/i
/** Matches `linger.ms=5`, `linger.ms: 5` and `net.ipv4.tcp_syn_retries = 5`, and captures the key and the value. */
const SETTING_LINE = /^(?:net\.ipv4\.)?([\w.]+)\s*[=:]\s*(.*)$/
/** Matches `5 brokers` and `3 AZs`, and captures the number and the noun. */
const COUNT_AND_NOUN = /^(\d[\d,]*)\s*([a-z].*)$/i
/** Matches the suffix of a long in Java: `30_000L`. */
const LONG_SUFFIX = /(?<=\d)L$/i
/** Matches the digits and signs that an East Asian keyboard types, such as `８`. */
const FULL_WIDTH_CHARACTERS = /[\uff01-\uff5e]/g

export function unitOfInput({ bounds, isInSeconds }: Input): FieldUnit {
  return isInSeconds ? 's' : (bounds?.unit ?? '')
}

/** A longer name would leave too little room for the number in the column of a variant. */
const SHORT_NAMES: { readonly [unit in FieldUnit]?: string } = { seconds: 's', kilobytes: 'KiB' }

/** Returns the text that stands beside a field with this unit. */
export const nameBesideField = (unit: FieldUnit): string => SHORT_NAMES[unit] ?? unit

/** Returns the unit of a limit on a measure. It is ms only for a measure in which single milliseconds matter. */
export function unitOfLimit({ unit, isExact }: Measure): FieldUnit {
  if (unit !== 'ms') return ''
  return isExact ? 'ms' : 's'
}

/** Returns the text of a field for a value. Typing that text gives the same value again. */
export function formatInField(value: Value | undefined, unit: FieldUnit): string {
  if (typeof value !== 'number') return String(value ?? '')
  if (unit === 's') return String(toSignificant(value / 1000, SIGNIFICANT_DIGITS))
  if (unit === '' && value === INT_MAX) return UNLIMITED
  const digits = String(value)
  return AMBIGUOUS_DECIMAL.test(digits) ? `${digits}0` : digits
}

/**
 * Returns a typed text as the parsers read it: `20 s` for `20` in a field of seconds. People also paste a value from their
 * code, or a whole line from a file, if that starts with one of the field's own `keys`. A key can also follow a count, as in
 * `5 brokers`.
 */
export function readFieldText(typed: string, unit: FieldUnit, keys: readonly string[] = []): string {
  const text = typed.replace(FULL_WIDTH_CHARACTERS, (character) => character.normalize('NFKC')).trim()
  const value = withoutKey(text, keys).replace(LONG_SUFFIX, '')
  if (unit === '' && value.toLowerCase() === UNLIMITED) return String(INT_MAX)
  return unit === 's' && ENDS_WITHOUT_UNIT.test(value) ? `${value} s` : value
}

function withoutKey(text: string, keys: readonly string[]): string {
  const [, key = '', valueInLine] = SETTING_LINE.exec(text) ?? []
  if (matchWord(key, keys)) return valueInLine
  const [, count, noun = ''] = COUNT_AND_NOUN.exec(text) ?? []
  return matchWord(noun, keys) ? count : text
}

/** Returns a text that `readFieldText` has written, without the unit that stands beside the field anyway. */
export const withoutOwnUnit = (text: string, unit: FieldUnit): string =>
  unit === 's' ? text.replace(/^([^a-z]*) s$/i, '$1') : text
