// Reads numbers as people type them in forms, files and arguments: `30,000`, `30 000`, `0.5 s`, `2 min`, `16 KiB`.

import type { Problem } from '../problem.ts'
import { toSignificant } from './number.ts'

/** What a number measures. A count has no unit. */
export type Unit = 'ms' | 'bytes' | '/s' | ''

export type Quantity = {
  /** It starts a sentence about the value. */
  readonly name: string
  readonly unit: Unit
  /** It is in ms, and can also be typed as a rate. */
  readonly isInterval?: true
  /** It need not be a whole number. */
  readonly allowsFraction?: true
}

/** The maximum length of a typed value. */
export const MAX_TYPED_LENGTH = 64

/** The unit of a Kafka setting, according to its name. */
export const unitOfSetting = (key: string): Unit =>
  key.endsWith('.ms') ? 'ms' : /\.(bytes|size|memory)$/.test(key) ? 'bytes' : ''

const factors: { readonly [unit in Unit]: readonly (readonly [name: RegExp, factor: number])[] } = {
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
  '/s': [[/^k$/, 1000]],
  '': [],
}

const hints = {
  ms: 'Use a whole number of milliseconds, or a number with ms, s, min or h.',
  interval: 'Use a whole number of milliseconds, a number with ms, s, min or h, or a rate such as 40/s.',
  bytes: 'Use a whole number of bytes, or a number with KiB or MiB.',
  '/s': 'Use a number per second, such as 5000/s, or per minute, such as 30/min.',
  '': 'Use a whole number.',
}

/** One way to understand a text, and how to write it unambiguously. */
type Reading = { readonly value: number; readonly text: string }

/**
 * Parses a number of `unit`, which is also the unit of a text without one. Returns a problem about `name` if the text
 * is no number, leaves a fraction that is not allowed, or has two meanings (`1.500`, `5m`, `1 MB`). The caller checks
 * the range.
 */
export function parseTypedNumber(
  text: string,
  { unit, name, isInterval, allowsFraction }: Quantity,
  path = '',
): { readonly value: number } | { readonly problem: Problem } {
  const usualHint = hints[isInterval ? 'interval' : unit].replace('whole ', allowsFraction ? '' : 'whole ')
  const refuse = (what: string, hint = usualHint) => ({
    problem: { path, what: `${name} ${what}.`, hint },
  })
  if (text.length > MAX_TYPED_LENGTH) return refuse('has too many characters')
  const typed = text.trim().replace(/[µμ]s$/, 'us')
  if (typed === '') return refuse('is empty')
  const rate = isInterval || unit === '/s' ? rateOf(typed.toLowerCase()) : undefined
  if (rate && unit === '/s') return { value: toSignificant((1000 * rate.events) / rate.ms) }
  const interval = rate && rate.events > 0 && rate.ms / rate.events
  if (interval) {
    const value = Math.round(interval)
    if (Math.abs(value - interval) <= MAX_RATE_ERROR * interval) return { value }
    if (allowsFraction) return { value: toSignificant(interval) }
    const near = [Math.ceil(interval), Math.floor(interval)].flatMap((ms) =>
      ms > 0 ? `${Math.round(1000 / ms)}/s` : [],
    )
    return refuse(`must be a whole number of milliseconds, which ${typed} does not give`, `Use ${near.join(' or ')}.`)
  }
  const sign = /^[-−]/.test(typed) ? '-' : ''
  const readings = readingsOf(typed.replace(/^[-−+]/, '').toLowerCase(), unit)
  if (readings.length === 0) return refuse('must be a number')
  const whole = readings.filter(({ value }) => allowsFraction || Number.isInteger(value))
  if (whole.length === 0) return refuse(`must be a whole number${unit === 'ms' ? ' of milliseconds' : ''}`)
  const either = (list: readonly Reading[]): string => list.map((each) => sign + each.text).join(' or ')
  if (readings.some(({ value }) => value !== whole[0].value))
    return refuse(`is ambiguous: "${typed}" can mean ${either(readings)}`, `Write ${either(whole)}.`)
  const value = Number.isInteger(whole[0].value) ? whole[0].value : toSignificant(whole[0].value)
  return { value: sign ? 0 - value : value }
}

/** A rate becomes the nearest whole interval, unless that differs by more than this fraction. */
const MAX_RATE_ERROR = 0.05

/** Reads a rate such as `40/s`, `50k/s` or `600 records per minute`. Undefined for other text. */
function rateOf(text: string): { readonly events: number; readonly ms: number } | undefined {
  const [, digits = '', thousands, name = ''] =
    /^([^a-z/]+)(k\s*)?(?:(?:rec(?:ord)?|msg|message|call|event)s?)?\s*(?:\/|per\s)\s*([a-z]+)$/.exec(text) ?? []
  const [events, another] = decimalsOf(digits.trim(), true).map(Number)
  const ms = factorOf(name, 'ms')
  return ms && events >= 0 && another === undefined ? { events: thousands ? 1000 * events : events, ms } : undefined
}

/** Reads one amount, or a sum with falling units such as `1 min 30 s`. */
function readingsOf(text: string, unit: Unit): readonly Reading[] {
  const terms = [...text.matchAll(/([^a-z]+)([a-z]*)/gy)].map(([, digits, name]) => [digits.trim(), name])
  if (terms.length === 0) return []
  if (terms.length === 1) return singleAmount(terms[0][0], terms[0][1], unit)
  let value = 0
  let previous = Number.POSITIVE_INFINITY
  for (const [digits, name] of terms) {
    const factor = factorOf(name, unit)
    const readings = amount(digits, name, factor)
    if (factor === undefined || factor >= previous || readings.length !== 1) return []
    value += readings[0].value
    previous = factor
  }
  return [{ value, text }]
}

const factorOf = (name: string, unit: Unit): number | undefined =>
  factors[unit].find(([pattern]) => pattern.test(name))?.[1]

function singleAmount(digits: string, name: string, unit: Unit): readonly Reading[] {
  const inUnit = (meant: string) => amount(digits, meant, meant === '' ? 1 : factorOf(meant.toLowerCase(), unit))
  // A form applies every keystroke, and `5m` is also the start of `5ms`.
  if (unit === 'ms' && name === 'm') return [...inUnit('min'), ...inUnit('ms')]
  if (unit !== 'bytes' || !/^[kmg]b?$/.test(name)) return inUnit(name)
  const decimal = amount(digits, name, [1e3, 1e6, 1e9]['kmg'.indexOf(name[0])])
  return [...decimal.map(({ value }) => ({ value, text: `${value} bytes` })), ...inUnit(`${name[0].toUpperCase()}iB`)]
}

function amount(digits: string, name: string, factor: number | undefined): readonly Reading[] {
  if (factor === undefined) return []
  return decimalsOf(digits, factor > 1).map((decimal) => {
    const [whole, fraction = ''] = decimal.split('.')
    // Dividing last keeps `1.1 s` exact.
    const value = (Number(whole + fraction) * factor) / Number(`1e${fraction.length}`)
    return { value, text: `${Number(decimal)} ${name}`.trim() }
  })
}

/**
 * What digits with separators can mean, written with only a decimal point. The page's own notation always has one
 * meaning: `1,500 s` and `1.500 s`. `isScaled` says that the unit is large enough for a fraction to make sense.
 */
function decimalsOf(digits: string, isScaled: boolean): readonly string[] {
  const joined = digits.replace(/\D/g, '')
  const withPoint = digits.replace(',', '.')
  if (/^[1-9]\d{0,2}(\.\d{3}){2,}$/.test(digits)) return [joined]
  if (!isScaled && /^[1-9]\d{0,2}\.\d{3}$/.test(digits)) return [digits, joined]
  if (/^(\d+\.?|\d*\.\d+)$/.test(digits)) return [digits]
  if (/^0,\d+$/.test(digits)) return [withPoint]
  // Editing the `30,000` in a field leaves groups that are too short or too long.
  if (/^\d+,\d\d?$/.test(digits)) return isScaled && !digits.endsWith('0') ? [withPoint] : [withPoint, joined]
  if (isScaled && /^\d+,\d{4,}$/.test(digits)) return [withPoint, joined]
  return /^[1-9]\d*([,\s_'’])\d{3,}(\1\d{3,})*(\.\d+)?$/.test(digits) ? [digits.replace(/[^\d.]/g, '')] : []
}
