// The description of each event of a trace, in Kafka and TCP terms. The first sentence must make sense alone, because
// a chain of causes shows the others only on demand.

import { describeLimitReached } from '../../../../analysis/results/text/names.ts'
import { formatMillis, formatSecondsOrMillis } from '../../../../base/core/text/duration.ts'
import { capitalize, formatCount, formatList } from '../../../../base/core/text/grammar.ts'
import {
  armedByOf,
  type EventIndex,
  fieldOf,
  hasKind,
  hasRule,
  kindOf,
  restFieldsOf,
  ruleOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import type { Word } from '../../../../base/core/trace/words.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import { DNS_TTL_KEY } from '../../../../base/kafka/dnsCache.ts'
import { keyFor, stateNameFor } from '../../../../base/kafka/vocabulary.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import * as producerRule from '../../../../simulation/client/trace/producerRules.ts'
import * as rule from '../../../../simulation/client/trace/rules.ts'
import { CHOSEN_AT_RANDOM, CHOSEN_UNTRIED, RECORD_TIMED_OUT } from '../../../../simulation/client/trace/sparseRules.ts'
import { waiterOf } from '../results/blockedCall.ts'
import { requestsProducerId } from '../results/producerId.ts'
import { entersHandshake, SSL_HANDSHAKE, stateBefore } from '../results/tlsHandshake.ts'
import { describeFaultEnd, describeFaultStart } from './faultSentences.ts'
import { isProducerTrace, nodeName, peerOf } from './peers.ts'
import { producerIdDescribers } from './producerIdSentences.ts'
import { ruleTextIn } from './ruleTextIn.ts'

export type ClientEventDescriber = (trace: Trace, event: EventIndex) => string

/** Describes an event, without its time. */
export const describeClientEvent = (trace: Trace, event: EventIndex): string =>
  describers.get(kindOf(trace, event))?.(trace, event) ?? ''

/** The text that a table has for the rule of an event. */
export const textByRule = (
  table: readonly (readonly [rule: number, text: string])[],
  trace: Trace,
  event: EventIndex,
): string | undefined => table.find(([number]) => hasRule(trace, event, number))?.[1]

const callTexts: { readonly [what in Word]?: (node: string) => string } = {
  ready: (node) => `The caller checks whether ${node} is ready.`,
  disconnect: (node) => `The caller disconnects from ${node}.`,
  close: (node) => `The caller closes the connection to ${node}. The client forgets the state of that connection.`,
  update: () => 'The caller requests a metadata update.',
}

function describeCall(trace: Trace, event: EventIndex): string {
  const what = wordAt(trace, event, 'what')
  return callTexts[what]?.(nodeName(trace, fieldOf(trace, event, 'node'))) ?? `The caller calls ${what}.`
}

function describeBlocked(trace: Trace, event: EventIndex): string {
  const limit = formatSecondsOrMillis(fieldOf(trace, event, 'deadline') - timeOf(trace, event))
  const waits = `waits for metadata for up to ${limit} (${keyFor(trace, ruleOf(trace, event).setting ?? '')}).`
  return `${waiterOf(trace, event)} ${waits}`
}

function describeUnblocked(trace: Trace, event: EventIndex): string {
  const waited = formatSecondsOrMillis(fieldOf(trace, event, 'waited'))
  const what = wordAt(trace, event, 'what')
  if (hasRule(trace, event, RECORD_TIMED_OUT)) return `The record fails with _MSG_TIMED_OUT after ${waited}.`
  if (usesLibrdkafka(trace, 'producer')) return `The metadata for the record arrives after ${waited}.`
  if (wordAt(trace, event, 'outcome') === 'metadata') return `${what} gets its metadata after ${waited} and continues.`
  return `${what} times out after ${waited}. Its future and callback get a TimeoutException.`
}

/** The reason for a select's timeout, by rule. */
const waitTexts: readonly (readonly [rule: number, description: string])[] = [
  [rule.WAIT_CALLER, 'The code that started the poll chose this timeout'],
  [
    rule.WAIT_BACKOFF,
    'No broker is available for a metadata request, so the client checks again after reconnect.backoff.ms',
  ],
  [rule.WAIT_RETRY, 'The next metadata update must wait for retry.backoff.ms'],
  [rule.WAIT_AGE, 'The metadata is fresh until metadata.max.age.ms expires'],
  [rule.WAIT_METADATA, 'The client waits up to request.timeout.ms for the response to a metadata request'],
  [rule.WAIT_RESPONSE, 'A metadata request without a timeout is in flight'],
  [
    rule.WAIT_NO_NODE,
    'No broker is available for a metadata request, so the client checks again after retry.backoff.ms',
  ],
  [rule.WAIT_REQUEST, 'A poll never waits longer than request.timeout.ms'],
  [rule.WAIT_DEADLINE, 'At the end of this wait, the first in-flight request reaches request.timeout.ms'],
  [
    rule.WAIT_SETUP,
    'The client is still connecting to a broker that it needs, so the poll uses socket.connection.setup.timeout.ms',
  ],
  [rule.WAIT_RECONNECT, 'The client needs a broker whose reconnect backoff is not over yet'],
  [rule.WAIT_THROTTLE, 'A broker has throttled the client, which waits for the throttling to end'],
  [rule.WAIT_CALL, 'The caller then makes its next call'],
  [
    producerRule.PRODUCER_ID_AWAITS_NODE,
    'The producer needs a ready connection to ask for a producer ID (request.timeout.ms)',
  ],
  [producerRule.WAIT_PRODUCER_ID, 'The producer waits for a producer ID (retry.backoff.ms)'],
]

/** librdkafka has no poll loop. A POLL event is a time in which all its threads wait. */
function describeThreadWait(trace: Trace, event: EventIndex): string {
  const length = fieldOf(trace, event, 'timeout')
  if (length === 0) return 'The client continues at once.'
  const most = Number.isFinite(length) ? `up to ${formatSecondsOrMillis(length)}` : 'for its next event'
  return `The client waits ${most}. ${ruleTextIn(trace, ruleOf(trace, event)).description}`.trim()
}

/** `why`: what the poll waits for, as a sentence without its period. */
export function describePoll(
  trace: Trace,
  event: EventIndex,
  why: string = textByRule(waitTexts, trace, event) ?? '',
): string {
  if (usesLibrdkafka(trace, 'producer')) return describeThreadWait(trace, event)
  if (hasRule(trace, event, rule.WAIT_SPIN))
    return 'The poll timeout is 0 ms, so the client polls in a busy loop. The simulation runs the next poll 1 ms later.'
  if (hasRule(trace, event, rule.WAIT_NOTHING)) return 'The network poll returns immediately because work is pending.'
  const length = fieldOf(trace, event, 'timeout')
  const most =
    Number.isFinite(length) && !hasRule(trace, event, rule.WAIT_RESPONSE)
      ? `up to ${formatSecondsOrMillis(length)}`
      : 'without a timeout'
  return `The network poll waits ${most}.${why && ` ${capitalize(why)}.`}`
}

const updateReasonTexts: readonly (readonly [rule: number, description: string])[] = [
  [rule.UPDATE_ON_DISCONNECT, 'The client needs a metadata update because a connection was lost.'],
  [producerRule.PRODUCER_ID_NODE_FAILED, 'The producer could not ask for a producer ID, so it requests new metadata.'],
  [rule.REBOOTSTRAP_REQUIRED, 'The broker tells the client to return to its bootstrap servers.'],
]

function describeMetadata(trace: Trace, event: EventIndex): string {
  const nodes = formatList(restFieldsOf(trace, event).map((node) => nodeName(trace, node)))
  switch (wordAt(trace, event, 'what')) {
    case 'updated':
      if (hasRule(trace, event, rule.TOPIC_UNKNOWN))
        return 'The client receives metadata with UNKNOWN_TOPIC_OR_PARTITION for its topic.'
      return `The client receives metadata that lists ${formatList(brokersOf(trace, event)) || 'no brokers'}.`
    case 'failed':
      return `The metadata update fails. The next update waits ${metadataBackoffText(trace, event)} (retry.backoff.ms).`
    case 'fatal':
      return 'The client keeps the authentication error, and passes it to the code that waits for metadata.'
    case 'rebootstrap':
      return `The client returns to its bootstrap servers (${nodes}).`
    default:
      if (usesLibrdkafka(trace, 'producer'))
        return `The client needs a metadata update. ${ruleTextIn(trace, ruleOf(trace, event)).description}`.trim()
      return textByRule(updateReasonTexts, trace, event) ?? 'The client needs a metadata update.'
  }
}

/**
 * The backoff after a failed metadata update. Since 3.7 each check draws new jitter, so the event only has the value
 * before jitter.
 */
function metadataBackoffText(trace: Trace, failed: number): string {
  const nominal = fieldOf(trace, failed, 'retryAt') - timeOf(trace, failed)
  for (let event = failed + 1; event < trace.eventCount && kindOf(trace, event) !== kind.POLL; event++) {
    const isDrawn = kindOf(trace, event) === kind.DRAW && wordAt(trace, event, 'name') === 'metadata'
    if (isDrawn && fieldOf(trace, event, 'value') !== nominal) return `about ${formatMillis(nominal)}`
  }
  return formatMillis(nominal)
}

/** The names of the brokers in a metadata response, ordered by id. */
const brokersOf = (trace: Trace, event: EventIndex): string[] =>
  restFieldsOf(trace, event)
    .sort((a, b) => a - b)
    .map((node) => trace.subjects.find((subject) => subject.node === node)?.name ?? `node ${node}`)

/** What the node of a CHOSEN event is for. */
const purposeOfChoice = (trace: Trace, event: EventIndex): string =>
  hasRule(trace, event, CHOSEN_UNTRIED) || hasRule(trace, event, CHOSEN_AT_RANDOM)
    ? 'a connection attempt'
    : 'a metadata request'

const describeNodeChoice: ClientEventDescriber = (trace, event) =>
  `The client chooses ${nodeName(trace, fieldOf(trace, event, 'node'))} for ${purposeOfChoice(trace, event)}${usesLibrdkafka(trace, 'producer') ? '' : ' (leastLoadedNode)'}.`

const drawTexts: { readonly [what in Word]?: string } = {
  reconnect: 'reconnect backoff',
  setup: 'setup timeout',
  metadata: 'metadata retry backoff',
}

function describeDraw(trace: Trace, event: EventIndex): string {
  const what = wordAt(trace, event, 'name')
  const node = fieldOf(trace, event, 'node')
  if (what === 'shuffle') {
    const first = fieldOf(trace, event, 'value')
    return `The shuffled list of brokers ${first === kind.NONE ? 'is empty' : `starts with ${nodeName(trace, first)}`}.`
  }
  const [base, value] = [fieldOf(trace, event, 'argument'), fieldOf(trace, event, 'value')]
  const whose = node === kind.NONE ? '' : ` for ${nodeName(trace, node)}`
  const name = what === 'retry' ? `retry backoff of a ${isProducerTrace(trace) ? 'batch' : 'call'}` : drawTexts[what]
  return `The ${name ?? what}${whose} is ${formatMillis(value)} (${formatMillis(base)} before jitter).`
}

const describeThrow: ClientEventDescriber = (trace, event) =>
  `poll() throws ${wordAt(trace, event, 'class')}, and the client stops working. ${ruleTextIn(trace, ruleOf(trace, event)).description}`

function describeStateChange(trace: Trace, event: EventIndex): string {
  const to = wordAt(trace, event, 'to')
  const until = fieldOf(trace, event, 'until')
  const failures = fieldOf(trace, event, 'count')
  const change = `The connection to ${peerOf(trace, event)} changes from ${stateNameFor(trace, stateBefore(trace, event))} to ${stateNameFor(trace, to)}`
  if (to === 'DISCONNECTED' || to === 'AUTHENTICATION_FAILED') {
    return `${change}. ${reconnectText(trace, event, until)}.`
  }
  if (to === 'CONNECTING' && failures > 0)
    return `${change} after ${formatCount(failures, 'failed attempt')}${failures > 1 ? ' in a row' : ''}.`
  return `${change}.`
}

function reconnectText(trace: Trace, event: EventIndex, until: number): string {
  if (!hasRule(trace, event, rule.BACKOFF_FROM_START)) return `The reconnect backoff ends at ${formatMillis(until)}`
  const ends = until > timeOf(trace, event) ? 'ends' : 'already ended'
  return `The reconnect backoff counts from the start of the attempt, so it ${ends} at ${formatMillis(until)}`
}

function describeConnect(trace: Trace, event: EventIndex): string {
  const at = timeOf(trace, event)
  const timeout = fieldOf(trace, event, 'setupTimeout')
  const kernel = fieldOf(trace, event, 'kernelGivesUpAt') - at
  const address = fieldOf(trace, event, 'address')
  const peer = `${peerOf(trace, event)}${address > 0 ? `, address ${address + 1}` : ''}`
  const limit = (ms: number, name: string): string =>
    Number.isFinite(ms) ? `a ${name} of ${formatSecondsOrMillis(ms)}` : `no ${name}`
  const target = hasRule(trace, event, rule.OLD_ADDRESS_CACHED)
    ? `the old address of ${peer}, which the JVM still has in its cache (${DNS_TTL_KEY})`
    : peer
  return `The client opens a connection to ${target}. The attempt has ${limit(timeout, 'setup timeout')}, and it has ${limit(kernel, 'kernel timeout')}.`
}

function describeSyn(trace: Trace, event: EventIndex): string {
  const nth = fieldOf(trace, event, 'nth')
  const fate = wordAt(trace, event, 'fate')
  const nextAt = fieldOf(trace, event, 'nextAt')
  const what = nth === 0 ? 'The first SYN' : `SYN ${nth + 1}`
  const next = Number.isFinite(nextAt)
    ? `The kernel’s next SYN is due at ${formatMillis(nextAt)}`
    : 'The kernel will not send another SYN'
  if (fate === 'ignored')
    return `${what} to ${peerOf(trace, event)} is ignored because the listen backlog is full. ${next}.`
  if (fate !== 'lost')
    return `${what} reaches ${peerOf(trace, event)} and is ${fate === 'answered' ? 'accepted' : fate}.`
  return `${what} to ${peerOf(trace, event)} is lost. ${next}.`
}

const describeConnected: ClientEventDescriber = (trace, event) =>
  `The TCP connection to ${peerOf(trace, event)} is established.`
const describeStall: ClientEventDescriber = (trace, event) =>
  entersHandshake(trace, event)
    ? `The TLS handshake with ${peerOf(trace, event)} stalls. The connection stays in ${SSL_HANDSHAKE}.`
    : `The TLS or SASL handshake with ${peerOf(trace, event)} stalls. This connection never becomes ready.`
const describeChannelReady: ClientEventDescriber = (trace, event) =>
  `The handshake with ${peerOf(trace, event)} completes.`
const describeKernelTimeout: ClientEventDescriber = (trace, event) =>
  `The kernel gives up connecting to ${peerOf(trace, event)} (ETIMEDOUT).`
const describeRefused: ClientEventDescriber = (trace, event) =>
  hasRule(trace, event, rule.ADVERTISED_REFUSED)
    ? `The advertised address of ${peerOf(trace, event)} refuses the connection (RST).`
    : `${capitalize(peerOf(trace, event))} refuses the connection (RST).`
const describeUnreachable: ClientEventDescriber = (trace, event) =>
  hasRule(trace, event, rule.ARP_FAILED)
    ? `The ARP requests for ${peerOf(trace, event)} get no response (${wordAt(trace, event, 'error')}).`
    : `An ICMP error reports that ${peerOf(trace, event)} is unreachable (${wordAt(trace, event, 'error')}).`

function describeDropped(trace: Trace, event: EventIndex): string {
  const error = wordAt(trace, event, 'error')
  const kernel = `The kernel gives up on the connection to ${peerOf(trace, event)} (${error}).`
  const unreachable = error === 'ETIMEDOUT' ? '' : ' The host was last reported as unreachable.'
  if (hasRule(trace, event, rule.BROKER_CLOSED_IDLE))
    return `${capitalize(peerOf(trace, event))} closes the idle connection. The client connects again when it needs to.`
  if (hasRule(trace, event, rule.BROKER_CLOSED_ON_ERROR))
    return `${capitalize(peerOf(trace, event))} closes the connection, because it has rejected a record with acks=0.`
  if (hasRule(trace, event, rule.TLS_MISMATCH))
    return `${capitalize(peerOf(trace, event))} closes the connection, because only one end of the connection uses TLS.`
  if (hasRule(trace, event, rule.DATA_GAVE_UP))
    return `${kernel} It sent the data again, but never got an acknowledgment.${unreachable}`
  if (hasRule(trace, event, rule.KEEPALIVE_GAVE_UP)) return `${kernel} Its keepalive probes got no response.`
  return `${capitalize(peerOf(trace, event))} resets the connection (RST).`
}
const describeAuthFailure: ClientEventDescriber = (trace, event) =>
  `${capitalize(peerOf(trace, event))} rejects the handshake.`

function describeClose(trace: Trace, event: EventIndex): string {
  const what = `The client disconnects from ${peerOf(trace, event)}`
  const armedBy = armedByOf(trace, event)
  if (hasKind(trace, armedBy, kind.CONNECT)) {
    return `The setup timeout of ${formatSecondsOrMillis(fieldOf(trace, armedBy, 'setupTimeout'))} has expired, so the client disconnects from ${peerOf(trace, event)}.`
  }
  if (hasRule(trace, event, producerRule.PRODUCE_EXPIRED))
    return `The oldest record of ${requestName(trace, armedBy)} has expired, so the client disconnects from ${peerOf(trace, event)}.`
  if (hasKind(trace, armedBy, kind.SEND)) {
    const limit = fieldOf(trace, armedBy, 'expiresAt') - timeOf(trace, armedBy)
    return `${capitalize(requestName(trace, armedBy))} has exceeded its timeout of ${formatSecondsOrMillis(limit)}, so the client disconnects from ${peerOf(trace, event)}.`
  }
  if (hasRule(trace, event, rule.REBOOTSTRAP_TRIGGERED))
    return `${what} to start again from its bootstrap servers. It did not get metadata within metadata.recovery.rebootstrap.trigger.ms.`
  if (hasRule(trace, event, rule.IDLE_EXPIRED)) return `${what}, because the connection has been idle for too long.`
  if (hasRule(trace, event, rule.CALLER_CLOSED)) return `${what} at the caller’s request.`
  return `${what}. ${ruleTextIn(trace, ruleOf(trace, event)).description}`.replace(/\. $/, '.')
}

/** Names a request by API and correlation id, the first two fields of its events: `METADATA request 4`. */
const requestName = (trace: Trace, event: EventIndex): string => {
  const api = wordAt(trace, event, 'api')
  return `${api === 'USER' ? 'the caller’s' : api} request ${fieldOf(trace, event, 'correlation')}`
}

/** librdkafka can have hundreds in one request. A longer list is only counted. */
const MAX_LISTED_BATCHES = 12

/** The batches in a PRODUCE request: ` with batch 4`. Empty for other requests. */
function requestBatchesText(trace: Trace, event: EventIndex): string {
  const batches = restFieldsOf(trace, event)
  if (batches.length === 0) return ''
  if (batches.length > MAX_LISTED_BATCHES) return ` with ${formatCount(batches.length, 'batch', 'batches')}`
  return batches.length === 1 ? ` with batch ${batches[0]}` : ` with batches ${formatList(batches.map(String))}`
}

const describeSend: ClientEventDescriber = (trace, event) =>
  `The client sends ${requestName(trace, event)}${requestBatchesText(trace, event)} to ${peerOf(trace, event)}.`

const describeQueuedRequest: ClientEventDescriber = (trace, event) =>
  `${capitalize(requestName(trace, event))} reaches ${peerOf(trace, event)} and waits for ${formatCount(fieldOf(trace, event, 'ahead'), 'earlier request')} on the connection.`

function describeRequestArrival(trace: Trace, event: EventIndex): string {
  const wasQueued = kindOf(trace, armedByOf(trace, event)) === kind.QUEUED
  const what = `${capitalize(peerOf(trace, event))} ${wasQueued ? 'reads' : 'receives'} ${requestName(trace, event)}`
  const backAt = fieldOf(trace, event, 'arrivesAt')
  switch (wordAt(trace, event, 'fate')) {
    case 'swallowed':
      return `${what} and never responds.`
    case 'waits':
      return Number.isFinite(backAt)
        ? `${what} while it is frozen. The response is due at ${formatMillis(backAt)}.`
        : `${what} while it is frozen. The broker never resumes.`
    default:
      return Number.isFinite(backAt) ? `${what}. The response is due at ${formatMillis(backAt)}.` : `${what}.`
  }
}

const describeLoss: ClientEventDescriber = (trace, event) =>
  wordAt(trace, event, 'what') === 'request'
    ? `${capitalize(requestName(trace, event))} to ${peerOf(trace, event)} is lost.`
    : `The response from ${peerOf(trace, event)} to ${requestName(trace, event)} is lost.`

function describeRetransmit(trace: Trace, event: EventIndex): string {
  const peer = peerOf(trace, event)
  const request = requestName(trace, event)
  const what =
    wordAt(trace, event, 'half') === 'request' ? `${request} to ${peer}` : `the response from ${peer} to ${request}`
  const again = `TCP retransmission ${fieldOf(trace, event, 'nth')} of ${what}`
  if (wordAt(trace, event, 'fate') !== 'lost') return `${again} gets through.`
  return `${again} is lost. The retransmission timer expires again at ${formatMillis(fieldOf(trace, event, 'nextAt'))}.`
}

function describeReceive(trace: Trace, event: EventIndex): string {
  const what = `The response from ${peerOf(trace, event)} to ${requestName(trace, event)} arrives`
  return hasExpired(trace, event) ? `${what} after the timeout. The client discards it.` : `${what}.`
}

/** Whether the request had timed out before its response arrived. */
function hasExpired(trace: Trace, received: number): boolean {
  const sent = armedByOf(trace, received)
  for (let event = received - 1; event > sent; event--)
    if (kindOf(trace, event) === kind.EXPIRED && armedByOf(trace, event) === sent) return true
  return false
}

const describeExpiry: ClientEventDescriber = (trace, event) =>
  `${capitalize(requestName(trace, event))} to ${peerOf(trace, event)} times out (request.timeout.ms). The connection stays open.`

const outcomeTexts: { readonly [outcome in Word]?: string } = {
  response: 'gets a response',
  disconnected: 'is canceled because its connection was lost',
  timedOut: 'is canceled because the client closed the connection after a timeout',
}

function describeCompletion(trace: Trace, event: EventIndex): string {
  const outcome = wordAt(trace, event, 'outcome')
  if (hasRule(trace, event, rule.REQUEST_EXPIRED))
    return `The caller’s request ${fieldOf(trace, event, 'request')} to ${peerOf(trace, event)} times out. The connection stays open.`
  const whose = requestsProducerId(trace) ? 'INIT_PRODUCER_ID' : 'The caller’s'
  return `${whose} request ${fieldOf(trace, event, 'request')} to ${peerOf(trace, event)} ${outcomeTexts[outcome] ?? `ends with ${outcome}`}.`
}

const describers = new Map<number, ClientEventDescriber>([
  [kind.RUN, () => 'The run starts.'],
  [kind.FAULT, describeFaultStart],
  [kind.HEALED, describeFaultEnd],
  [kind.LIMIT, describeLimitReached],
  [kind.CALL, describeCall],
  [kind.BLOCKED, describeBlocked],
  [kind.UNBLOCKED, describeUnblocked],
  [kind.POLL, describePoll],
  [kind.METADATA, describeMetadata],
  [kind.CHOSEN, describeNodeChoice],
  [kind.DRAW, describeDraw],
  [kind.THROWN, describeThrow],
  [kind.STATE, describeStateChange],
  [kind.CONNECT, describeConnect],
  [kind.SYN, describeSyn],
  [kind.CONNECTED, describeConnected],
  [kind.CHANNEL_READY, describeChannelReady],
  [kind.STALLED, describeStall],
  [kind.KERNEL_TIMEOUT, describeKernelTimeout],
  [kind.REFUSED, describeRefused],
  [kind.UNREACHABLE, describeUnreachable],
  [kind.DROPPED, describeDropped],
  [kind.AUTH_FAILED, describeAuthFailure],
  [kind.CLOSE, describeClose],
  [kind.SEND, describeSend],
  [kind.QUEUED, describeQueuedRequest],
  [kind.REACHED, describeRequestArrival],
  [kind.LOST, describeLoss],
  [kind.RETRANSMIT, describeRetransmit],
  [kind.RECEIVE, describeReceive],
  [kind.EXPIRED, describeExpiry],
  [kind.COMPLETED, describeCompletion],
  ...producerIdDescribers,
])
