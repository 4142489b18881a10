// Says what a release of Kafka does with a configuration: it accepts it, accepts it with adjusted values, or rejects it.
// For example, Kafka 3.9 rejects a producer that sets both `enable.idempotence=true` and `acks=1`.
//
// Like Kafka, this first parses each value by itself (values.ts), and then applies the rules of the component, which
// compare several settings (rules/). Both steps write into a `Judgment`. That is made once for each configuration, and the
// exported functions only read it.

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

const rulesByComponent: { readonly [component in ConfigComponent]: (judgment: Judgment) => void } = {
  producer: checkProducer,
  consumer: checkConsumer,
  admin: checkAdmin,
  broker: checkBroker,
  topic: checkTopic,
  'old-producer': checkOldProducer,
  'old-consumer': checkOldConsumer,
}

/** Returns the verdict. Unlike Kafka, it continues after a rejection, with the rules whose own inputs are valid. */
export function verdictOf(config: GivenConfig): Verdict {
  const judgment = judge(config)
  // `later` is an error that occurs only when a timer starts. `effective` has the values that Kafka adjusts, and
  // `notes` says why. `constant` has the waits, such as a backoff, that do not grow with this configuration.
  const { rejections, later, effective, constant, warns, notes } = judgment
  const verdict = summarize(judgment)
  const unknown = findUnknownKeys(config, judgment)
  return { verdict, rejections, ...(later && { later }), effective, constant, unknown, warns, notes }
}

function summarize({ rejections, effective }: Judgment): Verdict['verdict'] {
  if (rejections.length > 0) return 'rejected'
  const hasAdjustedValues = Object.keys(effective).length > 0
  return hasAdjustedValues ? 'accepted-adjusted' : 'accepted'
}

/** Returns the rejections at the start, followed by the error that occurs only `later`, when a timer starts. */
export function rejectionsOf(config: GivenConfig): readonly Rejection[] {
  const { rejections, later } = judge(config)
  return later ? [...rejections, later] : rejections
}

/** Returns the value that Kafka uses, or undefined if only other releases have the setting. acks=-1 is returned as `all`. */
export function valueIn(config: GivenConfig, key: string): string | undefined {
  const judgment = judge(config)
  if (isOnlyInOtherReleases(judgment, key)) return undefined
  const { effective: adjusted, values: parsed, given, definitions } = judgment
  const value = adjusted[key] ?? parsed[key] ?? given[key]?.trim() ?? definitions.get(key)?.default
  return key === 'acks' && value === '-1' ? 'all' : value
}

/** Returns that value as a number. It is NaN if the setting has no value, or if the value is not an integer. */
export function numberIn(config: GivenConfig, key: string): number {
  const value = valueIn(config, key) ?? ''
  const isInteger = /^[+-]?\d+$/.test(value)
  return isInteger ? Number(value) : Number.NaN
}

/** Runs all checks on a configuration. */
const judge = memoize((config: GivenConfig): Judgment => {
  const judgment = createEmptyJudgment(config)
  const { component, kafka } = judgment
  // A topic rejects a key that it does not know. The other components ignore such a key.
  if (component === 'topic') rejectUnknownNames(judgment, findUnknownKeys(config, judgment))
  parseValues(judgment)
  const releaseHasComponent = definitionsOf(component, kafka).size > 0
  if (releaseHasComponent) rulesByComponent[component](judgment)

  // Kafka checks the whole configuration class before a constructor starts, so the errors of that stage come first.
  const stageOrder = ({ stage }: Rejection): number => (stage === 'config' ? 0 : 1)
  judgment.rejections.sort((a, b) => stageOrder(a) - stageOrder(b))
  return judgment
})

function createEmptyJudgment(config: GivenConfig): Judgment {
  const { component } = config
  const kafka = recordedReleaseOf(config.kafka)
  // `given` now includes the settings of the base, and `unset` has the required keys that are known to be missing.
  const { given, unset } = withBase(config)
  return {
    component,
    kafka,
    given,
    unset,
    definitions: allDefinitionsOf(component, kafka),
    // The checks fill the rest. `values` gets the valid values as Kafka parses them, and `invalid` the keys of the
    // others.
    values: {},
    invalid: new Set(),
    rejections: [],
    effective: {},
    constant: {},
    warns: [],
    notes: [],
  }
}

/** Returns the given keys that the release does not have. */
function findUnknownKeys({ component, given, base }: GivenConfig, judgment: Judgment): readonly string[] {
  return Object.keys(given).filter((key) => {
    if (judgment.definitions.has(key) || isOtherKafkaKey(component, key, judgment.kafka)) return false
    // Tools list the replication factor with a topic's settings, and pass it to Kafka separately.
    const isForTool = component === 'topic' && !base && key === 'replication.factor'
    return !isForTool
  })
}

/** Returns whether this release lacks a setting that we have a definition of for another release, recorded or not. */
function isOnlyInOtherReleases({ component, definitions }: Judgment, key: string): boolean {
  if (definitions.has(key)) return false
  return keysOf(component).includes(key) || isUnrecordedKey(component, key)
}
