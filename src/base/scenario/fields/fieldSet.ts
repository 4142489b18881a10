// Reads and writes an object of a scenario, such as a fault, from the declarations of its fields.
//
// A `FieldSet` has one declaration for each key of the object. For example, that of a fault starts with `at`, which is a
// duration with the default 0, and `until`, which is optional. field.ts handles one field. The functions here apply it to
// all fields of a set: they read the object from JSON, put it into the parameters of a link, and take it from them again.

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

/**
 * Returns the object that the JSON values in `given` describe. An invalid field gets its default, or is left out. `place` has
 * the path of the object in the scenario, and the reader that collects the problems.
 */
export function readFields<Declared extends FieldSet>(
  fields: Declared,
  given: Fields,
  place: Place,
): ValuesOf<Declared> {
  // The check of a field can depend on the fields before it. It finds them in `siblings`, which fills up as they are read.
  const values = { ...place.siblings }
  const placeOfObject = { ...place, siblings: values }
  for (const [name, field] of Object.entries(fields)) {
    const shouldRead = field.isRequired || (given.has(name) && given.get(name) !== undefined)
    values[name] = shouldRead ? readField(field, given.get(name), placeIn(placeOfObject, name)) : undefined
  }
  return storedValues(fields, values)
}

/** Returns the object as a scenario stores it: in the order of the set, with defaults, and without the values that it omits. */
export function storedValues<Declared extends FieldSet>(fields: Declared, values: FieldValues): ValuesOf<Declared> {
  const stored: { [name: string]: unknown } = {}
  for (const [name, field] of Object.entries(fields)) {
    const value = values[name] ?? field.default
    if (isStored(field, value)) stored[name] = value
  }
  return stored as ValuesOf<Declared>
}

/** A scenario leaves out the value that a field declares as `omit`, and an empty list that is optional. */
function isStored(field: Field, value: unknown): boolean {
  if (value === undefined || value === field.omit) return false
  const isEmptyList = Array.isArray(value) && value.length === 0
  return !isEmptyList || field.isRequired === true
}

/** Returns the values that apply. An absent field gets its `usual` or `omit` value, so each optional field must declare one. */
export function withDefaults<Values extends object>(fields: FieldSet, values: Values): Required<Values> {
  const defaults = mapFields(fields, (field) => field.usual ?? field.omit)
  return Object.assign(defaults, values) as Required<Values>
}

type NamedField = [name: string, field: Field]

/** Returns the fields in the order of links and forms. A field with `before: 'x'` moves to right before the field `x`. */
export const listedFields = memoize((fields: FieldSet): readonly NamedField[] => {
  const entries = Object.entries(fields)
  const listed: NamedField[] = []
  for (const [name, field] of entries) {
    if (field.before) continue
    const movedHere = entries.filter(([, other]) => other.before === name)
    listed.push(...movedHere, [name, field])
  }
  return listed
})

/**
 * Calls `put` with the link parameter of each field. Its key is `prefix` and the field's name, or its `linkKey` if it
 * has one.
 */
export function putFields(fields: FieldSet, values: object, prefix: string, put: PutParam): void {
  for (const [name, field] of listedFields(fields)) {
    const value = (values as FieldValues)[name]
    putField(field, value, paramKeyOf(prefix, name, field), put)
  }
}

/**
 * Returns the values that the parameters of a link have. `take` gives the text of one parameter. Nothing is validated
 * yet.
 */
export function takeFields(fields: FieldSet, prefix: string, take: TakeParam): FieldValues {
  const values = mapFields(fields, (field, name) => takeField(field, paramKeyOf(prefix, name, field), take))
  return definedFields(values)
}

const paramKeyOf = (prefix: string, name: string, field: Field): string => prefix + (field.linkKey ?? name)

/** Returns an object with the same keys as the set, and the result of `map` for each field. */
export const mapFields = <To>(fields: FieldSet, map: (field: Field, name: string) => To): { [name: string]: To } =>
  Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, map(field, name)]))

export const withoutFields = (fields: FieldSet, names: readonly string[]): FieldSet =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => !names.includes(name)))
