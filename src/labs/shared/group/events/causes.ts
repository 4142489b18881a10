// The chain of causes of an event.

import type { CauseLink } from '../../../../analysis/results/result.ts'
import { lowerFirst } from '../../../../base/core/text/grammar.ts'
import { FAULT } from '../../../../base/core/trace/eventKinds.ts'
import { INJECTED_FAULT, type Rule, type RuleText } from '../../../../base/core/trace/rules.ts'
import {
  causeOf,
  type EventIndex,
  hasKind,
  hasRule,
  kindOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOf,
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
import { type EventDescriber, waitBefore } from './queries.ts'

/** In endless rebalances, each one causes the next. A longer chain continues with its origin. */
const MAX_LINKS = 24
/** A protocol step that takes at least this many ms is shown. */
const NOTABLE_WAIT = 100

/** Whether an event is a quick step that every rebalance has, and so explains nothing. */
function isProtocolStep(trace: Trace, event: EventIndex): boolean {
  if (waitBefore(trace, event) >= NOTABLE_WAIT) return false
  switch (kindOf(trace, event)) {
    case kind.REQUEST:
      return true
    case kind.RESPONSE:
      return ['NONE', 'MEMBER_ID_REQUIRED'].includes(wordAt(trace, event, 'error'))
    case kind.STATE:
      if (hasRule(trace, event, ALL_JOINED)) return !hasKind(trace, causeOf(trace, event), kind.REMOVED)
      return hasRule(trace, event, ASSIGNMENT_COMPLETE) || hasRule(trace, event, INJECTED_FAULT)
    case kind.REVOKED:
      return hasRule(trace, event, EAGER_REVOKE)
    default:
      return false
  }
}

type Texts = { readonly eventText: EventDescriber; readonly textOf: (rule: Rule) => RuleText }

function eventLink(
  { eventText, textOf }: Texts,
  trace: Trace,
  event: EventIndex,
  label: CauseLink['label'] = kindOf(trace, event) === FAULT ? 'Fault' : undefined,
): CauseLink {
  const rule = ruleOf(trace, event)
  const [brief, more] = eventText(trace, event)
  return {
    event,
    at: timeOf(trace, event),
    label,
    description: [label ? lowerFirst(brief) : brief],
    ...(more && { details: [more] }),
    source: textOf(rule).source || 'the scenario',
    owner: rule.owner,
    link: 'happened',
  }
}

/** The last event of a kind between `after` and the given one, with the same subject, or -1. */
function lastOwnEvent(trace: Trace, event: EventIndex, what: number, after: number): EventIndex {
  for (let eventIndex = event - 1; eventIndex > after; eventIndex--)
    if (kindOf(trace, eventIndex) === what && subjectOf(trace, eventIndex) === subjectOf(trace, event))
      return eventIndex
  return -1
}

/** The start of the long batch that an event had to wait for, or -1. */
export function batchBefore(trace: Trace, event: EventIndex): number {
  if (!hasRule(trace, event, PROCESSING)) return -1
  const done = lastOwnEvent(trace, event, kind.BATCH_DONE, causeOf(trace, event))
  return done < 0 ? -1 : causeOf(trace, done)
}

/** For a session that expires after a new coordinator has restarted it, the consumer's latest fault. Otherwise -1. */
function faultBeforeMove(trace: Trace, event: EventIndex): number {
  if (!hasRule(trace, event, SESSION_TIMEOUT) || !hasKind(trace, causeOf(trace, event), kind.STATE)) return -1
  return lastOwnEvent(trace, event, FAULT, 0)
}

/**
 * The event itself, then its causes back to a fault or the start of the run, newest first. The chain of a timeout ends
 * with the commit that fails later, because that is the error which the application sees.
 */
function chainOf(texts: Texts, trace: Trace, event: EventIndex): readonly CauseLink[] {
  const chain = [event]
  for (let eventIndex = event; kindOf(trace, eventIndex) !== FAULT && causeOf(trace, eventIndex) >= 0; ) {
    eventIndex = causeOf(trace, eventIndex)
    if (!isProtocolStep(trace, eventIndex)) chain[Math.min(chain.length, MAX_LINKS - 1)] = eventIndex
  }
  const earlier = chain
    .flatMap((eventIndex) => [
      batchBefore(trace, eventIndex),
      timeoutBehind(trace, eventIndex),
      faultBeforeMove(trace, eventIndex),
    ])
    .filter((eventIndex) => eventIndex >= 0)
  const links = [...new Set([...chain, ...earlier])]
    .sort((a, b) => b - a)
    .map((eventIndex) => eventLink(texts, trace, eventIndex))
  const failed = failedCommitAfter(trace, event)
  return failed < 0 ? links : [...links, eventLink(texts, trace, failed, 'Later')]
}

/** For a lab with these texts of events and rules. */
export const causesWith =
  (eventText: Texts['eventText'], textOf: Texts['textOf']) =>
  (trace: Trace, event: EventIndex): readonly CauseLink[] =>
    chainOf({ eventText, textOf }, trace, event)
