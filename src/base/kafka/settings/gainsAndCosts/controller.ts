// What the settings of the controllers gain and cost.

import type { GainsAndCostsById } from './types.ts'

export const controllerGainsAndCosts: GainsAndCostsById = {
  'controller.quorum.fetch.timeout.ms': {
    moves: {
      higher: {
        gain: 'The quorum keeps its leader through a longer pause or network problem.',
        cost: 'The quorum replaces a failed leader later.',
      },
      lower: {
        gain: 'The quorum replaces a failed leader sooner.',
        cost: 'A shorter pause or network problem can start a needless election.',
      },
    },
  },
  'controller.quorum.election.timeout.ms': {
    moves: {
      higher: {
        gain: 'An election can succeed even if the votes are slow.',
        cost: 'After a split vote or a lost vote, the next election starts later.',
      },
      lower: {
        gain: 'After a split vote or a lost vote, the next election starts sooner.',
        cost: 'If the votes take longer than the new timeout, the controllers start another election.',
      },
    },
  },
  'controller.quorum.election.backoff.max.ms': {
    moves: {
      higher: {
        gain: 'Voters are less likely to start elections at the same time and split the vote.',
        cost: 'If the first candidate does not win, the quorum can be without a leader for longer.',
      },
      lower: {
        gain: 'If the first candidate does not win, the next one can start sooner.',
        cost: 'Voters are more likely to start elections at the same time and split the vote.',
      },
    },
  },
  'controller.quorum.request.timeout.ms': {
    moves: {
      higher: {
        gain: 'A slow controller has more time to answer a request.',
        cost: 'A lost request or response is repeated later, which can cause an election.',
      },
      lower: {
        gain: 'A lost request or response is repeated sooner.',
        cost: 'A controller gives up on a response that is only slow, and must ask again.',
      },
    },
  },
  'controller.quorum.retry.backoff.ms': {
    moves: {
      higher: {
        gain: 'A controller that is in trouble gets fewer requests.',
        cost: 'After a failed request, a vote or a Fetch is repeated later.',
        unsimulated: 'gain',
      },
      lower: {
        gain: 'After a failed request, a vote or a Fetch is repeated sooner.',
        cost: 'A controller that is in trouble gets more requests.',
        unsimulated: 'cost',
      },
    },
  },
  'controller.quorum.append.linger.ms': {
    moves: {
      higher: {
        gain: 'The leader writes larger batches, and flushes its disk less often.',
        cost: 'Each change of the metadata is committed later.',
        unsimulated: 'gain',
      },
      lower: {
        gain: 'Each change of the metadata is committed sooner.',
        cost: 'The leader writes smaller batches, and flushes its disk more often.',
        unsimulated: 'cost',
      },
    },
  },
  'metadata.max.idle.interval.ms': {
    unlimitedUpTo: 0,
    moves: {
      higher: {
        gain: 'The metadata log of an idle cluster grows more slowly.',
        cost: 'An idle leader can hold a Fetch for up to 500 ms, which uses up part of the fetch timeout.',
        unsimulated: 'gain',
      },
      lower: {
        gain: 'An idle leader can answer a Fetch sooner, which leaves more of the fetch timeout.',
        cost: 'The metadata log of an idle cluster grows faster.',
        unsimulated: 'cost',
      },
    },
  },
  'auto.leader.rebalance.enable': {
    moves: {
      true: {
        gain: 'A broker that comes back leads its partitions again, which keeps the load even.',
        cost: 'Each move of a leader briefly interrupts the clients of its partition.',
        unsimulated: 'gain',
      },
      false: {
        gain: 'Clients are not interrupted a second time when a broker comes back.',
        cost: 'The load stays uneven after a failure, until you elect the preferred leaders yourself.',
        unsimulated: 'cost',
      },
    },
  },
  'leader.imbalance.check.interval.seconds': {
    moves: {
      higher: {
        gain: 'A broker that has just come back is less likely to get its partitions at once.',
        cost: 'The load stays uneven for longer after a broker comes back.',
        unsimulated: 'cost',
      },
      lower: {
        gain: 'The load is even again sooner after a broker comes back.',
        cost: 'A broker that fails repeatedly gets its partitions back more often, which interrupts clients.',
        unsimulated: 'gain',
      },
    },
  },
}
