// Names the conditions under which the settings of a system's clients are safe, if the review's runs cannot show them.
//
// The configuration check tries situations that a review lacks, such as a slow record or a client that starts while a
// bootstrap server is offline. For each setting that it calls risky, a sentence here has the same threshold and the same
// fix. Times are in ms.

import { isRestoredByDeletion, wrapperIn } from '../../../../analysis/results/applied.ts'
import { formatDuration } from '../../../../base/core/text/duration.ts'
import { formatList } from '../../../../base/core/text/grammar.ts'
import { ASSUMED_HANDSHAKE_MS, ASSUMED_IDLE_LIMIT_MS, SLOW_RECORD_MS } from '../../../../base/kafka/assumedTimes.ts'
import { type ClientRole, usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import { toWrittenValue } from '../../../../base/kafka/librdkafka/wrappers.ts'
import { consumerKey } from '../../../../base/kafka/settings/consumerKeys.ts'
import { INT_MAX } from '../../../../base/kafka/settings/numberLimits.ts'
import { openOf } from '../../../../base/scenario/edit/openSettings.ts'
import { inputOf } from '../../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { groupSpecOf } from '../../../../labs/failover/consumers/compile.ts'
import { STALE_METADATA_MS } from '../../../../labs/failover/results/hiddenRisks.ts'
import { trialInputOf } from '../../../../labs/failover/scenario/trialInput.ts'
import { failoverOf, hasConsumers } from '../../../../labs/failover/scenario/types.ts'
import { BROKER_IDLE_MS, findShorterSetupMs, safeIdleMsFor } from '../../../../labs/shared/client/clientLimits.ts'
import { DUPLICATE_RISK } from '../../../../labs/shared/client/duplicateRisk.ts'
import { describeRetryCondition, retryWindowMsOf } from '../../../../labs/shared/client/retryCondition.ts'
import {
  describeProcessingCondition,
  listProcessingFixes,
  safeHeartbeatMsFor,
} from '../../../../labs/shared/group/processingCondition.ts'
import type { BatchWorld } from '../../../../labs/shared/group/scenario/batches.ts'
import { compileMembers } from '../../../../labs/shared/group/scenario/compile.ts'
import { FRAMEWORK_SKIP_CURE } from '../../../../labs/shared/group/skipRisk.ts'

const SETUP = 'socket.connection.setup.timeout.ms'
const SETUP_MAX = 'socket.connection.setup.timeout.max.ms'
const IDLE = 'connections.max.idle.ms'
/** Jitter makes a backoff or a setup timeout up to 20% longer or shorter. */
const JITTER = 1.2
/** A client needs up to this long for its backoffs and for the metadata from a healthy server. */
const METADATA_MS = 1000

/** Returns a few sentences for each setting that is safe only under a condition. */
export function listClientConditions(system: Scenario): string[] {
  const roles: ClientRole[] = hasConsumers(system) ? ['producer', 'consumers'] : ['producer']
  const javaRoles = roles.filter((role) => !usesLibrdkafka(system.variants[0], role))
  const conditions = [
    ...(javaRoles.includes('producer')
      ? [describeRetries(system), describeFirstSend(system)]
      : [describeDuplicates(system)]),
    ...(hasConsumers(system)
      ? [describeEarlyCommits(system), describeSlowRecords(system), describeHeartbeat(system)]
      : []),
    ...javaRoles.map((role) => describeIdleConnection(system, role)),
    ...javaRoles.map((role) => describeHandshake(system, role)),
  ]
  return conditions.filter((condition) => condition !== undefined)
}

/** Retries can outlast the stale metadata of a run, and still end before a failover does. */
function describeRetries(system: Scenario): string | undefined {
  const retries = readNumber(system, 'retries')
  const backoffMs = readNumber(system, 'retry.backoff.ms')
  const settings = { retries, backoffMs, maxBackoffMs: readNumber(system, 'retry.backoff.max.ms') || undefined }
  const windowMs = retryWindowMsOf(settings)
  // Fewer retries already keep the failures from passing (results/hiddenRisks.ts).
  if (windowMs < STALE_METADATA_MS) return undefined
  const failoverMs = trialInputOf(system).config.sessionTimeout + METADATA_MS
  const mayRunOut = windowMs < JITTER * failoverMs && windowMs < readNumber(system, 'delivery.timeout.ms')
  if (!mayRunOut || readNumber(system, 'acks') === 0 || failoverOf(system).replicas === 1) return undefined
  return `${describeRetryCondition(settings)}, because of retries=${retries}. ${describeFix(system, 'producer', 'retries', INT_MAX)}`
}

/** A system that names enable.idempotence has made its choice. */
function describeDuplicates(system: Scenario): string | undefined {
  const hasChosen = 'enable.idempotence' in (system.variants[0].config.cluster ?? {})
  const canBeIdempotent = readNumber(system, 'retries') > 0 && trialInputOf(system).config.waitsForIsr
  const isTransactional = openOf(system).some(({ key }) => key === 'transactional.id')
  return canBeIdempotent && !hasChosen && !isTransactional ? DUPLICATE_RISK : undefined
}

function describeEarlyCommits(system: Scenario): string | undefined {
  const commitsByTime = String(inputOf(system, 'enable.auto.commit')?.get(system, 0)) === 'true'
  if (!commitsByTime || !keepsPolling(system)) return undefined
  return `The framework keeps polling while records wait, so with enable.auto.commit=true, a crash can skip records that are not processed yet. ${FRAMEWORK_SKIP_CURE}`
}

const keepsPolling = (system: Scenario): boolean => openOf(system).some(({ reason }) => reason === 'keepsPolling')

function describeFirstSend(system: Scenario): string | undefined {
  if (system.world.nodes.length === 1) return undefined
  return adviseOnFirstCall('max.block.ms', (key) => readNumber(system, key))
}

/** Returns the risk and its fix if the setting `limitKey` ends a call before its client reaches a second bootstrap server. */
export function adviseOnFirstCall(limitKey: string, numberOf: (key: string) => number): string | undefined {
  const limitMs = numberOf(limitKey)
  const setupMs = numberOf(SETUP)
  const neededMs = JITTER * Math.min(setupMs, numberOf(SETUP_MAX)) + METADATA_MS
  const mayGiveUp = limitMs < neededMs
  if (!mayGiveUp) return undefined
  const risk = `With ${limitKey}=${limitMs}, the first call can fail if a bootstrap server is offline, because the client needs up to ${formatDuration(neededMs)} to reach another one.`
  const shorterMs = findShorterSetupMs(limitMs, setupMs, ASSUMED_HANDSHAKE_MS)
  if (shorterMs === undefined) return `${risk} Set ${limitKey} above that time.`
  return `${risk} Set ${SETUP}=${shorterMs}.`
}

function describeSlowRecords(system: Scenario): string | undefined {
  // Kafka Streams and some other frameworks poll again while records wait.
  if (keepsPolling(system) || system.targets?.consumerPlace?.framework === 'streams') return undefined
  const world = withSlowRecords(system)
  const condition = describeProcessingCondition(world)
  if (!condition) return undefined
  const fixes = listProcessingFixes(world).map((fix) =>
    formatList(fix.map(({ key, value }) => `${key}=${toWrittenValue(world.wrapper, key, String(value))}`)),
  )
  if (fixes.length === 0) return `${condition}.`
  return `${condition}. If a record can take ${formatDuration(world.timePerRecord)}, set ${formatList(fixes, 'or')}.`
}

/** Returns the system's group without faults, with the records and the network that the configuration check assumes. */
function withSlowRecords(system: Scenario): BatchWorld {
  const members = compileMembers(groupSpecOf(system.variants[0]), 1)
  const timePerRecord = Math.max(SLOW_RECORD_MS, failoverOf(system).timePerRecord)
  const wrapper = wrapperIn(system, 'consumers')
  return { ...members, wrapper, timePerRecord, latency: 1, hasListener: false, faults: [], until: 0 }
}

function describeHeartbeat(system: Scenario): string | undefined {
  const { protocol, heartbeatInterval, sessionTimeout } = compileMembers(groupSpecOf(system.variants[0]), 1).config
  if (protocol === 'consumer' || 3 * heartbeatInterval <= sessionTimeout) return undefined
  const safePause = formatDuration(Math.max(0, sessionTimeout - heartbeatInterval))
  return `With heartbeat.interval.ms=${heartbeatInterval}, an idle consumer can be removed from its group if it pauses for more than ${safePause}. ${describeFix(system, 'consumers', 'heartbeat.interval.ms', safeHeartbeatMsFor(sessionTimeout))}`
}

function describeIdleConnection(system: Scenario, role: ClientRole): string | undefined {
  const idleMs = readNumber(system, keyOfRole(role, IDLE))
  const staysOpen = idleMs < 0 || idleMs >= BROKER_IDLE_MS
  if (!staysOpen) return undefined
  return `With ${IDLE}=${idleMs} for the ${role}, a request times out if a load balancer has dropped the idle connection. If yours does that after ${formatDuration(ASSUMED_IDLE_LIMIT_MS)}, set ${IDLE}=${safeIdleMsFor(ASSUMED_IDLE_LIMIT_MS)}.`
}

function describeHandshake(system: Scenario, role: ClientRole): string | undefined {
  // The timeout grows with each failed attempt, so its maximum decides whether the client ever connects.
  const maxSetupMs = readNumber(system, keyOfRole(role, SETUP_MAX))
  const isTooShort = maxSetupMs < JITTER * ASSUMED_HANDSHAKE_MS
  if (!isTooShort) return undefined
  return `With ${SETUP_MAX}=${maxSetupMs} for the ${role}, a connection succeeds only if TCP, TLS and SASL take less than ${formatDuration(maxSetupMs)}. Raise that setting to several seconds.`
}

function describeFix(system: Scenario, role: ClientRole, key: string, value: number): string {
  return isRestoredByDeletion(system, role, key, String(value)) ? `Delete the setting ${key}.` : `Set ${key}=${value}.`
}

const keyOfRole = (role: ClientRole, key: string): string => (role === 'consumers' ? consumerKey(key) : key)

/** Returns the value of a setting in the first variant. It is NaN if the release lacks the setting. */
const readNumber = (system: Scenario, key: string): number => Number(inputOf(system, key)?.get(system, 0))
