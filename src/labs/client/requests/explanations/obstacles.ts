// Explains a record that fails, still waits or is late, in two sentences: what holds it up, and how that ends.

import type { WrittenExplanation } from '../../../../analysis/results/explanations/table.ts'
import type { Range } from '../../../../base/core/range.ts'
import { formatDuration } from '../../../../base/core/text/duration.ts'
import { toPlainText } from '../../../../base/core/text/richText.ts'
import { rules } from '../../../../base/core/trace/rules.ts'
import { rowsOfKind, subjectAt, subjectOf, type Trace, timeOfRow, wordAt } from '../../../../base/core/trace/trace.ts'
import { keyFor } from '../../../../base/kafka/vocabulary.ts'
import { RECEIVE } from '../../../../simulation/client/trace/events.ts'
import * as producerRule from '../../../../simulation/client/trace/producerRules.ts'
import { connectionAttemptsIn } from '../../../shared/client/results/connectionAttempts.ts'
import { failingLimitOf } from '../../../shared/client/results/deadline.ts'
import { recordIndexOf } from '../../../shared/client/results/recordIndex.ts'
import { asPart } from '../../../shared/client/results/recordTime.ts'
import { clientTimers } from '../../../shared/client/timers/timers.ts'
import { endingInputOf } from '../../explanations/facts.ts'
import { describeSetback } from '../../explanations/setbackSentences.ts'
import { faultBehind, faultPeriodsOf } from '../../explanations/setbacks.ts'
import { describeRecordEnd } from '../results/recordEnds.ts'
import type { RecordFacts } from './facts.ts'

type Explanation = WrittenExplanation | undefined

export const describeErrorResponse = (error: string): string => `The broker rejects the record with ${error}.`

export const MISSING_TOPIC = 'The topic does not exist, so the brokers have no metadata for it.'

const BACKLOG = 'Records arrive faster than the broker answers, so they queue up.'

/** Returns one sentence about what holds the record up for most of its wait. Undefined if nothing does. */
function describeObstacle(facts: RecordFacts): string | undefined {
  const { trace, mainInterval, errors, sendRows, setback, wait } = facts
  const error = errors.at(-1)
  const isRejected = error !== undefined && (!setback || errors.length === sendRows.length)
  if (mainInterval?.what === 'memory') return undefined
  if (lacksTopic(trace, wait)) return MISSING_TOPIC
  if (mainInterval?.rule === rules[producerRule.HELD_WITHOUT_LEADER] && !setback)
    return 'The partition has no leader, so the producer has nowhere to send the record.'
  if (isRejected) return describeErrorResponse(error)
  if (failsBeforeConnection(facts)) return 'The broker fails before the connection is open, so no request is sent.'
  if (setback) return describeSetback(trace, setback)
  if (mainInterval && asPart(mainInterval).isBacklog) return BACKLOG
  return undefined
}

/** Whether brokers answer during a wait, and the topic is missing for most of it. */
function lacksTopic(trace: Trace, wait: Range): boolean {
  const middle = (wait.from + wait.to) / 2
  const isMissing = faultPeriodsOf(trace).some(
    ({ kind, from, to }) => kind === 'no topic' && from <= wait.from && middle < to,
  )
  const isAnswer = (row: number): boolean =>
    wordAt(trace, row, 'api') === 'METADATA' && wait.from <= timeOfRow(trace, row) && timeOfRow(trace, row) <= wait.to
  return isMissing && rowsOfKind(trace, RECEIVE).some(isAnswer)
}

/** Whether a fault strikes while the producer still opens its first connection to the leader. */
function failsBeforeConnection({ trace, setback, sendRows, mainInterval, wait }: RecordFacts): boolean {
  if (!setback || sendRows.length > 0 || mainInterval?.what !== 'connection') return false
  const fault = faultBehind(trace, setback, 'black hole', 'cut link')
  if (!fault || fault.from <= wait.from) return false
  const connection = subjectOf(trace, setback.attempt.row)
  return !connectionAttemptsIn(trace, trace.rows).some(
    ({ row, readyAt }) => readyAt !== undefined && subjectOf(trace, row) === connection,
  )
}

/** Returns the sentence about what ends the record or would end it, with the timers that it names. */
function endingOf(facts: RecordFacts): WrittenExplanation {
  const { trace, scenario, record, measure } = facts
  const { text, suspects } = describeRecordEnd(scenario, trace, 0, record)
  const timers = clientTimers(scenario, 0)
  const endRow = recordIndexOf(trace).ended[record]
  const limit = endRow < 0 ? undefined : failingLimitOf(trace, timers, endRow)
  const named = timers.filter(({ input }) => input !== undefined && suspects.includes(input))
  return {
    text: toPlainText(text),
    timers: named.map(({ id }) => id),
    endedBy: measure === 'slowest' ? endingInputOf(facts, limit) : undefined,
  }
}

export function recordDoesNotSucceed(facts: RecordFacts): Explanation {
  if (!['failed', 'rejected', 'pending', 'blocked'].includes(facts.status)) return undefined
  const obstacle = describeObstacle(facts)
  const ending = endingOf(facts)
  return obstacle ? { ...ending, text: `${obstacle} ${ending.text}` } : ending
}

export function producerFindsNewAddress({ trace, status, setback, sendRows, wait }: RecordFacts): Explanation {
  const fault = setback && faultBehind(trace, setback, 'new address')
  if (status !== 'ok' || !fault || fault.to > wait.to) return undefined
  if (subjectAt(trace, sendRows.at(-1) ?? 0).host !== fault.host) return undefined
  return {
    text: `The broker is back with a new IP address at ${formatDuration(fault.to)}. The producer looks up its name again, and connects to the new address.`,
  }
}

export function producerReconnects({ trace, status, setback, mainInterval, wait }: RecordFacts): Explanation {
  if (status !== 'ok' || setback?.problem !== 'refused') return undefined
  const fault = faultBehind(trace, setback, 'stop', 'refuse')
  if (!fault || fault.to > wait.to) return undefined
  const reconnects = `The producer reconnects until the broker is back at ${formatDuration(fault.to)}.`
  if (mainInterval?.what !== 'metadata' || mainInterval.rule.setting !== 'max.block.ms')
    return { text: `${reconnects} The record waits in the producer until then.`, timers: ['delivery'] }
  return {
    text: `${reconnects} Until then, send() waits for metadata, so max.block.ms limits the wait and the delivery timeout has not started.`,
    timers: ['max-block', 'delivery'],
  }
}

export function recordSucceedsLate(facts: RecordFacts): Explanation {
  const { trace, status, sendRows, mainInterval } = facts
  if (status !== 'ok') return undefined
  if (mainInterval?.what === 'memory')
    return {
      text: `The buffer is full (${keyFor(trace, 'buffer.memory')}), so send() blocks until earlier records have left it.`,
      timers: ['max-block'],
    }
  const obstacle = describeObstacle(facts)
  if (!obstacle) return undefined
  if (obstacle === BACKLOG && !facts.readings.failed?.value)
    return { text: 'Records wait behind earlier ones, but the broker answers fast enough that none of them expires.' }
  const { batch, knownAgain } = recordIndexOf(trace)
  if (facts.measure === 'duplicated' && sendRows.length > 1 && knownAgain[batch[facts.record]] < 0)
    return { text: `${obstacle} The producer retries, but the broker writes only one of the attempts.` }
  if (mainInterval?.what === 'metadata' && mainInterval.rule.setting === 'max.block.ms')
    return {
      text: `${obstacle} send() blocks until the metadata arrives, which is within max.block.ms.`,
      timers: ['max-block'],
    }
  if (sendRows.length > 1)
    return { text: `${obstacle} The producer sends the record again, and attempt ${sendRows.length} succeeds.` }
  return { text: `${obstacle} The record is delayed, but is delivered in the end.` }
}
