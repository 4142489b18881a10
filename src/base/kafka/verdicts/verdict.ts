// What a release does with a complete configuration: it parses each value, then applies the rules of the component.

import { memoize } from '../../core/memoize.ts'
import { withBase } from './base.ts'
import { definitionsOf, keysOf, recordedReleaseOf } from './definitions.ts'
import type { Judgment } from './judgment.ts'
import { isOtherKafkaKey } from './names.ts'
import { checkAdmin } from './rules/admin.ts'
import { checkBroker } from './rules/broker.ts'
import { checkConsumer } from './rules/consumer.ts'
import { checkProducer } from './rules/producer.ts'
import { checkOldConsumer, checkOldProducer } from './rules/scalaClients.ts'
import { checkTopic, rejectUnknownNames } from './rules/topic.ts'
import type { ConfigComponent, GivenConfig, Rejection, Verdict } from './types.ts'
import { allDefinitionsOf, isUnrecordedKey } from './unrecorded.ts'
import { parseValues } from './values.ts'

const rules: { readonly [component in ConfigComponent]: (judgment: Judgment) => void } = {
  producer: checkProducer,
  consumer: checkConsumer,
  admin: checkAdmin,
  broker: checkBroker,
  topic: checkTopic,
  'old-producer': checkOldProducer,
  'old-consumer': checkOldConsumer,
}

/** Whether only other releases have the setting. */
const isOfOtherRelease = ({ component, definitions }: Judgment, key: string): boolean =>
  !definitions.has(key) && (keysOf(component).includes(key) || isUnrecordedKey(component, key))

function unknownKeys({ component, given, base }: GivenConfig, judgment: Judgment): readonly string[] {
  // Tools list the replication factor with a topic's settings, and pass it to Kafka separately.
  const isForTool = (key: string) => component === 'topic' && !base && key === 'replication.factor'
  const isKnown = (key: string) =>
    judgment.definitions.has(key) || isOtherKafkaKey(component, key, judgment.kafka) || isForTool(key)
  return Object.keys(given).filter((key) => !isKnown(key))
}

const judgmentOf = memoize((config: GivenConfig): Judgment => {
  const { component } = config
  const kafka = recordedReleaseOf(config.kafka)
  const judgment: Judgment = {
    component,
    kafka,
    ...withBase(config),
    definitions: allDefinitionsOf(component, kafka),
    values: {},
    invalid: new Set(),
    rejections: [],
    effective: {},
    constant: {},
    warns: [],
    notes: [],
  }
  if (component === 'topic') rejectUnknownNames(judgment, unknownKeys(config, judgment))
  parseValues(judgment)
  if (definitionsOf(component, kafka).size > 0) rules[component](judgment)
  // The configuration class is complete before a constructor starts.
  judgment.rejections.sort((a, b) => Number(a.stage !== 'config') - Number(b.stage !== 'config'))
  return judgment
})

/** Unlike Kafka, it continues after a rejection, with the rules whose own inputs are valid. */
export function verdictOf(config: GivenConfig): Verdict {
  const judgment = judgmentOf(config)
  const { rejections, later, effective, constant, warns, notes } = judgment
  const accepted = Object.keys(effective).length > 0 ? 'accepted-adjusted' : 'accepted'
  const verdict = rejections.length > 0 ? 'rejected' : accepted
  const unknown = unknownKeys(config, judgment)
  return { verdict, rejections, ...(later && { later }), effective, constant, unknown, warns, notes }
}

/** The rejections, followed by the error that occurs only when a timer starts. */
export function rejectionsOf(config: GivenConfig): readonly Rejection[] {
  const { rejections, later } = judgmentOf(config)
  return later ? [...rejections, later] : rejections
}

/** The adjusted, given or default value. Undefined if only other releases have the setting. acks=-1 is `all`. */
export function valueIn(config: GivenConfig, key: string): string | undefined {
  const judgment = judgmentOf(config)
  if (isOfOtherRelease(judgment, key)) return undefined
  const { effective, values, given, definitions } = judgment
  const value = effective[key] ?? values[key] ?? given[key]?.trim() ?? definitions.get(key)?.default
  return key === 'acks' && value === '-1' ? 'all' : value
}

/** NaN if the setting has no value, or the value is not an integer. */
export function numberIn(config: GivenConfig, key: string): number {
  const value = valueIn(config, key) ?? ''
  return /^[+-]?\d+$/.test(value) ? Number(value) : Number.NaN
}
