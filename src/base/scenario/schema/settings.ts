// Builds the JSON Schema of the Kafka settings in a scenario file, with which an editor completes and checks them.
// The schema does not know the release of a variant, so it allows what any supported release or client allows. For
// example, a number may go from the lowest minimum of all releases to the highest maximum.
//
// A component is whose settings they are, such as `producer` or `controller`. A `SettingRow` is the definition of a
// setting in one release or client. It has either a range of numbers or a list of allowed `words`.

import { settingKeys } from '../../kafka/settings/form.ts'
import { librdkafkaKeyOf } from '../../kafka/settings/librdkafkaKeys.ts'
import {
  librdkafkaSettingIn,
  releasesWith,
  type SettingRow,
  settingOf,
  simulatedChoices,
} from '../../kafka/settings/settings.ts'
import { settingText } from '../../kafka/settings/texts.ts'
import type { Component } from '../../kafka/settings/types.ts'
import { type Schema, schemaOf } from '../fields/field.ts'
import { definition, described, objectSchema } from '../fields/jsonSchema.ts'
import { typedNumber } from '../fields/scalars.ts'
import { brokerSettingsOf } from '../file/brokerSettings.ts'
import { sectionsOf } from '../file/settingSections.ts'
import type { Lab } from '../lab.ts'
import { settingProblem } from '../parse/settingValues.ts'

/** The keys that a scenario can store: those of Java, and librdkafka's names for them. */
const storedKeys = [...new Set([...settingKeys, ...settingKeys.map(librdkafkaKeyOf)])]

/** Returns the schema of a component's settings. `configSchema` expects it as a definition with the component's name. */
export function settingsSchema(component: Component): Schema {
  const properties: { [key: string]: Schema } = {}
  for (const key of storedKeys) {
    const rows = listSettingRows(key, component)
    if (rows.length === 0) continue
    properties[key] = { description: settingText(key, component).help, ...buildValueSchema(rows) }
  }
  return described(`The ${component} settings, by their names in Kafka.`, objectSchema(properties))
}

/**
 * Returns the schema of a variant's `config`. A setting can be in a section, as in `{ "producer": { "linger.ms": 5 } }`,
 * or directly in the object, as in `{ "linger.ms": 5 }`.
 */
export function configSchema(lab: Lab): Schema {
  const components = [...new Set(Object.values(lab.workloads))]
  const properties: { [name: string]: Schema } = {}

  // `definition` returns a `$ref` to a shared part of the schema. Each section refers to the settings of its component.
  for (const component of components) {
    for (const section of sectionsOf(component)) properties[section] = definition(component)
  }

  // A few broker settings are simulated as faults. A file can give them in the section `broker`.
  const faultSettings = brokerSettingsOf(lab).map(({ key, field }) => [key, schemaOf(field)])
  if (faultSettings.length > 0) {
    const brokerSchema = objectSchema(Object.fromEntries(faultSettings))
    properties.broker = described(
      'The broker settings that are simulated as a fault, such as closing idle connections.',
      brokerSchema,
    )
  }

  // A setting outside of any section refers to its schema in the first component that has it.
  for (const key of storedKeys) {
    const owner = components.find((component) => listSettingRows(key, component).length > 0)
    if (owner) properties[key] = definition(`${owner}/properties/${key}`)
  }
  return described('The settings that differ from the defaults of the release.', objectSchema(properties))
}

/** Returns the definitions of a setting in each release that has it, and in librdkafka. */
function listSettingRows(key: string, component: Component): SettingRow[] {
  const rows = releasesWith(component)
    .map((release) => settingOf(release.id, key, component))
    .filter((row) => row !== undefined)

  // The schema has librdkafka's settings only for the components with a producer.
  if (component !== 'producer' && component !== 'cluster') return rows
  // The lookup also translates a Java key to librdkafka's nearest setting. That has another name, and does not count here.
  const librdkafkaRow = librdkafkaSettingIn(key, component)
  if (librdkafkaRow?.key === key) rows.push(librdkafkaRow)
  return rows
}

/** Returns the schema of the values that any of these definitions of one setting accepts. */
function buildValueSchema(rows: readonly SettingRow[]): Schema {
  const words = new Set(rows.flatMap((row) => row.words ?? []))
  const spellings = [...words].flatMap(listSpellings)
  // A file can have any assignor class or instance ID, so the simulator's choices are only examples.
  if (rows[0].key in simulatedChoices) return { type: 'string', examples: spellings }
  if (spellings.length === 0) return buildNumberSchema(rows)

  // Some releases accept a number of replicas, such as acks=2, if the simulator can run that too. `typedNumber` is the
  // schema of a number that may also be written as a string.
  const takesReplicaCount = rows.some((row) => row.orInteger && !settingProblem(row, 2, ''))
  return takesReplicaCount ? { anyOf: [{ enum: spellings }, typedNumber] } : { enum: spellings }
}

function buildNumberSchema(rows: readonly SettingRow[]): Schema {
  const allowsFraction = rows.some((row) => row.allowsFraction)
  const numberSchema = allowsFraction ? { ...typedNumber, type: ['number', 'string'] } : typedNumber
  const minimum = Math.min(...rows.map((row) => row.min ?? -Infinity))
  const maximum = Math.max(...rows.map((row) => row.max ?? Number.MAX_SAFE_INTEGER))
  if (minimum === -Infinity) return { ...numberSchema, maximum }
  return { ...numberSchema, minimum, maximum }
}

/** Matches the words that need no quotes in JSON, such as `-1` and `true`. */
const JSON_LITERAL = /^(?:-?\d+|true|false)$/

/** Returns the ways to write a word in a file: `1` and `"1"`, but only `"all"`. */
function listSpellings(word: string): unknown[] {
  return JSON_LITERAL.test(word) ? [JSON.parse(word), word] : [word]
}
