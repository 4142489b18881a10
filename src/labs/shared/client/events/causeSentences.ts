// The text of each step in a chain of causes.

import type { LabEvents } from '../../../../analysis/results/labModel.ts'
import type { CauseLink } from '../../../../analysis/results/result.ts'
import { formatMillis, formatSecondsOrMillis } from '../../../../base/core/text/duration.ts'
import { capitalize, formatCount } from '../../../../base/core/text/grammar.ts'
import { code, linkedNumber, type RichText } from '../../../../base/core/text/richText.ts'
import {
  armedByOf,
  causeOf,
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasKind,
  hasRule,
  kindOf,
  ruleOf,
  subjectAt,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import type { Word } from '../../../../base/core/trace/words.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import { keyFor, stateNameFor, termsOf } from '../../../../base/kafka/vocabulary.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import { PRODUCE_EXPIRED } from '../../../../simulation/client/trace/producerRules.ts'
import * as rule from '../../../../simulation/client/trace/rules.ts'
import { isSynLost } from '../results/connectionAttempts.ts'
import { requestsProducerId } from '../results/producerId.ts'
import { faultText, hasFaultText } from './faultSentences.ts'
import { isProducerTrace, nodeName, peerOf } from './peers.ts'
import { ruleTextIn } from './ruleTextIn.ts'
import { metadataBackoffText, purposeOfChoice, textByRule } from './sentences.ts'

export type CauseText = Pick<CauseLink, 'label' | 'description' | 'details'>

export const isMetadata = (trace: Trace, event: EventIndex, what: Word): boolean =>
  kindOf(trace, event) === kind.METADATA && wordAt(trace, event, 'what') === what

const explained = (description: string, ...details: RichText): CauseText => ({
  description: [description],
  ...(details.length > 0 && { details }),
})

/** The first sentence of an event's description. Its other sentences and `more` are the details. */
export function describeEvent(
  sentence: LabEvents['sentence'],
  trace: Trace,
  event: EventIndex,
  ...more: RichText
): CauseText {
  const [first = '', ...rest] = sentence(trace, event).split(/(?<=\.) (?=[A-Z])/)
  if (rest.length === 0) return explained(first, ...more)
  return explained(first, rest.join(' '), ...(more.length > 0 ? [' ', ...more] : []))
}

const ruleSentence = (trace: Trace, event: EventIndex): string => ruleTextIn(trace, ruleOf(trace, event)).description

export function describeCause(sentence: LabEvents['sentence'], trace: Trace, event: EventIndex): CauseText {
  switch (kindOf(trace, event)) {
    case kind.CLOSE:
      return describeClose(sentence, trace, event)
    case kind.KERNEL_TIMEOUT:
      return describeKernelTimeout(trace, event)
    case kind.SYN:
      return describeSyn(trace, event)
    case kind.FAULT: {
      if (!hasFaultText(trace, event)) return describeEvent(sentence, trace, event)
      const [what, ...effect] = faultText(trace, event)
      return { label: 'Fault', ...explained(what, ...effect) }
    }
    case kind.CHOSEN:
      return explained(
        `The client chooses ${nodeName(trace, fieldOf(trace, event, 'node'))} for ${purposeOfChoice(trace, event)}.`,
        ...(usesLibrdkafka(trace, 'producer')
          ? []
          : ['The client needs new metadata, and chooses a broker with ', code('leastLoadedNode'), '. ']),
        ruleSentence(trace, event),
      )
    case kind.METADATA:
      return describeMetadataEvent(sentence, trace, event)
    case kind.QUEUED:
    case kind.STATE:
      return describeEvent(sentence, trace, event, ruleSentence(trace, event))
    default:
      return describeEvent(sentence, trace, event)
  }
}

/** With the defaults of Linux 6.5, whose first 4 retries come 1 s apart (tcp_syn_linear_timeouts). */
const LINEAR_ATTEMPT = { ms: 131_000, retries: 10 }

/** The first such timeout also explains what surprises people who have read KIP-601. */
function describeKernelTimeout(trace: Trace, event: EventIndex): CauseText {
  const peer = peerOf(trace, event)
  const isFirst = eventsOfKind(trace, kind.KERNEL_TIMEOUT)[0] === event
  const next = isFirst ? eventsOfKind(trace, kind.CHOSEN).find((each) => each > event) : undefined
  const isChosenAgain =
    next !== undefined &&
    hasRule(trace, next, rule.CHOSEN_LAST_VISITED) &&
    fieldOf(trace, next, 'node') === subjectAt(trace, event).node &&
    trace.subjects.filter((subject) => subject.kind === 'broker').length > 1
  const isLinear =
    isFirst &&
    timeOf(trace, event) - timeOf(trace, armedByOf(trace, event)) === LINEAR_ATTEMPT.ms &&
    fieldOf(trace, causeOf(trace, event), 'nth') === LINEAR_ATTEMPT.retries
  const sentences = [
    `The kernel gives up connecting to ${peer}.`,
    isLinear && 'Before Linux 6.5, it gave up after 127 s.',
    isChosenAgain && 'The client randomly chooses that broker again.',
  ]
  return explained(
    sentences.filter(Boolean).join(' '),
    `The last connection request (SYN) did not get an answer.${isLinear ? ' Linux 6.5 added 4 retries that are 1 s apart (tcp_syn_linear_timeouts).' : ''}`,
  )
}

function describeClose(sentence: LabEvents['sentence'], trace: Trace, event: EventIndex): CauseText {
  const armedBy = armedByOf(trace, event)
  if (armedBy < 0) return describeEvent(sentence, trace, event)
  const age = linkedNumber(formatMillis(timeOf(trace, event) - timeOf(trace, armedBy)), armedBy)
  const [what, timeout, limit] =
    kindOf(trace, armedBy) === kind.CONNECT
      ? ['The attempt to reach', 'setup timeout', fieldOf(trace, armedBy, 'setupTimeout')]
      : ['A request to', termsOf(trace).requestTimeout, fieldOf(trace, armedBy, 'expiresAt') - timeOf(trace, armedBy)]
  return {
    description: [`${what} ${peerOf(trace, event)} times out after `, age, '.'],
    details: [
      `${hasRule(trace, event, PRODUCE_EXPIRED) ? 'The oldest record in the request expires after' : `The ${timeout} is`} ${formatSecondsOrMillis(limit)}. The client checks it ${termsOf(trace).checks}.`,
    ],
  }
}

function describeSyn(trace: Trace, event: EventIndex): CauseText {
  if (!isSynLost(trace, event)) return describeDeliveredSyn(trace, event)
  const count = fieldOf(trace, event, 'nth') + 1
  const peer = peerOf(trace, event)
  const isIgnored = wordAt(trace, event, 'fate') === 'ignored'
  if (count === 1)
    return explained(
      isIgnored
        ? `${capitalize(peer)} ignores the SYN because its listen backlog is full.`
        : `The SYN to ${peer} is lost.`,
    )
  const syns = `${formatCount(count, 'SYN')} to ${peer}`
  const which = isLastSyn(trace, event) ? 'This is the last SYN of the attempt.' : 'The kernel keeps trying to connect.'
  return isIgnored
    ? explained(`${syns} get no response.`, `The broker ignores this SYN because its listen backlog is full. ${which}`)
    : explained(`${syns} are lost.`, which)
}

function describeDeliveredSyn(trace: Trace, event: EventIndex): CauseText {
  const which = `SYN ${fieldOf(trace, event, 'nth') + 1}`
  const peer = peerOf(trace, event)
  const before = armedByOf(trace, event)
  if (hasKind(trace, before, kind.SYN) && !isSynLost(trace, before))
    return explained(`${which} also reaches ${peer}.`, 'The answer to an earlier SYN is still on its way.')
  return explained(
    `${which} is the first to reach ${peer}.`,
    'Even if the broker is reachable earlier, the connection has to wait for the kernel’s next SYN.',
  )
}

/** Whether this is the last SYN of its attempt: no other was scheduled, or the attempt moved on before it was sent. */
function isLastSyn(trace: Trace, event: EventIndex): boolean {
  if (!Number.isFinite(fieldOf(trace, event, 'nextAt'))) return true
  const subject = subjectOf(trace, event)
  for (let r = event + 1; r < trace.eventCount; r++) {
    if (subjectOf(trace, r) === subject) return kindOf(trace, r) !== kind.SYN
  }
  return false
}

function describeMetadataEvent(sentence: LabEvents['sentence'], trace: Trace, event: EventIndex): CauseText {
  if (!isMetadata(trace, event, 'failed')) return describeEvent(sentence, trace, event)
  return {
    description: [
      'The metadata update fails, so the next update waits ',
      linkedNumber(metadataBackoffText(trace, event), event),
      '.',
    ],
    details: [code('retry.backoff.ms'), ' sets this wait.'],
  }
}

/** Explains that an update was due because the metadata had reached its maximum age. */
export function describeExpiredMetadata(trace: Trace, event: EventIndex): CauseText {
  const age = formatSecondsOrMillis(fieldOf(trace, event, 'retryAt') - timeOf(trace, event))
  if (usesLibrdkafka(trace, 'producer'))
    return explained(
      `The client receives metadata ${age} before its next periodic update.`,
      code(keyFor(trace, 'metadata.max.age.ms')),
      ' sets that interval.',
    )
  return explained(
    `The client receives metadata that expires after ${age}.`,
    code('metadata.max.age.ms'),
    ' sets this age.',
  )
}

/** What a poll waits for, by rule. The name of the setting follows in parentheses. */
const pollWaitTexts: readonly (readonly [rule: number, text: string])[] = [
  [
    rule.WAIT_SETUP,
    'The client is still connecting to a broker that it needs, so the poll waits for the whole setup timeout',
  ],
  [rule.WAIT_RETRY, 'The poll waits until the next metadata update is allowed'],
  [rule.WAIT_NO_NODE, 'No broker is available, so the poll waits for the rest of the retry backoff'],
  [rule.WAIT_RECONNECT, 'The poll waits until a reconnect backoff ends'],
  [rule.WAIT_DEADLINE, 'The poll waits until the first in-flight request would time out'],
]

/** Explains why the poll loop did not wake up sooner. */
export function describePollDelay(trace: Trace, poll: number): CauseText {
  const { setting } = ruleOf(trace, poll)
  if (setting === undefined) return explained('The client starts a network poll.', ruleSentence(trace, poll))
  const length = linkedNumber(formatSecondsOrMillis(fieldOf(trace, poll, 'timeout')), poll)
  if (hasRule(trace, poll, rule.WAIT_BACKOFF)) {
    // A select can return later than its timeout.
    const late = formatSecondsOrMillis(fieldOf(trace, poll, 'wakesAt') - timeOf(trace, poll))
    return {
      description: ['The client checks its connections every ', length, '.'],
      details: [code(setting), ` sets this interval. So the client can notice a timeout up to ${late} late.`],
    }
  }
  const why =
    textByRule(pollWaitTexts, trace, poll) ??
    'The poll does not end early when a connection or a request times out. It lasts until the first of the client’s other timers expires'
  return {
    description: ['The client waits for network events for up to ', length, '.'],
    details: [`${why} (`, code(keyFor(trace, setting)), ').'],
  }
}

/** Describes what a timer was waiting for, given the event that started it. */
export function describeArmedTimer(sentence: LabEvents['sentence'], trace: Trace, event: EventIndex): CauseText {
  switch (kindOf(trace, event)) {
    case kind.CONNECT:
      return describeConnect(trace, event)
    case kind.SEND: {
      const timeout = fieldOf(trace, event, 'expiresAt') - timeOf(trace, event)
      if (!Number.isFinite(timeout)) return describeEvent(sentence, trace, event, 'The request has no timeout.')
      return describeEvent(
        sentence,
        trace,
        event,
        `The ${termsOf(trace).requestTimeout} is `,
        linkedNumber(formatSecondsOrMillis(timeout), event),
        '.',
      )
    }
    case kind.METADATA:
      return describeMetadataEvent(sentence, trace, event)
    case kind.SYN:
      return {
        description: [
          `SYN ${fieldOf(trace, event, 'nth') + 1} gets no response by `,
          linkedNumber(formatMillis(fieldOf(trace, event, 'nextAt')), event),
          '.',
        ],
        details: ['The kernel then sends the SYN again.'],
      }
    case kind.STATE:
      return describeBackoff(trace, event)
    default:
      return describeEvent(sentence, trace, event)
  }
}

function describeBackoff(trace: Trace, event: EventIndex): CauseText {
  const peer = peerOf(trace, event)
  const state = wordAt(trace, event, 'to')
  if (!isDisconnected(state)) return explained(`The connection to ${peer} becomes ${stateNameFor(trace, state)}.`)
  return {
    description: [
      `The reconnect backoff for ${peer} lasts until `,
      linkedNumber(formatMillis(fieldOf(trace, event, 'until')), event),
      '.',
    ],
  }
}

const isDisconnected = (state: Word): boolean => state === 'DISCONNECTED' || state === 'AUTHENTICATION_FAILED'

function describeConnect(trace: Trace, event: EventIndex): CauseText {
  const cause = causeOf(trace, event)
  const byCaller = cause >= 0 && hasRule(trace, cause, rule.CONNECT_CALLER)
  const need = `The ${isProducerTrace(trace) || requestsProducerId(trace) ? termsOf(trace).sender : 'caller'} needs this broker.`
  return explained(
    `The client opens a connection to ${peerOf(trace, event)}.`,
    byCaller ? need : 'The client needs metadata.',
  )
}
