// Names what decides the result of one variant, as a clause without a period.

import { code, type RichTextPart } from '../../../../core/text/richText.ts'
import { rules } from '../../../../core/trace/rules.ts'
import { causeOf, ruleOf } from '../../../../core/trace/trace.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import { settingInForce } from '../../explain/settingValue.ts'
import { batchExpirySetting } from '../../results/batchExpiry.ts'
import { HELD_BY_EARLIER_BATCH, RETRIES_EXHAUSTED } from '../../trace/producerRules.ts'
import { isErrorResponse } from '../explain/recordSentences.ts'
import { describeCallLimit } from '../results/apiCall.ts'
import type { BlockingCall } from '../results/blockingCalls.ts'
import { settingCode } from '../results/phrases.ts'
import { attemptCountOf, describeRecordEnd, endRule } from '../results/recordEnds.ts'
import { recordIndexOf } from '../results/recordIndex.ts'
import { describeWait } from '../results/recordTime.ts'
import { callIntervalsOf } from '../timeSpent/apiCall.ts'
import type { WaitInterval } from '../timeSpent/intervals.ts'
import { recordIntervalsOf, timeSharesOf } from '../timeSpent/record.ts'
import type { Side } from './comparison.ts'
import { isFailure } from './outcome.ts'
import { durationOf } from './records.ts'

const REQUEST_TIMEOUT = 'request.timeout.ms'

const noAcks: RichTextPart[] = [code('acks=0'), ' does not wait for a response']

const isUnacknowledged = (scenario: Scenario, { index }: Side): boolean =>
  settingInForce(scenario, index, 'acks')?.value === '0'

export function deciderOf(scenario: Scenario, side: Side, other: Side): RichTextPart[] {
  const { trace, index, status, apiCall, call, explained } = side
  if (status === 'stopped')
    return [trace.ended === 'thrown' ? 'the poll loop throws an exception' : 'the simulation reaches its event limit']
  if (call) return describeBlockingCall(scenario, side, call)
  if (apiCall) return status === 'ok' ? describeLongestWait(scenario, side) : describeCallLimit(scenario, trace, index)
  switch (side.records[explained]) {
    case undefined:
      return ['the application sends no record during the run']
    case 'ok':
      return (
        describeAvoidedProblem(scenario, side, other) ??
        describeSerialRetries(scenario, side, other) ??
        describeLongestWait(scenario, side)
      )
    case 'duplicated':
      return settingInForce(scenario, index, 'enable.idempotence')
        ? ['a retry writes the record again (', settingCode(scenario, index, 'enable.idempotence'), ')']
        : [settingCode(scenario, index, 'retries'), ' writes the record again']
    case 'unwritten':
      return noAcks
    default:
      return [...describeLastAttempt(scenario, side), ...describeRecordEnd(scenario, trace, index, explained)]
  }
}

/** The intervals of the explained record, or of the call. */
export function intervalsOf({ trace, apiCall, explained, records }: Side): WaitInterval[] {
  if (apiCall) return callIntervalsOf(trace, apiCall)
  return records[explained] ? recordIntervalsOf(trace, explained) : []
}

function hasNoRetryLeft({ trace, explained }: Side): boolean {
  const row = recordIndexOf(trace).ended[explained] ?? -1
  return row >= 0 && endRule(trace, row) === rules[RETRIES_EXHAUSTED]
}

/** `retries` alone does not explain why or when a record fails. */
function describeLastAttempt(scenario: Scenario, side: Side): RichTextPart[] {
  if (!hasNoRetryLeft(side)) return []
  const { trace, index, explained } = side
  const batchEnd = causeOf(trace, recordIndexOf(trace).ended[explained])
  if (isErrorResponse(trace, causeOf(trace, batchEnd))) return ['the broker returns an error and ']
  const setting = intervalsOf(side).findLast(({ what }) => what === 'in flight')?.rule.setting
  if (setting === undefined) return ['the connection fails and ']
  if (setting === REQUEST_TIMEOUT && cancelsOtherRequests(side))
    return [settingCode(scenario, index, setting), ' cancels all requests on the connection and ']
  return [
    settingCode(scenario, index, setting),
    setting.endsWith('.ms') ? ' expires and ' : ' ends the connection and ',
  ]
}

/** Whether the explained record, or the next one that fails, is canceled by the timeout of another request. */
const cancelsOtherRequests = ({ trace, records, explained }: Side): boolean =>
  [explained, records.indexOf('failed', explained + 1)].some(
    (record) => record >= 0 && recordIntervalsOf(trace, record).some(({ collateralOf }) => collateralOf !== undefined),
  )

/** Why a record is delivered once here, although the other variant fails or duplicates it. */
function describeAvoidedProblem(scenario: Scenario, side: Side, other: Side): RichTextPart[] | undefined {
  const { trace, index, explained } = side
  const status = other.records[explained]
  if (other.status === 'stopped' || (status !== 'duplicated' && !isFailure(status))) return undefined
  const setting = (key: string): RichTextPart => settingCode(scenario, index, key)
  const { knownAgain, batch, memory } = recordIndexOf(trace)
  const attempts = attemptCountOf(trace, explained)
  if (status === 'duplicated' && knownAgain[batch[explained]] >= 0)
    return [setting('enable.idempotence'), ' prevents a duplicate']
  if (status === 'rejected' && memory[explained] < 0) return [setting('buffer.memory'), ' has room for the record']
  if (hasNoRetryLeft(other) && attempts > attemptCountOf(other.trace, explained))
    return [setting('retries'), ' allows another attempt']
  if (status === 'duplicated' || hasNoRetryLeft(other)) {
    if (isUnacknowledged(scenario, side)) return noAcks
    const [own, others] = [side, other].map((each) => settingInForce(scenario, each.index, REQUEST_TIMEOUT)?.value)
    return Number(own) > Number(others) ? ['the response arrives within ', setting(REQUEST_TIMEOUT)] : undefined
  }
  const limit = limitOfSameWait(scenario, side, other)
  const waitsLonger = durationOf(trace, explained) > durationOf(other.trace, explained)
  return limit && waitsLonger ? [setting(limit), ' allows a longer wait'] : undefined
}

/** The setting that limits, in this variant, the wait that a setting ends in the other. */
function limitOfSameWait(scenario: Scenario, { trace, index, explained }: Side, other: Side): string | undefined {
  const { appended, ended } = recordIndexOf(other.trace)
  const expired = endRule(other.trace, ended[explained]).setting
  const { memory, awaits } = recordIndexOf(trace)
  const blocked = Math.max(memory[explained], awaits[explained])
  const ofSend = blocked < 0 ? undefined : ruleOf(trace, blocked).setting
  const key = appended[explained] >= 0 ? batchExpirySetting(scenario, index) : ofSend
  if (!key || !expired) return undefined
  const isEqual = settingInForce(scenario, index, key)?.value === settingInForce(scenario, other.index, expired)?.value
  return isEqual ? undefined : key
}

/** Undefined unless the limit of 1 retry in flight explains most of the time by which this variant is slower. */
function describeSerialRetries(scenario: Scenario, side: Side, other: Side): RichTextPart[] | undefined {
  const heldMs = (of: Side): number =>
    intervalsOf(of).reduce(
      (sum, { rule, from, to }) => (rule === rules[HELD_BY_EARLIER_BATCH] ? sum + to - from : sum),
      0,
    )
  if (side.ms <= other.ms || 2 * (heldMs(side) - heldMs(other)) <= side.ms - other.ms) return undefined
  return [settingCode(scenario, side.index, 'enable.idempotence'), ' allows only 1 retry in flight']
}

function describeLongestWait(scenario: Scenario, side: Side): RichTextPart[] {
  const [longest] = timeSharesOf(intervalsOf(side)).sort((a, b) => b.total - a.total)
  if (!longest) return isUnacknowledged(scenario, side) ? noAcks : ['there is no wait']
  // The timeout of a send() that returned has not decided anything.
  const isTimeout = longest.what === 'metadata' || longest.what === 'memory'
  return ['the longest wait is ', ...describeWait(scenario, side.index, longest, { withSetting: !isTimeout })]
}

function describeBlockingCall(scenario: Scenario, side: Side, call: BlockingCall): RichTextPart[] {
  const { trace, index, explained, records } = side
  const name = code(call.name)
  if (call.isForced) return ['the timeout of ', name, ' ends the wait']
  if (call.name === 'partitionsFor()') {
    if (call.outcome !== 'throws') return [name, ' returns when it has metadata']
    const { setting } = ruleOf(trace, call.end)
    return [setting ? settingCode(scenario, index, setting) : code('close()'), ' ends the wait']
  }
  if (call.outcome !== 'blocks' && call.ms === 0) return [name, ' has nothing to wait for']
  const isBehindRecord = records[explained] === (call.outcome === 'blocks' ? 'pending' : 'failed')
  if (isBehindRecord && wasPendingAt(side, call.row))
    return [name, ' waits for a record and ', ...describeRecordEnd(scenario, trace, index, explained)]
  return [name, ` waits for all pending ${call.name === 'flush()' ? 'records' : 'requests'}`]
}

function wasPendingAt({ trace, explained }: Side, row: number): boolean {
  const { called, ended } = recordIndexOf(trace)
  return called[explained] < row && (ended[explained] < 0 || ended[explained] > row)
}
