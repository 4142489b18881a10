// Explains why a call blocks: flush(), close() or partitionsFor() of a producer, or the call of a consumer or an admin
// client. For example: "The topic does not exist, so the brokers have no metadata for it. partitionsFor() gives up after
// max.block.ms=60000."
//
// The two exported entries belong to the lab's table of explanations. Each returns undefined if it does not fit the run.
// The `timers` of an explanation are those that its text names, so that the picture can show them.

import type { DrawnRun, WrittenExplanation } from '../../../../analysis/results/explanations/table.ts'
import type { Range } from '../../../../base/core/range.ts'
import { toPlainText } from '../../../../base/core/text/richText.ts'
import { ruleOf, type Trace } from '../../../../base/core/trace/trace.ts'
import { formatSettingAsCode } from '../../../shared/client/explain/settingValue.ts'
import { clientTimers } from '../../../shared/client/timers/timers.ts'
import { describeSetback } from '../../explanations/setbackSentences.ts'
import { faultPeriodsOf, mainSetbackIn } from '../../explanations/setbacks.ts'
import { readCallerOutcome } from '../headline/outcome.ts'
import { findLongestCall } from '../headline/readings.ts'
import { NO_RECORD } from '../headline/records.ts'
import { describeCallLimit } from '../results/apiCall.ts'
import type { BlockingCall } from '../results/blockingCalls.ts'
import { MISSING_TOPIC } from './obstacles.ts'

/** The scenario of a drawn run has only one variant. */
const ONLY_VARIANT = 0

export const FORCED_CLOSE =
  'When the timeout of close() expires, the producer fails the records that still wait, and close() returns.'

export const describeWaitForRecords = (callName: string): string =>
  `${callName} waits until every record has succeeded or failed.`

/** Explains the call of a consumer or an admin client: what holds it up, and how it ends. */
export function consumerOrAdminCall({ trace, scenario }: DrawnRun): WrittenExplanation | undefined {
  const { apiCall, status } = readCallerOutcome(trace, scenario)
  if (!apiCall) return undefined
  const obstacle = describeObstacle(trace, apiCall)
  if (status === 'ok') {
    if (obstacle) return { text: `${obstacle} ${apiCall.name} is delayed, but gets its response in the end.` }
    return { text: `${apiCall.name} gets what it needs before any limit ends the call.` }
  }

  const { text, suspects: namedSettings } = describeCallLimit(scenario, trace, ONLY_VARIANT)
  const allTimers = clientTimers(scenario, ONLY_VARIANT)
  const namedTimers = allTimers.filter(({ input }) => input !== undefined && namedSettings.includes(input))
  const ending = toPlainText(text)
  return { text: obstacle ? `${obstacle} ${ending}` : ending, timers: namedTimers.map(({ id }) => id) }
}

/** Explains the longest call of a producer, if the result is about that call and it is not a send(). */
export function producerCall(run: DrawnRun): WrittenExplanation | undefined {
  const { trace, scenario, measure, readings } = run
  const { calls, record, status } = readCallerOutcome(trace, scenario)
  const isAboutBlocking = measure === 'blocked' && readings.blocked?.severity !== 'none'
  const hasRecords = record !== NO_RECORD
  if (hasRecords && !isAboutBlocking) return undefined

  // `calls` does not include send(). If that is the longest call, the explanations of its record apply.
  const longestCallEvent = findLongestCall(trace)?.row
  const call = calls.find(({ row: startEvent }) => startEvent === longestCallEvent)
  if (!call) return undefined
  if (call.isForced) return { text: FORCED_CLOSE, timers: ['close'] }
  if (call.name === 'partitionsFor()') return explainFailedPartitionsFor(run, call)
  // What keeps a record from succeeding also explains the call that waits for it.
  if (hasRecords && status !== 'ok') return undefined
  return { text: describeWaitForRecords(call.name) }
}

function explainFailedPartitionsFor({ trace, scenario }: DrawnRun, call: BlockingCall): WrittenExplanation | undefined {
  if (call.outcome !== 'throws') return undefined
  const timeoutKey = ruleOf(trace, call.end).setting
  const obstacle = describeObstacle(trace, { from: call.at, to: call.at + call.ms })
  if (!timeoutKey || !obstacle) return undefined
  const timeout = toPlainText([formatSettingAsCode(scenario, ONLY_VARIANT, timeoutKey)])
  return { text: `${obstacle} partitionsFor() gives up after ${timeout}.`, timers: ['max-block'] }
}

/** Returns one sentence about what holds up a call during its wait, or undefined if nothing does. */
function describeObstacle(trace: Trace, wait: Range): string | undefined {
  const connectionProblem = mainSetbackIn(trace, wait)
  if (connectionProblem) return describeSetback(trace, connectionProblem)

  const faultsAtStart = faultPeriodsOf(trace).filter(({ from, to }) => from <= wait.from && wait.from < to)
  if (faultsAtStart.some(({ kind }) => kind === 'no coordinator'))
    return 'The group has no coordinator, so the consumer keeps asking for one.'
  if (faultsAtStart.some(({ kind }) => kind === 'no topic')) return MISSING_TOPIC
  return undefined
}
