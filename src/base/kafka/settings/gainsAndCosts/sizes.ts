// What the sizes of a system gain and cost, and the placement of its replicas.

import type { GainsAndCostsById } from './types.ts'

export const sizeGainsAndCosts: GainsAndCostsById = {
  brokers: {
    help: 'The number of brokers in the cluster.',
    scope: 'Existing partitions stay on their brokers until you reassign them.',
    moves: {
      higher: {
        gain: 'A broker that fails affects a smaller share of the partitions.',
        cost: 'You run more machines, so one of them fails more often.',
        unsimulated: 'cost',
      },
      lower: {
        gain: 'You run fewer machines.',
        cost: 'A broker that fails affects a larger share of the partitions.',
        unsimulated: 'gain',
      },
    },
  },
  controllers: {
    help: 'The number of voters in the quorum. A majority of them must be running to elect a leader.',
    moves: {
      higher: {
        gain: 'The quorum survives one more failure for each two voters that you add.',
        cost: 'You run more machines, and a majority can need more voters.',
        unsimulated: 'cost',
      },
      lower: {
        gain: 'You run fewer machines.',
        cost: 'The quorum survives one failure less for each two voters that you remove.',
        unsimulated: 'gain',
      },
    },
  },
  consumers: {
    help: 'The number of consumers in the group.',
    moves: {
      higher: {
        gain: 'The group reads more partitions in parallel, up to one for each consumer.',
        cost: 'More consumers can fail or restart, and so cause a rebalance.',
      },
      lower: {
        gain: 'Fewer consumers can fail or restart, and so cause a rebalance.',
        cost: 'Each consumer has more partitions, so the group can fall behind.',
      },
    },
  },
  partitions: {
    help: 'The number of partitions of the topic.',
    moves: {
      higher: {
        gain: 'More consumers can read the topic in parallel.',
        cost: 'The brokers have more logs to keep open, and more leaders to move after a failure.',
        unsimulated: 'cost',
        condition: 'If you add partitions, a key can go to another partition than before, which breaks its order.',
      },
      lower: {
        gain: 'The brokers have fewer logs to keep open, and fewer leaders to move after a failure.',
        cost: 'Fewer consumers can read the topic in parallel.',
        unsimulated: 'gain',
        condition: 'Kafka cannot remove partitions from a topic, so you need a new topic.',
      },
    },
  },
  replicas: {
    help: 'The number of brokers that have a copy of each partition.',
    scope: 'For an existing topic, you change it by reassigning the partitions.',
    moves: {
      higher: {
        gain: 'Each record has more copies, so more brokers can fail.',
        cost: 'The topic needs more disk space and replication traffic.',
        unsimulated: 'cost',
      },
      lower: {
        gain: 'The topic needs less disk space and replication traffic.',
        cost: 'Each record has fewer copies, so fewer brokers can fail.',
        unsimulated: 'gain',
      },
    },
  },
  zones: {
    help: 'The number of zones over which the nodes are spread.',
    moves: {
      higher: {
        gain: 'A zone that fails takes a smaller share of the nodes with it.',
        cost: 'More traffic crosses zones, which is slower and can cost money.',
        unsimulated: 'cost',
      },
      lower: {
        gain: 'Less traffic crosses zones, which is faster and can save money.',
        cost: 'A zone that fails takes a larger share of the nodes with it.',
        unsimulated: 'gain',
      },
    },
  },
  tiebreakers: {
    help: 'The number of controllers in a site of their own, which has no brokers.',
    moves: {
      higher: {
        gain: 'An odd number of controllers keeps its majority if either of two zones fails.',
        cost: 'You need a third site.',
        unsimulated: 'cost',
      },
      lower: {
        gain: 'You do not need a third site.',
        cost: 'With two zones, the controllers lose their majority if the zone with most of them fails.',
        unsimulated: 'gain',
      },
    },
  },
  placement: {
    help: 'Which brokers have the replicas of each partition.',
    scope: 'Kafka places the replicas when it creates a partition.',
    moves: {
      kafka: {
        gain: 'The replicas of a partition are in different zones, as far as there are enough zones.',
        cost: 'Replication crosses zones, which is slower and can cost money.',
        unsimulated: 'cost',
      },
      'kafka without racks': {
        gain: 'The brokers do not need broker.rack.',
        cost: 'All replicas of a partition can be in one zone, and fail together.',
        unsimulated: 'gain',
      },
      'in order': {
        gain: 'You decide which brokers have each partition.',
        cost: 'You must assign the replicas of each new partition yourself.',
        unsimulated: 'both',
      },
    },
  },
}
