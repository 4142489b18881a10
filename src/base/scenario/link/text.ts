// Reads and writes single values in link parameters.

import type { Value } from '../../kafka/settings/types.ts'

/** Writes a parameter. Skips undefined and empty values. */
export type PutParam = (key: string, value: Value | undefined) => void

/** Reads a parameter and removes it. */
export type TakeParam = (key: string) => string | undefined

/** Converts numeric text to a number. Returns other text unchanged. */
export const numberOrText = (text: string | undefined): unknown =>
  text !== undefined && /^-?\d+(\.\d+)?(e[+-]?\d+)?$/.test(text) ? Number(text) : text

/** Indexes in links are 1-based. */
export const toZeroBased = (index: unknown): unknown => (typeof index === 'number' ? index - 1 : index)

export const definedFields = (fields: { readonly [key: string]: unknown }): { [key: string]: unknown } =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined))

/**
 * Builds a list whose length is given by `text`. Creates at most `limit` items but keeps the full length, so that
 * `parse` can report it.
 */
export function listFromCount(text: string | undefined, limit: number, item: (n: number) => unknown): unknown {
  const count = numberOrText(text)
  if (typeof count !== 'number' || !Number.isInteger(count) || count < 0 || count > 0xffff_ffff) return count
  const items = Array.from({ length: Math.min(count, limit) }, (_, i) => item(i + 1))
  items.length = count
  return items
}
