// Moves a value to the key that another release has for the same setting. Without that, an upgrade from Kafka 0.8.1
// would silently turn request.required.acks=-1 into the default of acks, which is 1.

import { formerNames, type SettingRow, settingOf } from '../../kafka/settings/settings.ts'
import type { Component, Value } from '../../kafka/settings/types.ts'
import { validateValue } from '../../kafka/settings/valueValidation.ts'
import type { Values } from './clientSettings.ts'

/** Each key that was renamed with its other name, in both directions. */
const namePairs = Object.entries(formerNames).flatMap(([key, former]) => [
  [former, key],
  [key, former],
])

/** Returns the values under the keys of a release. A value that this release would reject keeps its key. */
export function withKeysOf(kafka: string, values: Values, component: Component): Values {
  const renamed = { ...values }
  for (const [from, to] of namePairs) {
    const row = settingOf(kafka, to, component)
    if (!row || !(from in values) || settingOf(kafka, from, component)) continue
    const value = asWrittenFor(row, values[from])
    if (validateValue(row, value).verdict === 'rejected') continue
    renamed[to] = value
    delete renamed[from]
  }
  return renamed
}

/** Returns a value of acks in the type of a row. Kafka 0.8.1 takes a number, in which -1 means all. */
function asWrittenFor({ type }: SettingRow, value: Value): Value {
  if (type === 'string') return value === -1 ? 'all' : String(value)
  return value === 'all' ? -1 : Number(value)
}
