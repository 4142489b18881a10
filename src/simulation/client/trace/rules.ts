// The rules that client events refer to. Each names what decides the event, and the setting that controls the wait, if
// any.

import { defineRulesFrom } from '../../../base/core/trace/rules.ts'
import { DNS_TTL_KEY } from '../../../base/kafka/dnsCache.ts'

export { INJECTED_FAULT, LATENCY, LIMIT_REACHED, NO_RULE, SERVICE_TIME } from '../../../base/core/trace/rules.ts'

const rule = defineRulesFrom(4)

// The kernel.
export const SYN_SENT = rule('syn', 'kernel')
export const SYN_RETRANSMITTED = rule('syn-retransmitted', 'kernel', 'tcp_syn_linear_timeouts')
export const SYN_DOUBLED = rule('syn-doubled', 'kernel')
export const SYN_LOST = rule('syn-lost', 'world')
export const SYN_REFUSED = rule('syn-refused', 'world')
export const KERNEL_GAVE_UP = rule('kernel-gave-up', 'kernel', 'tcp_syn_retries')
export const CONNECTION_RESET = rule('reset', 'world')

export const SYN_IGNORED = rule('syn-ignored', 'world')
export const ARP_FAILED = rule('arp-failed', 'kernel', 'mcast_solicit')
export const ICMP_UNREACHABLE = rule('icmp-unreachable', 'world')
export const DATA_RETRANSMITTED = rule('data-retransmitted', 'kernel')
export const DATA_GAVE_UP = rule('data-gave-up', 'kernel', 'tcp_retries2')
export const KEEPALIVE_GAVE_UP = rule('keepalive-gave-up', 'kernel', 'tcp_keepalive_time')

export const HANDSHAKE_STALLS = rule('handshake-stalls', 'world')

// NetworkClient's poll timeouts. The shortest one decides the wait.
export const WAIT_CALLER = rule('wait-caller', 'client')
export const WAIT_BACKOFF = rule('wait-reconnect-backoff', 'setting', 'reconnect.backoff.ms')
export const WAIT_RETRY = rule('wait-retry-backoff', 'setting', 'retry.backoff.ms')
export const WAIT_AGE = rule('wait-metadata-age', 'setting', 'metadata.max.age.ms')
export const WAIT_METADATA = rule('wait-metadata-answer', 'setting', 'request.timeout.ms')
export const WAIT_RESPONSE = rule('wait-answer', 'client')
export const WAIT_NO_NODE = rule('wait-no-node', 'setting', 'retry.backoff.ms')
export const WAIT_REQUEST = rule('wait-request-timeout', 'setting', 'request.timeout.ms')
export const WAIT_DEADLINE = rule('wait-request-deadline', 'setting', 'request.timeout.ms')
export const WAIT_NOTHING = rule('wait-nothing', 'client')
export const WAIT_SPIN = rule('wait-spin', 'client')
export const WAIT_SETUP = rule('wait-setup-timeout', 'setting', 'socket.connection.setup.timeout.ms')
export const WAIT_RECONNECT = rule('wait-reconnect', 'setting', 'reconnect.backoff.ms')
export const WAIT_THROTTLE = rule('wait-throttle', 'world')
export const WAIT_CALL = rule('wait-call', 'client')

// Connections.
export const CONNECT_METADATA = rule('connect-metadata', 'client')
export const CHOSEN_FIXED_OFFSET = rule('chosen-from-one-place', 'client')
export const CHOSEN_RANDOM_OFFSET = rule('chosen-from-anywhere', 'client')
export const CHOSEN_READY = rule('chosen-ready', 'client')
export const CHOSEN_LAST_VISITED = rule('chosen-last-visited', 'client')
export const CHOSEN_FEWEST_FAILURES = rule('chosen-fewest-failures', 'client')
export const CHOSEN_OLDEST_ATTEMPT = rule('chosen-oldest-attempt', 'client')
export const CHOSEN_FEWEST_IN_FLIGHT = rule('chosen-fewest-in-flight', 'client')
export const CONNECT_CALLER = rule('connect-caller', 'client')
export const SETUP_TIMED_OUT = rule('setup-timed-out', 'setting', 'socket.connection.setup.timeout.ms')
export const SETUP_TIMED_OUT_LAZY = rule('setup-timed-out-lazily', 'setting', 'connections.setup.timeout.ms')
export const REQUEST_TIMED_OUT = rule('request-timed-out', 'setting', 'request.timeout.ms')
export const REQUEST_EXPIRED = rule('request-expired', 'setting', 'request.timeout.ms')
export const DISCONNECT_SEEN = rule('disconnect-seen', 'client')
export const BACKOFF_FROM_START = rule('backoff-from-start', 'client')
export const RECONNECT_BACKOFF = rule('reconnect-backoff', 'setting', 'reconnect.backoff.ms')
export const TCP_UP = rule('tcp-up', 'client')
export const API_VERSIONS_QUEUED = rule('api-versions-queued', 'client')
export const NOW_READY = rule('ready', 'client')
export const AUTHENTICATION = rule('authentication-failed', 'client')
export const CALLER_CLOSED = rule('caller-closed', 'client')

// Requests.
export const METADATA_SENT = rule('metadata-sent', 'client')
export const USER_SENT = rule('user-sent', 'client')
export const RESPONSE_HANDLED = rule('answer-handled', 'client')
export const CANCELLED = rule('cancelled', 'client')

// Metadata.
export const UPDATE_REQUESTED = rule('update-requested', 'client')
export const UPDATE_ON_DISCONNECT = rule('update-on-disconnect', 'client')
export const UPDATE_FAILED = rule('update-failed', 'setting', 'retry.backoff.ms')
export const UPDATE_FAILED_DUE = rule('update-failed-while-due', 'setting', 'retry.backoff.ms')
export const UPDATE_ARRIVED = rule('update-arrived', 'client')
export const REBOOTSTRAPPED = rule('rebootstrapped', 'setting', 'metadata.recovery.strategy')
export const REBOOTSTRAP_TRIGGERED = rule(
  'rebootstrap-triggered',
  'setting',
  'metadata.recovery.rebootstrap.trigger.ms',
)
export const REBOOTSTRAP_REQUIRED = rule('rebootstrap-required', 'client')

// The caller.
export const SEND_BLOCKS = rule('send-blocks', 'setting', 'max.block.ms')
export const SEND_TIMED_OUT = rule('send-timed-out', 'setting', 'max.block.ms')
export const SEND_BLOCKS_FETCH = rule('send-blocks-fetch', 'setting', 'metadata.fetch.timeout.ms')
export const SEND_TIMED_OUT_FETCH = rule('send-timed-out-fetch', 'setting', 'metadata.fetch.timeout.ms')
export const SEND_CONTINUES = rule('send-goes-on', 'client')
export const CALLED = rule('called', 'client')

// Kafka bugs that the model reproduces.
export const CONNECTING_SET_BUG = rule('connecting-set-bug', 'client')
export const METADATA_FORGOTTEN_BUG = rule('metadata-forgotten-bug', 'client')

/** This wait has no timeout of its own. At most, the idle timeout ends it. */
export const UNBOUNDED_WAIT = defineRulesFrom(75)('nothing-ends', 'world')

export const IDLE_EXPIRED = defineRulesFrom(76)('idle-expired', 'setting', 'connections.max.idle.ms')

export const ONE_REQUEST_AT_A_TIME = defineRulesFrom(77)('one-request-at-a-time', 'world')

// Common incidents.
const incidentRule = defineRulesFrom(78)
export const ADVERTISED_REFUSED = incidentRule('advertised-refused', 'world')
export const TLS_MISMATCH = incidentRule('tls-mismatch', 'world')
export const TOPIC_UNKNOWN = incidentRule('topic-unknown', 'world')
export const SEND_TIMED_OUT_TOPIC = incidentRule('send-timed-out-topic', 'setting', 'max.block.ms')
export const BROKER_CLOSED_IDLE = incidentRule('broker-closed-idle', 'world')
export const OLD_ADDRESS_CACHED = incidentRule('old-address-cached', 'setting', DNS_TTL_KEY)
export const BROKER_CLOSED_ON_ERROR = incidentRule('broker-closed-on-error', 'world')
