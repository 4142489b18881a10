// Numbers, lists and articles in a sentence.

import { grouped } from './number.ts'

const small = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten', 'eleven', 'twelve']

/** A number of things: `one node`, `eleven SYNs`, `28 SYNs`. */
export const counted = (n: number, one: string, many = `${one}s`): string =>
  `${small[n] ?? grouped(n)} ${n === 1 ? one : many}`

/** `a`, `a and b`, `a, b and c`. */
export function listed(items: readonly string[]): string {
  const last = items.at(-1) ?? ''
  return items.length < 2 ? last : `${items.slice(0, -1).join(', ')} and ${last}`
}

/** `a TimeoutException`, `an IllegalStateException`. */
export const oneOf = (name: string): string => `${/^[AEIOU]/.test(name) ? 'an' : 'a'} ${name}`
