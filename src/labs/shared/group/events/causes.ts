// The chain of causes of an event.

import type { CauseLink } from '../../../../analysis/results/result.ts'
import { lowerFirst } from '../../../../base/core/text/grammar.ts'
import { FAULT } from '../../../../base/core/trace/eventKinds.ts'
import { INJECTED_FAULT, type Rule, type RuleText } from '../../../../base/core/trace/rules.ts'
import {
  causeOf,
  hasKind,
  hasRule,
  kindOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import * as kind from '../../../../simulation/group/trace/events.ts'
import {
  ALL_JOINED,
  ASSIGNMENT_COMPLETE,
  EAGER_REVOKE,
  PROCESSING,
  SESSION_TIMEOUT,
} from '../../../../simulation/group/trace/rules.ts'
import { failedCommitAfter, timeoutBehind } from './membershipEnd.ts'
import { type EventDescriber, waitBefore } from './rows.ts'

/** In endless rebalances, each one causes the next. A longer chain continues with its origin. */
const MAX_LINKS = 24
/** A protocol step that takes at least this many ms is shown. */
const NOTABLE_WAIT = 100

/** Whether an event is a quick step that every rebalance has, and so explains nothing. */
function isProtocolStep(trace: Trace, row: number): boolean {
  if (waitBefore(trace, row) >= NOTABLE_WAIT) return false
  switch (kindOf(trace, row)) {
    case kind.REQUEST:
      return true
    case kind.RESPONSE:
      return ['NONE', 'MEMBER_ID_REQUIRED'].includes(wordAt(trace, row, 'error'))
    case kind.STATE:
      if (hasRule(trace, row, ALL_JOINED)) return !hasKind(trace, causeOf(trace, row), kind.REMOVED)
      return hasRule(trace, row, ASSIGNMENT_COMPLETE) || hasRule(trace, row, INJECTED_FAULT)
    case kind.REVOKED:
      return hasRule(trace, row, EAGER_REVOKE)
    default:
      return false
  }
}

type Texts = { readonly eventText: EventDescriber; readonly textOf: (rule: Rule) => RuleText }

function eventLink(
  { eventText, textOf }: Texts,
  trace: Trace,
  row: number,
  label: CauseLink['label'] = kindOf(trace, row) === FAULT ? 'Fault' : undefined,
): CauseLink {
  const rule = ruleOf(trace, row)
  const [brief, more] = eventText(trace, row)
  return {
    row,
    at: timeOfRow(trace, row),
    label,
    description: [label ? lowerFirst(brief) : brief],
    ...(more && { details: [more] }),
    source: textOf(rule).source || 'the scenario',
    owner: rule.owner,
    link: 'happened',
  }
}

/** The last event of a kind between `after` and the given one, with the same subject, or -1. */
function lastOwnRow(trace: Trace, event: number, what: number, after: number): number {
  for (let row = event - 1; row > after; row--)
    if (kindOf(trace, row) === what && subjectOf(trace, row) === subjectOf(trace, event)) return row
  return -1
}

/** The start of the long batch that an event had to wait for, or -1. */
export function batchBefore(trace: Trace, event: number): number {
  if (!hasRule(trace, event, PROCESSING)) return -1
  const done = lastOwnRow(trace, event, kind.BATCH_DONE, causeOf(trace, event))
  return done < 0 ? -1 : causeOf(trace, done)
}

/** For a session that expires after a new coordinator has restarted it, the consumer's latest fault. Otherwise -1. */
function faultBeforeMove(trace: Trace, event: number): number {
  if (!hasRule(trace, event, SESSION_TIMEOUT) || !hasKind(trace, causeOf(trace, event), kind.STATE)) return -1
  return lastOwnRow(trace, event, FAULT, 0)
}

/**
 * The event itself, then its causes back to a fault or the start of the run, newest first. The chain of a timeout ends
 * with the commit that fails later, because that is the error which the application sees.
 */
function chainOf(texts: Texts, trace: Trace, event: number): readonly CauseLink[] {
  const chain = [event]
  for (let row = event; kindOf(trace, row) !== FAULT && causeOf(trace, row) >= 0; ) {
    row = causeOf(trace, row)
    if (!isProtocolStep(trace, row)) chain[Math.min(chain.length, MAX_LINKS - 1)] = row
  }
  const earlier = chain
    .flatMap((row) => [batchBefore(trace, row), timeoutBehind(trace, row), faultBeforeMove(trace, row)])
    .filter((row) => row >= 0)
  const links = [...new Set([...chain, ...earlier])].sort((a, b) => b - a).map((row) => eventLink(texts, trace, row))
  const failed = failedCommitAfter(trace, event)
  return failed < 0 ? links : [...links, eventLink(texts, trace, failed, 'Later')]
}

/** For a lab with these texts of events and rules. */
export const causesWith =
  (eventText: Texts['eventText'], textOf: Texts['textOf']) =>
  (trace: Trace, event: number): readonly CauseLink[] =>
    chainOf({ eventText, textOf }, trace, event)
