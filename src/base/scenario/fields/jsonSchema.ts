// Parts of a JSON Schema (draft 7, which most editors support).

import type { Schema } from './field.ts'

export type SchemaProperties = { readonly [field: string]: Schema }

/** An object that has no other fields. */
export const objectSchema = (properties: SchemaProperties, required: readonly string[] = []): Schema => ({
  type: 'object',
  properties,
  ...(required.length > 0 && { required }),
  additionalProperties: false,
})

export const listSchema = (items: Schema | Schema[], minItems: number, maxItems: number): Schema => ({
  type: 'array',
  items,
  minItems,
  maxItems,
})

export const described = (description: string, schema: Schema): Schema => ({ description, ...schema })

/** A choice that describes each value. */
export const describedChoice = (description: string, values: readonly (readonly [string, string])[]): Schema => ({
  description,
  anyOf: values.map(([value, description]) => ({ const: value, description })),
})

export const definition = (name: string): Schema => ({ $ref: `#/definitions/${name}` })

/** Matches an object that has the field with a matching value. */
export const having = (field: string, value: Schema): Schema => ({
  type: 'object',
  properties: { [field]: value },
  required: [field],
})

// biome-ignore lint/suspicious/noThenProperty: it is a keyword of JSON Schema.
export const when = (condition: Schema, consequence: Schema): Schema => ({ if: condition, then: consequence })
