// Applies the rules that the forms use (settings/crossValidation.ts) to a complete configuration.

import { applyRules, type ValidationContext, type Warning } from '../settings/crossValidation.ts'
import { type ExplainedField, withMessage } from '../settings/messages.ts'
import type { Component, Value } from '../settings/types.ts'
import { type Judgment, textOf } from './judgment.ts'

const warnings: { readonly [id in Warning]: string } = {
  X1: 'The reconnect backoff does not grow, because reconnect.backoff.ms is set without reconnect.backoff.max.ms.',
  'X2-raised': 'delivery.timeout.ms is raised to linger.ms + request.timeout.ms.',
  'X5-raised': 'default.api.timeout.ms is raised to request.timeout.ms.',
  'X6-off': 'Idempotence is disabled, because max.in.flight.requests.per.connection is above 5.',
  X7: 'The retry backoff or the connection setup timeout is above its maximum, so the maximum is always used.',
  deprecated: 'The configuration has a deprecated setting or value.',
}

/** The rules compute with doubles. A long that a double cannot hold gets its given digits back. */
const exactText = ({ values }: Judgment, value: Value): string =>
  (typeof value === 'number' &&
    !Number.isSafeInteger(value) &&
    Object.values(values).find((text) => Number(text) === value)) ||
  String(value)

/** Adds adjustments and warnings. Returns the rejected fields, which the caller puts in Kafka's order. */
export function applyFormRules(judgment: Judgment, component: Component): readonly ExplainedField[] {
  const context: ValidationContext = {
    version: judgment.kafka,
    definitionOf: (key) => judgment.definitions.get(key),
    component,
    given: { ...judgment.values, ...judgment.effective },
    fields: [],
    effective: {},
    constant: {},
    warns: [],
  }
  applyRules(context)
  for (const [key, value] of Object.entries(context.effective)) {
    const text = exactText(judgment, value)
    if (text !== textOf(judgment, key) && !judgment.invalid.has(key)) judgment.effective[key] = text
  }
  for (const [wait, value] of Object.entries(context.constant)) judgment.constant[wait] = exactText(judgment, value)
  for (const id of new Set(context.warns)) judgment.warns.push({ id, says: warnings[id] })
  const fields = context.fields.map((field) => withMessage(judgment.kafka, field))
  for (const { key, verdict, rule, says } of fields)
    if ((verdict === 'adjusted' || rule === 'X7') && !judgment.invalid.has(key)) judgment.notes.push({ key, says })
  return fields.filter(({ verdict }) => verdict === 'rejected')
}
