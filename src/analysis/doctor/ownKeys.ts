// Keys that belong to an application or a chart. It may need each of them, and it does not read a new one.

import { definitionOf } from '../../base/kafka/verdicts/definitions.ts'
import type { Configuration, SettingChange } from './check.ts'
import { frameworkDefaultOf, isSetByFile } from './frameworkDefaults.ts'
import type { Entry } from './input/types.ts'

export function ownKeysOf(entries: readonly Entry[]): NonNullable<Configuration['own']> {
  const keys = entries.flatMap(({ key, isOwn }) => (isOwn ? key : []))
  return { keys, isAll: keys.length > 0 && keys.length === entries.length }
}

/** Sets such a key to its default, instead of removing it. Applications often read Spring's properties themselves too. */
export const keepingOwnKeys = (config: Configuration, changes: readonly SettingChange[]): SettingChange[] =>
  changes.map((change) => {
    const { key } = change
    const mayBeNeeded =
      config.own?.keys.includes(key) || (config.framework?.startsWith('spring') && isSetByFile(config, key))
    if (change.value !== undefined || !mayBeNeeded) return change
    const value = frameworkDefaultOf(config, key)?.value ?? definitionOf(config.component, config.kafka, key)?.default
    return value ? { key, value } : change
  })

/** Why the changes cannot be made in this file, as a sentence. */
export function ownKeyHarm({ own }: Configuration, changes: readonly SettingChange[]): string | undefined {
  const removed = changes.find(({ key, value }) => value === undefined && own?.keys.includes(key))
  if (removed) return `The application or the chart may need its key for ${removed.key}, so no fix removes it.`
  const added = changes.find(({ key, value }) => value !== undefined && own?.isAll && !own.keys.includes(key))
  return (
    added &&
    `The setting to change is ${added.key}. The file does not show where the application or the chart reads it.`
  )
}
