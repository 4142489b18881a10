// The text of each step in a chain of causes.

import { exact, said } from '../../../core/text/duration.ts'
import { counted } from '../../../core/text/grammar.ts'
import { code, figure, type Part, type Prose } from '../../../core/text/richText.ts'
import { rules } from '../../../core/trace/rules.ts'
import { armedByOf, atOf, causeOf, fieldOf, kindOf, ruleOf, subjectOf, type Trace } from '../../../core/trace/trace.ts'
import type { Word } from '../../../core/trace/words.ts'
import { sentenceOf, wordAt } from '../../../results/names.ts'
import * as kind from '../trace/events.ts'
import * as rule from '../trace/rules.ts'
import { textOf } from '../trace/ruleTexts.ts'
import { isProducers, nodeName, peerOf } from './peers.ts'
import { retryWait } from './sentences.ts'

export const isMetadata = (trace: Trace, row: number, what: Word): boolean =>
  kindOf(trace, row) === kind.METADATA && wordAt(trace, row, 0) === what

export const by = (trace: Trace, row: number, why: number): boolean => ruleOf(trace, row) === rules[why]

export function whatHappened(trace: Trace, row: number): Prose {
  switch (kindOf(trace, row)) {
    case kind.CLOSE:
      return closed(trace, row)
    case kind.KERNEL_TIMEOUT:
      return [`The last SYN to ${peerOf(trace, row)} went unanswered too: the kernel gave the attempt up.`]
    case kind.SYN:
      return synSent(trace, row)
    case kind.FAULT:
      return [`Your fault: ${sentenceOf(trace, row)}`]
    case kind.CHOSEN:
      return chosen(trace, row)
    case kind.METADATA:
      return metadataThen(trace, row)
    case kind.RUN:
      return ['The run begins.']
    case kind.STATE:
      return [`${sentenceOf(trace, row)} ${textOf(ruleOf(trace, row)).says}`]
    default:
      return [sentenceOf(trace, row)]
  }
}

function closed(trace: Trace, row: number): Prose {
  const armedBy = armedByOf(trace, row)
  if (armedBy < 0) return [sentenceOf(trace, row)]
  const age = figure(exact(atOf(trace, row) - atOf(trace, armedBy)), armedBy)
  if (kindOf(trace, armedBy) === kind.CONNECT) {
    const limit = exact(fieldOf(trace, armedBy, 1))
    return [
      `The poll loop woke and found the connection to ${peerOf(trace, row)} older than its setup timeout of ${limit}: `,
      age,
      '.',
    ]
  }
  const limit = exact(fieldOf(trace, armedBy, 3) - atOf(trace, armedBy))
  return [
    `The poll loop woke and found a request to ${peerOf(trace, row)} older than its timeout of ${limit}: `,
    age,
    '.',
  ]
}

function synSent(trace: Trace, row: number): Prose {
  const nth = fieldOf(trace, row, 0)
  const fate = wordAt(trace, row, 1)
  const peer = peerOf(trace, row)
  if (fate === 'ignored') return ignored(trace, row)
  if (fate !== 'lost') return through(trace, row)
  if (nth === 0) return [`The SYN to ${peer} was lost.`]
  if (!isLastSyn(trace, row)) return [`All ${counted(nth + 1, 'SYN')} to ${peer} so far had been lost.`]
  return [`All ${counted(nth + 1, 'SYN')} to ${peer} had been lost, this one the last.`]
}

function ignored(trace: Trace, row: number): Prose {
  const nth = fieldOf(trace, row, 0)
  const peer = peerOf(trace, row)
  if (nth === 0) return [`The SYN to ${peer} was ignored, as its backlog was full.`]
  const which = isLastSyn(trace, row) ? 'this one, the last,' : 'this one'
  return [`All ${counted(nth + 1, 'SYN')} to ${peer} so far had come to nothing: ${which} as its backlog was full.`]
}

function through(trace: Trace, row: number): Prose {
  const which = `SYN ${fieldOf(trace, row, 0) + 1}`
  const peer = peerOf(trace, row)
  const before = armedByOf(trace, row)
  if (before >= 0 && kindOf(trace, before) === kind.SYN && !isLost(trace, before))
    return [`${which} got through to ${peer} too: the answer to an earlier one was still on its way.`]
  return [`${which} was the first to get through to ${peer}: no attempt can succeed between two SYNs.`]
}

/** A SYN that came to nothing: it was lost, or the listener's kernel ignored it. */
export const isLost = (trace: Trace, syn: number): boolean => ['lost', 'ignored'].includes(wordAt(trace, syn, 1))

/** No other SYN of its attempt followed, nor was one to follow. */
function isLastSyn(trace: Trace, row: number): boolean {
  if (!Number.isFinite(fieldOf(trace, row, 2))) return true
  const subject = subjectOf(trace, row)
  for (let r = row + 1; r < trace.rows; r++) {
    if (subjectOf(trace, r) === subject) return kindOf(trace, r) !== kind.SYN
  }
  return false
}

function chosen(trace: Trace, row: number): Prose {
  const node = nodeName(trace, fieldOf(trace, row, 0))
  return [code('leastLoadedNode'), ` chose ${node}: a metadata update was due. ${textOf(ruleOf(trace, row)).says}`]
}

function metadataThen(trace: Trace, row: number): Prose {
  if (!isMetadata(trace, row, 'failed')) return [sentenceOf(trace, row)]
  const wait = figure(retryWait(trace, row), row)
  return ['The metadata update failed, which held the next one back for ', wait, ' (', code('retry.backoff.ms'), ').']
}

/** Why an update was due again. */
export function aged(trace: Trace, row: number): Prose {
  const age = exact(fieldOf(trace, row, 1) - atOf(trace, row))
  return [
    `The metadata of ${exact(atOf(trace, row))} had reached its age of ${age} (`,
    code('metadata.max.age.ms'),
    ').',
  ]
}

/** Why the loop looked then and no sooner. */
export function whyThen(trace: Trace, poll: number): Prose {
  const term = ruleOf(trace, poll)
  const { setting } = term
  const length = fieldOf(trace, poll, 1)
  // A select oversleeps.
  const step = fieldOf(trace, poll, 2) - atOf(trace, poll)
  const slept = `It had gone to sleep at ${exact(atOf(trace, poll))}`
  if (setting === undefined) return [`${slept}. ${textOf(term).says}`]
  const late: Part = figure(said(length), poll)
  if (by(trace, poll, rule.WAIT_BACKOFF) || by(trace, poll, rule.WAIT_NO_NODE))
    return ['It sleeps in steps of ', code(setting), ' here, so it looks up to ', figure(said(step), poll), ' late.']
  if (by(trace, poll, rule.WAIT_SETUP))
    return [`${slept} for `, late, ', the whole ', code(setting), ' of the node that its caller waits for.']
  if (by(trace, poll, rule.WAIT_RETRY))
    return [`${slept} for `, late, ', until a metadata update was allowed again (', code(setting), ').']
  if (by(trace, poll, rule.WAIT_RECONNECT))
    return [`${slept} for `, late, ', until a reconnect backoff is over (', code(setting), ').']
  if (by(trace, poll, rule.WAIT_DEADLINE))
    return [`${slept} for `, late, ', until the first request in flight would time out (', code(setting), ').']
  return [
    `${slept} for `,
    late,
    ': the shortest wait it knew of was ',
    code(setting),
    ', and no deadline of a connection or request counts.',
  ]
}

/** What a timer waited for, from the row that armed it. */
export function whatArmed(trace: Trace, row: number): Prose {
  switch (kindOf(trace, row)) {
    case kind.CONNECT:
      return opened(trace, row)
    case kind.SEND:
      if (!Number.isFinite(fieldOf(trace, row, 3)))
        return [`${sentenceOf(trace, row).slice(0, -1)}, and no timeout bounds its answer.`]
      return [
        `${sentenceOf(trace, row).slice(0, -1)}, to be answered within `,
        figure(exact(fieldOf(trace, row, 3) - atOf(trace, row)), row),
        '.',
      ]
    case kind.METADATA:
      return metadataThen(trace, row)
    case kind.SYN:
      return [
        `SYN ${fieldOf(trace, row, 0) + 1} had no answer by `,
        figure(exact(fieldOf(trace, row, 2)), row),
        ': the kernel sends it again.',
      ]
    case kind.STATE:
      return backedOff(trace, row)
    default:
      return [sentenceOf(trace, row)]
  }
}

function backedOff(trace: Trace, row: number): Prose {
  const until = fieldOf(trace, row, 2)
  if (!isDisconnected(wordAt(trace, row, 1))) return [`${peerOf(trace, row)} became ${wordAt(trace, row, 1)}.`]
  return [`${peerOf(trace, row)} was in its reconnect backoff until `, figure(exact(until), row), '.']
}

const isDisconnected = (state: Word): boolean => state === 'DISCONNECTED' || state === 'AUTHENTICATION_FAILED'

function opened(trace: Trace, row: number): Prose {
  const peer = peerOf(trace, row)
  const cause = causeOf(trace, row)
  const byCaller = cause >= 0 && by(trace, cause, rule.CONNECT_CALLER)
  const byWhom = isProducers(trace) ? 'for a batch that waits for it' : 'because the caller asked for it'
  const wanted = byCaller ? byWhom : 'for metadata'
  return [`The client opened the socket to ${peer}, ${wanted}.`]
}
