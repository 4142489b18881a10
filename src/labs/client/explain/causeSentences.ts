// The text of each step in a chain of causes.

import { formatMillis, formatSecondsOrMillis } from '../../../core/text/duration.ts'
import { formatCount } from '../../../core/text/grammar.ts'
import { code, linkedNumber, type RichTextPart, type RichTextParts } from '../../../core/text/richText.ts'
import { rules } from '../../../core/trace/rules.ts'
import {
  armedByOf,
  causeOf,
  fieldOf,
  kindOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOfRow,
} from '../../../core/trace/trace.ts'
import type { Word } from '../../../core/trace/words.ts'
import { sentenceOf, wordAt } from '../../../results/names.ts'
import * as kind from '../trace/events.ts'
import * as rule from '../trace/rules.ts'
import { clientRuleText } from '../trace/ruleTexts.ts'
import { isProducerTrace, nodeName, peerOf } from './peers.ts'
import { metadataBackoffText } from './sentences.ts'

export const isMetadata = (trace: Trace, row: number, what: Word): boolean =>
  kindOf(trace, row) === kind.METADATA && wordAt(trace, row, 0) === what

export const hasRule = (trace: Trace, row: number, why: number): boolean => ruleOf(trace, row) === rules[why]

export function describeCause(trace: Trace, row: number): RichTextParts {
  switch (kindOf(trace, row)) {
    case kind.CLOSE:
      return describeClose(trace, row)
    case kind.KERNEL_TIMEOUT:
      return [`The last SYN to ${peerOf(trace, row)} went unanswered too: the kernel gave the attempt up.`]
    case kind.SYN:
      return describeSyn(trace, row)
    case kind.FAULT:
      return [`Your fault: ${sentenceOf(trace, row)}`]
    case kind.CHOSEN:
      return describeNodeChoice(trace, row)
    case kind.METADATA:
      return describeMetadataEvent(trace, row)
    case kind.RUN:
      return ['The run begins.']
    case kind.STATE:
      return [`${sentenceOf(trace, row)} ${clientRuleText(ruleOf(trace, row)).says}`]
    default:
      return [sentenceOf(trace, row)]
  }
}

function describeClose(trace: Trace, row: number): RichTextParts {
  const armedBy = armedByOf(trace, row)
  if (armedBy < 0) return [sentenceOf(trace, row)]
  const age = linkedNumber(formatMillis(timeOfRow(trace, row) - timeOfRow(trace, armedBy)), armedBy)
  if (kindOf(trace, armedBy) === kind.CONNECT) {
    const limit = formatMillis(fieldOf(trace, armedBy, 1))
    return [
      `The poll loop woke and found the connection to ${peerOf(trace, row)} older than its setup timeout of ${limit}: `,
      age,
      '.',
    ]
  }
  const limit = formatMillis(fieldOf(trace, armedBy, 3) - timeOfRow(trace, armedBy))
  return [
    `The poll loop woke and found a request to ${peerOf(trace, row)} older than its timeout of ${limit}: `,
    age,
    '.',
  ]
}

function describeSyn(trace: Trace, row: number): RichTextParts {
  const nth = fieldOf(trace, row, 0)
  const fate = wordAt(trace, row, 1)
  const peer = peerOf(trace, row)
  if (fate === 'ignored') return describeIgnoredSyn(trace, row)
  if (fate !== 'lost') return describeDeliveredSyn(trace, row)
  if (nth === 0) return [`The SYN to ${peer} was lost.`]
  if (!isLastSyn(trace, row)) return [`All ${formatCount(nth + 1, 'SYN')} to ${peer} so far had been lost.`]
  return [`All ${formatCount(nth + 1, 'SYN')} to ${peer} had been lost, this one the last.`]
}

function describeIgnoredSyn(trace: Trace, row: number): RichTextParts {
  const nth = fieldOf(trace, row, 0)
  const peer = peerOf(trace, row)
  if (nth === 0) return [`The SYN to ${peer} was ignored, as its backlog was full.`]
  const which = isLastSyn(trace, row) ? 'this one, the last,' : 'this one'
  return [`All ${formatCount(nth + 1, 'SYN')} to ${peer} so far had come to nothing: ${which} as its backlog was full.`]
}

function describeDeliveredSyn(trace: Trace, row: number): RichTextParts {
  const which = `SYN ${fieldOf(trace, row, 0) + 1}`
  const peer = peerOf(trace, row)
  const before = armedByOf(trace, row)
  if (before >= 0 && kindOf(trace, before) === kind.SYN && !isLost(trace, before))
    return [`${which} got through to ${peer} too: the answer to an earlier one was still on its way.`]
  return [`${which} was the first to get through to ${peer}: no attempt can succeed between two SYNs.`]
}

/** Whether a SYN was lost or was ignored by the listener's kernel. */
export const isLost = (trace: Trace, syn: number): boolean => ['lost', 'ignored'].includes(wordAt(trace, syn, 1))

/** Whether this is the last SYN of its attempt: no other was scheduled, or the attempt moved on before it was sent. */
function isLastSyn(trace: Trace, row: number): boolean {
  if (!Number.isFinite(fieldOf(trace, row, 2))) return true
  const subject = subjectOf(trace, row)
  for (let r = row + 1; r < trace.rows; r++) {
    if (subjectOf(trace, r) === subject) return kindOf(trace, r) !== kind.SYN
  }
  return false
}

function describeNodeChoice(trace: Trace, row: number): RichTextParts {
  const node = nodeName(trace, fieldOf(trace, row, 0))
  return [
    code('leastLoadedNode'),
    ` chose ${node}: a metadata update was due. ${clientRuleText(ruleOf(trace, row)).says}`,
  ]
}

function describeMetadataEvent(trace: Trace, row: number): RichTextParts {
  if (!isMetadata(trace, row, 'failed')) return [sentenceOf(trace, row)]
  const wait = linkedNumber(metadataBackoffText(trace, row), row)
  return ['The metadata update failed, which held the next one back for ', wait, ' (', code('retry.backoff.ms'), ').']
}

/** Explains that an update was due because the metadata had reached its maximum age. */
export function describeExpiredMetadata(trace: Trace, row: number): RichTextParts {
  const age = formatMillis(fieldOf(trace, row, 1) - timeOfRow(trace, row))
  return [
    `The metadata of ${formatMillis(timeOfRow(trace, row))} had reached its age of ${age} (`,
    code('metadata.max.age.ms'),
    ').',
  ]
}

/** Explains why the poll loop did not wake up sooner. */
export function describePollDelay(trace: Trace, poll: number): RichTextParts {
  const term = ruleOf(trace, poll)
  const { setting } = term
  const length = fieldOf(trace, poll, 1)
  // A select can return later than its timeout.
  const step = fieldOf(trace, poll, 2) - timeOfRow(trace, poll)
  const slept = `It had gone to sleep at ${formatMillis(timeOfRow(trace, poll))}`
  if (setting === undefined) return [`${slept}. ${clientRuleText(term).says}`]
  const late: RichTextPart = linkedNumber(formatSecondsOrMillis(length), poll)
  if (hasRule(trace, poll, rule.WAIT_BACKOFF) || hasRule(trace, poll, rule.WAIT_NO_NODE))
    return [
      'It sleeps in steps of ',
      code(setting),
      ' here, so it looks up to ',
      linkedNumber(formatSecondsOrMillis(step), poll),
      ' late.',
    ]
  if (hasRule(trace, poll, rule.WAIT_SETUP))
    return [`${slept} for `, late, ', the whole ', code(setting), ' of the node that its caller waits for.']
  if (hasRule(trace, poll, rule.WAIT_RETRY))
    return [`${slept} for `, late, ', until a metadata update was allowed again (', code(setting), ').']
  if (hasRule(trace, poll, rule.WAIT_RECONNECT))
    return [`${slept} for `, late, ', until a reconnect backoff is over (', code(setting), ').']
  if (hasRule(trace, poll, rule.WAIT_DEADLINE))
    return [`${slept} for `, late, ', until the first request in flight would time out (', code(setting), ').']
  return [
    `${slept} for `,
    late,
    ': the shortest wait it knew of was ',
    code(setting),
    ', and no deadline of a connection or request counts.',
  ]
}

/** Describes what a timer was waiting for, given the row that armed it. */
export function describeArmedTimer(trace: Trace, row: number): RichTextParts {
  switch (kindOf(trace, row)) {
    case kind.CONNECT:
      return describeConnect(trace, row)
    case kind.SEND:
      if (!Number.isFinite(fieldOf(trace, row, 3)))
        return [`${sentenceOf(trace, row).slice(0, -1)}, and no timeout bounds its answer.`]
      return [
        `${sentenceOf(trace, row).slice(0, -1)}, to be answered within `,
        linkedNumber(formatMillis(fieldOf(trace, row, 3) - timeOfRow(trace, row)), row),
        '.',
      ]
    case kind.METADATA:
      return describeMetadataEvent(trace, row)
    case kind.SYN:
      return [
        `SYN ${fieldOf(trace, row, 0) + 1} had no answer by `,
        linkedNumber(formatMillis(fieldOf(trace, row, 2)), row),
        ': the kernel sends it again.',
      ]
    case kind.STATE:
      return describeBackoff(trace, row)
    default:
      return [sentenceOf(trace, row)]
  }
}

function describeBackoff(trace: Trace, row: number): RichTextParts {
  const until = fieldOf(trace, row, 2)
  if (!isDisconnected(wordAt(trace, row, 1))) return [`${peerOf(trace, row)} became ${wordAt(trace, row, 1)}.`]
  return [`${peerOf(trace, row)} was in its reconnect backoff until `, linkedNumber(formatMillis(until), row), '.']
}

const isDisconnected = (state: Word): boolean => state === 'DISCONNECTED' || state === 'AUTHENTICATION_FAILED'

function describeConnect(trace: Trace, row: number): RichTextParts {
  const peer = peerOf(trace, row)
  const cause = causeOf(trace, row)
  const byCaller = cause >= 0 && hasRule(trace, cause, rule.CONNECT_CALLER)
  const byWhom = isProducerTrace(trace) ? 'for a batch that waits for it' : 'because the caller asked for it'
  const wanted = byCaller ? byWhom : 'for metadata'
  return [`The client opened the socket to ${peer}, ${wanted}.`]
}
