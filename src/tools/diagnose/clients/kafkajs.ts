// KafkaJS 2.2.4. It has no poll interval and no delivery timeout. The texts are from src/network and src/protocol/error.js.
// RequestQueue.push gives a request the longer of requestTimeout and its own timeout, which only JoinGroup and Fetch have.

import { timedOut } from '../proven/sentences.ts'
import { brokerTimeoutRows, defineClient, generic, ofIpv6, ofKernel } from './rows.ts'

const REQUEST = 'requestTimeout'
const CONNECTION = 'connectionTimeout'

// biome-ignore format: a row is one line.
export const kafkajs = defineClient({
  id: 'kafkajs',
  name: 'KafkaJS',
  marks: /[Kk]afka[Jj][Ss]|\(key: \d+, version: |Connection error: (?:Client network socket|(?:connect|getaddrinfo|read|write) E[A-Z])|\[(?:Connection|BrokerPool|Runner|ServerKafka|ClientKafka)\] /,
  version: /kafkajs[@ ]v?(\d+\.\d+\.\d+)/i,
  debug: 'Set KAFKAJS_LOG_LEVEL=debug, and paste the lines before the error too.',
  specialCauses: ['slow-handler', 'late-rejoin', 'blocked-process'],
  javaConfig: { 'enable.idempotence': 'false', retries: 5 },
  timers: {
    [CONNECTION]: [1000, 'socket.connection.setup.timeout.ms'], [REQUEST]: [30_000, 'request.timeout.ms'], timeout: [30_000],
    sessionTimeout: [30_000, 'session.timeout.ms'], rebalanceTimeout: [60_000], authenticationTimeout: [10_000],
  },
  otherDefaults: { authenticationTimeout: '1 s in 1.15' },
  byEvent: {
    // A Fetch and a JoinGroup can have a longer limit.
    'request-timeout': { proves: timedOut('A request timed out') },
  },
}, [
  ['refused', 'ECONNREFUSED', [], { ...generic, ...ofIpv6 }],
  ['refused', 'ECONNREFUSED|EHOSTUNREACH|ENETUNREACH', [], { ...generic, pattern: /connect E|AggregateError/ }],
  ['connect-timeout', 'connect ETIMEDOUT', [], { ...generic, ...ofKernel }],
  ['unresolved', 'getaddrinfo E', [], generic],
  ['connect-timeout', 'Connection timeout', [CONNECTION], { ...generic, causes: ['slow-connect', 'firewall', 'advertised', 'blocked-process', 'frozen-process', 'backlog'] }],
  // At its timeout, Connection.connect ends the socket, and Node.js reports the end of the unfinished handshake.
  ['handshake-closed', 'before secure TLS connection', [CONNECTION], { ...generic, isTimerOptional: true, causes: ['tls', 'slow-connect', 'empty-proxy', 'credentials', 'blocked-process'] }],
  ['handshake-closed', 'KafkaJSSASLAuthenticationError|wrong version number|signed certificate|unable to verify the first certificate|unable to get local issuer|does not match certificate', [], generic],
  ['unsupported-version', 'KafkaJSServerDoesNotSupportApiKey|The Kafka server does not support the requested API|The version of API is not supported', [], generic],
  ['handshake-closed', 'Closed connection', [], { pattern: /BrokerPool/ }],
  ['closed', 'Closed connection|ECONNRESET|write EPIPE|ended by the other party', [], { ...generic, unless: /Closed connection to /, }],
  ['connection-lost', 'read ETIMEDOUT|write ETIMEDOUT', [], generic],
  ['not-connected', ': Not connected', [], { pattern: /KafkaJS\w+: Not connected/, causes: ['broker-down', 'idle-closed', 'no-connect', 'proxy-closed'] }],
  ['handler-error', 'Error when calling each'],
  ['late-response', 'Response without match'],
  ['not-connected', 'The producer is disconnected', [], { causes: ['no-connect', 'broker-down'] }],
  ['not-connected', 'not found in the cached metadata', [], { causes: ['broker-down', 'no-leader', 'shared-address'] }],
  ['handshake-timeout', ') timed out', [REQUEST], { pattern: /Request (?:ApiVersions|Sasl\w+)\(key/ }],
  ['join-timeout', ') timed out', ['rebalanceTimeout', REQUEST], { pattern: /Request JoinGroup\(key/, timerNote: 'The limit is rebalanceTimeout plus 5 s, or the request timeout if that is longer. By default, the limit is 65 s.' }],
  ['join-timeout', ') timed out', [REQUEST], { pattern: /Request SyncGroup\(key/ }],
  ['request-timeout', ') timed out', [REQUEST], { pattern: /Request Fetch\(key/, timerNote: 'If maxWaitTimeInMs plus 100 ms is longer, that sum is the limit instead.' }],
  ['request-timeout', ') timed out', [REQUEST], { pattern: /Request \w+\(key/ }],
  ['not-connected', 'Timeout while acquiring lock', [REQUEST], { pattern: /updating target topics/, title: 'A call times out behind another one', meaning: 'A call waited for another call that was fetching metadata.' }],
  ['not-connected', 'Timeout while acquiring lock', [CONNECTION, 'authenticationTimeout'], { ...generic, title: 'A call times out behind another one', meaning: 'A call waited for another call that was connecting to the broker.', timerNote: 'The limit is twice connectionTimeout, plus authenticationTimeout.', causes: ['slow-connect', 'advertised', 'blocked-process', 'broker-down', 'firewall'] }],
  ...brokerTimeoutRows('The request timed out', 'timeout', generic),
  ['unknown-topic', 'This server does not host this topic-partition'],
  ['not-enough-replicas', 'fewer in-sync replicas than required', [], generic],
  ['no-leader', 'There is no leader for this topic-partition'],
  ['not-leader', 'This server is not the leader for that'],
  ['topic-denied', '[Topic authorization failed]', [], { unless: /AUTHORIZATION_FAILED: / }],
  ['group-denied', 'access group: Group authorization failed', [], { unless: /failed\./ }],
  ['no-coordinator', 'The group coordinator is not available', [], generic],
  ['no-coordinator', 'Failed to find group coordinator', [], { ...generic, meaning: 'No broker has named a coordinator that the client can use.', causes: ['no-coordinator', 'no-access', 'advertised', 'broker-down'] }],
  ['coordinator-loading', 'The coordinator is loading and hence', [], { pattern: /requests for this group/, unless: /IN_PROGRESS: / }],
  ['coordinator-lost', 'This is not the correct coordinator for this group'],
  ['removed', 'The coordinator is not aware of this member|Specified group generation id is not valid', ['sessionTimeout', 'rebalanceTimeout']],
  ['session-rejected', 'The session timeout is not within the range', [], generic],
  ['mixed-group', 'supported protocols are incompatible with', [], generic],
  ['mixed-group', 'Consumer group received unsubscribed topics', [], { title: 'The consumer is assigned topics that it has not subscribed to', meaning: 'The consumer ignores the partitions of those topics, so nobody reads them.', causes: ['other-topics'] }],
  ['rebalancing', 'The group is rebalancing'],
])
