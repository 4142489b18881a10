// The client events that are mentioned in the summary of a time range.

import { rules } from '../../../../base/core/trace/rules.ts'
import {
  type EventIndex,
  fieldOf,
  hasRule,
  kindOf,
  ruleOf,
  type Trace,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { isReadyState } from '../../../../base/core/trace/words.ts'
import { termsOf } from '../../../../base/kafka/vocabulary.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import * as producerKind from '../../../../simulation/client/trace/producerEvents.ts'
import { SETUP_TIMED_OUT, SETUP_TIMED_OUT_LAZY } from '../../../../simulation/client/trace/rules.ts'
import { RECORD_TIMED_OUT } from '../../../../simulation/client/trace/sparseRules.ts'
import { isRequestTimeout } from '../../../../simulation/client/trace/timeoutRules.ts'

/** The singular and plural labels shown next to the event count, in display order. */
export const notable = [
  ['fault started', 'faults started'],
  ['record failed', 'records failed'],
  ['duplicate batch written', 'duplicate batches written'],
  ['duplicate batch detected', 'duplicate batches detected'],
  ['attempt failed', 'attempts failed'],
  ['SYN lost', 'SYNs lost'],
  ['setup timeout', 'setup timeouts'],
  ['kernel timeout', 'kernel timeouts'],
  ['connection refused', 'connections refused'],
  ['unreachable error', 'unreachable errors'],
  ['request timeout', 'request timeouts'],
  ['socket timeout', 'socket timeouts'],
  ['TimeoutException', 'TimeoutExceptions'],
  ['record succeeded', 'records succeeded'],
  ['connection ready', 'connections ready'],
] as const

/** The singular label of an event, or undefined if the event is not notable. */
export function notableOf(trace: Trace, event: EventIndex): string | undefined {
  switch (kindOf(trace, event)) {
    case kind.FAULT:
      return 'fault started'
    case kind.SYN:
      return wordAt(trace, event, 'fate') === 'lost' ? 'SYN lost' : undefined
    case kind.KERNEL_TIMEOUT:
      return 'kernel timeout'
    case kind.REFUSED:
      return 'connection refused'
    case kind.UNREACHABLE:
      return 'unreachable error'
    case kind.CLOSE:
      return timeoutOf(trace, event)
    case kind.EXPIRED:
      return termsOf(trace).requestTimeout
    case kind.UNBLOCKED:
      if (hasRule(trace, event, RECORD_TIMED_OUT)) return 'record failed'
      return wordAt(trace, event, 'outcome') === 'TimeoutException' ? 'TimeoutException' : undefined
    case producerKind.CALLBACK:
      return wordAt(trace, event, 'outcome') === 'ok' ? 'record succeeded' : 'record failed'
    case producerKind.THREW:
      return 'record failed'
    case producerKind.BATCH:
      return wordAt(trace, event, 'to') === 'RETRYING' ? 'attempt failed' : undefined
    case producerKind.APPENDED:
      return fieldOf(trace, event, 'times') > 1 ? 'duplicate batch written' : undefined
    case producerKind.KNOWN_AGAIN:
      return 'duplicate batch detected'
    case kind.STATE:
      return isReadyState(wordAt(trace, event, 'to')) ? 'connection ready' : undefined
    default:
      return undefined
  }
}

function timeoutOf(trace: Trace, event: EventIndex): string | undefined {
  const why = ruleOf(trace, event)
  if (why === rules[SETUP_TIMED_OUT] || why === rules[SETUP_TIMED_OUT_LAZY]) return 'setup timeout'
  return isRequestTimeout(why) ? termsOf(trace).requestTimeout : undefined
}
