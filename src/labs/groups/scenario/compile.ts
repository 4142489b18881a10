// Compiles a variant into the input of a run: the settings in force, the consumers and the enabled faults.

import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { compileKernel } from '../../../base/kafka/kernel/timers.ts'
import { settingOf } from '../../../base/kafka/settings/settings.ts'
import { recordIntervalOf } from '../../../base/scenario/declared/recordRate.ts'
import { faultPartsOf } from '../../../base/scenario/faultFields.ts'
import { withDefaults } from '../../../base/scenario/fields/fieldSet.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { endOf, type Scenario, type Variant, type World } from '../../../base/scenario/scenario.ts'
import { seedOf, variantOf, worldOf } from '../../../base/scenario/variantWorld.ts'
import { type Backoff, createBackoff } from '../../../simulation/client/backoff.ts'
import type { GroupFault, GroupWorld } from '../../../simulation/group/input/world.ts'
import type { ReconnectWaits } from '../../../simulation/network/reconnect.ts'
import { clientBehaviorOf } from '../../shared/client/behavior/resolveConnections.ts'
import { compileGroupFault, compileMembers, countJoinedPolls } from '../../shared/group/scenario/compile.ts'
import { groupFields, groupOf } from './types.ts'

/** At a high rate, the records of this many ms reach a consumer together, as they do in the response to a fetch. */
const ARRIVAL_MS = 10

/** The scenario must have passed `parse`. Throws if it belongs to another lab. */
export function groupWorldOf(scenario: Scenario, variant: number, eventLimit: number = limits.events): GroupWorld {
  const { partitions, timePerRecord, backlog, rebalanceListener } = withDefaults(groupFields, groupOf(scenario))
  const recordEvery = recordIntervalOf(groupOf(scenario))
  const spec = variantOf(scenario, variant)
  const world = worldOf(scenario, variant)
  const members = compileMembers(spec, world.nodes.length)
  // The first members in the order of their IDs get an extra partition. If consumer 1 always had one, its failure would
  // seem to cost more with static membership.
  const hasRandomInstanceOrder = members.consumers[0].instance !== undefined && partitions % world.nodes.length > 0
  return {
    ...(hasRandomInstanceOrder && { hasRandomInstanceOrder }),
    seed: seedOf(scenario, variant),
    until: endOf(scenario),
    eventLimit,
    latency: world.latency,
    tcp: {
      kernel: compileKernel(world.kernel),
      requestTimeout: findRequestTimeoutMs(spec),
      reconnectWaits: findReconnectWaits(spec),
    },
    hasListener: rebalanceListener,
    faults: faultsOf(scenario, world),
    ...members,
    // A commit after each record takes a round trip, which a joined poll would leave out.
    joinedPolls: members.consumers[0].commitsSync ? 1 : countJoinedPolls(members.behavior, timePerRecord),
    partitions,
    recordEvery,
    recordsAtOnce: groupOf(scenario).rate === undefined ? 1 : Math.ceil(ARRIVAL_MS / recordEvery),
    timePerRecord,
    backlog,
  }
}

/** Returns the default of the consumer's request.timeout.ms, or of socket.timeout.ms in librdkafka. */
function findRequestTimeoutMs(variant: Variant): number {
  const row = usesLibrdkafka(variant, 'consumers')
    ? settingOf(variant, 'consumer.socket.timeout.ms', 'cluster')
    : settingOf(variant.kafka, 'request.timeout.ms', 'consumer')
  return Number(row?.default)
}

/** Returns the consumer's reconnect backoff and setup timeout, with their defaults. */
function findReconnectWaits(variant: Variant): ReconnectWaits {
  const { kafka } = variant
  const constant = (ms: number): Backoff => createBackoff(ms, ms, 'exponential')
  if (usesLibrdkafka(variant, 'consumers')) {
    const setupMs = Number(settingOf(variant, 'consumer.socket.connection.setup.timeout.ms', 'cluster')?.default)
    // Its backoff counts from the start of an attempt, so it is over by then (rd_kafka_broker_update_reconnect_backoff).
    return { reconnect: constant(0), setup: constant(setupMs) }
  }
  const behavior = clientBehaviorOf({ kafka })
  // The oldest clients have no maximum, so their backoff is constant with any formula.
  const formula = 'backoff' in behavior ? behavior.backoff : 'KIP-144'
  const defaultOf = (key: string): number => Number(settingOf(kafka, key, 'consumer')?.default ?? 0)
  const setupMs = defaultOf('socket.connection.setup.timeout.ms')
  const setupMaxMs = defaultOf('socket.connection.setup.timeout.max.ms')
  return {
    reconnect: createBackoff(defaultOf('reconnect.backoff.ms'), defaultOf('reconnect.backoff.max.ms'), formula),
    setup: setupMs > 0 ? createBackoff(setupMs, setupMaxMs, formula) : undefined,
  }
}

const faultsOf = (scenario: Scenario, { faults, nodes }: World): readonly GroupFault[] =>
  faults
    .flatMap((fault, index) =>
      fault.on && fault.node < nodes.length
        ? faultPartsOf(scenario, fault).map((part) => compileGroupFault(part, index))
        : [],
    )
    .sort((a, b) => a.at - b.at)
