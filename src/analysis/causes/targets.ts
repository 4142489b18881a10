// Fits a change to the client or platform that gets it.
//
// The remedies of a group are the same for each client, but librdkafka has other rules than Java. For example, a poll interval
// of 30 s is fine in Java, but librdkafka does not start with it, because its session is 45 s. So `valuesForTarget` adds a
// session of 30 s, and the runs test both. `canBeWritten` then judges the lines by the rules of the configuration check.

import { groupBy } from '../../base/core/groupBy.ts'
import { isInAllVersions, type LibrdkafkaClient, mainNameOf } from '../../base/kafka/librdkafka/definitions.ts'
import { verdictOf } from '../../base/kafka/librdkafka/verdict.ts'
import { newestLibrdkafka } from '../../base/kafka/librdkafka/versions.ts'
import { expressTakes, expressValues, platformTakes, streamsValues } from '../../base/kafka/platforms.ts'
import { keyUnderProtocol } from '../../base/kafka/settings/groupProtocol.ts'
import { toLibrdkafkaValue } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { ASSIGNOR_KEY } from '../../base/kafka/settings/settings.ts'
import type { Settings } from '../../base/kafka/verdicts/types.ts'
import { rejectionsOf } from '../../base/kafka/verdicts/verdict.ts'
import { openLimitOf, openOf } from '../../base/scenario/edit/openSettings.ts'
import { componentOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import {
  librdkafkaClientOf,
  type Owner,
  ownerOf,
  realKeyOf,
  testedSettingsOf,
  type ValueChange,
  wrapperIn,
} from '../results/applied.ts'
import { atMost, type Present, type RemedyValues, roundTimeUpTo } from '../results/remedy.ts'

const SESSION = 'session.timeout.ms'
const TRANSACTION = 'transaction.timeout.ms'

/** The values of a remedy, and those that librdkafka needs with them. */
export function valuesForTarget(scenario: Scenario, now: Present, values: RemedyValues): RemedyValues {
  if (!librdkafkaClientOf(scenario, 'consumers')) return values
  if (ASSIGNOR_KEY in values)
    return { ...values, [ASSIGNOR_KEY]: toLibrdkafkaValue(ASSIGNOR_KEY, values[ASSIGNOR_KEY]) }
  const interval = Number(values['max.poll.interval.ms'])
  const hasOwnSession = keyUnderProtocol(SESSION, scenario.variants[0].config.cluster) === SESSION
  return hasOwnSession && interval < now(SESSION)
    ? { ...values, [SESSION]: interval, ...atMost(now, 'heartbeat.interval.ms', roundTimeUpTo(interval / 3)) }
    : values
}

const servers: readonly Owner[] = ['brokers', 'controllers']

/** Whether each owner has the keys for the steps, and starts with their values. `changed` has the steps in its first variant. */
export function canBeWritten(changed: Scenario, steps: readonly ValueChange[]): boolean {
  return [...groupBy(steps, ({ id }) => ownerOf(changed, id))].every(([owner, own]) => {
    const client = librdkafkaClientOf(changed, owner)
    if (client)
      return (
        own.every(({ input }) => input.keyIn?.(changed, 0)) &&
        clientTakes(changed, owner, client, testedSettingsOf(changed, own))
      )
    if (owner === 'consumers' && changed.targets?.consumerPlace?.framework === 'streams')
      return Object.keys(testedSettingsOf(changed, own)).every((key) => !streamsValues.has(key))
    if (owner === 'topic' && changed.targets?.brokerType === 'express')
      return own.every(({ id }) => id !== 'replicas' && !(id in expressValues))
    if (owner === 'JVM') return !librdkafkaClientOf(changed, 'producer')
    return !servers.includes(owner) || serversTake(changed, testedSettingsOf(changed, own))
  })
}

/** The stored settings of these owners, with the keys of their configurations. */
const configOf = (scenario: Scenario, owners: readonly Owner[]): [key: string, value: string][] =>
  Object.entries(scenario.variants[0].config[componentOf(scenario.world.workload)] ?? {})
    .filter(([key]) => owners.includes(ownerOf(scenario, key)))
    .map(([key, value]) => [realKeyOf(key), String(value)])

function clientTakes(changed: Scenario, owner: Owner, client: LibrdkafkaClient, written: Settings): boolean {
  const timeout = openLimitOf(changed, TRANSACTION)
  const given = Object.entries<string>({
    ...(openOf(changed).some(({ key }) => key === 'transactional.id') && { 'transactional.id': 'any' }),
    ...(timeout && { [TRANSACTION]: String(timeout) }),
    ...Object.fromEntries(configOf(changed, [owner])),
    ...written,
  })
  const { rejections, warnings } = verdictOf({
    client,
    version: newestLibrdkafka,
    wrapper: wrapperIn(changed, owner),
    given,
  })
  const faulty = [...rejections, ...warnings].flatMap(({ keys }) => keys)
  return Object.keys(written).every((key) => isInAllVersions(client, key) && !faulty.includes(mainNameOf(key)))
}

function serversTake(changed: Scenario, written: Settings): boolean {
  const [{ kafka, config }] = changed.variants
  const platform = changed.targets?.brokers
  const given = { ...Object.fromEntries(configOf(changed, servers)), ...written }
  const rejections = config.cluster ? rejectionsOf({ component: 'broker', kafka, given }) : []
  return Object.entries(written).every(
    ([key, value]) =>
      (!platform || platformTakes(platform, kafka, key, value)) &&
      (changed.targets?.brokerType !== 'express' || expressTakes(key)) &&
      !rejections.some(({ involved }) => involved.includes(key)),
  )
}
