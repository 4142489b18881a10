// Explains a record that fails, still waits or is late. The first sentence names the obstacle that holds it up, and the
// second says how that ends. For example: "The partition has no leader, so the producer has nowhere to send the record.
// The record is delayed, but is delivered in the end."
//
// The four exported entries belong to the lab's table of explanations. Each returns undefined if it does not fit the
// run.

import type { WrittenExplanation } from '../../../../analysis/results/explanations/table.ts'
import type { Range } from '../../../../base/core/range.ts'
import { formatDuration } from '../../../../base/core/text/duration.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import { toPlainText } from '../../../../base/core/text/richText.ts'
import { rules } from '../../../../base/core/trace/rules.ts'
import {
  eventsOfKind,
  NO_EVENT,
  subjectAt,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import { keyFor } from '../../../../base/kafka/vocabulary.ts'
import { METADATA, RECEIVE } from '../../../../simulation/client/trace/events.ts'
import * as producerRule from '../../../../simulation/client/trace/producerRules.ts'
import { nameSetting } from '../../../shared/client/events/settingValue.ts'
import { connectionAttemptsIn } from '../../../shared/client/results/connectionAttempts.ts'
import { failingLimitOf } from '../../../shared/client/results/deadline.ts'
import { lacksProducerId } from '../../../shared/client/results/producerId.ts'
import { recordIndexOf } from '../../../shared/client/results/recordIndex.ts'
import { asPart } from '../../../shared/client/results/recordTime.ts'
import { clientTimers } from '../../../shared/client/timers/timers.ts'
import { endingInputOf } from '../../explanations/facts.ts'
import { describeSetback } from '../../explanations/setbackSentences.ts'
import { faultBehind, faultPeriodsOf } from '../../explanations/setbacks.ts'
import { lastQueuedReadAt } from '../results/brokerQueue.ts'
import { describeRecordEnd } from '../results/recordEnds.ts'
import type { RecordFacts } from './facts.ts'

/** The scenario of a drawn run has only one variant. */
const ONLY_VARIANT = 0

export const MISSING_TOPIC =
  'The topic does not exist, and the brokers do not create it (auto.create.topics.enable=false).'

const RECOVERY_STRATEGY = 'metadata.recovery.strategy'

const BACKLOG = 'Records arrive faster than the broker answers, so they queue up.'

/** Explains a record that has failed, or that still waits at the end of the run. */
export function recordDoesNotSucceed(facts: RecordFacts): WrittenExplanation | undefined {
  // `rejected` and `blocked` are like `failed` and `pending`, for a record that never gets room in the buffer.
  if (!['failed', 'rejected', 'pending', 'blocked'].includes(facts.status)) return undefined
  const obstacle = describeObstacle(facts)
  const ending = withForgottenTopic(facts, explainEnding(facts))
  return obstacle ? { ...ending, text: `${obstacle} ${ending.text}` } : ending
}

/** Says why send() needs metadata, if the producer has had it before and has dropped it in a rebootstrap. */
function withForgottenTopic(facts: RecordFacts, explanation: WrittenExplanation): WrittenExplanation {
  const { trace, record } = facts
  if (!blocksForMetadata(facts)) return explanation
  // A record is appended to a batch only while the producer knows its topic.
  const { called, appended } = recordIndexOf(trace)
  const lastAppend = appended.findLast((event) => event !== NO_EVENT && event < called[record])
  if (lastAppend === undefined) return explanation
  const rebootstrap = eventsOfKind(trace, METADATA).find(
    (event) => lastAppend < event && event < called[record] && wordAt(trace, event, 'what') === 'rebootstrap',
  )
  if (rebootstrap === undefined) return explanation
  return {
    ...explanation,
    text: `The producer has returned to its bootstrap servers (${nameSetting(facts, RECOVERY_STRATEGY)}), and has forgotten the topic’s metadata. ${explanation.text}`,
    suspects: [...(explanation.suspects ?? []), RECOVERY_STRATEGY],
    steps: [{ event: rebootstrap, text: 'The producer returns to its bootstrap servers, and forgets the topic.' }],
  }
}

/** Explains a record that is delivered after its broker has come back with another IP address. */
export function producerFindsNewAddress(facts: RecordFacts): WrittenExplanation | undefined {
  const { trace, status, setback, sendEvents, wait } = facts
  if (status !== 'ok' || !setback) return undefined
  const fault = faultBehind(trace, setback, 'new address')
  if (!fault || fault.to > wait.to) return undefined
  // The last request must have gone to that broker. Otherwise another leader has taken the record.
  const lastReceiver = subjectAt(trace, sendEvents.at(-1) ?? 0)
  if (lastReceiver.host !== fault.host) return undefined
  return {
    text: `The broker is back with a new IP address at ${formatDuration(fault.to)}. The producer looks up its name again, and connects to the new address.`,
  }
}

/** Explains a record that is delivered after its broker has refused connections for a while. */
export function producerReconnects(facts: RecordFacts): WrittenExplanation | undefined {
  const { trace, status, setback, wait } = facts
  if (status !== 'ok' || setback?.problem !== 'refused') return undefined
  const fault = faultBehind(trace, setback, 'stop', 'refuse')
  if (!fault || fault.to > wait.to) return undefined

  const reconnects = `The producer reconnects until the broker is back at ${formatDuration(fault.to)}.`
  if (blocksForMetadata(facts))
    return {
      text: `${reconnects} Until then, send() waits for metadata, so max.block.ms limits the wait and the delivery timeout has not started.`,
      timers: ['max-block', 'delivery'],
      suspects: [],
    }
  return { text: `${reconnects} The record waits in the producer until then.`, timers: ['delivery'], suspects: [] }
}

/** Explains a record that is delivered although any other obstacle has held it up. */
export function recordSucceedsLate(facts: RecordFacts): WrittenExplanation | undefined {
  const { trace, status, measure, readings, mainInterval } = facts
  if (status !== 'ok') return undefined
  if (mainInterval?.what === 'memory')
    return {
      text: `The buffer is full (${keyFor(trace, 'buffer.memory')}), so send() blocks until earlier records free their memory.`,
      timers: ['max-block'],
      suspects: [],
    }
  const obstacle = describeObstacle(facts)
  if (!obstacle) return undefined
  // The sentence says that no record expires, so the count of failed records must be 0.
  if (obstacle === BACKLOG && !readings.failed?.value)
    return { text: 'Records wait behind earlier ones, but the broker answers fast enough that none of them expires.' }

  const attemptCount = facts.sendEvents.length
  // The headline is about duplicates, and this record has none, although it is retried. If the broker has not
  // recognized a duplicate, then only one of the attempts has been written.
  if (measure === 'duplicated' && attemptCount > 1 && !isRecognizedAsDuplicate(facts))
    return { text: `${obstacle} The producer retries, but only one of its attempts gets as far as the log.` }
  if (blocksForMetadata(facts))
    return {
      text: `${obstacle} send() blocks until the metadata arrives, which is within max.block.ms.`,
      timers: ['max-block'],
      suspects: [],
    }
  if (attemptCount > 1)
    return { text: `${obstacle} The producer sends the record again, and attempt ${attemptCount} succeeds.` }
  return { text: `${obstacle} The record is delayed, but is delivered in the end.` }
}

/** Returns whether the record spends most of its wait inside send(), which waits for metadata. */
function blocksForMetadata({ mainInterval }: RecordFacts): boolean {
  return mainInterval?.what === 'metadata' && mainInterval.rule.setting === 'max.block.ms'
}

/** Returns whether a broker has ignored a retry of the record's batch, because it had that batch already. */
function isRecognizedAsDuplicate({ trace, record }: RecordFacts): boolean {
  // `knownAgain` has, for each batch, the event at which a broker recognizes it as a duplicate.
  const { batch: batchByRecord, knownAgain: recognitionByBatch } = recordIndexOf(trace)
  return recognitionByBatch[batchByRecord[record]] !== NO_EVENT
}

/** Returns one sentence about what holds the record up for most of its wait, or undefined if nothing does. */
function describeObstacle(facts: RecordFacts): string | undefined {
  const { trace, mainInterval, errors, sendEvents, setback, wait } = facts
  // The sentence about the ending already says that the buffer is full.
  if (mainInterval?.what === 'memory') return undefined
  if (lacksTopic(trace, wait)) return MISSING_TOPIC
  const startsWithoutTopic = faultPeriodsOf(trace).some(({ kind, from }) => kind === 'no topic' && from <= wait.from)
  if (startsWithoutTopic && !setback && mainInterval?.what === 'metadata')
    return 'The topic does not exist at first, so the producer has no metadata for it yet.'

  const knowsNoLeader = mainInterval?.rule === rules[producerRule.HELD_WITHOUT_LEADER]
  const isTopicDeleted = faultPeriodsOf(trace).some(
    ({ kind, from, to }) => kind === 'no topic' && from < wait.to && wait.from < to,
  )
  if (knowsNoLeader && !setback && isTopicDeleted) return MISSING_TOPIC
  const waitsForLeader = knowsNoLeader && mainInterval?.what === 'queued'
  if (waitsForLeader && !setback) return 'The partition has no leader, so the producer has nowhere to send the record.'

  const lastError = errors.at(-1)
  // If brokers reject every attempt, the error says more than a problem with a connection.
  const isEveryAttemptRejected = errors.length === sendEvents.length
  if (lastError !== undefined && (!setback || isEveryAttemptRejected))
    return describeUsedRetries(facts, lastError) ?? `The broker rejects the record with ${lastError}.`

  if (failsBeforeConnection(facts)) return 'The broker fails before the connection is open, so no request is sent.'
  const isSilent = setback?.problem === 'mute' || setback?.problem === 'frozen'
  if (isSilent && setback.end === 'reset') return `${describeSetback(trace, setback)} Then the connection fails.`
  if (setback) return describeSetback(trace, setback)
  // `isBacklog` says that the record waits behind earlier ones.
  if (mainInterval && asPart(mainInterval).isBacklog) return BACKLOG
  return undefined
}

/** Names the error that has used up the retries of a record, if its last attempt gets another one. */
function describeUsedRetries({ trace, errors, ending }: RecordFacts, lastError: string): string | undefined {
  // librdkafka does not count the retries after some errors.
  if (ending !== rules[producerRule.RETRIES_EXHAUSTED] || usesLibrdkafka(trace, 'producer')) return undefined
  // A gap in the sequence numbers only follows from the rejection of an earlier batch.
  const earlierError = errors.find((error) => error !== lastError && error !== 'OUT_OF_ORDER_SEQUENCE_NUMBER')
  if (earlierError === undefined) return undefined
  const attempts = formatCount(errors.filter((error) => error === earlierError).length, 'attempt')
  return `The broker rejects ${attempts} with ${earlierError}, and each such error uses up a retry. It rejects the last attempt with ${lastError}.`
}

/** Returns whether the topic is missing for most of a wait, and brokers answer metadata requests during that wait. */
function lacksTopic(trace: Trace, wait: Range): boolean {
  const middleAt = (wait.from + wait.to) / 2
  const isMissing = faultPeriodsOf(trace).some(
    ({ kind, from, to }) => kind === 'no topic' && from <= wait.from && middleAt < to,
  )
  if (!isMissing) return false
  return eventsOfKind(trace, RECEIVE).some((response) => {
    const receivedAt = timeOf(trace, response)
    return wordAt(trace, response, 'api') === 'METADATA' && wait.from <= receivedAt && receivedAt <= wait.to
  })
}

/** Returns whether a fault strikes while the producer still opens its first connection to the leader. */
function failsBeforeConnection({ trace, setback, sendEvents, mainInterval, wait }: RecordFacts): boolean {
  if (!setback || sendEvents.length > 0 || mainInterval?.what !== 'connection') return false
  const fault = faultBehind(trace, setback, 'black hole', 'cut link')
  if (!fault || fault.from <= wait.from) return false
  // The subject of an attempt’s first event identifies the node that it goes to.
  const connection = subjectOf(trace, setback.attempt.event)
  const isEverReady = connectionAttemptsIn(trace, trace.eventCount).some(
    (attempt) => attempt.readyAt !== undefined && subjectOf(trace, attempt.event) === connection,
  )
  return !isEverReady
}

/** Returns the sentence about what ends the record or would end it, with the timers that it names. */
function explainEnding(facts: RecordFacts): WrittenExplanation {
  const { trace, scenario, record, measure } = facts
  const { text, suspects: namedSettings } = describeRecordEnd(scenario, trace, ONLY_VARIANT, record)
  // The `input` of a timer is the id of the setting that gives its length.
  const allTimers = clientTimers(scenario, ONLY_VARIANT)
  // In old releases, request.timeout.ms also limits a record that is in no request.
  const isNeverSent = facts.intervals.every(({ what }) => what !== 'in flight')
  const runningTimers = allTimers.filter(({ id }) => id !== 'request' || !isNeverSent)
  const namedTimers = runningTimers.filter(({ input }) => input !== undefined && namedSettings.includes(input))
  const endEvent = recordIndexOf(trace).ended[record]
  const expiredLimit = endEvent === NO_EVENT ? undefined : failingLimitOf(trace, allTimers, endEvent)
  const suspects = [...namedSettings]
  // `retries` alone does not say why or when a record fails.
  const lastTimeout = facts.intervals.findLast(({ what }) => what === 'in flight')?.rule.setting
  if (lastTimeout && facts.ending === rules[producerRule.RETRIES_EXHAUSTED]) suspects.unshift(lastTimeout)
  if (lacksProducerId(trace)) suspects.push('enable.idempotence')
  if (recordIndexOf(trace).memory[record] >= 0) suspects.push('buffer.memory')
  if (lastQueuedReadAt(trace, scenario.world.service, endEvent) > facts.wait.to) suspects.push('service')
  return {
    suspects: [...suspects, 'producer.batchExpiry'],
    about: ['faults'],
    text: toPlainText(text),
    timers: namedTimers.map(({ id }) => id),
    // `endedBy` names the setting that has ended the measured wait. Only the measure `slowest` is the wait of this
    // record.
    endedBy: measure === 'slowest' ? endingInputOf(facts, expiredLimit) : undefined,
  }
}
