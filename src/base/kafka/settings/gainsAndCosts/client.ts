// What the settings of all clients gain and cost: connections, requests and metadata.

import { API_VERSION_TIMEOUT_KEY, KEEPALIVE_KEY } from '../librdkafkaKeys.ts'
import type { GainsAndCosts, GainsAndCostsById } from './types.ts'

const setupTimeout: GainsAndCosts = {
  moves: {
    higher: {
      gain: 'The client can connect to a broker that is slow to accept connections.',
      cost: 'The client waits longer for a silent broker before it tries another one.',
    },
    lower: {
      gain: 'The client gives up on a silent broker sooner, and can try another one.',
      cost: 'If a connection takes longer to open than the new timeout, the client gives up and tries again.',
    },
  },
}

const requestTimeout: GainsAndCosts = {
  moves: {
    higher: {
      gain: 'A slow broker has more time to answer, so fewer requests time out.',
      cost: 'The client waits longer for a broker that will never answer.',
    },
    lower: {
      gain: 'The client gives up on a silent broker sooner.',
      cost: 'If a request takes longer than the new timeout, the client sends it again.',
    },
  },
}

const callTimeout: GainsAndCosts = {
  moves: {
    higher: {
      gain: 'A call can outlast a longer outage of the brokers.',
      cost: 'The calling thread can block until the new timeout expires.',
    },
    lower: {
      gain: 'The application gets an error sooner while the brokers are down.',
      cost: 'A call fails if it has to wait longer than the new timeout, even if the brokers come back later.',
    },
  },
}

export const clientGainsAndCosts: GainsAndCostsById = {
  'socket.connection.setup.timeout.ms': setupTimeout,
  'connections.setup.timeout.ms': setupTimeout,
  [API_VERSION_TIMEOUT_KEY]: setupTimeout,
  'socket.connection.setup.timeout.max.ms': {
    moves: {
      higher: {
        gain: 'After several failures, a slow broker gets more time to accept the connection.',
        cost: 'After several failures, the client waits longer for a silent broker.',
      },
      lower: {
        gain: 'Even after several failures, the client gives up on a silent broker soon.',
        cost: 'The client cannot connect to a broker that always needs longer than the new maximum.',
      },
    },
  },
  'request.timeout.ms': requestTimeout,
  'timeout.ms': requestTimeout,
  'max.block.ms': callTimeout,
  'metadata.fetch.timeout.ms': callTimeout,
  'default.api.timeout.ms': callTimeout,
  'reconnect.backoff.ms': {
    moves: {
      higher: {
        gain: 'Fewer connection attempts load a broker that is in trouble.',
        cost: 'The client waits longer before it reconnects.',
        unsimulated: 'gain',
      },
      lower: {
        gain: 'The client reconnects sooner after it loses a connection.',
        cost: 'More connection attempts load a broker that is in trouble.',
        unsimulated: 'cost',
      },
    },
  },
  'reconnect.backoff.max.ms': {
    moves: {
      higher: {
        gain: 'Fewer connection attempts load the brokers during a long outage.',
        cost: 'After a long outage, the client notices later that a broker is back.',
        unsimulated: 'gain',
      },
      lower: {
        gain: 'After a long outage, the client notices sooner that a broker is back.',
        cost: 'More connection attempts load the brokers during a long outage.',
        unsimulated: 'cost',
      },
    },
  },
  'retry.backoff.ms': {
    moves: {
      higher: {
        gain: 'Fewer retries load the brokers during a failure.',
        cost: 'The client waits longer before it retries, so it recovers later.',
        unsimulated: 'gain',
      },
      lower: {
        gain: 'The client retries sooner, so it recovers sooner from a short failure.',
        cost: 'More retries load the brokers during a failure.',
        unsimulated: 'cost',
      },
    },
  },
  'retry.backoff.max.ms': {
    moves: {
      higher: {
        gain: 'Fewer retries load the brokers during a long failure.',
        cost: 'After a long failure, the client waits longer for its next retry.',
        unsimulated: 'gain',
      },
      lower: {
        gain: 'After a long failure, the client retries sooner.',
        cost: 'More retries load the brokers during a long failure.',
        unsimulated: 'cost',
      },
    },
  },
  retries: {
    moves: {
      higher: {
        gain: 'The client can outlast more failed requests before it reports an error.',
        cost: 'The application learns of a lasting failure later.',
      },
      lower: {
        gain: 'The application learns of a lasting failure sooner.',
        cost: 'A short failure, such as a change of the leader, can reach the application as an error.',
      },
    },
  },
  'metadata.max.age.ms': {
    moves: {
      higher: {
        gain: 'The brokers get fewer metadata requests.',
        cost: 'If no request fails, the client learns of new leaders and partitions later.',
        unsimulated: 'gain',
      },
      lower: {
        gain: 'The client learns of new leaders and partitions sooner, even if no request fails.',
        cost: 'The brokers get more metadata requests.',
        unsimulated: 'cost',
      },
    },
    inLibrdkafka: { unlimitedUpTo: 0 },
  },
  'connections.max.idle.ms': {
    unlimitedUpTo: -1,
    moves: {
      higher: {
        gain: 'The client reconnects less often after a quiet period.',
        cost: 'A firewall can drop an idle connection first, and the next request on it then times out.',
      },
      lower: {
        gain: 'The client can close an idle connection before a firewall silently drops it.',
        cost: 'The client reconnects more often.',
      },
    },
    inLibrdkafka: { unlimitedUpTo: 0 },
  },
  'metadata.recovery.strategy': {
    moves: {
      rebootstrap: {
        gain: 'The client can find the cluster again after all brokers that it knows are gone.',
        cost: 'If the bootstrap servers are out of date, the client can lose brokers that were only down briefly.',
      },
      none: {
        gain: 'The client does not depend on its bootstrap servers after it has started.',
        cost: 'If all brokers that the client knows are replaced, it cannot find the cluster until it restarts.',
      },
    },
  },
  'metadata.recovery.rebootstrap.trigger.ms': {
    moves: {
      higher: {
        gain: 'The client keeps its connections through a longer time without metadata.',
        cost: 'A client that knows only silent brokers returns to its bootstrap servers later.',
      },
      lower: {
        gain: 'A client that knows only silent brokers returns to its bootstrap servers sooner.',
        cost: 'If the client cannot get metadata within the new time, it closes all its connections.',
      },
    },
  },
  'client.dns.lookup': {
    moves: {
      default: {
        gain: 'The client does not spend attempts on the other addresses of a host name.',
        cost: 'The client cannot reach a broker if the first address of its name is down.',
      },
      use_all_dns_ips: {
        gain: 'The client tries each address of a host name until it can connect.',
        cost: 'Kerberos authentication can fail if a bootstrap server’s name is an alias.',
        unsimulated: 'cost',
      },
      resolve_canonical_bootstrap_servers_only: {
        gain: 'Kerberos authentication works even if a bootstrap server’s name is an alias.',
        cost: 'The client depends on reverse DNS lookups for its bootstrap servers.',
        unsimulated: 'both',
      },
    },
  },
  [KEEPALIVE_KEY]: {
    moves: {
      true: {
        gain: 'The kernel finds and closes an idle connection whose broker is gone.',
        cost: 'Each idle connection carries a few probes.',
        unsimulated: 'cost',
      },
      false: {
        gain: 'Idle connections do not carry any probes.',
        cost: 'The client notices a dead idle connection only when it sends a request on it.',
        unsimulated: 'gain',
      },
    },
  },
}
