// Explains why a call blocks: flush(), close() or partitionsFor() of a producer, or the call of a consumer or an admin
// client. For example: "partitionsFor() gives up after max.block.ms=60000."
//
// The two exported entries belong to the lab's table of explanations. Each returns undefined if it does not fit the run.
// A `DrawnRun` has one variant's trace and readings, and the `measure` that the headline starts with.
// The `timers` of an explanation are those that its text names, so that the picture can show them.

import type { DrawnRun, WrittenExplanation } from '../../../../analysis/results/explanations/table.ts'
import type { Range } from '../../../../base/core/range.ts'
import { toPlainText } from '../../../../base/core/text/richText.ts'
import { ruleOf, type Trace } from '../../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import { formatSettingAsCode } from '../../../shared/client/events/settingValue.ts'
import { clientTimers } from '../../../shared/client/timers/timers.ts'
import { mainSetbackIn } from '../../explanations/episodes.ts'
import { describeSetback } from '../../explanations/setbackSentences.ts'
import { faultPeriodsOf } from '../../explanations/setbacks.ts'
import { readCallerOutcome } from '../headline/outcome.ts'
import { findLongestCall } from '../headline/readings.ts'
import { NO_RECORD } from '../headline/records.ts'
import { describeCallLimit } from '../results/apiCall.ts'
import type { BlockingCall } from '../results/blockingCalls.ts'
import { consumerCallsOf } from '../scenario/editCalls.ts'
import { MISSING_TOPIC } from './obstacles.ts'

/** The scenario of a drawn run has only one variant. */
const ONLY_VARIANT = 0

/** Explains the call of a consumer or an admin client: what holds it up, and how it ends. */
export function consumerOrAdminCall({ trace, scenario }: DrawnRun): WrittenExplanation | undefined {
  const { apiCall, status } = readCallerOutcome(trace, scenario)
  if (!apiCall) return undefined
  const obstacle = describeObstacle(trace, apiCall)
  if (status === 'ok') {
    if (obstacle) return { text: `${obstacle} ${apiCall.name} is delayed, but gets its response in the end.` }
    return { text: `${apiCall.name} gets what it needs before any timeout expires.` }
  }

  const { text, suspects: namedSettings } = describeCallLimit(scenario, trace, ONLY_VARIANT)
  // The `input` of a timer is the id of the setting that gives its length.
  const allTimers = clientTimers(scenario, ONLY_VARIANT)
  const namedTimers = allTimers.filter(({ input }) => input !== undefined && namedSettings.includes(input))
  const ending = toPlainText(text)
  const ofArguments = consumerCallsOf(scenario).map((_, index) => `call.${index + 1}.timeout`)
  return {
    text: obstacle ? `${obstacle} ${ending}` : ending,
    timers: namedTimers.map(({ id }) => id),
    suspects: [...namedSettings, 'call.timeout', ...ofArguments],
    about: ['faults'],
  }
}

/** Explains the longest call of a producer, if the result is about that call and it is not a send(). */
export function producerCall(run: DrawnRun): WrittenExplanation | undefined {
  const { trace, scenario, measure, readings } = run
  const { calls, record, status } = readCallerOutcome(trace, scenario)
  // A run with records is explained by one of them, unless the result is the time for which a call blocks.
  const hasRecords = record !== NO_RECORD
  if (hasRecords && measure !== 'blocked') return undefined
  if (hasRecords && readings.blocked?.severity === 'none') {
    if (usesLibrdkafka(scenario.variants[0], 'producer'))
      return { text: 'produce() only puts a record into the queue, and returns.' }
    return {
      text: 'send() only puts a record into the buffer, and returns. It waits only for metadata or for free memory.',
    }
  }

  // `calls` does not include send(). If that is the longest call, the explanations of its record apply.
  const longestCallEvent = findLongestCall(trace)?.event
  const call = calls.find(({ event: startEvent }) => startEvent === longestCallEvent)
  if (!call) return undefined
  // `isForced` marks a close() whose timeout has expired.
  if (call.isForced) return closeGivesUp(run)
  if (call.name === 'partitionsFor()') return explainFailedPartitionsFor(run, call)
  // If a record does not succeed, the reason for that also explains why flush() or close() waits. So this leaves the
  // run to the explanations of records.
  if (hasRecords && status !== 'ok') return undefined
  return { text: `${call.name} waits until every record has succeeded or failed.` }
}

/** Fits if the timeout of close() expires. */
export function closeGivesUp({ trace, scenario }: DrawnRun): WrittenExplanation | undefined {
  const { workload } = scenario.world
  const isForced = readCallerOutcome(trace, scenario).calls.some((call) => call.isForced)
  if (!isForced || workload.kind !== 'produce') return undefined
  return {
    text: 'When the timeout of close() expires, the producer fails the records that still wait, and close() returns.',
    timers: ['close'],
    suspects: [...workload.calls.map((_, index) => `call.${index + 1}.timeout`), 'producer.boundedClose'],
    about: ['faults'],
  }
}

/**
 * Explains a partitionsFor() that throws after a timeout. Returns undefined if it does not, or if no obstacle is known.
 */
function explainFailedPartitionsFor({ trace, scenario }: DrawnRun, call: BlockingCall): WrittenExplanation | undefined {
  if (call.outcome !== 'throws') return undefined
  // `call.end` is the event at which the call throws. Its rule names the setting that has expired.
  const timeoutKey = ruleOf(trace, call.end).setting
  const obstacle = describeObstacle(trace, { from: call.at, to: call.at + call.ms })
  if (!timeoutKey || !obstacle) return undefined
  const timeout = toPlainText([formatSettingAsCode(scenario, ONLY_VARIANT, timeoutKey)])
  return { text: `${obstacle} partitionsFor() gives up after ${timeout}.`, timers: ['max-block'] }
}

/** Returns one sentence about what holds up a call during its wait, or undefined if nothing does. */
function describeObstacle(trace: Trace, wait: Range): string | undefined {
  // This is the problem with a connection that takes most of the wait, such as refused attempts.
  const connectionProblem = mainSetbackIn(trace, wait)
  if (connectionProblem) return describeSetback(trace, connectionProblem)

  const faultsAtStart = faultPeriodsOf(trace).filter(({ from, to }) => from <= wait.from && wait.from < to)
  if (faultsAtStart.some(({ kind }) => kind === 'no coordinator'))
    return 'The group has no coordinator, so the consumer keeps asking for one.'
  if (faultsAtStart.some(({ kind }) => kind === 'no topic')) return MISSING_TOPIC
  return undefined
}
