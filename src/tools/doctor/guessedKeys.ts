// Limits what a fix may do to settings that only look like Kafka's, which the check calls a guessed section.
//
// A file can have `app.lingerMs: 500`, which an application or a Helm chart reads and then passes on to Kafka. The
// application may fail without that key, and would ignore a new one. So a fix may only change the values of existing
// keys.

import { definitionOf } from '../../base/kafka/verdicts/definitions.ts'
import type { Configuration, SettingChange } from './check.ts'
import { frameworkDefaultOf, isSetByFile } from './frameworkDefaults.ts'
import { keyInFile, librdkafkaDefaultOf } from './librdkafka/configuration.ts'

/** Matches `30s`, `1.5 min` or `PT30S`. */
const VALUE_WITH_UNIT = /^\s*(\d[\d.]* ?[a-z]|PT?\d)/i
const SINGLE_DIGIT = /^\d$/

/** Returns the changes in a form that the application can read: a key that it may need gets its default, and is not removed. */
export function keepNeededKeys(config: Configuration, changes: readonly SettingChange[]): SettingChange[] {
  return changes.map((change) => keepKey(config, change))
}

/** Returns the change, with a removal replaced by the default value if the application may read that key. */
function keepKey(config: Configuration, change: SettingChange): SettingChange {
  const { key } = change
  if (!config.isGuessed || !isSetByFile(config, key)) return change
  // Writing the default has the same effect on Kafka as removing the key. Without a default, the removal stays.
  const value = change.value ?? findDefault(config, key)
  if (!value) return change
  return asNumber({ key, value }, config.given[key])
}

/** Returns the value that a setting has if the file lacks it. */
function findDefault(config: Configuration, key: string): string | undefined {
  const frameworkDefault = frameworkDefaultOf(config, key)
  if (frameworkDefault) return frameworkDefault.value
  if (config.librdkafka) return librdkafkaDefaultOf(config, key)
  return definitionOf(config.component, config.kafka, key)?.default
}

/** Writes acks=all as acks=-1, which means the same, if the file has a number there. The application may read it as a number. */
export function asNumber(change: SettingChange, valueInFile: string | undefined): SettingChange {
  const setsAcksToAll = change.key.endsWith('acks') && change.value === 'all'
  if (!setsAcksToAll || !SINGLE_DIGIT.test(valueInFile ?? '')) return change
  return { ...change, value: '-1' }
}

/** Returns a sentence that says why the changes cannot be made in a guessed section. Returns undefined if they can. */
export function findHarmInGuessedSection(config: Configuration, changes: readonly SettingChange[]): string | undefined {
  if (!config.isGuessed) return undefined

  const removal = changes.find(({ value }) => value === undefined)
  if (removal)
    return `The application or the chart may need its key for ${removal.key}, so we do not propose to remove it.`

  const addition = changes.find(({ key }) => !isSetByFile(config, key))
  if (addition) {
    return `The setting to change is ${keyInFile(config, addition.key)}. The file does not show where the application or the chart reads it.`
  }

  const withUnit = changes.find(({ key }) => VALUE_WITH_UNIT.test(config.given[key]))
  if (withUnit)
    return `The application or the chart may convert the unit of ${withUnit.key}, so we do not propose a change.`
  return undefined
}
