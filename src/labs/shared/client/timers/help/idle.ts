// The texts of the timers that end an idle connection: in the client, in a load balancer and in the broker.

import type { TimerHelps } from '../../../../../base/core/timerHelp.ts'
import { type DescribedClient, firstReleaseOf } from './describedClient.ts'

const QUIET = { starts: 'after the last traffic on a connection.', stops: 'at the next traffic, which restarts it.' }

export const idleHelp = (client: DescribedClient): TimerHelps<'idle' | 'idle-limit' | 'broker-idle'> => ({
  idle: {
    ...QUIET,
    expiry: 'The client closes the connection. It opens a new one for its next request.',
    relation: 'It should be shorter than the idle limit of any load balancer between the client and the broker.',
    since: firstReleaseOf(client, '0.9'),
    source: 'Selector.maybeCloseOldestConnection',
    tooLong: { lab: 'requests', preset: 'idle-connection', text: 'A load balancer drops the connection first' },
  },
  'idle-limit': {
    ...QUIET,
    expiry:
      'The load balancer drops the connection, and does not tell the client or the broker. The next request does not get a response, and waits until it times out.',
    relation:
      'Keep connections.max.idle.ms below this limit, so that the client closes the connection first. TCP keepalive helps only if tcp_keepalive_time, which is 2 h by default, is below this limit too.',
    source: 'The documentation of the load balancer, firewall or NAT gateway',
    sourceIn: null,
  },
  'broker-idle': {
    ...QUIET,
    expiry:
      'The broker closes the connection. The client notices that, and opens a new connection for its next request.',
    relation:
      'This is connections.max.idle.ms in the broker’s configuration. By default, the client’s value is shorter, so the client closes the connection first. At least one of the two values should be below the idle limit of a load balancer.',
    default: '10 min',
    since: 'Kafka 0.8.2',
    source: 'SocketServer, Selector.maybeCloseOldestConnection',
  },
})
