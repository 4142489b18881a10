// What can happen to the connections of any client.

import { sysctlNames } from '../../../base/kafka/kernel/sysctls.ts'
import type { ClientEvent } from '../types.ts'

export const BROKER_IDLE = 'connections.max.idle.ms'

export const connectionEvents = {
  refused: {
    event: 'refused',
    title: 'A connection attempt fails',
    meaning: 'Nothing listens at the address, there is no route to it, or a firewall rejects the attempt.',
    causes: ['bootstrap', 'advertised', 'broker-down', 'listener-address', 'old-address'],
  },
  unresolved: {
    event: 'unresolved',
    title: 'A host name does not resolve',
    meaning: 'The name comes from the client’s bootstrap setting, or is a name that a broker advertises.',
    causes: ['dns', 'advertised', 'bootstrap'],
  },
  'connect-timeout': {
    event: 'connect-timeout',
    title: 'A connection attempt times out',
    meaning: 'The connection was not established in time.',
    causes: ['firewall', 'advertised', 'bootstrap', 'backlog', 'old-address'],
    run: { situation: 'first send', endsIn: [{ rule: 'setup-timed-out' }] },
  },
  'handshake-timeout': {
    event: 'handshake-timeout',
    title: 'A new connection gets no response',
    meaning: 'The host accepted the connection, but the handshake did not finish in time.',
    causes: ['broker-paused', 'empty-proxy', 'tls'],
  },
  'handshake-closed': {
    event: 'handshake-closed',
    title: 'A new connection fails in its handshake',
    meaning: 'The host accepted the connection, but the connection closed before it was ready for requests.',
    causes: ['tls', 'credentials', 'empty-proxy', 'versions', 'other-service'],
  },
  'new-closed': {
    event: 'new-closed',
    title: 'The other side closes a new connection',
    meaning:
      'The connection was not idle. A listener with SASL closes a connection like this at the first request of a client that has not logged in.',
    causes: ['tls', 'versions', 'broker-down', 'empty-proxy'],
  },
  'bad-response': {
    event: 'other',
    title: 'The client cannot read a response',
    meaning: 'The bytes are not in the expected format, or their size is above the limit of the client.',
    causes: ['tls', 'other-service', 'large-response', 'versions'],
  },
  'unsupported-version': {
    event: 'other',
    title: 'The client cannot find a protocol version for a request',
    meaning:
      'The broker does not support the version that the client needs, or the client has not learned which versions the broker supports.',
    causes: ['versions', 'tls'],
  },
  closed: {
    event: 'closed',
    title: 'A connection ends',
    meaning: 'Usually the broker or the network closed the connection. Any requests that were in flight have failed.',
    causes: ['broker-down', 'tls', 'idle-closed', 'idle-dropped', 'proxy-closed', 'versions', 'no-reauthentication'],
  },
  'connection-lost': {
    event: 'other',
    title: 'The operating system gives up a connection',
    meaning: `The other host did not answer any packet on this connection for a long time. On Linux, ${sysctlNames.dataRetries} limits the retransmissions, and ${sysctlNames.keepaliveIdle} decides when keepalive probes start.`,
    timerNote: 'The timer belongs to TCP, and limits either retransmissions or keepalive probes.',
    causes: ['idle-dropped', 'firewall', 'frozen-process'],
  },
  'all-down': {
    event: 'all-down',
    title: 'The client has no connection to any broker',
    meaning:
      'Every connection has failed or closed. The brokers may still be running, for example if a handshake failed or if idle connections were closed.',
    causes: ['bootstrap', 'tls', 'idle-closed', 'broker-down', 'advertised', 'dns', 'firewall'],
  },
  'no-bootstrap': {
    event: 'other',
    title: 'The client cannot get metadata from any broker',
    meaning: 'The client did not get a usable response from any address that it tried.',
    isTimerOptional: true,
    causes: ['bootstrap', 'tls', 'dns', 'firewall', 'broker-paused', 'empty-proxy', 'broker-down', 'credentials'],
    isError: true,
    isWrapper: true,
  },
  'not-connected': {
    event: 'other',
    title: 'The client has no connection to the broker that it needs',
    meaning: 'The request was not sent.',
    isTimerOptional: true,
    causes: ['advertised', 'broker-down', 'tls', 'firewall', 'dns', 'broker-paused', 'idle-dropped', 'idle-closed'],
  },
} satisfies { readonly [id: string]: ClientEvent }
