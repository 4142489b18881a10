// Validates properties as Kafka does: it rejects, adjusts or accepts them. Covers the range of each value and the
// cross-setting rules, which recordings name X1 to X8. Tested against recordings of real releases. The user-facing
// texts are in messages.ts.

import type { ClientChoice } from '../clients.ts'
import { releaseById } from '../releases.ts'
import {
  applyRules,
  overridingSetting,
  type Properties,
  type ValidationContext,
  type Warning,
} from './crossValidation.ts'
import { applyLibrdkafkaRules } from './librdkafkaValidation.ts'
import { defaultOrigin, type SettingRow, settingOf } from './settings.ts'
import type { Component, Config, Configured, Value } from './types.ts'
import { type FieldValidation, validateValue } from './valueValidation.ts'

export type ConfigValidation = {
  readonly verdict: 'accepted' | 'accepted-adjusted' | 'rejected'
  /** The given properties in order, then the entries from cross-setting rules. A key can have several entries. */
  readonly fields: readonly FieldValidation[]
  /** Settings whose effective value differs from the configured or default value. */
  readonly effective: Properties
  /** Waits that do not grow and have no jitter, with their duration in ms. */
  readonly constant: { readonly reconnect?: number; readonly setup?: number; readonly retry?: number }
  /** The rules for which Kafka logs a warning. */
  readonly warns: readonly Warning[]
}

/** Validates properties for a component of a release or draft: first each value, then the cross-setting rules. */
export function validateProperties(
  of: string | ClientChoice,
  properties: Properties,
  component: Component = 'producer',
): ConfigValidation {
  const fields = Object.entries(properties).map(([key, value]): FieldValidation => {
    const row = settingOf(of, key, component)
    return row ? validateValue(row, value) : { key, verdict: 'unknown' as const, note: ['unknown'] as const }
  })
  const rowOfClient = (client: SettingRow['client']) => (key: string) => {
    const row = settingOf(of, key, component)
    return row?.client === client ? row : undefined
  }
  const context: ValidationContext = {
    version: releaseById(typeof of === 'string' ? of : of.kafka)?.settingsRelease ?? '0',
    definitionOf: rowOfClient(undefined),
    component,
    given: properties,
    fields,
    effective: {},
    constant: {},
    warns: [],
  }
  if (!fields.some(({ verdict }) => verdict === 'rejected')) {
    applyRules(context)
    if (typeof of !== 'string' && of.clients)
      applyLibrdkafkaRules({ ...context, definitionOf: rowOfClient('librdkafka') })
  }
  const { effective, constant, warns } = context
  const verdictIfAccepted = Object.keys(effective).length > 0 ? 'accepted-adjusted' : 'accepted'
  const isRejected = fields.some(({ verdict }) => verdict === 'rejected')
  return {
    verdict: isRejected ? 'rejected' : verdictIfAccepted,
    fields,
    effective,
    constant,
    warns: [...new Set(warns)],
  }
}

/** The properties that a configuration sets. */
export const propertiesOf = (config: Config, component: Component = 'producer'): Properties => config[component] ?? {}

/** Such as `changed from 2000`. An explicit value that equals the default is not described as changed. */
const changedFrom = (usual: Value, value: Value): string =>
  value === usual ? 'same as the default' : `changed from ${usual}`

/** A setting's value in a variant, and where it comes from. */
export type EffectiveValue = {
  readonly key: string
  readonly value: Value
  /** `the default of Kafka 2.7`, `changed from 2000`, or the setting that overrides this one. */
  readonly origin: string
  /** Whether the variant sets it explicitly. */
  readonly changed: boolean
  readonly rule?: FieldValidation['rule']
}

/**
 * The value that Kafka uses in a variant, or undefined if the release lacks the setting. A rejected value is returned
 * unchanged. For librdkafka, the key and the unit are that library's.
 */
export function effectiveValueOf(
  variant: Configured,
  id: string,
  component: Component = 'producer',
): EffectiveValue | undefined {
  const row = settingOf(variant, id, component)
  if (!row) return undefined
  const { key } = row
  const given = propertiesOf(variant.config, component)
  const changed = Object.hasOwn(given, key)
  const adjusted = validateProperties(variant, given, component).fields.find(
    (field) => field.key === key && field.verdict === 'adjusted',
  )
  const givenOrDefault = changed ? (given[key] ?? row.default) : row.default
  const { value = givenOrDefault, rule, note } = adjusted ?? {}
  if (rule) {
    const overridingKey = rule === 'KIP-19' ? note?.[1] : overridingSetting(key, rule)
    return { key, value, origin: `overridden by ${overridingKey}`, changed, rule }
  }
  const origin = changed ? changedFrom(row.default, value) : defaultOrigin(variant.kafka, row)
  return { key, value, origin, changed }
}
