// Inputs for Kafka settings.

import { declaredSetting, settingKeysIn } from '../../../kafka/settings/form.ts'
import { keyUnderProtocol } from '../../../kafka/settings/groupProtocol.ts'
import { DRAFT_KEY, formerNames, type SettingRow, settingOf, settingPath } from '../../../kafka/settings/settings.ts'
import type { Value } from '../../../kafka/settings/types.ts'
import { effectiveValueOf } from '../../../kafka/settings/validation.ts'
import { componentOf } from '../../../labs/lab.ts'
import { setSetting } from '../../../scenario/edit/edit.ts'
import { parseSetting } from '../../../scenario/parse/fields.ts'
import type { Scenario, Variant } from '../../../scenario/scenario.ts'
import { optionsFor, unlessDefault } from '../settingValues.ts'
import type { Input, InputValue, Option } from './input.ts'

/** The setting that does the same job in a release that lacks the key. */
const counterparts: { readonly [key: string]: string | undefined } = {
  ...formerNames,
  [formerNames.acks]: 'acks',
  'max.block.ms': 'metadata.fetch.timeout.ms',
  'socket.connection.setup.timeout.ms': DRAFT_KEY,
}

/** The input for a setting of the scenario's lab. It also edits the counterpart, unless that is among `listed`. */
export function settingInput(scenario: Scenario, key: string, listed: readonly string[]): Input | undefined {
  if (!settingKeysIn(scenario).includes(key)) return undefined
  const component = componentOf(scenario.world.workload)
  const other = counterparts[key]
  const rows = scenario.variants.map(
    ({ kafka, config }) =>
      settingOf(kafka, keyUnderProtocol(key, config.group), component) ??
      (other && !listed.includes(other) ? settingOf(kafka, other, component) : undefined),
  )
  const { unit } = declaredSetting(key)
  return {
    label: declaredSetting(key).label,
    ...(unit === 'bytes' && { note: unit }),
    isDuration: unit === 'ms',
    values: rows.map((row, index) => row && valueIn(scenario.variants[index], index, row)),
    change: (variants, value) => (before) =>
      variants.reduce((after, index) => {
        const row = rows[index]
        return row ? setSetting(after, index, row.key, unlessDefault(row, toStored(row, value))) : after
      }, before),
  }
}

function valueIn(variant: Variant, index: number, row: SettingRow): InputValue {
  const { key, component } = row
  const stored = variant.config[component]?.[key] ?? row.default
  const used = effectiveValueOf(variant, key, component)
  const common = {
    key,
    path: settingPath(index, key, component),
    ...(used?.rule && used.value !== stored && { effective: used.value }),
  }
  const words = key === formerNames.acks ? ['-1', '0', '1', '2', '3', stored] : row.words && optionsFor(row, stored)
  if (!words)
    return { ...common, value: stored, parse: (text, path) => parseSetting(variant, key, text, path, component) }
  const options = [...new Set([...words, stored].map(toShown))].map((word): Option => [word, word])
  return { ...common, value: toShown(stored), options }
}

/** acks=-1 and acks=all are the same, and Kafka 0.8.1 accepts only the number. */
const toShown = (word: Value): string => (String(word) === '-1' ? 'all' : String(word))
const toStored = ({ key }: SettingRow, value: Value): Value =>
  key === formerNames.acks ? Number(value === 'all' ? -1 : value) : value
