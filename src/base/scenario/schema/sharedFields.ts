// Moves the fields that several labs have, such as `latency`, into the definitions. That saves a quarter of the file.

import type { Schema } from '../fields/field.ts'

/** A shorter field is not worth a reference. */
const LEAST_CHARACTERS = 200

/** The schema with 1 definition for each field that it has more than once. */
export function withSharedFields(schema: Schema): Schema {
  const counts = new Map<string, number>()
  JSON.stringify(schema, (key, value) => {
    if (key === 'properties')
      for (const text of Object.values(value).map((field) => JSON.stringify(field)))
        counts.set(text, (counts.get(text) ?? 0) + 1)
    return value
  })
  const shared = new Map<string, readonly [name: string, field: unknown]>()
  const referenceTo = ([key, field]: [string, unknown]): [string, unknown] => {
    const text = JSON.stringify(field)
    if (text.length < LEAST_CHARACTERS || counts.get(text) === 1) return [key, field]
    const [name] = shared.get(text) ?? [`${key}-${shared.size + 1}`]
    shared.set(text, [name, field])
    return [key, { $ref: `#/definitions/${name}` }]
  }
  const referring = JSON.parse(
    JSON.stringify(schema, (key, value) =>
      key === 'properties' ? Object.fromEntries(Object.entries(value).map(referenceTo)) : value,
    ),
  )
  return { ...referring, definitions: { ...referring.definitions, ...Object.fromEntries(shared.values()) } }
}
