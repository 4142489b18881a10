// What the settings of a client’s kernel and JVM gain and cost. The inputs have their help.

import { DNS_TTL_KEY } from '../../dnsCache.ts'
import { sysctlNames } from '../../kernel/sysctls.ts'
import type { GainsAndCosts, GainsAndCostsById } from './types.ts'

const keepaliveLimit: GainsAndCosts = {
  moves: {
    higher: {
      gain: 'An idle connection outlasts a longer network problem.',
      cost: 'The kernel needs longer to close an idle connection whose broker is gone.',
    },
    lower: {
      gain: 'The kernel closes an idle connection sooner if its broker is gone.',
      cost: 'A shorter network problem can close an idle connection.',
    },
  },
}

const dataLimit: GainsAndCosts = {
  moves: {
    higher: {
      gain: 'A connection outlasts a longer network problem.',
      cost: 'The kernel needs longer to give up on a broker that is offline.',
    },
    lower: {
      gain: 'The kernel gives up sooner on a broker that is offline.',
      cost: 'A shorter network problem can close a connection.',
    },
  },
}

export const hostGainsAndCosts: GainsAndCostsById = {
  [sysctlNames.synRetries]: {
    reachesOthers: true,
    moves: {
      higher: {
        gain: 'A connection attempt outlasts a longer network problem.',
        cost: 'Without a setup timeout, the client waits longer for a broker that is offline.',
      },
      lower: {
        gain: 'The kernel ends an attempt to connect to an offline broker sooner.',
        cost: 'A few lost packets can make a connection attempt fail.',
      },
    },
  },
  [sysctlNames.linearTimeouts]: {
    moves: {
      higher: {
        gain: 'A connection opens sooner after a few lost packets.',
        cost: 'The kernel sends more connection requests to a broker that does not answer.',
      },
      lower: {
        gain: 'The kernel sends fewer connection requests to a broker that does not answer.',
        cost: 'A connection opens later after a few lost packets.',
      },
    },
  },
  [sysctlNames.rtoMax]: {
    moves: {
      higher: {
        gain: 'The kernel keeps a connection through a longer network problem.',
        cost: 'After a long network problem, the kernel waits longer before it sends again.',
      },
      lower: {
        gain: 'After a long network problem, the kernel sends again sooner.',
        cost: 'The kernel uses up its retries sooner, so a shorter network problem can close a connection.',
      },
    },
  },
  [sysctlNames.dataRetries]: { ...dataLimit, reachesOthers: true },
  [sysctlNames.userTimeout]: { ...dataLimit, scope: 'It is an option of a single socket.', unlimitedUpTo: 0 },
  [sysctlNames.keepaliveIdle]: {
    moves: {
      higher: {
        gain: 'Idle connections carry fewer probes.',
        cost: 'The kernel notices later that the broker of an idle connection is gone.',
        unsimulated: 'gain',
      },
      lower: {
        gain: 'The kernel notices sooner that the broker of an idle connection is gone.',
        cost: 'Idle connections carry more probes.',
        unsimulated: 'cost',
      },
    },
  },
  [sysctlNames.keepaliveInterval]: keepaliveLimit,
  [sysctlNames.keepaliveProbes]: keepaliveLimit,
  [DNS_TTL_KEY]: {
    unlimitedUpTo: -1,
    moves: {
      higher: {
        gain: 'The whole JVM makes fewer DNS queries.',
        cost: 'The client keeps trying a broker’s old address for longer.',
        unsimulated: 'gain',
      },
      lower: {
        gain: 'The client finds a broker’s new address sooner.',
        cost: 'The whole JVM makes more DNS queries.',
        unsimulated: 'cost',
        condition: 'DNS servers have their own caches, which can still return the old address.',
      },
    },
  },
}
