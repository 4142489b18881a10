// The scenario types specific to a broker failover.

import { assert } from '../../../base/core/assert.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { rateField } from '../../../base/scenario/declared/recordRate.ts'
import { details } from '../../../base/scenario/detail.ts'
import type { ValueOf } from '../../../base/scenario/fields/field.ts'
import { storedValues, withDefaults } from '../../../base/scenario/fields/fieldSet.ts'
import { type RecordField, workloads } from '../../../base/scenario/fields/records.ts'
import {
  bytes,
  choice,
  count,
  duration,
  flag,
  fractionalDuration,
  interval,
} from '../../../base/scenario/fields/scalars.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { ClusterBehavior } from '../../../simulation/cluster/input/behavior.ts'
import { zoneLatencyField, zonesField } from '../../shared/zones.ts'

declare module '../../../base/scenario/scenario.ts' {
  interface Workloads {
    readonly failover: Failover
  }
  interface Switches extends Partial<ClusterBehavior> {}
}

const MAX_PRODUCERS = 10_000
const MAX_REPLICAS = 5
export const MAX_CONTROLLERS = 5
const HOUR = 3_600_000
export const MAX_CONTROLLER_AGE_MS = 24 * HOUR

const orElse = (value: number) => ({ default: value, mayBeMissing: true }) as const

export const failoverFields = {
  partitions: count({
    name: 'The number of partitions',
    label: 'Partitions',
    help: 'The partitions of the topic. The first broker leads partition 0, and the placement decides the rest.',
    range: [1, 100],
    min: 1,
    max: limits.partitions,
    ...orElse(1),
  }),
  replicas: count({
    name: 'The number of replicas',
    label: 'Replicas',
    help: 'The replication factor of the topic.',
    range: [1, MAX_REPLICAS],
    min: 1,
    max: MAX_REPLICAS,
    ...orElse(3),
  }),
  recordEvery: interval({
    name: 'The time between records',
    label: 'New record every',
    note: 'per partition',
    help: 'The time between two records for a partition. The producer sends until the end of the run.',
    range: [10, 5000],
    isFactor: true,
    min: 1,
    max: 60_000,
    ...orElse(200),
  }),
  recordSize: bytes({
    name: 'The size of a record',
    label: 'Record size',
    note: 'bytes',
    help: 'The record size decides when batch.size and buffer.memory are reached. With a size of 0, they are never reached.',
    max: limits.recordSize,
    ...orElse(0),
  }),
  startupTime: duration({
    name: 'The startup time',
    isInSeconds: true,
    label: 'Broker startup time',
    help: 'How long a new process takes to load its logs and to contact the controller. With large logs, this takes minutes.',
    range: [1000, 120_000],
    isFactor: true,
    min: 1,
    max: HOUR,
    ...orElse(3000),
  }),
  catchUpTime: duration({
    name: 'The catch-up time',
    isInSeconds: true,
    label: 'Catch-up time',
    help: 'How long a follower outside the ISR takes to fetch the records that it has missed.',
    range: [0, 120_000],
    isFactor: true,
    max: HOUR,
    ...orElse(1000),
  }),
  metadataDelay: duration({
    name: 'The metadata delay',
    label: 'Metadata delay',
    help: 'The shortest time that a broker needs to apply a decision of the controller, such as a new leader. After a freeze, a replaced leader still acts as the leader for this long.',
    range: [0, 2000],
    isFactor: true,
    max: 60_000,
    ...orElse(100),
  }),
  tickTime: duration({
    name: 'The tick time',
    label: 'ZooKeeper tickTime',
    help: 'ZooKeeper looks for expired sessions once per tick, and limits the session timeout to between 2 and 20 ticks.',
    range: [500, 6000],
    isFactor: true,
    min: 1,
    max: 60_000,
    ...orElse(2000),
  }),
  metadataSpread: duration({
    name: 'The metadata spread',
    label: 'Metadata spread',
    help: 'Each broker takes up to this much longer than the metadata delay. The random seed decides how much. With acks=1, records are lost if the old leader learns of a change later than the new leader.',
    range: [0, 2000],
    isFactor: true,
    max: 60_000,
    usual: 300,
    before: 'tickTime',
  }),
  controllerAge: duration({
    name: 'The controller’s time in office',
    label: 'Controller in office for',
    help: 'How long the active controller has been in office when the run starts. It counts its checks of the preferred leaders from its election, so this decides when the first one comes. KRaft before Kafka 4.0 counts from the moment at which a leader moves instead.',
    range: [0, 300_000],
    max: MAX_CONTROLLER_AGE_MS,
    omit: 0,
    before: 'tickTime',
  }),
  zones: zonesField(
    'Brokers and controllers are placed in the zones A, B and C in turn. The replicas of a partition are spread across the zones, unless they are placed without racks.',
  ),
  zoneLatency: zoneLatencyField(
    'The time that a message takes from one zone or region to another. Without a value, the common latency applies between zones too. The producer is in the last zone, and the consumers are placed in the zones in turn. Messages between a broker and the controller take no time.',
  ),
  combinedNodes: flag({
    label: 'Combined nodes',
    help: 'The first brokers are also the KRaft controllers. Any further controllers are nodes of their own.',
    omit: false,
  }),
  activeController: count({
    name: 'The active controller',
    label: 'Active controller',
    help: 'The number of the controller that is active at the start, counted from 1.',
    range: [1, 3],
    min: 1,
    max: MAX_CONTROLLERS,
    omit: 1,
  }),
  electionTime: duration({
    name: 'The election time',
    label: 'Election time',
    help: 'The shortest time that it takes to replace a failed controller. By default, this is controller.quorum.fetch.timeout.ms minus 500 ms, because the last Fetch can already have waited that long.',
    range: [500, 30_000],
    isFactor: true,
    min: 1,
    max: HOUR,
    omit: 1500,
  }),
  electionSpread: duration({
    name: 'The election spread',
    label: 'Election spread',
    help: 'An election takes up to this much longer, depending on the random seed. By default, this is twice controller.quorum.election.timeout.ms, which is the time that can be lost if no candidate wins the first vote.',
    range: [0, 10_000],
    max: HOUR,
    omit: 2000,
  }),
  consumers: count({
    name: 'The number of consumers',
    label: 'Consumers',
    help: 'The members of a group that reads the topic. They are placed in the zones in turn. Consumer 1 starts with partition 0.',
    range: [0, 20],
    max: limits.consumers,
    omit: 0,
  }),
  coordinator: count({
    name: 'The coordinator',
    label: 'Coordinator',
    note: 'broker',
    help: 'The number of the broker that is the group’s coordinator at the start, counted from 1. It leads the group’s offsets partition, whose followers depend on the placement.',
    range: [1, 9],
    min: 1,
    max: limits.brokers,
    omit: 1,
  }),
  timePerRecord: fractionalDuration({
    name: 'The time per record',
    label: 'Time per record',
    help: 'How long a consumer needs to process one record. It polls again when it has processed the whole batch.',
    range: [0, 10_000],
    isFactor: true,
    max: HOUR,
    omit: 0,
  }),
  loadTime: duration({
    name: 'The load time',
    isInSeconds: true,
    label: 'Group load time',
    help: 'How long a new coordinator takes to read the offsets partition. If that partition is not compacted, this takes minutes.',
    range: [0, 60_000],
    isFactor: true,
    max: HOUR,
    omit: 100,
  }),
  rate: { ...rateField, before: 'recordEvery' },
  producers: count({
    name: 'The number of producers',
    label: 'Producers',
    help: 'The number of identical producers that share the record rate. Each has its own buffer and connections. Only one is simulated, and its counts are multiplied.',
    range: [1, 100],
    min: 1,
    max: MAX_PRODUCERS,
    omit: 1,
    before: 'recordSize',
  }),
  oneThread: flag({
    label: 'One thread calls send()',
    help: 'While send() blocks, the application falls behind. Otherwise it has many threads, and each record is sent on time.',
    omit: false,
    before: 'startupTime',
  }),
  detail: choice(['automatic', ...details], {
    label: 'Simulated records',
    help: 'An exact run simulates each record. In a reduced run, one simulated record stands for many real ones. By default, only a large run is reduced.',
    omit: 'automatic',
  }),
  placement: choice(['in order', 'kafka', 'kafka without racks'], {
    label: 'Replica placement',
    help: 'With “in order”, each broker in turn leads a partition, and the next brokers are its followers. Kafka’s own placement is random, so it varies with the seed. Without broker.rack, Kafka does not know the zones, so the simulation puts as many replicas of one partition as possible into the zone that fails.',
    labelOf: (placement) => (placement === 'kafka' ? 'kafka with racks' : placement),
    isFactor: true,
    usual: 'in order',
    before: 'combinedNodes',
  }),
  keys: flag({
    label: 'Records have keys',
    help: 'With keys, each partition gets the same share of the records, even while it is unavailable. Without keys, the producer’s built-in partitioner chooses the partition.',
    omit: true,
    before: 'recordSize',
  }),
  controllers: count({
    name: 'The number of controllers',
    label: 'Controllers',
    help: 'The voters of the KRaft quorum, usually 1, 3 or 5. Leaders cannot move without a majority of them. A cluster of fewer than three combined nodes has one controller by default.',
    range: [1, MAX_CONTROLLERS],
    min: 1,
    max: MAX_CONTROLLERS,
    usual: 3,
    before: 'combinedNodes',
  }),
  restartWaitsFor: choice(['ISR', 'port'], {
    label: 'Rolling restart waits for',
    help: 'When the next broker stops: either when the restarted broker is back in sync, or as soon as its port is open, as with a TCP readiness probe.',
    isFactor: true,
    omit: 'ISR',
    before: 'metadataDelay',
  }),
  tiebreakers: count({
    name: 'The number of tiebreakers',
    label: 'Tiebreakers',
    note: 'in a third site',
    help: 'With 1, the last controller is in a site of its own, which has no brokers. With an odd number of controllers, a cluster in two zones then keeps their majority if either zone fails. With an even number, it loses the majority if zone A fails. With ZooKeeper, it stands for a server in that site.',
    range: [0, 1],
    max: 1,
    omit: 0,
    before: 'combinedNodes',
  }),
}

const declared = workloads({
  failover: {
    help: 'A running producer writes to a replicated topic, and a consumer group can read it.',
    fields: failoverFields,
  },
})

export type Failover = ValueOf<typeof declared>

export const defaultFailover: Failover = { kind: 'failover', ...storedValues(failoverFields, {}) }

/** By default, a topic has no more replicas than there are brokers. */
export const failoverWorkload: RecordField<Failover> = {
  ...declared,
  read(input, place) {
    const workload = declared.read(input, place)
    // A file without a workload gets the default object itself.
    if (!workload || (input !== defaultFailover && place.reader.has(input, 'replicas'))) return workload
    return { ...workload, replicas: Math.min(workload.replicas, place.nodes?.length ?? 0) }
  },
}

export type CompleteFailover = Required<Omit<Failover, 'rate' | 'zoneLatency'>> & Pick<Failover, 'rate' | 'zoneLatency'>

/** The cases of a test share their workload. */
const completed = memoize((workload: Failover): CompleteFailover => withDefaults(failoverFields, workload))

/** The workload with all defaults. Throws if the scenario belongs to another lab. */
export function failoverOf({ world: { workload, nodes } }: Scenario): CompleteFailover {
  assert(workload.kind === 'failover', 'the scenario is not about a failover')
  const complete = completed(workload)
  const hasOneVoter =
    workload.controllers === undefined && complete.combinedNodes && nodes.length < complete.controllers
  return hasOneVoter ? { ...complete, controllers: 1 } : complete
}

/** The index of the controller with a number. Without one, of the controller that is active at the start. */
export const controllerIndexOf = (number: number | undefined, workload: CompleteFailover): number =>
  (number ?? Math.min(workload.activeController, workload.controllers)) - 1

export const hasConsumers = ({ world: { workload } }: Scenario): boolean =>
  workload.kind === 'failover' && (workload.consumers ?? 0) > 0

/** A review is about a real cluster, so it has Kafka's placement unless the system names another. */
export function withKafkaPlacement(system: Scenario): Scenario {
  const { world } = system
  if ('placement' in world.workload) return system
  return {
    ...system,
    world: {
      ...world,
      workload: { kind: 'failover', ...storedValues(failoverFields, { ...world.workload, placement: 'kafka' }) },
    },
  }
}
