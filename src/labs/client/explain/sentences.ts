// One sentence for each event of a trace, in Kafka and TCP terms. Used by the event list, screen readers and the
// transcript.

import { formatMillis, formatSecondsOrMillis } from '../../../core/text/duration.ts'
import { formatCount, formatList } from '../../../core/text/grammar.ts'
import { formatNumber } from '../../../core/text/number.ts'
import { rules } from '../../../core/trace/rules.ts'
import { armedByOf, fieldOf, kindOf, restFieldsOf, ruleOf, type Trace, timeOfRow } from '../../../core/trace/trace.ts'
import type { Word } from '../../../core/trace/words.ts'
import { describeLimitReached, wordAt } from '../../../results/names.ts'
import * as kind from '../trace/events.ts'
import * as rule from '../trace/rules.ts'
import { clientRuleText } from '../trace/ruleTexts.ts'
import { describeFaultEnd, describeFaultStart } from './faultSentences.ts'
import { nodeName, peerOf } from './peers.ts'

type RowDescriber = (trace: Trace, row: number) => string

/** Describes an event in one sentence, without its time. */
export const describeClientEvent = (trace: Trace, row: number): string =>
  describers.get(kindOf(trace, row))?.(trace, row) ?? ''

const hasRule = (trace: Trace, row: number, why: number): boolean => ruleOf(trace, row) === rules[why]

/** The text that a table has for the rule of an event. */
export const textByRule = (
  table: readonly (readonly [rule: number, text: string])[],
  trace: Trace,
  row: number,
): string | undefined => table.find(([number]) => hasRule(trace, row, number))?.[1]

const callTexts: { readonly [what in Word]?: (node: string) => string } = {
  ready: (node) => `The caller asks whether ${node} is ready.`,
  send: (node) => `The caller has a request for ${node}.`,
  disconnect: (node) => `The caller disconnects from ${node}.`,
  close: (node) => `The caller closes ${node}: the client forgets it.`,
  update: () => 'The caller asks for new metadata.',
}

function describeCall(trace: Trace, row: number): string {
  const what = wordAt(trace, row, 0)
  return callTexts[what]?.(nodeName(trace, fieldOf(trace, row, 1))) ?? `The caller calls ${what}.`
}

const describeBlocked: RowDescriber = (trace, row) =>
  `${wordAt(trace, row, 0)} blocks until metadata is there, for ${ruleOf(trace, row).setting} = ${formatNumber(fieldOf(trace, row, 1) - timeOfRow(trace, row))} at most.`

function describeUnblocked(trace: Trace, row: number): string {
  const waited = formatSecondsOrMillis(fieldOf(trace, row, 2))
  const what = wordAt(trace, row, 0)
  if (wordAt(trace, row, 1) === 'metadata') return `${what} goes on: it waited ${waited} for its metadata.`
  return `${what} gives up after ${waited}: its future and callback get a TimeoutException.`
}

/** The reason for a select's timeout, by rule. The text follows `at most ... ms`. */
const waitTexts: readonly (readonly [rule: number, says: string])[] = [
  [rule.WAIT_CALLER, 'its caller wants no longer wait'],
  [
    rule.WAIT_BACKOFF,
    'metadata is due and nobody can be asked for it yet, so it looks again after reconnect.backoff.ms',
  ],
  [rule.WAIT_RETRY, 'the next metadata update has to wait for retry.backoff.ms'],
  [rule.WAIT_AGE, 'the metadata is fresh until metadata.max.age.ms is over'],
  [rule.WAIT_METADATA, 'the metadata request has request.timeout.ms for its answer'],
  [rule.WAIT_RESPONSE, 'a metadata request is in flight, and no timeout bounds its answer'],
  [rule.WAIT_NO_NODE, 'nobody can be asked for metadata yet, so it looks again after retry.backoff.ms'],
  [rule.WAIT_REQUEST, 'no select lasts longer than request.timeout.ms'],
  [rule.WAIT_DEADLINE, 'then the first request in flight would time out, by request.timeout.ms'],
  [rule.WAIT_SETUP, 'its caller waits for a connecting node, for socket.connection.setup.timeout.ms'],
  [rule.WAIT_RECONNECT, 'its caller waits for a node in its reconnect backoff'],
  [rule.WAIT_THROTTLE, 'its caller waits out a throttle time'],
  [rule.WAIT_CALL, 'the caller wakes it for its next call'],
]

/** `why`: what the poll waits for. */
export function describePoll(trace: Trace, row: number, why: string = textByRule(waitTexts, trace, row) ?? ''): string {
  if (hasRule(trace, row, rule.WAIT_SPIN))
    return 'The poll loop would spin, for its wait is 0: it looks again 1 ms later.'
  if (hasRule(trace, row, rule.WAIT_NOTHING)) return 'The poll loop looks and has work at once.'
  const length = fieldOf(trace, row, 1)
  const most =
    Number.isFinite(length) && !hasRule(trace, row, rule.WAIT_RESPONSE)
      ? `at most ${formatMillis(length)}`
      : 'until something happens'
  return `The poll loop waits ${most}: ${why}.`
}

const updateReasonTexts: readonly (readonly [rule: number, says: string])[] = [
  [rule.UPDATE_ON_DISCONNECT, 'A connection was lost: new metadata is wanted.'],
  [rule.REBOOTSTRAP_REQUIRED, 'The broker asks the client to start over from its bootstrap servers.'],
]

function describeMetadata(trace: Trace, row: number): string {
  const nodes = formatList(restFieldsOf(trace, row).map((node) => nodeName(trace, node)))
  switch (wordAt(trace, row, 0)) {
    case 'updated':
      return `Metadata arrives; it lists ${formatList(brokersOf(trace, row))}.`
    case 'failed':
      return `The metadata update failed: the next one waits ${metadataBackoffText(trace, row)}, for retry.backoff.ms.`
    case 'fatal':
      return 'The caller will be told of the failed authentication.'
    case 'rebootstrap':
      return `The client goes back to its bootstrap servers: ${nodes}.`
    default:
      return textByRule(updateReasonTexts, trace, row) ?? 'New metadata is wanted.'
  }
}

/**
 * The backoff after a failed metadata update. Since 3.7 each check draws new jitter, so the row only has the value
 * before jitter.
 */
export function metadataBackoffText(trace: Trace, failed: number): string {
  const nominal = fieldOf(trace, failed, 1) - timeOfRow(trace, failed)
  for (let row = failed + 1; row < trace.rows && kindOf(trace, row) !== kind.POLL; row++) {
    const isDrawn = kindOf(trace, row) === kind.DRAW && wordAt(trace, row, 0) === 'metadata'
    if (isDrawn && fieldOf(trace, row, 4) !== nominal) return `about ${formatMillis(nominal)}`
  }
  return formatMillis(nominal)
}

/** The names of the brokers in a metadata response, ordered by id. */
const brokersOf = (trace: Trace, row: number): string[] =>
  restFieldsOf(trace, row)
    .sort((a, b) => a - b)
    .map((node) => trace.subjects.find((subject) => subject.node === node)?.name ?? `node ${node}`)

const describeNodeChoice: RowDescriber = (trace, row) =>
  `leastLoadedNode chooses ${nodeName(trace, fieldOf(trace, row, 0))} for metadata.`

const drawTexts: { readonly [what in Word]?: string } = {
  offset: 'where leastLoadedNode begins its scan',
  shuffle: 'the order of the node list',
  reconnect: 'a reconnect backoff',
  setup: 'a setup timeout',
  metadata: 'a retry backoff',
  retry: 'the retry backoff of a batch',
}

function describeDraw(trace: Trace, row: number): string {
  const what = wordAt(trace, row, 0)
  const node = fieldOf(trace, row, 1)
  if (what === 'shuffle') {
    const first = fieldOf(trace, row, 4)
    return `Drawn: ${drawTexts.shuffle}, ${first === kind.NONE ? 'which is empty' : `${nodeName(trace, first)} first`}.`
  }
  const whose = node === kind.NONE ? '' : ` of ${nodeName(trace, node)}`
  const from = formatNumber(fieldOf(trace, row, 3))
  return `Drawn: ${drawTexts[what] ?? what}${whose}: ${formatNumber(fieldOf(trace, row, 4))} from ${from}.`
}

const describeThrow: RowDescriber = (trace, row) =>
  `poll throws ${wordAt(trace, row, 0)}: the client is broken. ${clientRuleText(ruleOf(trace, row)).says}`

function describeStateChange(trace: Trace, row: number): string {
  const to = wordAt(trace, row, 1)
  const until = fieldOf(trace, row, 2)
  const failures = fieldOf(trace, row, 3)
  const change = `${peerOf(trace, row)}: ${wordAt(trace, row, 0)} → ${to}`
  if (to === 'DISCONNECTED' || to === 'AUTHENTICATION_FAILED') {
    return `${change}; ${reconnectText(trace, row, until)}.`
  }
  if (to === 'CONNECTING' && failures > 0)
    return `${change}, after ${formatCount(failures, 'failed attempt')}${failures > 1 ? ' in a row' : ''}.`
  return `${change}.`
}

function reconnectText(trace: Trace, row: number, until: number): string {
  if (!hasRule(trace, row, rule.BACKOFF_FROM_START)) return `it may be tried again from ${formatMillis(until)} on`
  const counted = 'its reconnect backoff counts from the start of the attempt'
  if (until > timeOfRow(trace, row)) return `it may be tried again from ${formatMillis(until)} on: ${counted}`
  return `it may be tried again at once: ${counted} and was over at ${formatMillis(until)}`
}

function describeConnect(trace: Trace, row: number): string {
  const at = timeOfRow(trace, row)
  const timeout = fieldOf(trace, row, 1)
  const kernel = fieldOf(trace, row, 2) - at
  const address = fieldOf(trace, row, 0)
  const whom = `${peerOf(trace, row)}${address > 0 ? `, address ${address + 1}` : ''}`
  const ends = Number.isFinite(kernel)
    ? `the kernel would end it after ${formatSecondsOrMillis(kernel)}`
    : 'the kernel would never end it'
  if (!Number.isFinite(timeout)) return `The client opens a connection to ${whom}: no setting bounds it, ${ends}.`
  return `The client opens a connection to ${whom}: setup timeout ${formatMillis(timeout)}; ${ends}.`
}

function describeSyn(trace: Trace, row: number): string {
  const nth = fieldOf(trace, row, 0)
  const fate = wordAt(trace, row, 1)
  const nextAt = fieldOf(trace, row, 2)
  const what = nth === 0 ? 'The first SYN' : `SYN ${nth + 1}`
  const next = Number.isFinite(nextAt)
    ? `the kernel sends the next one at ${formatMillis(nextAt)}`
    : 'it was the last one'
  if (fate === 'ignored') return `${what} to ${peerOf(trace, row)} is ignored, as its backlog is full: ${next}.`
  if (fate !== 'lost') return `${what} to ${peerOf(trace, row)} gets through and is ${fate}.`
  return `${what} to ${peerOf(trace, row)} is lost: ${next}.`
}

const describeConnected: RowDescriber = (trace, row) => `TCP to ${peerOf(trace, row)} is up.`
const describeStall: RowDescriber = (trace, row) =>
  `TLS or SASL with ${peerOf(trace, row)} never ends: its channel does not become ready.`
const describeChannelReady: RowDescriber = (trace, row) => `The handshake with ${peerOf(trace, row)} is done.`
const describeKernelTimeout: RowDescriber = (trace, row) =>
  `The kernel gives the connection to ${peerOf(trace, row)} up: ETIMEDOUT.`
const describeRefused: RowDescriber = (trace, row) => `${peerOf(trace, row)} refuses the connection: RST.`
const describeUnreachable: RowDescriber = (trace, row) =>
  hasRule(trace, row, rule.ARP_FAILED)
    ? `Nobody answers ARP for ${peerOf(trace, row)}: ${wordAt(trace, row, 0)}.`
    : `An ICMP error says that ${peerOf(trace, row)} cannot be reached: ${wordAt(trace, row, 0)}.`

function describeDropped(trace: Trace, row: number): string {
  const error = wordAt(trace, row, 0)
  const kernel = `The kernel gives the connection to ${peerOf(trace, row)} up: ${error}`
  const told = error === 'ETIMEDOUT' ? '' : ', and that it cannot be reached was the last word of it'
  if (hasRule(trace, row, rule.DATA_GAVE_UP)) return `${kernel}, as nothing that it sent again was acknowledged${told}.`
  if (hasRule(trace, row, rule.KEEPALIVE_GAVE_UP)) return `${kernel}, as nothing answered its keepalive probes.`
  return `${peerOf(trace, row)} resets the connection: RST.`
}
const describeAuthFailure: RowDescriber = (trace, row) => `${peerOf(trace, row)} rejects the handshake.`

/** The time since the event that armed this row's timer, in ms. */
const ageOf = (trace: Trace, row: number): number => timeOfRow(trace, row) - timeOfRow(trace, armedByOf(trace, row))

function describeClose(trace: Trace, row: number): string {
  const what = `The client closes its connection to ${peerOf(trace, row)}`
  const armedBy = armedByOf(trace, row)
  if (armedBy >= 0 && kindOf(trace, armedBy) === kind.CONNECT) {
    return `${what}: it is ${formatMillis(ageOf(trace, row))} old, past its setup timeout of ${formatMillis(fieldOf(trace, armedBy, 1))}.`
  }
  if (armedBy >= 0 && kindOf(trace, armedBy) === kind.SEND) {
    const limit = fieldOf(trace, armedBy, 3) - timeOfRow(trace, armedBy)
    return `${what}: ${requestName(trace, armedBy)} is ${formatMillis(ageOf(trace, row))} old, past its timeout of ${formatMillis(limit)}.`
  }
  if (hasRule(trace, row, rule.REBOOTSTRAP_TRIGGERED))
    return `${what}: it starts over, after metadata.recovery.rebootstrap.trigger.ms without metadata.`
  if (hasRule(trace, row, rule.CALLER_CLOSED)) return `${what}, as its caller asked.`
  return `${what}. ${clientRuleText(ruleOf(trace, row)).says}`.replace(/\. $/, '.')
}

/** Names a request by API and correlation id, the first two fields of its rows: `METADATA request 4`. */
const requestName = (trace: Trace, row: number): string => {
  const api = wordAt(trace, row, 0)
  return `${api === 'USER' ? "the caller's" : api} request ${fieldOf(trace, row, 1)}`
}

/** The batches in a PRODUCE request: `, with batch 4`. Empty for other requests. */
function requestBatchesText(trace: Trace, row: number): string {
  const batches = restFieldsOf(trace, row)
  if (batches.length === 0) return ''
  return batches.length === 1 ? `, with batch ${batches[0]}` : `, with batches ${formatList(batches.map(String))}`
}

const describeSend: RowDescriber = (trace, row) =>
  `The client sends ${requestName(trace, row)} to ${peerOf(trace, row)}${requestBatchesText(trace, row)}.`

function describeRequestArrival(trace: Trace, row: number): string {
  const what = `${peerOf(trace, row)} gets ${requestName(trace, row)}`
  const backAt = fieldOf(trace, row, 3)
  switch (wordAt(trace, row, 2)) {
    case 'swallowed':
      return `${what} and never answers it.`
    case 'waits':
      return Number.isFinite(backAt)
        ? `${what} while it is paused: its answer will be back at ${formatMillis(backAt)}.`
        : `${what} while it is paused, and never goes on.`
    default:
      return `${what}: its answer will be back at ${formatMillis(backAt)}.`
  }
}

const describeLoss: RowDescriber = (trace, row) =>
  wordAt(trace, row, 2) === 'request'
    ? `On its way to ${peerOf(trace, row)}, ${requestName(trace, row)} is lost.`
    : `The answer of ${peerOf(trace, row)} to ${requestName(trace, row)} is lost on its way.`

function describeRetransmit(trace: Trace, row: number): string {
  const peer = peerOf(trace, row)
  const request = requestName(trace, row)
  const what = wordAt(trace, row, 2) === 'request' ? `${request} to ${peer}` : `the answer of ${peer} to ${request}`
  const again = `TCP sends ${what} again, retransmission ${fieldOf(trace, row, 3)}`
  if (wordAt(trace, row, 4) !== 'lost') return `${again}: it gets through.`
  return `${again}: it is lost; the timer runs until ${formatMillis(fieldOf(trace, row, 5))}.`
}

function describeReceive(trace: Trace, row: number): string {
  const what = `The answer of ${peerOf(trace, row)} to ${requestName(trace, row)} arrives`
  return hasExpired(trace, row) ? `${what} too late and is discarded: the request has timed out.` : `${what}.`
}

/** Whether the request had timed out before its response arrived. */
function hasExpired(trace: Trace, received: number): boolean {
  const sent = armedByOf(trace, received)
  for (let row = received - 1; row > sent; row--)
    if (kindOf(trace, row) === kind.EXPIRED && armedByOf(trace, row) === sent) return true
  return false
}

const describeExpiry: RowDescriber = (trace, row) =>
  `The time of ${requestName(trace, row)} to ${peerOf(trace, row)} is over (request.timeout.ms): it ends alone, and the connection stays open.`

const outcomeTexts: { readonly [outcome in Word]?: string } = {
  response: 'is answered',
  disconnected: 'is cancelled: its connection is gone',
  timedOut: 'is cancelled: its connection was closed by a timeout',
}

function describeCompletion(trace: Trace, row: number): string {
  const outcome = wordAt(trace, row, 1)
  if (hasRule(trace, row, rule.REQUEST_EXPIRED))
    return `The caller's request ${fieldOf(trace, row, 0)} to ${peerOf(trace, row)} has timed out; its connection stays open.`
  return `The caller's request ${fieldOf(trace, row, 0)} to ${peerOf(trace, row)} ${outcomeTexts[outcome] ?? `ends: ${outcome}`}.`
}

const describers = new Map<number, RowDescriber>([
  [kind.RUN, () => 'The run begins.'],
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
  [kind.REACHED, describeRequestArrival],
  [kind.LOST, describeLoss],
  [kind.RETRANSMIT, describeRetransmit],
  [kind.RECEIVE, describeReceive],
  [kind.EXPIRED, describeExpiry],
  [kind.COMPLETED, describeCompletion],
])
