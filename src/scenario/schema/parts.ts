// The building blocks of the JSON Schema of scenario files (draft 7, which most editors support).

import type { SwitchTexts } from '../../labs/lab.ts'
import type { Bounds } from '../parse/fields.ts'
import { fieldBounds } from '../parse/fields.ts'
import { limits, memberships } from '../scenario.ts'

export type Schema = { readonly [keyword: string]: unknown }
export type Properties = { readonly [field: string]: Schema }

/** One form of an object whose fields depend on a tag such as `kind`. */
export type Case = { readonly description: string; readonly fields?: Properties; readonly required?: readonly string[] }
export type Cases<Tag extends string = string> = { readonly [tag in Tag]: Case }

/** A lab's part of the schema, exported by its `scenario/schema.ts`. Everything else follows from the `Lab`. */
export type LabSchema = {
  readonly nodes: Schema
  readonly workloads: Cases
  readonly switches: { readonly [name: string]: SwitchTexts }
}

/** A number in a string, such as `30 s`. Only the parser checks its unit and range. */
export const typedNumber: Schema = { type: ['integer', 'string'], pattern: '^[+-]?\\.?[0-9]' }

/** A whole number. The description defaults to the name of the bounds, and ends with the unit. */
export const integer = ({ name, min, max, unit }: Bounds, description = `${name}.`): Schema => ({
  description: unit === '' ? description : `${description} In ${unit}, or a string with a unit.`,
  ...typedNumber,
  minimum: min,
  maximum: max,
})

export const flag = (description: string): Schema => ({ description, type: 'boolean' })

export const text = (description: string, maxLength: number): Schema => ({ description, type: 'string', maxLength })

export const choice = (description: string, values: readonly unknown[]): Schema => ({ description, enum: values })

/** A choice that describes each value. */
export const describedChoice = (description: string, values: readonly (readonly [string, string])[]): Schema => ({
  description,
  anyOf: values.map(([value, description]) => ({ const: value, description })),
})

export const list = (description: string, items: Schema | Schema[], minItems: number, maxItems: number): Schema => ({
  description,
  type: 'array',
  items,
  minItems,
  maxItems,
})

export const pair = (description: string, first: Schema, second = first): Schema =>
  list(description, [first, second], 2, 2)

/** A list of nodes, or their number. */
export const nodeList = (description: string, node: Schema, min: number, max: number, maxCount = max): Schema => ({
  ...list(description, node, min, max),
  type: ['array', 'integer'],
  minimum: min,
  maximum: maxCount,
})

/** An object that has no other fields. */
export const object = (description: string, properties: Properties, required: readonly string[] = []): Schema => ({
  description,
  type: 'object',
  properties,
  ...(required.length > 0 && { required }),
  additionalProperties: false,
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

/** An object whose fields depend on its field `tag`. The tag is required unless there is a `fallback`. */
export function tagged(description: string, tag: string, cases: Cases, fallback?: string): Schema {
  const entries = Object.entries(cases)
  const values = entries.map(([value, each]) => [value, each.description] as const)
  return {
    description,
    type: 'object',
    properties: { [tag]: { ...describedChoice(description, values), default: fallback } },
    ...(fallback === undefined && { required: [tag] }),
    allOf: entries.map(([value, each]) =>
      when(
        value === fallback ? { properties: { [tag]: { const: value } } } : having(tag, { const: value }),
        object(each.description, { [tag]: {}, ...each.fields }, each.required),
      ),
    ),
  }
}

/** The fields of a node that saved files have, but that only a client's brokers can change. */
export const fixedNodeFields = (names: readonly string[]): Properties => ({
  name: choice('The name follows from the position in the list.', names),
  bootstrap: choice('Not used in this lab.', [true]),
  addresses: choice('Not used in this lab.', [1]),
})

const broker = object('A broker.', {
  name: text('A unique name.', limits.nameLength),
  bootstrap: { ...flag('Whether the broker is in bootstrap.servers.'), default: true },
  addresses: { ...integer(fieldBounds.addresses, 'The number of addresses that its name resolves to.'), default: 1 },
  membership: choice(
    '"left": the client knows the broker, but metadata no longer lists it. "joined": the reverse.',
    memberships,
  ),
})

/** The brokers of a client. */
export const brokerList = (max: number): Schema => nodeList('The brokers, or their number.', broker, 1, max)
