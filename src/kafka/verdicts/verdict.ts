// What a release does with a complete configuration.

import { validateWithMessages } from '../settings/messages.ts'
import { definitionOf } from './definitions.ts'
import type { GivenConfig, Settings, Verdict } from './types.ts'

const asText = (values: object): Settings => Object.fromEntries(Object.entries(values).map(([k, v]) => [k, String(v)]))

export function verdictOf({ component, kafka, given }: GivenConfig): Verdict {
  const isClient = component === 'producer' || component === 'consumer' || component === 'admin'
  const { verdict, fields, effective, constant } = validateWithMessages(kafka, given, isClient ? component : 'topic')
  return {
    verdict,
    rejections: fields.flatMap(({ key, refusal: shape, says }) =>
      shape ? [{ shape, stage: 'config' as const, exception: ['ConfigException'], keys: [key], involved: [key], says }] : [],
    ),
    effective: asText(effective),
    constant: asText(constant),
    unknown: Object.keys(given).filter((key) => !definitionOf(component, kafka, key)),
    warns: [],
    notes: fields.filter((field) => field.verdict === 'adjusted'),
  }
}

export function valueIn(config: GivenConfig, key: string): string | undefined {
  const definition = definitionOf(config.component, config.kafka, key)
  const value = (verdictOf(config).effective[key] ?? config.given[key] ?? definition?.default)?.trim()
  return key === 'acks' && value === '-1' ? 'all' : value
}

export const numberIn = (config: GivenConfig, key: string): number => Number(valueIn(config, key))
