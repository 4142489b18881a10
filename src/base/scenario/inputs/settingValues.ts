// Rules that the drawer and the settings table share.

import { hasEffectWhenSet } from '../../kafka/settings/form.ts'
import type { SettingRow } from '../../kafka/settings/settings.ts'
import type { Value } from '../../kafka/settings/types.ts'

/** Returns undefined for Kafka's default value, unless setting it explicitly has an effect. */
export const unlessDefault = (row: SettingRow, value: Value): Value | undefined =>
  value === row.default && !hasEffectWhenSet(row) ? undefined : value

/** Replica counts, for releases that accept integers as well as the named values. */
const REPLICA_COUNTS = ['2', '3']

/** The named values, replica counts if a topic setting accepts them, and the current value even if Kafka rejects it. */
export function optionsFor({ words = [], orInteger, component }: SettingRow, value: Value): readonly string[] {
  const offered = orInteger && component === 'topic' ? [...words, ...REPLICA_COUNTS] : words
  const set = String(value).trim()
  const isOffered = offered.some((word) => word.toLowerCase() === set.toLowerCase())
  return isOffered ? offered : [...offered, set]
}
