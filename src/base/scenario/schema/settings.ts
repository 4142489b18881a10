// The schema of Kafka settings. It allows what any supported release allows.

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

/** Only the labs of a producer can run librdkafka. */
const librdkafkaRowsOf = (key: string, component: Component): SettingRow[] =>
  component === 'producer' || component === 'cluster'
    ? [librdkafkaSettingIn(key, component) ?? []].flat().filter((row) => row.key === key)
    : []

const rowsOf = (key: string, component: Component): SettingRow[] => [
  ...releasesWith(component).flatMap(({ id }) => settingOf(id, key, component) ?? []),
  ...librdkafkaRowsOf(key, component),
]

const storedKeys = [...new Set([...settingKeys, ...settingKeys.map(librdkafkaKeyOf)])]

const keysOf = (component: Component): string[] => storedKeys.filter((key) => rowsOf(key, component).length > 0)

/** Words such as "1" and "true" need no quotes. */
const spellingsOf = (word: string): unknown[] =>
  /^(?:-?\d+|true|false)$/.test(word) ? [JSON.parse(word), word] : [word]

function valuesOf(rows: readonly SettingRow[]): Schema {
  const words = [...new Set(rows.flatMap((row) => row.words ?? []))].flatMap(spellingsOf)
  if (rows[0].key in simulatedChoices) return { type: 'string', examples: words }
  const takesReplicaCount = rows.some((row) => row.orInteger && !settingProblem(row, 2, ''))
  if (words.length > 0) return takesReplicaCount ? { anyOf: [{ enum: words }, typedNumber] } : { enum: words }
  const minimum = Math.min(...rows.map(({ min = -Infinity }) => min))
  const maximum = Math.max(...rows.map(({ max = Number.MAX_SAFE_INTEGER }) => max))
  const number = rows.some((row) => row.allowsFraction) ? { ...typedNumber, type: ['number', 'string'] } : typedNumber
  return { ...number, ...(minimum > -Infinity && { minimum }), maximum }
}

/** The settings of a component. `configSchema` expects them as a definition with the component's name. */
export function settingsSchema(component: Component): Schema {
  const settings = keysOf(component).map((key) => [
    key,
    { description: settingText(key, component).help, ...valuesOf(rowsOf(key, component)) },
  ])
  return described(`The ${component} settings, by their names in Kafka.`, objectSchema(Object.fromEntries(settings)))
}

/** Settings under the name of their component, or directly in the object. */
export function configSchema(lab: Lab): Schema {
  const components = [...new Set(Object.values(lab.workloads))]
  const asFaults = brokerSettingsOf(lab).map(({ key, field }) => [key, schemaOf(field)])
  const broker = described('The broker settings that are read as faults.', objectSchema(Object.fromEntries(asFaults)))
  const direct = storedKeys.flatMap((key) => {
    const component = components.find((each) => rowsOf(key, each).length > 0)
    return component ? [[key, definition(`${component}/properties/${key}`)]] : []
  })
  const nested = components.flatMap((component) => sectionsOf(component).map((name) => [name, definition(component)]))
  return described(
    'The settings that differ from the defaults of the release.',
    objectSchema(Object.fromEntries([...nested, ...(asFaults.length > 0 ? [['broker', broker]] : []), ...direct])),
  )
}
