// Reads, changes and writes the values of several fields together.

import { memoize } from '../../core/memoize.ts'
import { definedFields, type PutParam, type TakeParam } from '../link/text.ts'
import type { Fields } from '../parse/reader.ts'
import {
  type Field,
  type FieldSet,
  type FieldValues,
  type Place,
  placeIn,
  putField,
  readField,
  takeField,
  type ValuesOf,
} from './field.ts'

const isStored = ({ omit, isRequired }: Field, value: unknown): boolean =>
  value !== undefined && value !== omit && (isRequired || !Array.isArray(value) || value.length > 0)

/** The fields of the set in their stored order, without the values that a scenario leaves out. */
export function storedValues<Set extends FieldSet>(fields: Set, values: FieldValues): ValuesOf<Set> {
  const stored: { [name: string]: unknown } = {}
  for (const [name, field] of Object.entries(fields)) {
    const value = values[name] ?? field.default
    if (isStored(field, value)) stored[name] = value
  }
  return stored as ValuesOf<Set>
}

/** Reports all problems. An invalid field gets its default, or is left out. */
export function readFields<Set extends FieldSet>(fields: Set, given: Fields, place: Place): ValuesOf<Set> {
  const siblings = { ...place.siblings }
  const inside = { ...place, siblings }
  for (const [name, field] of Object.entries(fields)) {
    const isRead = field.isRequired || (given.has(name) && given.get(name) !== undefined)
    siblings[name] = isRead ? readField(field, given.get(name), placeIn(inside, name)) : undefined
  }
  return storedValues(fields, siblings)
}

/** In the order of links and forms. */
export const listedFields = memoize((fields: FieldSet): readonly [name: string, field: Field][] =>
  Object.entries(fields).flatMap(([name, field], _, all) =>
    field.before ? [] : [...all.filter(([, other]) => other.before === name), [name, field] as [string, Field]],
  ),
)

/** Writes a link parameter for each field. Its key starts with `prefix`. */
export function putFields(fields: FieldSet, values: object, prefix: string, put: PutParam): void {
  for (const [name, field] of listedFields(fields))
    putField(field, (values as FieldValues)[name], prefix + (field.linkKey ?? name), put)
}

export const takeFields = (fields: FieldSet, prefix: string, take: TakeParam): FieldValues =>
  definedFields(mapFields(fields, (field, name) => takeField(field, prefix + (field.linkKey ?? name), take)))

export const mapFields = <To>(fields: FieldSet, map: (field: Field, name: string) => To): { [name: string]: To } =>
  Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, map(field, name)]))

export const withoutFields = (fields: FieldSet, names: readonly string[]): FieldSet =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => !names.includes(name)))

/** The values that apply, for a set whose optional fields all have `usual` or `omit`. */
export const withDefaults = <Values extends object>(fields: FieldSet, values: Values): Required<Values> =>
  Object.assign(
    mapFields(fields, ({ usual, omit }) => usual ?? omit),
    values,
  ) as Required<Values>
