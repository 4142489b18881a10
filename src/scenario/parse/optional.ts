// Small ways to read parts of an object whose fields need not be there.

import type { Bounds } from './fields.ts'
import { childPath, type Fields, type Reader } from './reader.ts'

/** Reads one field. undefined: it has a problem that was noted. */
export type Read<T> = (input: unknown, path: string) => T | undefined

/** The part `key` of an object, where it is there and has no problem. */
export function optionalField<K extends string, T>(
  fields: Fields,
  path: string,
  key: K,
  read: Read<T>,
): { readonly [key in K]?: T } {
  const value = fields.has(key) ? read(fields.get(key), childPath(path, key)) : undefined
  return value === undefined ? {} : ({ [key]: value } as { [key in K]: T })
}

/** What `read` makes of an input without a problem; what has one is left out as a whole. */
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

/** The kind of the workload of a world, of anything that may be one. */
export const workloadKindIn = (world: unknown): string | undefined => stringFieldIn(fieldIn(world, 'workload'), 'kind')

/** A text field of anything that may have it. */
export function stringFieldIn(input: unknown, key: string): string | undefined {
  const value = fieldIn(input, key)
  return typeof value === 'string' ? value : undefined
}

const fieldIn = (input: unknown, key: string): unknown =>
  typeof input === 'object' && input !== null && Object.hasOwn(input, key)
    ? (input as { readonly [key: string]: unknown })[key]
    : undefined
