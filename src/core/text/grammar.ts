// Formats counts, lists and articles for use in sentences.

import { formatNumber } from './number.ts'

/** A count with its noun: `no nodes`, `1 node`, `28 SYNs`. */
export const formatCount = (n: number, one: string, many = `${one}s`): string =>
  `${n === 0 ? 'no' : formatNumber(n)} ${n === 1 ? one : many}`

/** `a`, `a and b`, `a, b and c`. */
export function formatList(items: readonly string[]): string {
  const last = items.at(-1) ?? ''
  return items.length < 2 ? last : `${items.slice(0, -1).join(', ')} and ${last}`
}

/** `a TimeoutException`, `an IllegalStateException`. */
export const withArticle = (name: string): string => `${/^[AEIOU]/.test(name) ? 'an' : 'a'} ${name}`
