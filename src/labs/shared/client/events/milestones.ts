// The events of a client that a story can tell.

import type { LabMilestone } from '../../../../analysis/results/result.ts'
import { groupBy } from '../../../../base/core/groupBy.ts'
import { memoize } from '../../../../base/core/memoize.ts'
import { capitalize } from '../../../../base/core/text/grammar.ts'
import {
  fieldOf,
  hasRule,
  kindOf,
  rowsOfKind,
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
import { REBOOTSTRAP_TRIGGERED } from '../../../../simulation/client/trace/rules.ts'
import { RECORD_TIMED_OUT } from '../../../../simulation/client/trace/sparseRules.ts'
import { followsIdleDrop } from '../results/idleDrop.ts'
import { overtakenBy } from '../results/overtaking.ts'
import { recordIndexOf } from '../results/recordIndex.ts'
import { notableOf } from './notable.ts'
import { isProducerTrace, peerOf } from './peers.ts'
import { isApiCallRow } from './requests/callSentences.ts'

export function clientMilestoneOf(trace: Trace, row: number): LabMilestone | undefined {
  const { name } = subjectAt(trace, row)
  switch (kindOf(trace, row)) {
    case kind.STATE: {
      const [first, ...others] = overtakenBy(trace, row)
      if (first === undefined) return undefined
      const earlier = others.length > 0 ? `its ${others.length + 1} earlier attempts` : first
      return {
        role: 'change',
        avoidsWait: true,
        text: `The client connects to ${name} without waiting for ${earlier}.`,
      }
    }
    case kind.KERNEL_TIMEOUT:
      return { role: 'expiry' }
    case kind.DROPPED:
      return ruleOf(trace, row).owner === 'kernel'
        ? { role: 'expiry' }
        : { role: 'change', effect: 'it closes the connection' }
    case kind.RETRANSMIT:
      return followsIdleDrop(trace, row) ? { role: 'harm', repeats: lossBefore(trace, row) } : undefined
    case kind.LOST:
      return followsIdleDrop(trace, row)
        ? {
            role: 'harm',
            text: `A ${wordAt(trace, row, 'what') === 'request' ? 'request' : 'response'} is lost, because the idle connection to ${name} was dropped.`,
          }
        : undefined
    case producerKind.CALLBACK:
    case producerKind.THREW:
      return outcomeOfRecord(trace, row)
    case kind.UNBLOCKED: {
      if (hasRule(trace, row, RECORD_TIMED_OUT))
        return { role: 'end', effect: 'the record fails with _MSG_TIMED_OUT', isFailure: true }
      if (wordAt(trace, row, 'outcome') !== 'TimeoutException') return undefined
      const effect = isApiCallRow(trace, row)
        ? `${wordAt(trace, row, 'what')} fails with a TimeoutException`
        : 'the record fails'
      return { role: 'end', effect, isFailure: true }
    }
    case kind.CLOSE:
      return ruleOf(trace, row).owner === 'setting' ? { role: 'expiry', effect: closingOf(trace, row) } : undefined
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
      return { role: 'change', companion: firstWriteOf(trace, fieldOf(trace, row, 'batch')) }
    case kind.METADATA:
      if (hasRule(trace, row, REBOOTSTRAP_TRIGGERED))
        return { role: 'change', effect: 'the client returns to its bootstrap servers' }
      return wordAt(trace, row, 'what') === 'updated' ? { role: 'end', text: 'The client gets metadata.' } : undefined
    case producerKind.BATCH:
      return hasRule(trace, row, BATCH_EXPIRED) || hasRule(trace, row, BATCH_EXPIRED_UNSENT)
        ? { role: 'expiry', effect: `batch ${fieldOf(trace, row, 'batch')} fails` }
        : undefined
    case producerKind.APPENDED:
      return fieldOf(trace, row, 'times') > 1
        ? { role: 'harm', companion: firstWriteOf(trace, fieldOf(trace, row, 'batch')) }
        : undefined
    default:
      return undefined
  }
}

/** Returns the outcome of a wait for a connection, if this event makes one ready. */
export function readyConnectionAt(trace: Trace, row: number): LabMilestone | undefined {
  if (kindOf(trace, row) !== kind.STATE || !isReadyState(wordAt(trace, row, 'to'))) return undefined
  return { role: 'end', text: `The client is connected to ${subjectAt(trace, row).name}.` }
}

function outcomeOfRecord(trace: Trace, row: number): LabMilestone {
  const [record, outcome] = [fieldOf(trace, row, 'record'), wordAt(trace, row, 'outcome')]
  if (outcome === 'ok') return { role: 'end', text: `Record ${record} succeeds.` }
  const effect = `record ${record} fails with ${errorPhrase(outcome)}`
  const companion = firstWriteOf(trace, recordIndexOf(trace).batch[record], row)
  return { role: 'end', text: `${capitalize(effect)}.`, effect, isFailure: true, companion }
}

const writesByBatch = memoize((trace: Trace) =>
  groupBy(rowsOfKind(trace, producerKind.APPENDED), (row) => fieldOf(trace, row, 'batch')),
)

/** `failure` is the row at which the producer reports that the batch has failed. */
function firstWriteOf(trace: Trace, batch: number, failure = Infinity): LabMilestone['companion'] {
  const row = writesByBatch(trace).get(batch)?.[0]
  if (row === undefined) return undefined
  return { row, text: `${capitalize(peerOf(trace, row))} ${row > failure ? 'still ' : ''}writes batch ${batch}.` }
}

const lossesIn = memoize((trace: Trace) => rowsOfKind(trace, kind.LOST))

const lossBefore = (trace: Trace, row: number): number | undefined =>
  lossesIn(trace).findLast((each) => each < row && subjectAt(trace, each) === subjectAt(trace, row))

/** Undefined for a connection attempt, whose timeout says it all. */
function closingOf(trace: Trace, row: number): string | undefined {
  if (notableOf(trace, row) === 'setup timeout') return undefined
  return `the ${isProducerTrace(trace) ? 'producer' : 'client'} disconnects from ${subjectAt(trace, row).name}`
}
