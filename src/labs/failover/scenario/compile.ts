// Compiles a variant into the input of a run: the producer, the settings in force and the faults of the cluster.

import { type EffectiveSettings, effectiveSettings } from '../../../base/kafka/settings/effective.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { endOf, type Scenario, withWorld } from '../../../base/scenario/scenario.ts'
import { variantOf, worldOf } from '../../../base/scenario/variantWorld.ts'
import { producerBehaviorOf } from '../../../models/client/behavior/resolveProducer.ts'
import { compileClient } from '../../../models/client/compile/client.ts'
import { withRandomness } from '../../../models/client/compile/compile.ts'
import { compileProducer } from '../../../models/client/compile/producer.ts'
import { isTrue } from '../../../models/client/scenario/settings.ts'
import type { ProduceWorkload } from '../../../models/client/scenario/types.ts'
import type { ClusterBehavior } from '../behavior/behavior.ts'
import { releaseBehavior } from '../behavior/releases.ts'
import { isClusterFault } from '../faults.ts'
import { keys } from './settingKeys.ts'
import { failoverOf } from './types.ts'
import type { ClusterConfig, FailoverInput } from './world.ts'
import { assignmentsOf, controllersOf, faultsByBroker } from './zones.ts'

/** Of all variants together. With their records and logs, this many rows fit into 1 GB. */
const MAX_ROWS = 6_000_000

/** The scenario must have passed `parse`. Throws if it belongs to another lab. */
export function compile(scenario: Scenario, variant: number, rowLimit: number = limits.rows): FailoverInput {
  const workload = failoverOf(scenario)
  const { partitions, recordSize, zones, tickTime } = workload
  const spec = variantOf(scenario, variant)
  const setting = effectiveSettings(spec, 'cluster')
  const produce: ProduceWorkload = {
    kind: 'produce',
    partitions,
    topicKnown: true,
    calls: [],
    ...(recordSize && { recordSize }),
  }
  const {
    faults,
    nodes: { length: brokers },
  } = worldOf(scenario, variant)
  const ofClient = withWorld(scenario, {
    workload: produce,
    faults: faultsByBroker(faults, brokers, zones),
    service: Math.max(scenario.world.service, 1),
  })
  const world = worldOf(ofClient, variant)
  const ownRows = Math.min(rowLimit, Math.floor(MAX_ROWS / scenario.variants.length))
  const client = { cluster: { lab: scenario.lab }, ...compileClient(ofClient, variant, setting, ownRows) }
  const behavior = { ...releaseBehavior(spec.kafka), ...spec.knobs }
  const config = configOf(setting, behavior, tickTime)
  return {
    producer: compileProducer(world, produce, producerBehaviorOf(spec), setting, endOf(scenario)),
    workload,
    firstRecordAt: 0,
    latency: world.latency,
    assignments: assignmentsOf(workload, brokers),
    controllers: behavior.mode === 'KRaft' ? controllersOf(workload, faults, brokers) : undefined,
    config,
    behavior,
    brokers: [...world.nodes.keys()],
    faults: world.faults
      .flatMap(({ kind, node, at, until = Infinity, on, ...own }, index) =>
        on && node < brokers && isClusterFault(kind) ? { index, kind, broker: node, at, until, ...own } : [],
      )
      .sort((a, b) => a.at - b.at),
    ...withRandomness(client, scenario, variant),
  }
}

function configOf(setting: EffectiveSettings, behavior: ClusterBehavior, tickTime: number): ClusterConfig {
  const isKRaft = behavior.mode === 'KRaft'
  return {
    waitsForIsr: ['all', '-1'].includes(String(setting('acks')).trim()),
    minIsr: Number(setting(keys.minIsr)),
    allowsUnclean: isTrue(setting(keys.unclean) ?? false) && (!isKRaft || behavior.uncleanWithKRaft),
    hasElr: String(setting(keys.elr)) === '1',
    ...(isKRaft ? kraftSession(setting, behavior) : zookeeperSession(setting, tickTime)),
    lagTime: Number(setting(keys.lagTime)),
    fetchBackoff: Number(setting(keys.fetchBackoff)),
  }
}

type Session = Pick<ClusterConfig, 'sessionTimeout' | 'heartbeatInterval' | 'sessionCheckInterval'>

/** QuorumController.maybeFenceStaleBrokerPeriodNs. */
function kraftSession(setting: EffectiveSettings, { periodicFencing }: ClusterBehavior): Session {
  const sessionTimeout = Number(setting(keys.session))
  return {
    sessionTimeout,
    heartbeatInterval: Number(setting(keys.heartbeat)),
    sessionCheckInterval: periodicFencing ? Math.max(Math.round(sessionTimeout / 8), 1) : 0,
  }
}

/** ZooKeeperServer.processConnectRequest limits the timeout. ClientCnxn pings after half of its read timeout. */
function zookeeperSession(setting: EffectiveSettings, tickTime: number): Session {
  const sessionTimeout = Math.min(Math.max(Number(setting(keys.zookeeperSession)), 2 * tickTime), 20 * tickTime)
  return { sessionTimeout, heartbeatInterval: Math.ceil(sessionTimeout / 3), sessionCheckInterval: tickTime }
}
