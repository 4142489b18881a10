// The settings that a release works with, after Kafka's own post-processing.

import { FOREVER, type Ms, ms } from '../../core/time.ts'
import { settingOf } from './settings.ts'
import type { Component, Configured, Value } from './types.ts'
import { propertiesOf, validateProperties } from './validation.ts'

/** A setting's value, undefined where the release has none of that key. */
export type EffectiveSettings = (key: string) => Value | undefined

/** Settings as given or by default, after the rules that set one by another (X1). */
export function effectiveSettings({ kafka, config }: Configured, component: Component = 'producer'): EffectiveSettings {
  const given = propertiesOf(config, component)
  const { effective } = validateProperties(kafka, given, component)
  return (key) => {
    const row = settingOf(kafka, key, component)
    return row && (effective[key] ?? given[key] ?? row.default)
  }
}

/** A value as a length. What a release has no setting for is bound by nothing; nor is what takes longer than milliseconds can be counted. */
export const settingDuration = (value: Value | undefined): Ms =>
  value === undefined || Number(value) > Number.MAX_SAFE_INTEGER ? FOREVER : ms(Number(value))
