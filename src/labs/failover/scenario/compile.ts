// Compiles a variant into the input of a run: the producer, the settings in force and the faults of the cluster.

import { arrayOf } from '../../../base/core/arrays.ts'
import { instant, NEVER, START } from '../../../base/core/time.ts'
import { type EffectiveSettings, effectiveSettings } from '../../../base/kafka/settings/effective.ts'
import { ACK_TIMEOUT_KEY } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import { DEFAULT_IDLE_LIMIT } from '../../../base/scenario/faults.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { endOf, type Scenario, withWorld } from '../../../base/scenario/scenario.ts'
import { variantOf, worldOf } from '../../../base/scenario/variantWorld.ts'
import type { FaultEvent } from '../../../simulation/client/input/world.ts'
import type { ClusterBehavior } from '../../../simulation/cluster/input/behavior.ts'
import { isClusterFault } from '../../../simulation/cluster/input/faultEffects.ts'
import { queuesOf } from '../../../simulation/cluster/input/scale.ts'
import { AVAILABILITY_KEY, keys } from '../../../simulation/cluster/input/settingKeys.ts'
import {
  type ClusterConfig,
  type FailoverInput,
  type Partitioning,
  requestTimeOf,
} from '../../../simulation/cluster/input/world.ts'
import { latencyFromProducer, longestLatencyOf } from '../../../simulation/network/zones.ts'
import { producerBehaviorOf } from '../../shared/client/behavior/resolveProducer.ts'
import { compileClient } from '../../shared/client/compile/client.ts'
import { withRandomness } from '../../shared/client/compile/compile.ts'
import { compileProducer } from '../../shared/client/compile/producer.ts'
import { isTrue } from '../../shared/client/scenario/settings.ts'
import type { ProduceWorkload } from '../../shared/client/scenario/types.ts'
import { zoneNetworkOf } from '../../shared/zones.ts'
import { hasPeriodicLeaderCheck, modeOf, releaseBehavior } from '../behavior/releases.ts'
import { isConsumerFault, namedConsumersOf } from '../consumerFaults.ts'
import { heartbeatTimeoutOf } from './brokerTimeouts.ts'
import { electionTimersOf } from './electionTimers.ts'
import { assignmentsIn } from './placement.ts'
import { scaleOf, stepsOf } from './reduction.ts'
import { failoverOf } from './types.ts'
import { controllersOf, faultsByBroker, isControllerFault } from './zones.ts'

/** Of all variants together. With their records and logs, this many events fit into 1 GB. */
const MAX_EVENTS = 6_000_000

/** The scenario must have passed `parse`. Throws if it belongs to another lab. */
export function compile(scenario: Scenario, variant: number, eventLimit: number = limits.events): FailoverInput {
  const real = failoverOf(scenario)
  const {
    faults,
    nodes: { length: brokers },
  } = worldOf(scenario, variant)
  const ofConsumers = faults.filter(({ on, kind }) => on && isConsumerFault(kind))
  const spec = variantOf(scenario, variant)
  const ofBrokers = faultsByBroker(faults, brokers, real, modeOf(spec))
  const placed = assignmentsIn(scenario, variant)
  const scale = scaleOf(real, brokers, namedConsumersOf(faults), placed, ofBrokers)
  const partitions = scale.partitions.length
  const recordEvery = scale.recordInterval * real.producers * (partitions / real.partitions)
  const workload = { ...real, partitions, consumers: scale.consumers.length, recordEvery }
  const { recordSize, tickTime, oneThread } = workload
  const setting = effectiveSettings(spec, 'cluster')
  const behavior = { ...releaseBehavior(spec.kafka), ...spec.knobs }
  const controllers = behavior.mode === 'KRaft' ? controllersOf(workload, faults, brokers) : undefined
  const ofControllers = (controllers?.outages ?? []).filter(({ index }) => isControllerFault(faults[index]))
  const produce: ProduceWorkload = {
    kind: 'produce',
    partitions: partitions * scale.queues,
    topicKnown: true,
    calls: [],
    ...(recordSize && { recordSize }),
    ...(oneThread && { oneThread }),
  }
  const ofClient = withWorld(scenario, {
    workload: produce,
    faults: ofBrokers,
    service: Math.max(scenario.world.service, 1),
  })
  const world = worldOf(ofClient, variant)
  const ownEvents = Math.min(eventLimit, Math.floor(MAX_EVENTS / scenario.variants.length))
  const network = zoneNetworkOf(worldOf(scenario, variant))
  const compiled = compileClient(ofClient, variant, setting, ownEvents, (broker) =>
    latencyFromProducer(network, broker),
  )
  const controllerEvents = ofControllers
    .filter(({ at }) => at <= compiled.until)
    .map(
      ({ index, at, until, endsProcess }): FaultEvent => ({
        at: instant(at),
        until: until < Infinity ? instant(until) : NEVER,
        host: undefined,
        what: endsProcess ? 'kill controller' : 'cut controller',
        index,
      }),
    )
  const client = {
    cluster: { lab: scenario.lab },
    skippedDraws: scale.isReduced ? ('certain' as const) : undefined,
    ...compiled,
    faults: [...compiled.faults, ...controllerEvents],
  }
  const config = configOf(spec.kafka, setting, behavior, tickTime)
  const assignments = scale.firstPartitions.map((partition) => placed[partition])
  // A broker's id in metadata is 1 more than its index.
  const leaders = arrayOf(produce.partitions, (queue) => assignments[queue % partitions][0] + 1)
  const producer = {
    ...(partitions < real.partitions && {
      foldedPartitions: arrayOf(
        produce.partitions,
        (n) => scale.partitions[n % partitions] / queuesOf(scale, n % partitions),
      ),
    }),
    ...compileProducer(world, produce, producerBehaviorOf(spec), setting, endOf(scenario)),
    leaders: [{ at: START, leaders, epochs: leaders.map(() => 1) }],
  }
  const longestRoundTrip = 2 * longestLatencyOf(network)
  const idleLimits = faults.flatMap(({ on, kind, idleFor = DEFAULT_IDLE_LIMIT }) =>
    on && /idle/.test(kind) ? idleFor : [],
  )
  const load = {
    ...{ workload, producer, assignments },
    faults: world.faults,
    otherFaults: [...ofConsumers, ...ofControllers.map(({ index }) => faults[index])],
    requestTime: requestTimeOf({ world: client, network, config, assignments }, longestRoundTrip, world.service),
    idleLimit: Math.min(client.config.maxIdle ?? Infinity, ...idleLimits),
  }
  return {
    producer,
    workload,
    scale,
    steps: scale.isReduced ? stepsOf(scale, load) : undefined,
    firstRecordAt: 0,
    network,
    assignments,
    isCompiledForSeed: workload.placement !== 'in order',
    controllers,
    election: electionTimersOf(workload, spec),
    heartbeatTimeout: heartbeatTimeoutOf(spec, setting, behavior, workload.combinedNodes),
    ackTimeout: producer.behavior.queuesRecords && Number(setting(ACK_TIMEOUT_KEY)),
    partitioning: workload.keys || producer.behavior.queuesRecords ? undefined : partitioningOf(setting, recordSize),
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

function configOf(
  kafka: string,
  setting: EffectiveSettings,
  behavior: ClusterBehavior,
  tickTime: number,
): ClusterConfig {
  const isKRaft = behavior.mode === 'KRaft'
  return {
    waitsForIsr: ['all', '-1'].includes(String(setting('acks')).trim()),
    minIsr: Number(setting(keys.minIsr)),
    offsetsMinIsr: Number(setting(keys.offsetsMinIsr)),
    allowsUnclean: isTrue(setting(keys.unclean) ?? false) && (!isKRaft || behavior.uncleanWithKRaft),
    hasElr: String(setting(keys.elr)) === '1',
    ...(isKRaft ? kraftSession(setting, behavior) : zookeeperSession(setting, tickTime)),
    registrationTimeout: Math.max(1, Number(setting(keys.registration) ?? Infinity)),
    lagTime: Number(setting(keys.lagTime)),
    fetchBackoff: Number(setting(keys.fetchBackoff)),
    leaderCheck: isTrue(setting(keys.leaderRebalance) ?? true)
      ? { interval: 1000 * Number(setting(keys.leaderCheck)), isPeriodic: !isKRaft || hasPeriodicLeaderCheck(kafka) }
      : undefined,
  }
}

/** The partitioner counts a record without a size as this many bytes. */
const USUAL_RECORD_SIZE = 100

const partitioningOf = (setting: EffectiveSettings, recordSize: number): Partitioning => ({
  switchesAfter:
    setting(AVAILABILITY_KEY) === undefined
      ? 'batch'
      : Math.max(1, Math.floor(Number(setting('batch.size')) / (recordSize || USUAL_RECORD_SIZE))),
  availabilityTimeout: Number(setting(AVAILABILITY_KEY)) || Infinity,
})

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
