// What the settings of consumers and of their groups gain and cost.

import { CLUSTER_MIN_ISR_KEY } from '../consumerKeys.ts'
import { OFFSET_STORE_KEY } from '../librdkafkaKeys.ts'
import type { GainsAndCosts, GainsAndCostsById } from './types.ts'

const CLASSIC_GROUPS = 'It is a setting of the brokers, and applies to all classic groups.'
const CONSUMER_GROUPS = 'This broker setting applies to all groups that use group.protocol=consumer.'
const ALL_GROUPS = 'It is a setting of the brokers, and applies to all groups.'
const REPLACED_SOONER = 'A consumer that hangs leaves its group sooner.'
const ONLY_NEW_TOPIC = 'If __consumer_offsets already exists, you must reassign its partitions to change its replicas.'

const session: GainsAndCosts = {
  unsimulatedIn: ['requests'],
  moves: {
    higher: {
      gain: 'A consumer stays in the group through a longer pause or network problem.',
      cost: 'The partitions of a crashed consumer stay unread until the new timeout expires.',
    },
    lower: {
      gain: 'The partitions of a crashed consumer move to another consumer sooner.',
      cost: 'A consumer that pauses for about as long as the new timeout loses its partitions.',
    },
  },
}

const heartbeat: GainsAndCosts = {
  unsimulatedIn: ['requests'],
  moves: {
    higher: {
      gain: 'The coordinator gets fewer heartbeats.',
      cost: 'Consumers learn of a rebalance later, and a shorter pause can end their session.',
      unsimulated: 'gain',
    },
    lower: {
      gain: 'Consumers learn of a rebalance sooner.',
      cost: 'The coordinator gets more heartbeats.',
      unsimulated: 'cost',
    },
  },
}

const eager = {
  gain: 'A partition reaches its new owner in one rebalance instead of two.',
  cost: 'All consumers stop reading in each rebalance.',
}

const cooperative = {
  gain: 'Consumers keep reading the partitions that do not move in a rebalance.',
  cost: 'A partition that moves between two consumers needs two rebalances.',
}

export const groupGainsAndCosts: GainsAndCostsById = {
  'session.timeout.ms': session,
  'group.consumer.session.timeout.ms': { ...session, scope: CONSUMER_GROUPS, reachesOthers: true },
  'heartbeat.interval.ms': heartbeat,
  'group.consumer.heartbeat.interval.ms': { ...heartbeat, scope: CONSUMER_GROUPS },
  'max.poll.interval.ms': {
    moves: {
      higher: {
        gain: 'A consumer can work longer between two polls and keep its partitions.',
        cost: 'A consumer that hangs can delay a rebalance until the new timeout expires.',
      },
      lower: {
        gain: REPLACED_SOONER,
        cost: 'A consumer loses its partitions if the time for a batch is longer than the new interval.',
      },
    },
    inLibrdkafka: {
      moves: {
        lower: {
          gain: REPLACED_SOONER,
          cost: 'A consumer loses its partitions if the time between two polls is longer than the new interval.',
        },
      },
    },
  },
  'max.poll.records': {
    moves: {
      higher: {
        gain: 'A consumer with a backlog needs fewer polls, which can raise its throughput.',
        cost: 'A full batch takes longer, so it can exceed max.poll.interval.ms.',
        unsimulated: 'gain',
      },
      lower: {
        gain: 'A full batch takes less time, so it is less likely to exceed max.poll.interval.ms.',
        cost: 'A consumer with a backlog needs more polls, which can lower its throughput.',
        unsimulated: 'cost',
      },
    },
  },
  'fetch.max.wait.ms': {
    moves: {
      higher: {
        gain: 'An idle consumer sends fewer fetch requests.',
        cost: 'With fetch.min.bytes above 1, records can wait longer at the broker.',
        unsimulated: 'both',
      },
      lower: {
        gain: 'With fetch.min.bytes above 1, records wait less at the broker.',
        cost: 'An idle consumer sends more fetch requests.',
        unsimulated: 'both',
      },
    },
  },
  'group.protocol': {
    moves: {
      consumer: {
        gain: 'A rebalance does not wait for all consumers, and stops only the partitions that move.',
        cost: 'A partition that moves waits for a heartbeat of its old owner, and then of its new owner.',
        condition:
          'The brokers then decide the session timeout, the heartbeat interval and the assignor. Remove those settings from the consumers.',
      },
      classic: {
        gain: 'Each application can choose its own session timeout, heartbeat interval and assignor.',
        cost: 'Each rebalance waits for the slowest consumer of the group.',
      },
    },
  },
  'partition.assignment.strategy': {
    moves: { RangeAssignor: eager, CooperativeStickyAssignor: cooperative },
    inLibrdkafka: { moves: { 'range,roundrobin': eager, 'cooperative-sticky': cooperative } },
  },
  'group.instance.id': {
    moves: {
      'per-consumer': {
        gain: 'A consumer can restart within its session timeout without a rebalance.',
        cost: 'The partitions of a consumer that stops stay unread until it returns or its session ends.',
      },
      none: {
        gain: 'The partitions of a consumer that closes move to the others at once.',
        cost: 'Each restart of a consumer causes a rebalance when it leaves, and another when it returns.',
      },
    },
  },
  'enable.auto.commit': {
    moves: {
      true: {
        gain: 'The application does not have to commit, or to wait for a commit.',
        cost: 'After a crash, the records since the last automatic commit are processed again.',
      },
      false: {
        gain: 'The application decides when a record counts as processed.',
        cost: 'Your code must commit the offsets, and it waits for each synchronous commit.',
      },
    },
  },
  'auto.commit.interval.ms': {
    moves: {
      higher: {
        gain: 'The coordinator gets fewer commits.',
        cost: 'After a crash, more records are processed again.',
        unsimulated: 'gain',
      },
      lower: {
        gain: 'After a crash, fewer records are processed again.',
        cost: 'The coordinator gets more commits.',
        unsimulated: 'cost',
      },
    },
    inLibrdkafka: { unlimitedUpTo: 0 },
  },
  [OFFSET_STORE_KEY]: {
    moves: {
      true: {
        gain: 'Your code does not have to store offsets.',
        cost: 'A consumer that crashes can skip the record in progress.',
        unsimulated: 'gain',
      },
      false: {
        gain: 'A consumer that crashes does not skip the record in progress.',
        cost: 'Your application needs a change of its code.',
        unsimulated: 'cost',
        condition:
          'Your code must store each offset after its work, with store_offsets() or StoreOffset(). Otherwise nothing is committed.',
      },
    },
  },
  'group.initial.rebalance.delay.ms': {
    scope: CLASSIC_GROUPS,
    moves: {
      higher: {
        gain: 'A longer delay saves rebalances when a group starts.',
        cost: 'A new group reads its first record later.',
      },
      lower: {
        gain: 'A new group reads its first record sooner.',
        cost: 'Consumers that start one after another cause more rebalances.',
      },
    },
  },
  'group.min.session.timeout.ms': {
    scope: CLASSIC_GROUPS,
    moves: {
      higher: {
        gain: 'Applications cannot load the coordinator with very short sessions and frequent heartbeats.',
        cost: 'A consumer with a shorter session.timeout.ms cannot join its group.',
        unsimulated: 'gain',
      },
      lower: {
        gain: 'Consumers can choose a shorter session, so that a crash is noticed sooner.',
        cost: 'Very short sessions need frequent heartbeats, which load the coordinator.',
        unsimulated: 'cost',
      },
    },
  },
  'group.max.session.timeout.ms': {
    scope: CLASSIC_GROUPS,
    moves: {
      higher: {
        gain: 'Consumers can choose a longer session, for example to outlast a restart.',
        cost: 'With a longer session, the partitions of a crashed consumer stay unread for longer.',
      },
      lower: {
        gain: 'A crashed consumer cannot keep its partitions for longer than the new limit.',
        cost: 'A consumer with a longer session.timeout.ms cannot join its group.',
      },
    },
  },
  'offsets.commit.timeout.ms': {
    scope: ALL_GROUPS,
    moves: {
      higher: {
        gain: 'A commit can outlast a follower that is slow for longer.',
        cost: 'A consumer waits longer for a commit that a stalled follower holds up.',
      },
      lower: {
        gain: 'A consumer learns sooner that its commit is held up.',
        cost: 'Commits fail if a follower of __consumer_offsets is slower than the new timeout.',
      },
    },
  },
  'offsets.topic.replication.factor': {
    scope: ALL_GROUPS,
    moves: {
      higher: {
        gain: 'Groups keep their coordinator and their offsets when more brokers fail.',
        cost: 'Each commit is copied to more brokers.',
        unsimulated: 'cost',
        condition: ONLY_NEW_TOPIC,
      },
      lower: {
        gain: 'Each commit is copied to fewer brokers.',
        cost: 'Fewer brokers can fail before a group has no coordinator.',
        unsimulated: 'gain',
        condition: ONLY_NEW_TOPIC,
      },
    },
  },
  [CLUSTER_MIN_ISR_KEY]: {
    scope: 'It is a setting of the brokers, and applies to each topic without a value of its own.',
    moves: {
      higher: {
        gain: 'A committed offset has more copies.',
        cost: 'Commits fail while fewer replicas are in sync than min.insync.replicas requires.',
      },
      lower: {
        gain: 'Commits succeed while more replicas are down.',
        cost: 'A committed offset can have fewer copies, and records are processed again if it is lost.',
        unsimulated: 'cost',
      },
    },
  },
}
