// Reads numbers as people type them in forms, files and arguments: `30,000`, `30 000`, `0.5 s`, `2 min`, `16 KiB`.
//
// A text can have several meanings. `1.500` is 1.5 in English and 1500 in German, and `1 MB` can be 1,000,000 or 1,048,576
// bytes. So the parser lists all meanings, and accepts the text only if they agree. Otherwise it tells the user how to
// write each of them.

import type { Problem } from '../problem.ts'
import { toSignificant } from './number.ts'

/** What a number measures. A count has no unit. */
export type Unit = BaseUnit | LargerUnit
type BaseUnit = 'ms' | 'bytes' | '/s' | ''
type LargerUnit = 'seconds' | 'minutes' | 'hours' | 'kilobytes'

/** A few settings count in a larger unit. For one in seconds, `5 min` is read as 300,000 ms, and then divided by 1000. */
const largerUnits: { readonly [unit in Unit]?: { readonly base: BaseUnit; readonly size: number } } = {
  seconds: { base: 'ms', size: 1000 },
  minutes: { base: 'ms', size: 60_000 },
  hours: { base: 'ms', size: 3_600_000 },
  kilobytes: { base: 'bytes', size: 1024 },
}

/** The unit of a setting, by the last word of its key. */
const unitsByLastWord = new Map<string, Unit>([
  ['ms', 'ms'],
  ['seconds', 'seconds'],
  ['minutes', 'minutes'],
  ['hours', 'hours'],
  ['bytes', 'bytes'],
  ['size', 'bytes'],
  ['memory', 'bytes'],
  ['kbytes', 'kilobytes'],
])

export type Quantity = {
  /** It starts a sentence about the value. */
  readonly name: string
  readonly unit: Unit
  /** It is in ms, and can also be typed as a rate: `40/s` for 25 ms. */
  readonly isInterval?: true
  /** It need not be a whole number. */
  readonly allowsFraction?: true
}

/** The maximum length of a typed value. */
export const MAX_TYPED_LENGTH = 64

/** A rate becomes the nearest whole interval, unless that differs by more than this fraction. */
const MAX_RATE_ERROR = 0.05

/** The names that can follow a number of each unit, and what they multiply it by. */
const factors: { readonly [unit in BaseUnit]: readonly (readonly [name: RegExp, factor: number])[] } = {
  ms: [
    [/^(us|micros|microseconds?)$/, 0.001],
    [/^(ms|msecs?|millis|milliseconds?)$/, 1],
    [/^(s|secs?|seconds?)$/, 1000],
    [/^(m|mins?|minutes?)$/, 60_000],
    [/^(h|hrs?|hours?)$/, 3_600_000],
    [/^(d|days?)$/, 86_400_000],
  ],
  bytes: [
    [/^(b|bytes?)$/, 1],
    [/^kib?$/, 1024],
    [/^mib?$/, 1_048_576],
    [/^gib?$/, 1_073_741_824],
  ],
  '/s': [
    [/^k$/, 1000],
    [/^million$/, 1_000_000],
  ],
  '': [],
}

const hints = {
  ms: 'Use a whole number of milliseconds, or a number with ms, s, min or h.',
  interval: 'Use a whole number of milliseconds, a number with ms, s, min or h, or a rate such as 40/s.',
  seconds: 'Use a whole number of seconds, or a number with s, min or h.',
  minutes: 'Use a whole number of minutes, or a number with min, h or d.',
  hours: 'Use a whole number of hours, or a number with h or d.',
  bytes: 'Use a whole number of bytes, or a number with KiB or MiB.',
  kilobytes: 'Use a whole number of kilobytes, or a number with KiB or MiB.',
  '/s': 'Use a number per second, such as 5000/s, or per minute, such as 30/min.',
  '': 'Use a whole number.',
}

/** One way to understand a text, and how to write it unambiguously. */
type Meaning = { readonly value: number; readonly text: string }

/** Why a text is not accepted. `what` follows the name of the quantity. Without a `hint`, that of the unit is used. */
type Refusal = { readonly what: string; readonly hint?: string }

/** So many events in so many ms. */
type Rate = { readonly events: number; readonly ms: number }

/** Returns the unit of a Kafka setting, according to its name. */
export function unitOfSetting(key: string): Unit {
  const words = key.split('.')
  return words.length > 1 ? (unitsByLastWord.get(words[words.length - 1]) ?? '') : ''
}

/**
 * Parses a number in the quantity's unit, which is also the unit of a text without one. Returns a problem at `path` if the
 * text is no number, leaves a fraction that is not allowed, or has two meanings. The caller checks the range.
 */
export function parseTypedNumber(
  text: string,
  quantity: Quantity,
  path = '',
): { readonly value: number } | { readonly problem: Problem } {
  const result = readNumber(text, quantity)
  if (typeof result === 'number') return { value: result }
  return { problem: { path, what: `${quantity.name} ${result.what}.`, hint: result.hint ?? chooseHint(quantity) } }
}

function chooseHint({ unit, isInterval, allowsFraction }: Quantity): string {
  const hint = hints[isInterval ? 'interval' : unit]
  return allowsFraction ? hint.replace('whole ', '') : hint
}

/** Matches the `M` in `1M` and `2 M/s`. A small `m` could also stand for messages or minutes. */
const MILLIONS = /(?<=\d) ?M\b/

function readNumber(text: string, quantity: Quantity): number | Refusal {
  if (text.length > MAX_TYPED_LENGTH) return { what: 'has too many characters' }
  // The micro sign and the Greek letter mu look alike.
  let typed = text.trim().replace(/[µμ]s$/, 'us')
  if (quantity.unit === '/s') typed = typed.replace(MILLIONS, ' million')
  if (typed === '') return { what: 'is empty' }

  const mayBeRate = quantity.isInterval || quantity.unit === '/s'
  const rate = mayBeRate ? readRate(typed.toLowerCase()) : undefined
  if (rate && quantity.unit === '/s') return toSignificant((1000 * rate.events) / rate.ms)
  if (rate && rate.events > 0) return convertToInterval(rate, typed, quantity)
  return readSignedAmount(typed, quantity)
}

/** Matches `40/s`, `50k/s` or `600 records per minute`. The groups are the digits, the `k` or `million`, and the unit of time. */
const RATE = /^([^a-z/]+)(k|million)?\s*(?:(?:rec(?:ord)?|msg|message|call|event)s?)?\s*(?:\/|per\s)\s*([a-z]+)$/

/** Returns undefined if the text is no rate, or if its digits have two meanings. */
function readRate(text: string): Rate | undefined {
  const match = RATE.exec(text)
  if (!match) return undefined
  const [, digits, multiple = '', unitName] = match
  const decimals = listDecimals(digits.trim(), { isScaled: true })
  const ms = findFactor(unitName, 'ms')
  if (!ms || decimals.length !== 1) return undefined
  return { events: Number(decimals[0]) * (findFactor(multiple, '/s') ?? 1), ms }
}

/** Returns the ms between two events. For example, 30/s gives 33 ms, but 400/s is too far from both 2 ms and 3 ms. */
function convertToInterval(rate: Rate, typed: string, { allowsFraction }: Quantity): number | Refusal {
  const exactMs = rate.ms / rate.events
  const wholeMs = Math.round(exactMs)
  if (Math.abs(wholeMs - exactMs) <= MAX_RATE_ERROR * exactMs) return wholeMs
  if (allowsFraction) return toSignificant(exactMs)

  const nearestIntervals = [Math.ceil(exactMs), Math.floor(exactMs)].filter((ms) => ms > 0)
  const nearestRates = nearestIntervals.map((ms) => `${Math.round(1000 / ms)}/s`)
  return {
    what: `must be a whole number of milliseconds, which ${typed} does not give`,
    hint: `Use ${nearestRates.join(' or ')}.`,
  }
}

/** Returns the value of a text that is no rate, such as `-1` or `1 min 30 s`, or why it is refused. */
function readSignedAmount(typed: string, { unit, allowsFraction }: Quantity): number | Refusal {
  const sign = /^[-−]/.test(typed) ? '-' : ''
  const meanings = listMeaningsIn(typed.replace(/^[-−+]/, '').toLowerCase(), unit)
  if (meanings.length === 0) return { what: 'must be a number' }

  const allowed = meanings.filter(({ value }) => allowsFraction || Number.isInteger(value))
  if (allowed.length === 0) {
    if (largerUnits[unit]) return { what: `must be a whole number of ${unit}` }
    return { what: unit === 'ms' ? 'must be a whole number of milliseconds' : 'must be a whole number' }
  }

  const { value } = allowed[0]
  // A meaning that is not allowed still makes the text ambiguous. The user who types `1.500` for a count may have meant
  // 1.5, and must not silently get 1500.
  const isAmbiguous = meanings.some((meaning) => meaning.value !== value)
  if (isAmbiguous) {
    const joinWithOr = (list: readonly Meaning[]): string => list.map((meaning) => sign + meaning.text).join(' or ')
    return { what: `is ambiguous: "${typed}" can mean ${joinWithOr(meanings)}`, hint: `Write ${joinWithOr(allowed)}.` }
  }
  const magnitude = Number.isInteger(value) ? value : toSignificant(value)
  // Subtracting from 0 keeps `-0` from becoming a negative zero.
  return sign ? 0 - magnitude : magnitude
}

/** Returns what a text without a sign can mean, in this unit. A number without a name of a unit has that unit already. */
function listMeaningsIn(text: string, unit: Unit): readonly Meaning[] {
  const { base, size } = largerUnits[unit] ?? { base: unit as BaseUnit, size: 1 }
  const divisor = /[a-z]/.test(text) ? size : 1
  return listMeanings(text, base).map((meaning) => ({ ...meaning, value: meaning.value / divisor }))
}

/** Digits and the name of their unit, which can be empty. `1 min 30 s` has two terms. */
type Term = { readonly digits: string; readonly unitName: string }
const TERM = /([^a-z]+)([a-z]*)/gy

/** Returns what a text without a sign can mean. The list is empty if it is no number. */
function listMeanings(text: string, unit: BaseUnit): readonly Meaning[] {
  const terms = [...text.matchAll(TERM)].map(([, digits, unitName]): Term => ({ digits: digits.trim(), unitName }))
  if (terms.length === 0) return []
  if (terms.length === 1) return listMeaningsOfTerm(terms[0], unit)

  // A sum must have falling units, and each of its terms must have one meaning.
  let total = 0
  let previousFactor = Number.POSITIVE_INFINITY
  for (const { digits, unitName } of terms) {
    const factor = findFactor(unitName, unit)
    if (factor === undefined || factor >= previousFactor) return []
    const meanings = multiplyDigits(digits, unitName, factor)
    if (meanings.length !== 1) return []
    total += meanings[0].value
    previousFactor = factor
  }
  return [{ value: total, text }]
}

const DECIMAL_PREFIXES: { readonly [letter: string]: number } = { k: 1e3, m: 1e6, g: 1e9 }

/** Returns the meanings of a term that stands alone. Both its digits and its unit can have two. */
function listMeaningsOfTerm({ digits, unitName }: Term, unit: BaseUnit): readonly Meaning[] {
  const readAs = (name: string): readonly Meaning[] => {
    const factor = name === '' ? 1 : findFactor(name.toLowerCase(), unit)
    return factor === undefined ? [] : multiplyDigits(digits, name, factor)
  }
  // `5m` usually means minutes. But a form applies the text while it is typed, and `5m` is also the start of `5ms`. So
  // it gets both meanings, and is refused.
  if (unit === 'ms' && unitName === 'm') return [...readAs('min'), ...readAs('ms')]

  // `1 MB` can be decimal or binary, while `1 MiB` is always binary.
  const isAmbiguousSize = unit === 'bytes' && /^[kmg]b?$/.test(unitName)
  if (!isAmbiguousSize) return readAs(unitName)
  const prefix = unitName[0]
  const decimalSizes = multiplyDigits(digits, unitName, DECIMAL_PREFIXES[prefix])
  const binarySizes = readAs(`${prefix.toUpperCase()}iB`)
  return [...decimalSizes.map(({ value }) => ({ value, text: `${value} bytes` })), ...binarySizes]
}

function findFactor(unitName: string, unit: BaseUnit): number | undefined {
  const [, factor] = factors[unit].find(([pattern]) => pattern.test(unitName)) ?? []
  return factor
}

/** Returns each meaning of the digits, multiplied by the factor of their unit. */
function multiplyDigits(digits: string, unitName: string, factor: number): readonly Meaning[] {
  return listDecimals(digits, { isScaled: factor > 1 }).map((decimal) => {
    const [whole, fraction = ''] = decimal.split('.')
    // Dividing last keeps `1.1 s` exact.
    const value = (Number(whole + fraction) * factor) / Number(`1e${fraction.length}`)
    return { value, text: `${Number(decimal)} ${unitName}`.trim() }
  })
}

/**
 * Returns what digits with separators can mean, written with only a decimal point. The page's own notation always has one
 * meaning: `1,500 s` and `1.500 s`. `isScaled` says that the unit is large enough for a fraction to make sense.
 */
function listDecimals(digits: string, { isScaled }: { readonly isScaled: boolean }): readonly string[] {
  const withoutSeparators = digits.replace(/\D/g, '')
  const withCommaAsPoint = digits.replace(',', '.')
  // `1.500.000`
  if (/^[1-9]\d{0,2}(\.\d{3}){2,}$/.test(digits)) return [withoutSeparators]
  // `1.500`
  if (!isScaled && /^[1-9]\d{0,2}\.\d{3}$/.test(digits)) return [digits, withoutSeparators]
  // `1500`, `1.5`, `1.` or `.5`
  if (/^(\d+\.?|\d*\.\d+)$/.test(digits)) return [digits]
  // `0,5`
  if (/^0,\d+$/.test(digits)) return [withCommaAsPoint]
  // `1,5` or `30,00`. Editing the `30,000` in a field leaves groups that are too short or too long.
  if (/^\d+,\d\d?$/.test(digits)) {
    // `1,5 s` is a fraction. But `30,00` can be what is left of `30,000` after the user has deleted a digit.
    const isSurelyFraction = isScaled && !digits.endsWith('0')
    return isSurelyFraction ? [withCommaAsPoint] : [withCommaAsPoint, withoutSeparators]
  }
  // `30,0000`
  if (isScaled && /^\d+,\d{4,}$/.test(digits)) return [withCommaAsPoint, withoutSeparators]
  // `30,000`, `1 000 000` or `1_000.5`, with the same separator throughout.
  if (/^[1-9]\d*([,\s_'’])\d{3,}(\1\d{3,})*(\.\d+)?$/.test(digits)) return [digits.replace(/[^\d.]/g, '')]
  return []
}
