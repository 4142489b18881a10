// Compiles a variant's consumer settings and faults into the input of the group's simulation. That simulation knows
// neither keys nor releases. It gets the values in force, and switches for what differs between releases.
//
// For example, the session timeout is the consumer's session.timeout.ms in the classic protocol, but a setting of the
// broker with group.protocol=consumer (KIP-848). The simulation gets one `sessionTimeout`. Times are in ms.

import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import { type EffectiveSettings, effectiveSettings } from '../../../../base/kafka/settings/effective.ts'
import { OFFSET_STORE_KEY } from '../../../../base/kafka/settings/librdkafkaKeys.ts'
import type { Configured } from '../../../../base/kafka/settings/types.ts'
import { DEFAULT_EXTRA_LATENCY, type Fault } from '../../../../base/scenario/faults.ts'
import type { GroupBehavior } from '../../../../simulation/group/input/behavior.ts'
import { librdkafkaClassic, librdkafkaThreads } from '../../../../simulation/group/input/librdkafka.ts'
import { settingKeys as keys } from '../../../../simulation/group/input/settingKeys.ts'
import type {
  GroupConfig,
  GroupFault,
  GroupFaultKind,
  GroupProtocol,
  GroupWorld,
} from '../../../../simulation/group/input/world.ts'
import { behaviorOf } from '../behavior/releases.ts'

/** A release with its settings. `knobs` are the switches that the user has changed. */
type GroupVariant = Configured & { readonly knobs?: Partial<GroupBehavior> }

/** Returns the parts of the simulation's input that follow from a variant's release and its `group` settings. */
export function compileMembers(
  variant: GroupVariant,
  consumerCount: number,
): Pick<GroupWorld, 'consumers' | 'config' | 'rejectsSession' | 'behavior'> {
  const setting = effectiveSettings(variant, 'group')
  const protocol = findProtocol(setting)
  const behavior = compileBehavior(variant, protocol)
  const config = compileConfig(setting, protocol, behavior)

  // `per-consumer` stands for a different group.instance.id in each consumer. Without auto-commit, the application is
  // assumed to call commitSync() after each batch.
  const isStatic = readLowercase(setting, keys.instanceId) === 'per-consumer'
  const commitsSync = readLowercase(setting, keys.autoCommit) === 'false'
  const consumers = Array.from({ length: consumerCount }, (_, instance) =>
    isStatic ? { instance, commitsSync } : { commitsSync },
  )

  // The broker rejects a session timeout outside its limits. Its default limits count only with the switch
  // `sessionLimits`, so that the user can try any value. Without the switch, only limits that the variant sets count.
  const appliedLimit: EffectiveSettings = behavior.sessionLimits ? setting : (key) => variant.config.group?.[key]
  const isClassic = protocol !== 'consumer'
  const rejectsSession = isClassic && exceededSessionLimit(appliedLimit, config.sessionTimeout) !== undefined
  return { consumers, config, rejectsSession, behavior }
}

/** Returns the key of the broker's limit that a classic session timeout violates, if any (GroupCoordinator.handleJoinGroup). */
export function exceededSessionLimit(setting: EffectiveSettings, sessionTimeoutMs: number): string | undefined {
  if (sessionTimeoutMs < Number(setting(keys.minSessionTimeout))) return keys.minSessionTimeout
  if (sessionTimeoutMs > Number(setting(keys.maxSessionTimeout))) return keys.maxSessionTimeout
  return undefined
}

function findProtocol(setting: EffectiveSettings): GroupProtocol {
  if (readLowercase(setting, keys.protocol) === 'consumer') return 'consumer'
  return readLowercase(setting, keys.assignor).startsWith('cooperative') ? 'cooperative' : 'eager'
}

/** Returns the switches of the release, overridden by the user's, and then by those of the protocol and the client. */
function compileBehavior(variant: GroupVariant, protocol: GroupProtocol): GroupWorld['behavior'] {
  const behavior = { ...behaviorOf(variant.kafka), ...variant.knobs }
  // The consumer protocol exists only with a background thread.
  if (protocol === 'consumer') behavior.heartbeatThread = true
  if (!usesLibrdkafka(variant, 'consumers')) return behavior
  const librdkafkaSwitches = protocol === 'consumer' ? librdkafkaThreads : librdkafkaClassic
  return { ...behavior, ...librdkafkaSwitches }
}

function compileConfig(
  setting: EffectiveSettings,
  protocol: GroupProtocol,
  behavior: GroupWorld['behavior'],
): GroupConfig {
  const isClassic = protocol !== 'consumer'
  const sessionTimeout = Number(setting(isClassic ? keys.sessionTimeout : keys.brokerSessionTimeout))
  const heartbeatInterval = Number(setting(isClassic ? keys.heartbeatInterval : keys.brokerHeartbeatInterval))
  // Without a heartbeat thread, only poll() sends heartbeats. So the session also limits the time between polls.
  const pollIntervalSetting = behavior.heartbeatThread ? setting(keys.maxPollInterval) : undefined
  // librdkafka fetches in the background, and its poll returns one record.
  const maxPollRecords = behavior.fetchesInBackground ? 1 : Number(setting(keys.maxPollRecords) ?? Infinity)
  return {
    protocol,
    sessionTimeout,
    heartbeatInterval,
    maxPollInterval: Number(pollIntervalSetting ?? sessionTimeout),
    maxPollRecords,
    ...compileAutoCommit(setting, behavior),
    initialRebalanceDelay: Number(setting(keys.initialRebalanceDelay) ?? 0),
    retryBackoff: Number(setting(keys.retryBackoff)),
    commitTimeout: Number(setting(keys.apiTimeout) ?? Infinity),
  }
}

function compileAutoCommit(
  setting: EffectiveSettings,
  behavior: GroupWorld['behavior'],
): Pick<GroupConfig, 'autoCommitInterval' | 'commitsUnfinished'> {
  const autoCommitInterval = Number(setting(keys.autoCommitInterval))
  if (!behavior.commitsInBackground) return { autoCommitInterval }

  // For an interval of 0, librdkafka starts no timer (rd_kafka_cgrp_new). The Java consumer then commits in each poll.
  const hasCommitTimer = autoCommitInterval > 0
  if (!hasCommitTimer) return { autoCommitInterval: Infinity }

  // If librdkafka stores an offset as it hands out the record, its timer can commit a record that is not finished.
  const storesOffsetEarly = readLowercase(setting, OFFSET_STORE_KEY) === 'true'
  const autoCommits = readLowercase(setting, keys.autoCommit) === 'true'
  return storesOffsetEarly && autoCommits ? { autoCommitInterval, commitsUnfinished: true } : { autoCommitInterval }
}

function readLowercase(setting: EffectiveSettings, key: string): string {
  return String(setting(key)).trim().toLowerCase()
}

/** Joined polls take far less time than any timeout of a group, and have no more records than a Java consumer's poll. */
const MAX_JOINED_POLLS_MS = 100
const MAX_JOINED_RECORDS = 500

/**
 * Returns how many consecutive polls the simulation may treat as one, to save time. That is for librdkafka, whose poll
 * returns only one record. For example, with 2 ms for each record, 50 polls are joined.
 */
export function countJoinedPolls({ fetchesInBackground }: GroupWorld['behavior'], msPerRecord: number): number {
  if (!fetchesInBackground) return 1
  const fittingPolls = Math.max(1, Math.floor(MAX_JOINED_POLLS_MS / msPerRecord))
  return Math.min(MAX_JOINED_RECORDS, fittingPolls)
}

/** Compiles a fault of a consumer. `index` is its position in the scenario's faults. */
export function compileGroupFault(fault: Fault, index: number): GroupFault {
  const { kind, node, at, until = Infinity, slower = DEFAULT_EXTRA_LATENCY, on: _isEnabled, ...fieldsOfKind } = fault
  return {
    index,
    // A valid scenario has only the fault kinds of its lab.
    kind: kind as GroupFaultKind,
    consumer: node,
    at,
    until,
    slower: kind === 'slow link' ? slower : 0,
    ...fieldsOfKind,
  }
}
