// Formats counts, lists and articles for use in sentences.

import { formatNumber } from './number.ts'

/** A count with its noun: `no nodes`, `1 node`, `28 SYNs`. */
export const formatCount = (n: number, one: string, many = `${one}s`): string =>
  `${n === 0 ? 'no' : formatNumber(n)} ${n === 1 ? one : many}`

/** Returns how often something happens: `once`, `twice`, `3 times`. */
export const formatTimes = (n: number): string => ['never', 'once', 'twice'][n] ?? `${formatNumber(n)} times`

/** `a`, `a and b`, `a, b and c`. */
export function formatList(items: readonly string[], conjunction: 'and' | 'or' = 'and'): string {
  const last = items.at(-1) ?? ''
  return items.length < 2 ? last : `${items.slice(0, -1).join(', ')} ${conjunction} ${last}`
}

/** `a TimeoutException`, `an admin client`, `an 18 s pause`. A word goes by its first letter, not by its sound. */
export const withArticle = (name: string): string => `${/^([aeiou8]|1[18]\b)/i.test(name) ? 'an' : 'a'} ${name}`

/** `1st`, `2nd`, `11th`, `23rd`. */
export const formatOrdinal = (n: number): string =>
  `${n}${(Math.floor(n / 10) % 10 !== 1 && ['', 'st', 'nd', 'rd'][n % 10]) || 'th'}`

/** `first`, `second`, `third`, and then `4th`. */
export const ordinalWord = (n: number): string => ['first', 'second', 'third'][n - 1] ?? formatOrdinal(n)

/** Capitalizes a leading plain word. Names such as `n1`, `send()`, `linger.ms` and `acks=1` keep their spelling. */
export const capitalize = (text: string): string =>
  text.replace(/^[a-z](?=[a-z'-]*(?:[\s,:]|\.?$))/, (letter) => letter.toUpperCase())

/** An abbreviation, such as `API`, stays as it is. */
export const lowerFirst = (text: string): string =>
  /^[A-Z]{2}/.test(text) ? text : text.charAt(0).toLowerCase() + text.slice(1)

/** A name within a sentence: `request timeout`, but `SYN retries` and `BeginQuorumEpoch timer`. */
export const lowerFirstWord = (name: string): string => name.replace(/^[A-Z][a-z]+\b/, lowerFirst)
