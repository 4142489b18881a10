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

declare module '../../../base/scenario/scenario.ts' {
  interface Workloads {
    readonly failover: Failover
  }
  interface Switches extends Partial<ClusterBehavior> {}
}

const MAX_PRODUCERS = 10_000
const MAX_REPLICAS = 5
export const MAX_CONTROLLERS = 5
export const zoneNames = ['A', 'B', 'C'] as const
const HOUR = 3_600_000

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
    help: 'The time between 2 records for a partition. The producer sends until the end of the run.',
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
    help: 'It counts against batch.size and buffer.memory. With 0, neither is a limit.',
    max: limits.recordSize,
    ...orElse(0),
  }),
  startupTime: duration({
    name: 'The startup time',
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
    help: 'The least time that a broker takes to apply a change of the controller. After a pause, a replaced leader continues for this long.',
    range: [0, 2000],
    isFactor: true,
    max: 60_000,
    ...orElse(100),
  }),
  tickTime: duration({
    name: 'The tick time',
    label: 'ZooKeeper tickTime',
    help: 'ZooKeeper ends sessions at its ticks, and limits their timeout to between 2 and 20 ticks.',
    range: [500, 6000],
    isFactor: true,
    min: 1,
    max: 60_000,
    ...orElse(2000),
  }),
  metadataSpread: duration({
    name: 'The metadata spread',
    label: 'Metadata spread',
    help: 'Each broker takes up to this much longer than the metadata delay. The random seed decides how much. An old leader that is slower than the new one loses records with acks=1.',
    range: [0, 2000],
    isFactor: true,
    max: 60_000,
    usual: 300,
    before: 'tickTime',
  }),
  zones: count({
    name: 'The number of zones',
    label: 'Zones',
    help: 'The brokers take turns in the zones A, B and C, and so do the controllers. The replicas of a partition are spread across the zones, unless they are placed without racks.',
    range: [1, zoneNames.length],
    min: 1,
    max: zoneNames.length,
    omit: 1,
  }),
  combinedNodes: flag({
    label: 'Combined nodes',
    help: 'The first brokers are also the KRaft controllers. Any further controllers are nodes of their own.',
    omit: false,
  }),
  activeController: count({
    name: 'The active controller',
    label: 'Active controller',
    help: 'The controller that is active at the start. The first is 1.',
    range: [1, 3],
    min: 1,
    max: MAX_CONTROLLERS,
    omit: 1,
  }),
  electionTime: duration({
    name: 'The election time',
    label: 'Election time',
    help: 'The least time to replace a failed controller. At its default, it follows controller.quorum.fetch.timeout.ms, less the 500 ms that a Fetch can have waited.',
    range: [500, 30_000],
    isFactor: true,
    min: 1,
    max: HOUR,
    omit: 1500,
  }),
  electionSpread: duration({
    name: 'The election spread',
    label: 'Election spread',
    help: 'An election takes up to this much longer, depending on the seed. At its default, it is twice controller.quorum.election.timeout.ms, which a split vote can cost.',
    range: [0, 10_000],
    max: HOUR,
    omit: 2000,
  }),
  consumers: count({
    name: 'The number of consumers',
    label: 'Consumers',
    help: 'The members of a group that reads the topic. They take turns in the zones. Consumer 1 starts with partition 0.',
    range: [0, 20],
    max: limits.consumers,
    omit: 0,
  }),
  coordinator: count({
    name: 'The coordinator',
    label: 'Coordinator',
    note: 'broker',
    help: 'The broker that leads the offsets partition of the group at the start. The first is 1. The placement decides its followers.',
    range: [1, 9],
    min: 1,
    max: limits.brokers,
    omit: 1,
  }),
  timePerRecord: fractionalDuration({
    name: 'The time per record',
    label: 'Time per record',
    help: 'How long a consumer processes 1 record. It polls again when it has processed the whole batch.',
    range: [0, 10_000],
    isFactor: true,
    max: HOUR,
    omit: 0,
  }),
  loadTime: duration({
    name: 'The load time',
    label: 'Group load time',
    help: 'How long a new coordinator takes to read the offsets partition. If that is not compacted, this takes minutes.',
    range: [0, 60_000],
    isFactor: true,
    max: HOUR,
    omit: 100,
  }),
  rate: { ...rateField, before: 'recordEvery' },
  producers: count({
    name: 'The number of producers',
    label: 'Producers',
    help: 'Equal producers that share the rate. Each has its own buffer and connections. One is simulated, and its counts are multiplied.',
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
    help: 'An exact run simulates each record. In a reduced run, 1 record stands for many. By default, only a large run is reduced.',
    omit: 'automatic',
  }),
  placement: choice(['in order', 'kafka', 'kafka without racks'], {
    label: 'Replica placement',
    help: 'In order, the brokers lead in turn, and the next ones follow. Kafka draws the replicas, so they vary with the seed. Without broker.rack, it does not know the zones, so a zone that fails has as many replicas of one partition as it can.',
    labelOf: (placement) => (placement === 'kafka' ? 'kafka with racks' : placement),
    isFactor: true,
    usual: 'in order',
    before: 'combinedNodes',
  }),
  keys: flag({
    label: 'Records have keys',
    help: 'With keys, each partition gets the same share, also while it fails. Without, the built-in partitioner of the release chooses.',
    omit: true,
    before: 'recordSize',
  }),
  controllers: count({
    name: 'The number of controllers',
    label: 'Controllers',
    help: 'The voters of the KRaft quorum, usually 1, 3 or 5. No leader moves without a majority of them. Fewer than 3 combined nodes have 1 by default.',
    range: [1, MAX_CONTROLLERS],
    min: 1,
    max: MAX_CONTROLLERS,
    usual: 3,
    before: 'combinedNodes',
  }),
  restartWaitsFor: choice(['ISR', 'port'], {
    label: 'Rolling restart waits for',
    help: 'The next broker stops when this one is back in all its ISRs, or as soon as its port is open, as with a TCP readiness probe.',
    isFactor: true,
    omit: 'ISR',
    before: 'metadataDelay',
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

export type CompleteFailover = Required<Omit<Failover, 'rate'>> & Pick<Failover, 'rate'>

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
