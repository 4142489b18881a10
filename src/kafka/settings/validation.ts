// What Kafka makes of a set of properties: refuses it, adjusts it without asking, or takes it. Its own ranges for one value, its own
// rules for several (X1 to X8 of the notes on its configuration); held to what its releases said when asked. What is said of
// it to a person stands in verdicts.ts.

import { formatNumber } from '../../core/text/number.ts'
import {
  applyRules,
  overridingSetting,
  type Properties,
  type ValidationContext,
  type Warning,
} from './crossValidation.ts'
import { defaultOrigin, settingOf } from './settings.ts'
import type { Component, Config, Configured, Value } from './types.ts'
import { type FieldValidation, validateValue } from './valueValidation.ts'

export type ConfigValidation = {
  readonly verdict: 'accepted' | 'accepted-adjusted' | 'rejected'
  /** In the order of the properties given; then settings that were not given and follow others. Several may speak of one key. */
  readonly fields: readonly FieldValidation[]
  /** Settings whose value in force differs from the one given or from the default. */
  readonly effective: Properties
  /** Waits that do not grow and have no jitter, with their length in ms. */
  readonly constant: { readonly reconnect?: number; readonly setup?: number; readonly retry?: number }
  /** Rules of which Kafka logs a warning. */
  readonly warns: readonly Warning[]
}

/** What a client or controller of a release or draft makes of a set of properties: of each key by itself, then the rules across settings. */
export function validateProperties(
  kafka: string,
  properties: Properties,
  component: Component = 'producer',
): ConfigValidation {
  const fields = Object.entries(properties).map(([key, value]): FieldValidation => {
    const row = settingOf(kafka, key, component)
    return row ? validateValue(row, value) : { key, verdict: 'unknown' as const, note: ['unknown'] as const }
  })
  const bench: ValidationContext = {
    kafka,
    component,
    given: properties,
    fields,
    effective: {},
    constant: {},
    warns: [],
  }
  if (!fields.some(({ verdict }) => verdict === 'rejected')) applyRules(bench)
  const { effective, constant, warns } = bench
  const adjusted = Object.keys(effective).length > 0
  const rejected = fields.some(({ verdict }) => verdict === 'rejected')
  return {
    verdict: rejected ? 'rejected' : adjusted ? 'accepted-adjusted' : 'accepted',
    fields,
    effective,
    constant,
    warns: [...new Set(warns)],
  }
}

/** The properties that a configuration sets. */
export const propertiesOf = (config: Config, component: Component = 'producer'): Properties => config[component] ?? {}

/** `changed from 2000`; one that is given as it is anyway is not changed. */
const changedFrom = (usual: Value, value: Value): string =>
  value === usual ? 'given, as its default' : `changed from ${typeof usual === 'number' ? formatNumber(usual) : usual}`

/** A setting's value in a variant, and where it comes from. */
export type EffectiveValue = {
  readonly key: string
  readonly value: Value
  /** `default of Kafka 2.7`, `changed from 2000`, or the setting and rule that Kafka lets decide. */
  readonly origin: string
  readonly default: Value
  /** The variant itself sets it. */
  readonly changed: boolean
  readonly rule?: FieldValidation['rule']
}

/** The value that Kafka works with in a variant, undefined where the release has no such setting. A refused value is shown as it is. */
export function effectiveValueOf(
  variant: Configured,
  key: string,
  component: Component = 'producer',
): EffectiveValue | undefined {
  const row = settingOf(variant.kafka, key, component)
  if (!row) return undefined
  const given = propertiesOf(variant.config, component)
  const changed = Object.hasOwn(given, key)
  const adjusted = validateProperties(variant.kafka, given, component).fields.find(
    (field) => field.key === key && field.verdict === 'adjusted',
  )
  const { value = changed ? (given[key] ?? row.default) : row.default, rule, note } = adjusted ?? {}
  const origin = rule
    ? `decided by ${rule === 'KIP-19' ? note?.[1] : overridingSetting(key, rule)} (rule ${rule})`
    : changed
      ? changedFrom(row.default, value)
      : defaultOrigin(variant.kafka)
  return { key, value, origin, default: row.default, changed, ...(rule && { rule }) }
}
