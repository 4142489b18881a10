// Explains which setting ended a record, or would end it.

import { formatDuration } from '../../../../base/core/text/duration.ts'
import { code, linkedNumber, type TextPiece } from '../../../../base/core/text/richText.ts'
import { type Rule, rules } from '../../../../base/core/trace/rules.ts'
import {
  armedByOf,
  causeOf,
  fieldOf,
  hasRule,
  kindOf,
  ruleOf,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { settingCode, settingInForce } from '../../../../models/client/explain/settingValue.ts'
import { batchExpirySetting } from '../../../../models/client/results/batchExpiry.ts'
import { isExpiryPostponed, lacksProducerId } from '../../../../models/client/results/producerId.ts'
import { lastBatchRow, recordIndexOf, recordOutcomeOf } from '../../../../models/client/results/recordIndex.ts'
import * as kind from '../../../../models/client/trace/events.ts'
import * as producerRule from '../../../../models/client/trace/producerRules.ts'
import * as rule from '../../../../models/client/trace/rules.ts'

type RecordsByOutcome = {
  readonly count: number
  readonly ok: number[]
  readonly failed: number[]
  readonly open: number[]
}

export function recordsByOutcome(trace: Trace): RecordsByOutcome {
  const { count } = recordIndexOf(trace)
  const ends: RecordsByOutcome = { count, ok: [], failed: [], open: [] }
  for (let record = 0; record < count; record++) {
    const outcome = recordOutcomeOf(trace, record)
    const into = outcome === undefined ? ends.open : outcome === 'ok' ? ends.ok : ends.failed
    into.push(record)
  }
  return ends
}

/** How many times the record's batch was sent. */
export function attemptCountOf(trace: Trace, record: number): number {
  const { batch, rowsOf } = recordIndexOf(trace)
  return rowsOf(batch[record] ?? -1).filter((row) => kindOf(trace, row) === kind.SEND).length
}

/** Describes the setting or other cause that failed a record. For an unfinished record, describes what would end it. */
export function describeRecordEnd(scenario: Scenario, trace: Trace, variant: number, record: number): TextPiece[] {
  const row = recordIndexOf(trace).ended[record] ?? -1
  if (row < 0) return describeExpectedEnd(scenario, trace, variant, record)
  const by = endRule(trace, row)
  const value = (key: string | undefined) => settingCode(scenario, variant, key ?? '')
  const isExpired = by === rules[producerRule.BATCH_EXPIRED] || by === rules[producerRule.BATCH_EXPIRED_UNSENT]
  if (isExpired && isExpiryPostponed(trace, causeOf(trace, row)))
    return [value(by.setting), ' ends the wait only when the producer has its ID']
  switch (by) {
    case rules[producerRule.RETRIES_EXHAUSTED]:
      return [value('retries'), attemptCountOf(trace, record) > 1 ? ' allows no further retry' : ' allows no retry']
    case rules[producerRule.NOT_RETRIABLE]:
      return ['the broker returns an error that is not retriable']
    case rules[producerRule.MEMORY_CLOSED]:
    case rules[producerRule.CLOSE_FORCED]:
    case rules[producerRule.SEND_AFTER_CLOSE]:
      return [code('close()'), ' fails the record']
    case rules[producerRule.MEMORY_TIMED_OUT]:
      return [value(by.setting), ' ends the wait for ', value('buffer.memory')]
    case rules[producerRule.MEMORY_EXHAUSTED]:
      return [value(by.setting), ' makes send() throw']
    case rules[producerRule.BATCH_TOO_LARGE]:
      return [value('batch.size'), ' is larger than ', value(by.setting)]
    case rules[producerRule.RECORD_TOO_LARGE]:
      return ['the record is larger than ', value(by.setting)]
    case rules[producerRule.APPEND_TO_RETRIED_BUG]:
      return ['a producer bug (KAFKA-3594) fails the record']
    case rules[producerRule.BATCH_EXPIRED_UNSENT]:
      return [value(by.setting), ...describeLingerOffset(scenario, trace, variant, row), ' expires the queued batch']
    default:
      return [value(by.setting), ' ends the wait']
  }
}

/** The age of a batch that is not full counts from the end of linger.ms. */
function describeLingerOffset(scenario: Scenario, trace: Trace, variant: number, ended: number): TextPiece[] {
  const opened = armedByOf(trace, causeOf(trace, ended))
  const linger = settingInForce(scenario, variant, 'linger.ms')?.value ?? '0'
  if (linger === '0' || opened < 0 || timeOfRow(trace, ended) <= fieldOf(trace, opened, 'expiresAt')) return []
  return [', counted after ', settingCode(scenario, variant, 'linger.ms'), ',']
}

/** The rule that ended a record: its own, or else that of its batch. */
export function endRule(trace: Trace, ended: number): Rule {
  const own = ruleOf(trace, ended)
  const cause = causeOf(trace, ended)
  return own === rules[rule.NO_RULE] && cause >= 0 ? ruleOf(trace, cause) : own
}

/** Describes what would end a record that is unfinished at the end of the run. */
function describeExpectedEnd(scenario: Scenario, trace: Trace, variant: number, record: number): TextPiece[] {
  const { awaits: metadata, memory, appended, batch, opened } = recordIndexOf(trace)
  const value = (key: string) => settingCode(scenario, variant, key)
  if ((appended[record] ?? -1) < 0) {
    const awaits = Math.max(metadata[record] ?? -1, memory[record] ?? -1)
    if (awaits >= 0 && hasRule(trace, awaits, producerRule.MEMORY_BLOCKS_FOREVER))
      return [value('block.on.buffer.full'), ' blocks without a timeout']
    if (awaits >= 0 && !Number.isFinite(fieldOf(trace, awaits, 'deadline'))) return ['no setting limits the wait']
    return awaits < 0
      ? ['the run ends just after send()']
      : [value(ruleOf(trace, awaits).setting ?? ''), ' would end the wait']
  }
  const expiry = batchExpirySetting(scenario, variant)
  if (expiry && lacksProducerId(trace)) return [value(expiry), ' does not apply without a producer ID']
  const begun = opened[batch[record] ?? 0] ?? 0
  if (expiry === 'delivery.timeout.ms') {
    const at = linkedNumber(formatDuration(fieldOf(trace, begun, 'expiresAt')), begun)
    return [value('delivery.timeout.ms'), ' would end the wait at ', at]
  }
  const request = settingInForce(scenario, variant, 'request.timeout.ms')
  if (!request) return ['no setting limits the wait']
  const expiresAt = queueDeadlineOf(trace, batch[record] ?? 0)
  if (expiresAt !== undefined)
    return Number.isFinite(expiresAt)
      ? [value('request.timeout.ms'), ' would expire the queued batch']
      : ['no setting limits the wait in the accumulator']
  return [value('request.timeout.ms'), ' limits each attempt and ', value('retries'), ' limits the retries']
}

/** The deadline of a batch that is queued at the end of the run. Undefined if it is in flight. */
function queueDeadlineOf(trace: Trace, batch: number): number | undefined {
  const last = lastBatchRow(trace, batch)
  if (last === undefined || wordAt(trace, last, 'to') === 'IN_FLIGHT') return undefined
  return fieldOf(trace, last, 'expiresAt')
}
