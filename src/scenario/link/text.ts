// How single values stand in the pieces of a link, for the shared part of a scenario and for those of the labs.

import type { Value } from '../../kafka/settings/types.ts'

/** Writes a piece; undefined and an empty text are not written. */
export type PutParam = (key: string, value: Value | undefined) => void

/** Reads a piece, once. */
export type TakeParam = (key: string) => string | undefined

export const yesNo = (yes: boolean): string => (yes ? 'yes' : 'no')

/** A number where the text is one, else the text as it is. */
export const numberOrText = (text: string | undefined): unknown =>
  text !== undefined && /^-?\d+(\.\d+)?(e[+-]?\d+)?$/.test(text) ? Number(text) : text

export const parseYesNo = (text: string | undefined): unknown => (text === 'yes' ? true : text === 'no' ? false : text)

/** People count from 1. */
export const toZeroBased = (index: unknown): unknown => (typeof index === 'number' ? index - 1 : index)

/** The fields that are there. */
export const definedFields = (fields: { readonly [key: string]: unknown }): { [key: string]: unknown } =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined))

/** A list of as many items as a piece says. Of a number beyond any limit only the first items are made; the length tells of it. */
export function listFromCount(text: string | undefined, limit: number, item: (n: number) => unknown): unknown {
  const count = numberOrText(text)
  if (typeof count !== 'number' || !Number.isInteger(count) || count < 0 || count > 0xffff_ffff) return count
  const items = Array.from({ length: Math.min(count, limit) }, (_, i) => item(i + 1))
  items.length = count
  return items
}
