// What the settings of brokers and topics gain and cost: replication, and how a failed broker is noticed.

import { OWN_SESSION_KEY } from '../consumerKeys.ts'
import type { GainsAndCosts, GainsAndCostsById } from './types.ts'

const OUTLASTS_PAUSE = 'A broker stays the leader of its partitions through a longer pause.'
const MOVES_LATER = 'The partitions of a failed broker get a new leader later.'
const MOVES_SOONER = 'The partitions of a failed broker get a new leader sooner.'

const followerLag: GainsAndCosts = {
  scope: 'It is a setting of the brokers, and applies to all topics.',
  moves: {
    higher: {
      gain: 'A follower stays in sync through a longer delay, so records keep more copies.',
      cost: 'A stalled follower holds up writes with acks=all for longer.',
    },
    lower: {
      gain: 'A stalled follower holds up writes with acks=all for less time.',
      cost: 'A slow follower leaves the in-sync replicas sooner, so records have fewer copies or writes fail.',
    },
  },
}

export const brokerGainsAndCosts: GainsAndCostsById = {
  'min.insync.replicas': {
    moves: {
      higher: {
        gain: 'With acks=all, an acknowledged record is sure to have more copies.',
        cost: 'Writes fail while fewer replicas are in sync than min.insync.replicas requires.',
      },
      lower: {
        gain: 'Writes with acks=all succeed while more replicas are down.',
        cost: 'An acknowledged record can have fewer copies.',
      },
    },
  },
  'unclean.leader.election.enable': {
    moves: {
      true: {
        gain: 'A partition can get a leader even if all its in-sync replicas are down.',
        cost: 'Acknowledged records are lost if a replica that is not in sync becomes the leader.',
      },
      false: {
        gain: 'A replica that lacks committed records does not become the leader.',
        cost: 'If no in-sync replica is running, the partition stays offline.',
      },
    },
  },
  'eligible.leader.replicas.version': {
    scope: 'It applies to all topics, and you set it with kafka-features.sh.',
    moves: {
      1: {
        gain: 'A partition without in-sync replicas can get a leader that has all committed records.',
        cost: 'You can no longer set min.insync.replicas for a single broker.',
        unsimulated: 'cost',
      },
      0: {
        gain: 'You can set min.insync.replicas for a single broker.',
        cost: 'A partition waits for its last in-sync replica, even if that one has lost records in a crash.',
        unsimulated: 'gain',
      },
    },
  },
  'replica.lag.time.max.ms': { ...followerLag, unsimulatedIn: ['replication'] },
  'replica.lag.max.messages': followerLag,
  'replica.fetch.backoff.ms': {
    moves: {
      higher: {
        gain: 'A leader that is in trouble gets fewer fetch requests.',
        cost: 'After a failed fetch, a follower catches up later, which can delay writes with acks=all.',
        unsimulated: 'gain',
      },
      lower: {
        gain: 'After a failed fetch, a follower catches up sooner.',
        cost: 'A leader that is in trouble gets more fetch requests.',
        unsimulated: 'cost',
      },
    },
  },
  'broker.session.timeout.ms': {
    moves: {
      higher: { gain: OUTLASTS_PAUSE, cost: MOVES_LATER },
      lower: {
        gain: MOVES_SOONER,
        cost: 'A shorter pause can get a broker fenced, so it stops being a leader.',
      },
    },
  },
  'zookeeper.session.timeout.ms': {
    moves: {
      higher: { gain: OUTLASTS_PAUSE, cost: MOVES_LATER },
      lower: {
        gain: MOVES_SOONER,
        cost: 'A broker that pauses for two thirds of the new timeout can lose its session.',
      },
    },
  },
  [OWN_SESSION_KEY]: {
    moves: {
      higher: {
        gain: 'In the releases that use it, a slow controller has more time to answer a heartbeat.',
        cost: 'In the releases that use it, a broker can be fenced while it waits for a silent controller.',
      },
      lower: {
        gain: 'In the releases that use it, a broker gives up on a silent controller sooner.',
        cost: 'In the releases that use it, a broker gives up on a heartbeat that is only slow.',
      },
    },
  },
  'broker.heartbeat.interval.ms': {
    moves: {
      higher: {
        gain: 'The controller gets fewer heartbeats.',
        cost: 'Fewer heartbeats fit into a session, so a shorter pause can get a broker fenced.',
        unsimulated: 'gain',
      },
      lower: {
        gain: 'More heartbeats fit into a session, so a broker outlasts a longer pause.',
        cost: 'The controller gets more heartbeats.',
        unsimulated: 'cost',
      },
    },
  },
  'initial.broker.registration.timeout.ms': {
    moves: {
      higher: {
        gain: 'A starting broker can outlast a longer outage of the controllers.',
        cost: 'A broker that can never register, for example with a wrong address, exits later.',
        unsimulated: 'cost',
      },
      lower: {
        gain: 'A broker that can never register, for example with a wrong address, exits sooner.',
        cost: 'A starting broker exits if it cannot register within the new timeout.',
        unsimulated: 'gain',
      },
    },
  },
}
