// Fits a change to the client or platform that gets it.
//
// The remedies of a group are the same for each client, but librdkafka has other rules than Java. For example, a poll interval
// of 30 s is fine in Java, but librdkafka does not start with it, because its session is 45 s. So `valuesForTarget` adds a
// session of 30 s, and the runs test both. `canBeWritten` then judges the lines by the rules of the configuration check.
//
// The owner of a setting is where an operator writes it, such as the consumers, a topic or the brokers. A scenario's `targets`
// say where those run, for example in Kafka Streams or on a managed platform, which does not allow each setting.

import { groupBy } from '../../../base/core/groupBy.ts'
import { isInAllVersions, type LibrdkafkaClient, mainNameOf } from '../../../base/kafka/librdkafka/definitions.ts'
import { verdictOf } from '../../../base/kafka/librdkafka/verdict.ts'
import { newestLibrdkafka } from '../../../base/kafka/librdkafka/versions.ts'
import { expressTakes, expressValues, platformTakes, streamsValues } from '../../../base/kafka/platforms.ts'
import { keyUnderProtocol } from '../../../base/kafka/settings/groupProtocol.ts'
import { toLibrdkafkaValue } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import { ASSIGNOR_KEY } from '../../../base/kafka/settings/settings.ts'
import type { Settings } from '../../../base/kafka/verdicts/types.ts'
import { rejectionsOf } from '../../../base/kafka/verdicts/verdict.ts'
import { openLimitOf, openOf } from '../../../base/scenario/edit/openSettings.ts'
import { componentOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import {
  librdkafkaClientOf,
  type Owner,
  ownerOf,
  realKeyOf,
  testedSettingsOf,
  type ValueChange,
  wrapperIn,
} from '../../results/applied.ts'
import { atMost, type Present, type RemedyValues, roundTimeUpTo } from '../../results/remedy.ts'

const SESSION_TIMEOUT = 'session.timeout.ms'
const TRANSACTION_TIMEOUT = 'transaction.timeout.ms'
const HEARTBEATS_PER_SESSION = 3
const SERVERS: readonly Owner[] = ['brokers', 'controllers']

/** Returns the values of a remedy, and those that a consumer of librdkafka needs with them. */
export function valuesForTarget(scenario: Scenario, readPresentValue: Present, values: RemedyValues): RemedyValues {
  if (!librdkafkaClientOf(scenario, 'consumers')) return values
  if (ASSIGNOR_KEY in values)
    return { ...values, [ASSIGNOR_KEY]: toLibrdkafkaValue(ASSIGNOR_KEY, values[ASSIGNOR_KEY]) }

  // With group.protocol=consumer, the broker sets the session timeout.
  const clientSetsSession = keyUnderProtocol(SESSION_TIMEOUT, scenario.variants[0].config.cluster) === SESSION_TIMEOUT
  const pollIntervalMs = Number(values['max.poll.interval.ms'])
  const needsShorterSession = clientSetsSession && pollIntervalMs < readPresentValue(SESSION_TIMEOUT)
  if (!needsShorterSession) return values

  const maxHeartbeatMs = roundTimeUpTo(pollIntervalMs / HEARTBEATS_PER_SESSION)
  const heartbeat = atMost(readPresentValue, 'heartbeat.interval.ms', maxHeartbeatMs)
  return { ...values, [SESSION_TIMEOUT]: pollIntervalMs, ...heartbeat }
}

/** Returns whether each owner has the keys for these changes, and starts with their values. `changed` already has them in its first variant. */
export function canBeWritten(changed: Scenario, changes: readonly ValueChange[]): boolean {
  const changesByOwner = groupBy(changes, ({ id }) => ownerOf(changed, id))
  return [...changesByOwner].every(([owner, changesOfOwner]) => ownerAccepts(changed, owner, changesOfOwner))
}

function ownerAccepts(changed: Scenario, owner: Owner, changes: readonly ValueChange[]): boolean {
  const librdkafkaClient = librdkafkaClientOf(changed, owner)
  if (librdkafkaClient) {
    const hasAllKeys = changes.every(({ input }) => input.keyIn?.(changed, 0))
    return hasAllKeys && librdkafkaAccepts(changed, owner, librdkafkaClient, testedSettingsOf(changed, changes))
  }
  if (owner === 'consumers' && changed.targets?.consumerPlace?.framework === 'streams') {
    // Kafka Streams has its own values for some settings of its consumers.
    const keys = Object.keys(testedSettingsOf(changed, changes))
    return !keys.some((key) => streamsValues.has(key))
  }
  if (owner === 'topic' && hasExpressBrokers(changed)) {
    return !changes.some(({ id }) => id === 'replicas' || id in expressValues)
  }
  // A producer of librdkafka has no JVM.
  if (owner === 'JVM') return !librdkafkaClientOf(changed, 'producer')
  if (SERVERS.includes(owner)) return serversAccept(changed, testedSettingsOf(changed, changes))
  return true
}

/** The Express brokers of Amazon MSK have a fixed number of replicas, and fixed values for some settings. */
function hasExpressBrokers(scenario: Scenario): boolean {
  return scenario.targets?.brokerType === 'express'
}

/** Returns whether each version of librdkafka has the new settings, and the newest has no error or warning about them. */
function librdkafkaAccepts(changed: Scenario, owner: Owner, client: LibrdkafkaClient, newSettings: Settings): boolean {
  const config = { ...listTransactionSettings(changed), ...listStoredSettings(changed, [owner]), ...newSettings }
  const { rejections, warnings } = verdictOf({
    client,
    version: newestLibrdkafka,
    wrapper: wrapperIn(changed, owner),
    given: Object.entries(config),
  })
  const faultyKeys = [...rejections, ...warnings].flatMap(({ keys }) => keys)
  return Object.keys(newSettings).every((key) => isInAllVersions(client, key) && !faultyKeys.includes(mainNameOf(key)))
}

/** Returns the user's settings for transactions. A scenario keeps them apart from its configuration, as open settings. */
function listTransactionSettings(scenario: Scenario): Settings {
  const settings: { [key: string]: string } = {}
  const isTransactional = openOf(scenario).some(({ key }) => key === 'transactional.id')
  if (isTransactional) settings['transactional.id'] = 'any'
  const timeoutMs = openLimitOf(scenario, TRANSACTION_TIMEOUT)
  if (timeoutMs) settings[TRANSACTION_TIMEOUT] = String(timeoutMs)
  return settings
}

/** Returns the settings that a scenario has for these owners, with the keys of their configuration files. */
function listStoredSettings(scenario: Scenario, owners: readonly Owner[]): Settings {
  const config = scenario.variants[0].config[componentOf(scenario.world.workload)] ?? {}
  const settings: { [key: string]: string } = {}
  for (const [key, value] of Object.entries(config)) {
    if (owners.includes(ownerOf(scenario, key))) settings[realKeyOf(key)] = String(value)
  }
  return settings
}

/** Returns whether the platform allows the new settings, and a broker starts with them. */
function serversAccept(changed: Scenario, newSettings: Settings): boolean {
  const [{ kafka, config }] = changed.variants
  const platform = changed.targets?.brokers
  const given = { ...listStoredSettings(changed, SERVERS), ...newSettings }
  const rejections = config.cluster ? rejectionsOf({ component: 'broker', kafka, given }) : []
  for (const [key, value] of Object.entries(newSettings)) {
    if (platform && !platformTakes(platform, kafka, key, value)) return false
    if (hasExpressBrokers(changed) && !expressTakes(key)) return false
    if (rejections.some(({ involved }) => involved.includes(key))) return false
  }
  return true
}
