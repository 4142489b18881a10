// The events of a client that a story can tell.

import type { LabMilestone } from '../../../../analysis/results/result.ts'
import { groupBy } from '../../../../base/core/groupBy.ts'
import { memoize } from '../../../../base/core/memoize.ts'
import { capitalize } from '../../../../base/core/text/grammar.ts'
import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasRule,
  kindOf,
  ruleOf,
  subjectAt,
  type Trace,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { isReadyState } from '../../../../base/core/trace/words.ts'
import { errorPhrase } from '../../../../base/kafka/vocabulary.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import * as producerKind from '../../../../simulation/client/trace/producerEvents.ts'
import { BATCH_EXPIRED, BATCH_EXPIRED_UNSENT } from '../../../../simulation/client/trace/producerRules.ts'
import {
  REBOOTSTRAP_TRIGGERED,
  SETUP_TIMED_OUT,
  SETUP_TIMED_OUT_LAZY,
} from '../../../../simulation/client/trace/rules.ts'
import { RECORD_TIMED_OUT } from '../../../../simulation/client/trace/sparseRules.ts'
import { followsIdleDrop } from '../results/idleDrop.ts'
import { overtakenBy } from '../results/overtaking.ts'
import { recordIndexOf } from '../results/recordIndex.ts'
import { isProducerTrace, peerOf } from './peers.ts'
import { isApiCallEvent } from './requests/callSentences.ts'

export function clientMilestoneOf(trace: Trace, event: EventIndex): LabMilestone | undefined {
  const { name } = subjectAt(trace, event)
  switch (kindOf(trace, event)) {
    case kind.STATE: {
      const [first, ...others] = overtakenBy(trace, event)
      if (first === undefined) return undefined
      const earlier = others.length > 0 ? `its ${others.length + 1} earlier attempts` : first
      return {
        role: 'change',
        text: `The client connects to ${name} without waiting for ${earlier}.`,
      }
    }
    case kind.KERNEL_TIMEOUT:
      return { role: 'expiry' }
    case kind.DROPPED:
      return ruleOf(trace, event).owner === 'kernel'
        ? { role: 'expiry' }
        : { role: 'change', effect: 'it closes the connection' }
    case kind.RETRANSMIT:
      return followsIdleDrop(trace, event) ? { role: 'harm', repeats: lossBefore(trace, event) } : undefined
    case kind.LOST:
      return followsIdleDrop(trace, event)
        ? {
            role: 'harm',
            text: `A ${wordAt(trace, event, 'what') === 'request' ? 'request' : 'response'} is lost, because the idle connection to ${name} was dropped.`,
          }
        : undefined
    case producerKind.CALLBACK:
    case producerKind.THREW:
      return outcomeOfRecord(trace, event)
    case kind.UNBLOCKED: {
      if (hasRule(trace, event, RECORD_TIMED_OUT))
        return { role: 'end', effect: 'the record fails with _MSG_TIMED_OUT', isFailure: true }
      if (wordAt(trace, event, 'outcome') !== 'TimeoutException') return undefined
      const effect = isApiCallEvent(trace, event)
        ? `${wordAt(trace, event, 'what')} fails with a TimeoutException`
        : 'the record fails'
      return { role: 'end', effect, isFailure: true }
    }
    case kind.CLOSE:
      return ruleOf(trace, event).owner === 'setting' ? { role: 'expiry', effect: closingOf(trace, event) } : undefined
    case kind.EXPIRED:
      return { role: 'expiry', effect: `the request to ${name} fails` }
    case producerKind.FORCE:
      return { role: 'change', effect: 'the producer aborts its pending records' }
    case kind.REFUSED:
    case kind.UNREACHABLE:
    case kind.AUTH_FAILED:
    case producerKind.AWAITS_MEMORY:
      return { role: 'change' }
    case producerKind.KNOWN_AGAIN:
      return { role: 'change', companion: firstWriteOf(trace, fieldOf(trace, event, 'batch')) }
    case kind.METADATA:
      if (hasRule(trace, event, REBOOTSTRAP_TRIGGERED))
        return { role: 'change', effect: 'the client returns to its bootstrap servers' }
      return wordAt(trace, event, 'what') === 'updated' ? { role: 'end', text: 'The client gets metadata.' } : undefined
    case producerKind.BATCH:
      return hasRule(trace, event, BATCH_EXPIRED) || hasRule(trace, event, BATCH_EXPIRED_UNSENT)
        ? { role: 'expiry', effect: `batch ${fieldOf(trace, event, 'batch')} fails` }
        : undefined
    case producerKind.APPENDED:
      return fieldOf(trace, event, 'times') > 1
        ? { role: 'harm', companion: firstWriteOf(trace, fieldOf(trace, event, 'batch')) }
        : undefined
    default:
      return undefined
  }
}

/** Returns the outcome of a wait for a connection, if this event makes one ready. */
export function readyConnectionAt(trace: Trace, event: EventIndex): LabMilestone | undefined {
  if (kindOf(trace, event) !== kind.STATE || !isReadyState(wordAt(trace, event, 'to'))) return undefined
  return { role: 'end', text: `The client is connected to ${subjectAt(trace, event).name}.` }
}

function outcomeOfRecord(trace: Trace, event: EventIndex): LabMilestone {
  const [record, outcome] = [fieldOf(trace, event, 'record'), wordAt(trace, event, 'outcome')]
  if (outcome === 'ok') return { role: 'end', text: `Record ${record} succeeds.` }
  const effect = `record ${record} fails with ${errorPhrase(outcome)}`
  const companion = firstWriteOf(trace, recordIndexOf(trace).batch[record], event)
  return { role: 'end', text: `${capitalize(effect)}.`, effect, isFailure: true, companion }
}

const writesByBatch = memoize((trace: Trace) =>
  groupBy(eventsOfKind(trace, producerKind.APPENDED), (event) => fieldOf(trace, event, 'batch')),
)

/** `failure` is the event at which the producer reports that the batch has failed. */
function firstWriteOf(trace: Trace, batch: number, failure = Infinity): LabMilestone['companion'] {
  const event = writesByBatch(trace).get(batch)?.[0]
  if (event === undefined) return undefined
  return { event, text: `${capitalize(peerOf(trace, event))} ${event > failure ? 'still ' : ''}writes batch ${batch}.` }
}

const lossesIn = memoize((trace: Trace) => eventsOfKind(trace, kind.LOST))

const lossBefore = (trace: Trace, event: EventIndex): number | undefined =>
  lossesIn(trace).findLast((each) => each < event && subjectAt(trace, each) === subjectAt(trace, event))

/** Undefined for a connection attempt, whose timeout says it all. */
function closingOf(trace: Trace, event: EventIndex): string | undefined {
  if (hasRule(trace, event, SETUP_TIMED_OUT) || hasRule(trace, event, SETUP_TIMED_OUT_LAZY)) return undefined
  return `the ${isProducerTrace(trace) ? 'producer' : 'client'} disconnects from ${subjectAt(trace, event).name}`
}
