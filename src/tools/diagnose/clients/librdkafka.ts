// librdkafka 1.9.2 and 2.16.2, and the clients that are built on it. The texts are from rdkafka.c, rdkafka_broker.c and rdkafka_cgrp.c.
//
// rd_kafka_buf_calc_timeout limits each request to socket.timeout.ms, except for a JoinGroup and a Fetch. The functions
// rd_kafka_*Request in rdkafka_request.c give some kinds an earlier deadline.

import { recordExpired } from '../logEvents.ts'
import { timedOut, untimed } from '../proven/sentences.ts'
import type { ImpliedValues } from '../types.ts'
import { estimateFromElapsed, noticedLate } from '../values.ts'
import { brokerTimeoutRows, defineClient, duringLogin, generic, mayBeJoin, ofIpv6, ofKernel } from './rows.ts'

const MESSAGE = 'message.timeout.ms'
const SOCKET = 'socket.timeout.ms'
const REQUEST = 'request.timeout.ms'
const SETUP = 'socket.connection.setup.timeout.ms'
const API_VERSION = 'api.version.request.timeout.ms'
const PROPAGATION = 'topic.metadata.propagation.max.ms'
const SESSION = 'session.timeout.ms'
const POLL = 'max.poll.interval.ms'
const TRANSACTION = 'transaction.timeout.ms'

const IN_FLIGHT = 'Request in flight|Request failed: Local: Timed out'
const ofRequest = (kind: string): RegExp =>
  new RegExp(`\\b${kind}Request (?:in flight(?: \\(after (\\d+)ms)?|failed: Local: Timed out(?! in))`)
const ANY_REQUEST =
  'This line does not name the request. Produce, ApiVersions and the requests of a group have other timers.'
const CONNECT = 'Connect to ipv|Failed to connect to broker at'

/** A Produce request also ends when its record does, so only a time near the default says which timer it was. */
const ifDefault = (ms: number): ImpliedValues =>
  ms >= 60_000 && ms < 62_000 ? { [SOCKET]: estimateFromElapsed(ms, 60_000) } : {}

/** After a pause, the time without a response is that of the pause. A long session is usually a multiple of 30 s. */
const silentFor = (ms: number): ImpliedValues => ({
  [SESSION]:
    ms < 46_500 || ms % 30_000 < 1500
      ? estimateFromElapsed(ms, 45_000)
      : noticedLate(
          ms,
          45_000,
          'The message gives the time that passed without a response. After a pause, that time can be much longer than the timeout.',
        ),
})

// biome-ignore format: a row is one line.
export const librdkafka = defineClient({
  id: 'librdkafka',
  name: 'librdkafka',
  marks: /rdkafka|\[thrd:|%\d\|\d|\bLocal: [A-Z]|\bBroker: [A-Z][a-z]+ [a-z]|KafkaError\{|onfluent[._-][Kk]afka\b(?!\.[a-z]+\.)|ms in state [A-Z]|\/bootstrap: |ipv[46]#/,
  version: /librdkafka[ -]v?(\d+\.\d+\.\d+)/,
  debug: 'Set debug=broker,topic,msg, or debug=broker,cgrp in a consumer, and paste the lines with FAIL and REQTMOUT too.',
  specialCauses: ['slow-batch', 'no-poll', 'forked'],
  timers: {
    [MESSAGE]: [300_000, 'delivery.timeout.ms'], [SOCKET]: [60_000, REQUEST], [REQUEST]: [30_000], [SETUP]: [30_000, SETUP],
    [API_VERSION]: [10_000], [PROPAGATION]: [30_000], [SESSION]: [45_000, SESSION], [POLL]: [300_000, POLL], [TRANSACTION]: [60_000],
  },
  // rd_kafka_topic_conf_finalize
  otherDefaults: { [MESSAGE]: `in a transactional producer ${TRANSACTION}, which is also its maximum`, [SESSION]: '10 s from 1.0 to 1.6', [REQUEST]: '5 s before 1.5.2' },
  defaultsOf: (version) => (/^1\.[0-6]\./.test(version) ? { [SESSION]: '10000' } : {}),
  byEvent: {
    'handshake-closed': { proves: untimed('A connection failed during its setup or an authentication') },
    // A call or a record can give the request an earlier deadline, and the broker can report the same error.
    'request-timeout': { durations: { elapsed: /Request in [a-z -]{5,20} \(after (\d+)ms/ }, proves: timedOut('A request timed out') },
    // A request that times out with no retry left gives this error too (rd_kafka_handle_Produce_error).
    'record-timeout': { proves: { ...recordExpired, textBeforeTimer: undefined } },
    'handshake-timeout': { durations: { elapsed: /\(after (\d+)ms(?:,| in state (?!UP))/ } },
    'join-timeout': { durations: { elapsed: /Request in [a-z -]{5,20} \(after (\d+)ms/ } },
    'queue-timeout': { durations: { elapsed: /Request in [a-z -]{5,20} \(after (\d+)ms/ } },
    'connect-timeout': { durations: { elapsed: /\(after (\d+)ms(?:,| in state (?!UP))/ } },
    'session-timeout': { durations: { elapsed: /after (\d+) ms without/ } },
    'poll-timeout': { durations: { limit: /poll interval \((\d+)ms/, excess: /exceeded by (\d+)ms/ } },
  },
}, [
  ['request-timeout', 'Local: Message timed out', [SOCKET], { pattern: /Metadata request failed/ }],
  ['record-timeout', 'Local: Message timed out|_MSG_TIMED_OUT|MessageTimedOut|Local_MsgTimedOut|message(s) timed out|message.timeout.ms exceeded', [MESSAGE]],
  ['record-timeout', 'essage timed out', [MESSAGE], { unless: /Local: M|Exception(?<!ProduceException|KafkaException)/ }],
  ['handshake-timeout', 'Timed out ApiVersionRequest|ApiVersionRequest failed: Local: Timed out', [API_VERSION], { pattern: /ApiVersionRequest.*?(?:after (\d+)ms|$)/, number: 'elapsed', run: { situation: 'first send', endsIn: [{ rule: 'api-versions-timed-out' }] }, meaning: 'The host accepted the connection, but did not answer. After any such timeout, the client’s message suggests that the broker may be older than 0.10.' }],
  ['request-timeout', IN_FLIGHT, [SOCKET, MESSAGE], { pattern: ofRequest('Produce'), values: ifDefault }],
  ['request-timeout', IN_FLIGHT, [SESSION, SOCKET], { pattern: ofRequest('Heartbeat'), causes: ['broker-paused', 'consumer-paused', 'firewall', 'broker-down', 'long-rebalance'], timerNote: 'The shorter of these two timeouts applies.' }],
  ['request-timeout', IN_FLIGHT, [], { pattern: ofRequest('(?:Consumer|Share)GroupHeartbeat'), causes: ['broker-paused', 'firewall', 'consumer-paused'], timerNote: 'The timer is the heartbeat interval that the broker sets, by default 5 s. Until the consumer has learned it, the timer is session.timeout.ms.' }],
  ['request-timeout', IN_FLIGHT, [], { pattern: ofRequest('LeaveGroup'), causes: ['long-rebalance', 'broker-paused', 'firewall'], timerNote: 'A LeaveGroup has a fixed timeout of 5 s. It can wait behind a JoinGroup on the same connection.' }],
  ['join-timeout', IN_FLIGHT, [POLL], { pattern: ofRequest('JoinGroup'), timerNote: 'The client adds 3 s to this timeout. Before librdkafka 1.0, it uses session.timeout.ms instead.' }],
  ['join-timeout', IN_FLIGHT, [SESSION, SOCKET], { pattern: ofRequest('SyncGroup'), timerNote: 'The client adds 3 s to session.timeout.ms, and uses socket.timeout.ms instead if that is shorter.' }],
  ['request-timeout', IN_FLIGHT, [SOCKET], { pattern: ofRequest('(?:Share)?Fetch'), values: ifDefault, timerNote: 'The client adds fetch.wait.max.ms to this timeout.' }],
  ['handshake-timeout', IN_FLIGHT, [SOCKET], { pattern: ofRequest('Sasl\\w+'), values: ifDefault }],
  ['request-timeout', IN_FLIGHT, [SOCKET], { pattern: ofRequest('(?:List)?Offsets?'), timerNote: 'The timeout that the application gave its call applies if it is shorter.' }],
  ['request-timeout', IN_FLIGHT, [SOCKET], { ...mayBeJoin, pattern: /held back by preceeding blocking JoinGroup/ }],
  ['request-timeout', IN_FLIGHT, [SOCKET], { pattern: ofRequest('(?!ApiVersion)\\w+'), values: ifDefault }],
  ['request-timeout', 'request(s) timed out| retry-queued, ', [SESSION, SOCKET, POLL], { pattern: /GroupCoordinator[:/]/, unless: /APIVERSION_QUERY|out 0 in-flight|Purged /, causes: ['broker-paused', 'idle-dropped', 'long-rebalance', 'firewall', 'consumer-paused', 'frozen-process'], timerNote: 'The line names the connection to the coordinator, but not the request. A heartbeat times out after session.timeout.ms or socket.timeout.ms, whichever is shorter. A commit times out after socket.timeout.ms, and a JoinGroup after max.poll.interval.ms plus 3 s.' }],
  ['request-timeout', 'request(s) timed out| retry-queued, ', [SOCKET], { unless: /APIVERSION_QUERY|out 0 in-flight|Purged /, timerNote: ANY_REQUEST }],
  ['queue-timeout', 'Timed out in queue|Timed out 0 in-flight', [MESSAGE, SOCKET], { pattern: /[Pp]roduce/ }],
  ['queue-timeout', 'Timed out in queue|Timed out 0 in-flight', [SOCKET], { timerNote: 'The deadline of a record or of the application’s call can be earlier.' }],
  ...brokerTimeoutRows('Broker: Request timed out', REQUEST),
  ['connect-timeout', 'Connection setup timed out', [SETUP], { pattern: /out in state CONNECT(?: \(after (\d+)ms)?/, number: 'elapsed' }],
  ['handshake-timeout', 'Connection setup timed out', [SETUP], { pattern: /setup timed out(?: in state \w+ \(after (\d+)ms)?/, number: 'elapsed' }],
  ['connect-timeout', CONNECT, [], { ...ofKernel, timerNote: `The timer belongs to TCP. Since librdkafka 1.9, the client gives up sooner if ${SETUP} is shorter.`, pattern: /(?:Connection|Operation) timed out|did not properly respond/ }],
  ['refused', CONNECT, [], ofIpv6],
  ['refused', CONNECT, [], { pattern: /[Ff]ailed/ }],
  ['unresolved', "Failed to resolve '|Host resolution failure", [], generic],
  ['handshake-closed', 'No worthy mechs found', [], { ...generic, causes: ['no-sasl-module'] }],
  ['handshake-closed', 'Disconnected while requesting ApiVersion|SSL handshake failed: |Local: SSL error|SASL authentication error|Local: Authentication failure', [], generic],
  ['handshake-closed', ': Disconnected', [], { ...duringLogin, pattern: /in state AUTH/ }],
  ['handshake-closed', ': Disconnected', [], { pattern: /in state (?:APIVERSION_QUERY|SSL_HANDSHAKE)/ }],
  ['connection-lost', 'Receive failed: |Send failed: ', [], { ...generic, pattern: /(?:Connection|Operation) timed out/ }],
  // Without SASL, a connection is UP after ApiVersions, which a listener with SASL also allows.
  ['new-closed', ': Disconnected|Receive failed: |: Connection closed', [], { ...generic, pattern: /after 1?\d{1,3}ms in state UP|verify that security/, unless: /Invalid response size/ }],
  ['bad-response', 'Invalid response size|Invalid message size', [], { pattern: /increase receive/ }],
  ['closed', ': Disconnected|Receive failed: |Send failed: |: Connection closed', [], { ...generic, pattern: /after (?:[2-9]|\d{2,})\d{5}ms in state UP/, causes: ['idle-closed', 'proxy-closed', 'broker-down', 'idle-dropped', 'no-reauthentication'] }],
  ['closed', ': Disconnected|Receive failed: |Send failed: |: Connection closed', [], { ...generic, unless: /in state (?!UP)|ApiVersion|handshake|increase receive/ }],
  ['unsupported-version', 'Required feature not supported by broker|Broker: API version not supported'],
  ['all-down', ' brokers are down|ll broker connections are down|AllBrokersDown', [], { pattern: /\d brokers are|connections are|AllBrokersDown/ }],
  ['no-bootstrap', 'roker transport failure', [], { pattern: /metadata/i }],
  ['all-down', 'roker transport failure', [], { unless: /in state |last error was/, title: 'A connection fails', meaning: 'A connection has failed. The line with FAIL says which one, and how.' }],
  ['closed', 'Broker: Broker disconnected before response'],
  ['throttled', ' throttled for ', [], { pattern: /:\d+\/\d+ throttled for [1-9]/ }],
  ['unflushed', 'still in queue or transit'],
  ['poll-deadline', 'Local: Timed out', [], { pattern: /(?:ReadMessage|Consumer error)\W+Local: Timed out(?! in)/ }],
  ['request-timeout', 'Local: Timed out', [SOCKET], { pattern: /Metadata request failed|COMMITFAIL/, unless: /out in queue/ }],
  ['call-timeout', 'Local: Timed out|code=_TIMED_OUT,', [SOCKET], { pattern: /Failed while waiting for (?:controller|broker|response)/, process: 'admin', timerNote: 'If the application gave the admin call its own request timeout, that timeout applies instead.' }],
  ['call-timeout', 'Local: Timed out|code=_TIMED_OUT,|Timeout exceeded while fetching', [], { unless: /Request failed|last error was|out in queue|request\(s\) timed/ }],
  ['buffer-full', 'Local: Queue full|QueueFull', [], { ...generic, meaning: 'The producer’s queue has reached queue.buffering.max.messages or queue.buffering.max.kbytes. This record was not written.' }],
  ['not-assigned', 'Local: Unknown partition', [], { pattern: /[Cc]ommit|Store ?Offset|[Ss]eek/, causes: ['partition-revoked', 'no-partition'] }],
  ['unknown-topic', 'Broker: Unknown topic|Local: Unknown topic|Local: Unknown partition', [PROPAGATION], { unless: /Subscribed topic|[Cc]onsume/ }],
  ['unknown-topic', 'Broker: Unknown topic|Local: Unknown topic|Local: Unknown partition'],
  ['not-enough-replicas', 'Broker: Not enough in-sync|written to insufficient number of in-sync'],
  ['no-leader', 'Broker: Leader not available'],
  ['not-leader', 'Broker: Not leader for'],
  ['topic-denied', 'Broker: Topic authorization failed'],
  ['group-denied', 'Broker: Group authorization failed|Group authorization failed.', [], { pattern: /Broker: |FindCoordinator response error/ }],
  ['no-coordinator', 'Broker: Coordinator not available|Broker: Group coordinator not available'],
  ['no-coordinator', 'Local: Waiting for coordinator', [], { meaning: 'The consumer has not found its coordinator, or has no connection to it.', causes: ['advertised', 'broker-down', 'no-coordinator', 'bootstrap'] }],
  ['coordinator-loading', 'Broker: Coordinator load|Broker: Group coordinator load'],
  ['coordinator-lost', 'Broker: Not coordinator'],
  ['session-timeout', 'Consumer group session timed out', [SESSION], { pattern: /session timed out(?:.{0,80}? after (\d+) ms)?/, values: silentFor, run: { situation: 'group', endsIn: [{ kind: 'SESSION_LOST' }] } }],
  ['poll-timeout', 'Application maximum poll interval|Maximum application poll interval|Local_MaxPollExceeded', [POLL], { pattern: /MaxPollExceeded(?!.*poll interval)|poll interval(?: \((\d+)ms)?/, number: 'ms' }],
  ['removed', 'Broker: Unknown member|Local: Group partition assignment lost|Broker: The member epoch is fenced', [POLL, SESSION]],
  ['removed', 'Broker: Specified group generation', [POLL, SESSION], { causes: ['commit-in-rebalance', 'slow-batch', 'consumer-paused'] }],
  ['truncation-detected', 'Partition log truncation detected|_LOG_TRUNCATION,'],
  ['rebootstrap', 'Starting re-bootstrap sequence', [], { run: { situation: 'records', endsIn: [{ rule: 'all-brokers-down' }, { rule: 'rebootstrap-triggered' }] } }],
  ['no-stored-offset', 'Local: No offset stored'],
  ['not-assigned', 'Local: Erroneous state', [], { unless: /[Pp]roduce|[Tt]ransaction/ }],
  ['session-rejected', 'Broker: Invalid session timeout'],
  ['mixed-group', 'Broker: Inconsistent group protocol'],
  ['instance-fenced', 'Broker: Static consumer fenced'],
  ['rebalancing', 'Broker: Group rebalance in progress', [], { unless: /last error was/ }],
])
