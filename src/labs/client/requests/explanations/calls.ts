// Explains a call that blocks: flush(), close() and partitionsFor() of a producer, or the call of a consumer or an admin client.

import type { DrawnRun, WrittenExplanation } from '../../../../analysis/results/explanations/table.ts'
import type { Range } from '../../../../base/core/range.ts'
import { toPlainText } from '../../../../base/core/text/richText.ts'
import { ruleOf, type Trace } from '../../../../base/core/trace/trace.ts'
import { settingCode } from '../../../shared/client/explain/settingValue.ts'
import { clientTimers } from '../../../shared/client/timers/timers.ts'
import { describeSetback } from '../../explanations/setbackSentences.ts'
import { faultPeriodsOf, mainSetbackIn } from '../../explanations/setbacks.ts'
import { outcomeOf } from '../headline/outcome.ts'
import { longestCallOf } from '../headline/readings.ts'
import { describeCallLimit } from '../results/apiCall.ts'
import { MISSING_TOPIC } from './obstacles.ts'

type Explanation = WrittenExplanation | undefined

export const FORCED_CLOSE =
  'When the timeout of close() expires, the producer fails the records that still wait, and close() returns.'

export const describeWaitForRecords = (call: string): string =>
  `${call} waits until every record has succeeded or failed.`

function describeCallObstacle(trace: Trace, call: Range): string | undefined {
  const setback = mainSetbackIn(trace, call)
  if (setback) return describeSetback(trace, setback)
  const kinds = faultPeriodsOf(trace)
    .filter(({ from, to }) => from <= call.from && call.from < to)
    .map(({ kind }) => kind)
  if (kinds.includes('no coordinator')) return 'The group has no coordinator, so the consumer keeps asking for one.'
  return kinds.includes('no topic') ? MISSING_TOPIC : undefined
}

export function consumerOrAdminCall({ trace, scenario }: DrawnRun): Explanation {
  const { apiCall, status } = outcomeOf(trace, scenario)
  if (!apiCall) return undefined
  const obstacle = describeCallObstacle(trace, apiCall)
  if (status === 'ok' && obstacle)
    return { text: `${obstacle} ${apiCall.name} is delayed, but gets its response in the end.` }
  if (status === 'ok') return { text: `${apiCall.name} gets what it needs before any limit ends the call.` }
  const { text, suspects } = describeCallLimit(scenario, trace, 0)
  const named = clientTimers(scenario, 0).filter(({ input }) => input !== undefined && suspects.includes(input))
  const limit = toPlainText(text)
  return { text: obstacle ? `${obstacle} ${limit}` : limit, timers: named.map(({ id }) => id) }
}

export function producerCall(drawn: DrawnRun): Explanation {
  const { trace, scenario, measure, readings } = drawn
  const { calls, record, status } = outcomeOf(trace, scenario)
  const isAsked = (measure === 'blocked' && readings.blocked?.severity !== 'none') || record < 0
  const longestRow = isAsked ? longestCallOf(trace)?.row : undefined
  const call = calls.find(({ row }) => row === longestRow)
  if (!call) return undefined
  if (call.isForced) return { text: FORCED_CLOSE, timers: ['close'] }
  if (call.name === 'partitionsFor()') {
    const key = call.outcome === 'throws' ? ruleOf(trace, call.end).setting : undefined
    const obstacle = describeCallObstacle(trace, { from: call.at, to: call.at + call.ms })
    if (!key || !obstacle) return undefined
    const limit = toPlainText([settingCode(scenario, 0, key)])
    return { text: `${obstacle} partitionsFor() gives up after ${limit}.`, timers: ['max-block'] }
  }
  // What keeps a record from succeeding also explains the call that waits for it.
  return status === 'ok' || record < 0 ? { text: describeWaitForRecords(call.name) } : undefined
}
