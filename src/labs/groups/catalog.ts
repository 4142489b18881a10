// What can happen to a consumer group. Times are in ms.

import type { Catalog, CatalogEntry, SituationParameters } from '../../analysis/results/catalog.ts'
import { faultWith, oneFault } from '../../analysis/results/catalog.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { groupWorldOf } from './scenario/compile.ts'
import { groupOf } from './scenario/types.ts'

const DELAY_STARTS_AT = 5000
const FIRST_CONSUMER_STARTS_AT = 1000
/** The backlog fills this many batches of each consumer, at Kafka's default of max.poll.records. */
const BACKLOG_RECORDS_PER_CONSUMER = 1000
/** New records take this share of the time of the consumers, so that they can catch up with a backlog. */
const LOAD_BESIDE_BACKLOG = 0.1

const SESSION_KEYS = ['session.timeout.ms', 'group.consumer.session.timeout.ms']
const ASSIGNMENT_KEYS = ['group.protocol', 'partition.assignment.strategy']
const REBALANCE_KEYS = [...ASSIGNMENT_KEYS, 'group.instance.id', 'heartbeat.interval.ms']

/** `system` has one variant. */
export function catalog(system: Scenario): Catalog {
  const failure: SituationParameters = { at: 2 * groupWorldOf(system, 0).config.heartbeatInterval, node: 0 }
  const delay = (lengthMs: number): SituationParameters => ({ at: DELAY_STARTS_AT, lengthMs, node: 0 })
  const entries: CatalogEntry[] = [
    {
      id: 'consumer-killed',
      describe: () => 'If a consumer is killed',
      usual: failure,
      worldFor: oneFault('crash'),
      tests: SESSION_KEYS,
    },
    {
      id: 'consumer-hangs',
      describe: () => 'If a consumer hangs for good',
      usual: failure,
      worldFor: oneFault('slow batch'),
      tests: ['max.poll.interval.ms'],
    },
    {
      id: 'consumer-freezes',
      describe: (length) => `If a consumer freezes for ${length}`,
      usual: delay(30_000),
      worldFor: oneFault('pause'),
      guards: SESSION_KEYS,
    },
    {
      id: 'slow-batch',
      describe: (length) => `If a batch takes ${length}`,
      usual: delay(120_000),
      worldFor: oneFault('slow batch'),
      guards: ['max.poll.interval.ms'],
    },
    {
      id: 'consumer-closes',
      describe: () => 'If a consumer closes',
      usual: failure,
      worldFor: oneFault('close'),
      tests: REBALANCE_KEYS,
    },
    {
      id: 'consumers-restart',
      describe: () => 'If the consumers restart one by one',
      usual: failure,
      worldFor: oneFault('rolling restart'),
      tests: REBALANCE_KEYS,
    },
    slowBacklog(system),
  ]
  return {
    entries: system.world.nodes.length > 1 ? [...entries, ...listStartEntries(system, failure)] : entries,
    facts: groupOf(system).backlog ? [...ASSIGNMENT_KEYS, 'backlog'] : ASSIGNMENT_KEYS,
  }
}

/** A backlog fills each batch, and the length is the time for one record. */
function slowBacklog(system: Scenario): CatalogEntry {
  const workload = groupOf(system)
  const readers = Math.min(system.world.nodes.length, workload.partitions)
  const backlog = Math.ceil((BACKLOG_RECORDS_PER_CONSUMER * readers) / workload.partitions)
  return {
    id: 'slow-backlog',
    describe: (length) => `If each record of a backlog takes ${length}`,
    usual: { at: 0, lengthMs: 1000, node: 0 },
    worldFor: ({ lengthMs = 1 }) => ({
      faults: [],
      workload: {
        ...workload,
        backlog,
        timePerRecord: lengthMs,
        rate: (LOAD_BESIDE_BACKLOG * readers * 1000) / lengthMs,
      },
    }),
    guards: [(now) => now('max.poll.interval.ms') / now('max.poll.records')],
    tests: ['max.poll.records'],
    needsChange: true,
  }
}

const listStartEntries = ({ world: { nodes } }: Scenario, failure: SituationParameters): CatalogEntry[] => [
  {
    id: 'consumer-joins',
    describe: () => 'If a consumer joins',
    usual: { ...failure, node: nodes.length - 1 },
    worldFor: oneFault('start'),
    tests: REBALANCE_KEYS,
  },
  {
    id: 'group-starts',
    describe: (length) => `If the group starts with one consumer every ${length}`,
    usual: { at: FIRST_CONSUMER_STARTS_AT, lengthMs: 2000, node: 0 },
    worldFor: ({ at, lengthMs = 0 }) => ({
      faults: nodes.map((_, node) => faultWith('start', { at: at + node * lengthMs, node })),
    }),
    guards: ['group.initial.rebalance.delay.ms'],
  },
]
