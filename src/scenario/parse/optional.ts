// Helpers for parsing optional fields.

import type { Bounds } from './fields.ts'
import { childPath, type Fields, fieldIn, type Reader } from './reader.ts'

/** Reads one field. Undefined means that a problem was reported. */
export type Read<T> = (input: unknown, path: string) => T | undefined

/** Returns `{ [key]: value }` for spreading, or `{}` if the field is absent or `read` returns undefined. */
export function optionalField<K extends string, T>(
  fields: Fields,
  path: string,
  key: K,
  read: Read<T>,
): { readonly [key in K]?: T } {
  const value = fields.has(key) ? read(fields.get(key), childPath(path, key)) : undefined
  return value === undefined ? {} : ({ [key]: value } as { [key in K]: T })
}

/** The result of `read`, or undefined if it reported any problem. */
export function readIfValid<T>(reader: Reader, read: () => T | undefined): T | undefined {
  let value: T | undefined
  return reader.succeeds(() => {
    value = read()
  })
    ? value
    : undefined
}

export const integerReader =
  (reader: Reader, bounds: Bounds): Read<number> =>
  (input, path) =>
    reader.integer(input, path, bounds, bounds.min)

export const enumReader =
  <T extends string | number | boolean>(reader: Reader, words: readonly T[]): Read<T> =>
  (input, path) =>
    reader.oneOf(input, path, words)

/** A string field of an unvalidated value, if it has one. */
export function stringFieldIn(input: unknown, key: string): string | undefined {
  const value = fieldIn(input, key)
  return typeof value === 'string' ? value : undefined
}
