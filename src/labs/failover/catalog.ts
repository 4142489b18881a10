// What can happen to a cluster. "The leader" and "a follower" are those of the first partition. Times are in ms.

import type { Catalog, CatalogEntry, SituationParameters } from '../../analysis/results/catalog.ts'
import { faultOnEachNode, faultWith, oneFault } from '../../analysis/results/catalog.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { withWorld } from '../../base/scenario/scenario.ts'
import { modeOf } from './behavior/releases.ts'
import { assignmentsIn } from './scenario/placement.ts'
import { trialInputOf } from './scenario/trialInput.ts'
import { failoverOf } from './scenario/types.ts'

const DELAY_STARTS_AT = 5000
/** The group has formed by then. A consumer that fails earlier has no partitions, so nobody would miss it. */
const ON_CONSUMER: SituationParameters = { at: 10_000, node: 0 }
/** A larger cluster restarts only this many brokers, because further ones only repeat the first. */
const MAX_RESTARTED_BROKERS = 9
/** The followers are down for twice the replica lag time, so that they leave the ISR, but no longer than this. */
const MAX_FOLLOWER_OUTAGE_MS = 600_000
/** The first follower returns this long after the leader has failed. */
export const FOLLOWER_RETURNS_AFTER_MS = 20_000

const SESSION_KEYS = ['broker.session.timeout.ms', 'zookeeper.session.timeout.ms']
const DURABILITY_KEYS = ['acks', 'min.insync.replicas', 'unclean.leader.election.enable', 'replicas']
const GROUP_KEYS = ['session.timeout.ms', 'group.protocol', 'group.instance.id', 'partition.assignment.strategy']
const ERROR_KEYS = ['delivery.timeout.ms', 'max.block.ms', 'retries']

/** What the entries of a system share. Brokers are indexes. */
type Roles = {
  readonly system: Scenario
  readonly followers: readonly number[]
  /** A failure of the leader that has no end. */
  readonly failure: SituationParameters
  /** Returns the parameters of a delay of the leader. */
  delay(lengthMs: number): SituationParameters
}

/** `scenario` has one variant. */
export function catalog(scenario: Scenario): Catalog {
  // A zone fault of the user's can move replicas.
  const system = withWorld(scenario, { faults: [] })
  const [leader, ...followers] = assignmentsIn(system, 0)[0]
  const roles: Roles = {
    system,
    followers,
    failure: { at: 2 * trialInputOf(system).config.heartbeatInterval, node: leader },
    delay: (lengthMs) => ({ at: DELAY_STARTS_AT, lengthMs, node: leader }),
  }
  const hasConsumers = failoverOf(system).consumers > 0
  const facts = ['acks', 'min.insync.replicas', 'enable.idempotence']
  return {
    entries: [
      ...listLeaderEntries(roles),
      ...listClusterEntries(roles),
      ...listReplicaEntries(roles),
      ...listZoneEntries(roles),
      ...listControllerEntries(roles),
      ...(hasConsumers ? listConsumerEntries(roles) : []),
    ],
    facts: hasConsumers ? [...facts, 'group.protocol'] : facts,
  }
}

const listLeaderEntries = ({ failure, delay }: Roles): CatalogEntry[] => [
  {
    id: 'leader-killed',
    describe: () => 'If the leader is killed',
    usual: failure,
    worldFor: oneFault('kill'),
    tests: SESSION_KEYS,
  },
  {
    id: 'leader-offline',
    describe: () => 'If the leader goes offline',
    usual: failure,
    worldFor: oneFault('black hole'),
    tests: ['request.timeout.ms', ...SESSION_KEYS],
  },
  {
    id: 'leader-freezes',
    describe: (length) => `If the leader freezes for ${length}`,
    usual: delay(5000),
    worldFor: oneFault('pause'),
    guards: [...SESSION_KEYS, 'request.timeout.ms'],
  },
  {
    id: 'leader-busy',
    describe: (length) => `If the leader responds 500 ms late for ${length}`,
    usual: delay(20_000),
    worldFor: oneFault('slow link', { slower: 250 }),
    tests: ['request.timeout.ms', 'max.in.flight.requests.per.connection'],
  },
]

function listClusterEntries({ system, failure, delay }: Roles): CatalogEntry[] {
  const isLarge = system.world.nodes.length > MAX_RESTARTED_BROKERS
  return [
    {
      id: 'brokers-restart',
      describe: () => 'If the brokers restart one by one',
      usual: { ...failure, node: 0 },
      worldFor: oneFault('rolling restart', isLarge ? { brokers: MAX_RESTARTED_BROKERS } : {}),
      tests: DURABILITY_KEYS,
    },
    {
      id: 'all-down',
      describe: (length) => `If all brokers are down for ${length}`,
      usual: delay(45_000),
      worldFor: faultOnEachNode(system, 'kill'),
      guards: ['delivery.timeout.ms', 'max.block.ms'],
      tests: ['buffer.memory', 'retries'],
    },
    {
      id: 'all-stay-down',
      describe: () => 'If all brokers stay down',
      usual: failure,
      worldFor: faultOnEachNode(system, 'kill'),
      tests: ERROR_KEYS,
    },
    // Without any broker, a producer can lose its metadata and fail at max.block.ms. Here, the delivery timeout decides.
    {
      id: 'leader-unreachable',
      describe: () => 'If the producer cannot reach the leader for good',
      usual: failure,
      worldFor: oneFault('cut link'),
      tests: [...ERROR_KEYS, 'kafka', 'producerClient'],
      needsChange: true,
    },
  ]
}

function listReplicaEntries(roles: Roles): CatalogEntry[] {
  const { system, followers, failure, delay } = roles
  if (followers.length === 0) return []
  const [follower] = followers
  const entries: CatalogEntry[] = [
    {
      id: 'leader-isolated',
      describe: (length) => `If the leader is isolated for ${length}`,
      usual: delay(20_000),
      worldFor: oneFault('isolate'),
      tests: DURABILITY_KEYS,
    },
    {
      id: 'follower-stops',
      describe: () => 'If a follower stalls for good',
      usual: { ...failure, node: follower },
      worldFor: oneFault('cut replication'),
      tests: ['replica.lag.time.max.ms', ...DURABILITY_KEYS],
    },
    {
      id: 'follower-stalls',
      describe: (length) => `If a follower stalls for ${length}`,
      usual: { ...delay(20_000), node: follower },
      worldFor: oneFault('cut replication'),
      guards: ['replica.lag.time.max.ms'],
    },
    followersThenLeader(roles),
  ]
  if (system.world.nodes.length < 3) return entries
  const twoDown: CatalogEntry = {
    id: 'two-down',
    describe: (length) => `If two brokers are down for ${length}`,
    usual: delay(60_000),
    worldFor: (parameters) => ({
      faults: [faultWith('kill', parameters), faultWith('kill', { ...parameters, node: follower })],
    }),
    tests: DURABILITY_KEYS,
    isDouble: true,
  }
  return [...entries, twoDown]
}

/** The leader is alone in the ISR when it fails, and a follower returns long before it (KAFKA-1555). */
function followersThenLeader({ system, delay }: Roles): CatalogEntry {
  const usualAloneMs = Math.min(2 * trialInputOf(system).config.lagTime, MAX_FOLLOWER_OUTAGE_MS)
  return {
    id: 'followers-then-leader',
    describe: (length) => `If the leader is down for ${length} after its followers have failed`,
    usual: delay(300_000),
    worldFor: ({ at, firstStepMs: aloneMs = usualAloneMs, ...ofLeader }) => {
      const assignments = assignmentsIn(system, 0)
      const [, first, ...others] = assignments.find(([leader]) => leader === ofLeader.node) ?? assignments[0]
      const faults = [
        faultWith('kill', { at, lengthMs: aloneMs + FOLLOWER_RETURNS_AFTER_MS, node: first }),
        ...others.map((node) => faultWith('cut replication', { at, lengthMs: aloneMs, node })),
        faultWith('kill', { ...ofLeader, at: at + aloneMs }),
      ]
      return { faults }
    },
    // It takes as long as five other situations, so it runs only for what decides the next leader and its copies.
    tests: [
      ...DURABILITY_KEYS,
      'eligible.leader.replicas.version',
      'replica.lag.time.max.ms',
      'kafka',
      'mode',
      'nodes',
    ],
    needsChange: true,
    isDouble: true,
  }
}

function listZoneEntries({ system, failure }: Roles): CatalogEntry[] {
  if (failoverOf(system).zones === 1) return []
  const usual = { ...failure, node: 0 }
  const tests = ['zones', 'placement', 'tiebreakers', 'controllers', 'replicas', 'min.insync.replicas']
  return [
    {
      id: 'zone-offline',
      describe: () => 'If zone A goes offline',
      usual,
      worldFor: oneFault('cut zone', { zone: 'A' }),
      tests,
    },
    {
      id: 'zone-killed',
      describe: () => 'If zone A is killed',
      usual,
      worldFor: oneFault('stop zone', { zone: 'A' }),
      tests,
      needsChange: true,
    },
  ]
}

function listControllerEntries({ system, failure }: Roles): CatalogEntry[] {
  if (modeOf(system.variants[0]) !== 'KRaft') return []
  const killController = (at: number, fields = {}) => faultWith('kill controller', { at, node: 0 }, fields)
  const activeKilled: CatalogEntry = {
    id: 'controller-killed',
    describe: () => 'If the active controller and the leader are killed',
    usual: failure,
    worldFor: (parameters) => ({ faults: [killController(parameters.at), faultWith('kill', parameters)] }),
    tests: ['controllers', 'controller.quorum.fetch.timeout.ms'],
    isDouble: true,
  }
  if (failoverOf(system).controllers < 3) return [activeKilled]
  const twoKilled: CatalogEntry = {
    ...activeKilled,
    id: 'two-controllers-killed',
    describe: () => 'If two controllers and the leader are killed',
    worldFor: (parameters) => ({
      faults: [
        ...[1, 2].map((controller) => killController(parameters.at, { controller })),
        faultWith('kill', parameters),
      ],
    }),
    tests: ['controllers'],
    needsChange: true,
  }
  return [activeKilled, twoKilled]
}

const listConsumerEntries = ({ system }: Roles): CatalogEntry[] => [
  {
    id: 'consumer-killed',
    describe: () => 'If a consumer is killed',
    usual: ON_CONSUMER,
    worldFor: oneFault('crash'),
    tests: GROUP_KEYS,
  },
  {
    id: 'consumer-freezes',
    describe: (length) => `If a consumer freezes for ${length}`,
    usual: { ...ON_CONSUMER, lengthMs: 30_000 },
    worldFor: oneFault('pause consumer'),
    guards: ['session.timeout.ms', 'group.consumer.session.timeout.ms'],
    needsChange: true,
  },
  {
    id: 'consumer-closes',
    describe: () => 'If a consumer closes',
    usual: ON_CONSUMER,
    worldFor: oneFault('close'),
    tests: ['group.instance.id'],
    needsChange: true,
  },
  {
    id: 'slow-batch',
    describe: (length) => `If a batch takes ${length}`,
    usual: { ...ON_CONSUMER, lengthMs: 60_000 },
    worldFor: oneFault('slow batch'),
    guards: ['max.poll.interval.ms'],
  },
  {
    id: 'consumer-hangs',
    describe: () => 'If a consumer hangs for good',
    usual: ON_CONSUMER,
    worldFor: oneFault('slow batch'),
    tests: ['max.poll.interval.ms'],
    needsChange: true,
  },
  {
    id: 'coordinator-killed',
    describe: () => 'If the coordinator is killed',
    usual: { ...ON_CONSUMER, node: failoverOf(system).coordinator - 1 },
    worldFor: oneFault('kill'),
    tests: GROUP_KEYS,
    needsChange: true,
  },
  {
    id: 'consumers-restart',
    describe: () => 'If the consumers restart one by one',
    usual: ON_CONSUMER,
    worldFor: oneFault('restart consumers'),
    tests: GROUP_KEYS,
    needsChange: true,
  },
]
