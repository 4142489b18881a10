// Explains which setting ended a record, or would end it.

import { memoize } from '../../../../base/core/memoize.ts'
import { formatDuration } from '../../../../base/core/text/duration.ts'
import { code, linkedNumber, type RichText, type TextPiece } from '../../../../base/core/text/richText.ts'
import { type Rule, rules } from '../../../../base/core/trace/rules.ts'
import {
  armedByOf,
  causeOf,
  type EventIndex,
  fieldOf,
  hasKind,
  hasRule,
  kindOf,
  restFieldsOf,
  ruleOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { words } from '../../../../base/core/trace/words.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import { termsOf } from '../../../../base/kafka/vocabulary.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import { BATCH } from '../../../../simulation/client/trace/producerEvents.ts'
import * as producerRule from '../../../../simulation/client/trace/producerRules.ts'
import * as rule from '../../../../simulation/client/trace/rules.ts'
import { formatSettingAsCode, fullQueueKeyOf, settingInForce } from '../../../shared/client/events/settingValue.ts'
import { batchExpirySetting } from '../../../shared/client/results/batchExpiry.ts'
import { isExpiryPostponed, lacksProducerId } from '../../../shared/client/results/producerId.ts'
import { lastBatchEvent, recordIndexOf, recordOutcomeOf } from '../../../shared/client/results/recordIndex.ts'
import { describeMetadataLimit } from '../../explanations/timeouts.ts'

type RecordsByOutcome = {
  readonly count: number
  readonly ok: number[]
  readonly failed: number[]
  readonly open: number[]
}

export const recordsByOutcome = memoize(sortRecords)

function sortRecords(trace: Trace): RecordsByOutcome {
  const { count } = recordIndexOf(trace)
  const ends: RecordsByOutcome = { count, ok: [], failed: [], open: [] }
  for (let record = 0; record < count; record++) {
    const outcome = recordOutcomeOf(trace, record)
    if (outcome === undefined) ends.open.push(record)
    else if (outcome === 'ok') ends.ok.push(record)
    else ends.failed.push(record)
  }
  return ends
}

/** How many times the record's batch was sent. */
export function attemptCountOf(trace: Trace, record: number): number {
  const { batch, eventsOf } = recordIndexOf(trace)
  return eventsOf(batch[record] ?? -1).filter((event) => kindOf(trace, event) === kind.SEND).length
}

/** A sentence about what ends a record or a call. `suspects` are the inputs that it names. */
export type NamedLimit = { readonly suspects: readonly string[]; readonly text: RichText }

/** Describes the setting or other cause that failed a record. For an unfinished record, describes what would end it. */
export function describeRecordEnd(scenario: Scenario, trace: Trace, variant: number, record: number): NamedLimit {
  const event = recordIndexOf(trace).ended[record] ?? -1
  if (event < 0) return describeExpectedEnd(scenario, trace, variant, record)
  const by = endRule(trace, event)
  const key = by.setting ?? ''
  const value = (each: string) => formatSettingAsCode(scenario, variant, each)
  const isExpired = by === rules[producerRule.BATCH_EXPIRED] || by === rules[producerRule.BATCH_EXPIRED_UNSENT]
  if (isExpired && isExpiryPostponed(trace, causeOf(trace, event)))
    return {
      suspects: [key],
      text: ['The record cannot expire before the producer has its ID, so it waits longer than ', value(key), '.'],
    }
  switch (by) {
    case rules[producerRule.RETRIES_EXHAUSTED]:
      return attemptCountOf(trace, record) > 1
        ? {
            suspects: ['retries'],
            text: ['The producer has no retry left (', value('retries'), '), so the record fails.'],
          }
        : {
            suspects: ['retries'],
            text: ['The producer does not retry (', value('retries'), '), so the record fails.'],
          }
    case rules[producerRule.NOT_RETRIABLE]:
      return { suspects: [], text: ['The broker’s error is not retriable, so the record fails at once.'] }
    case rules[producerRule.MEMORY_CLOSED]:
    case rules[producerRule.CLOSE_FORCED]:
    case rules[producerRule.SEND_AFTER_CLOSE]:
      return { suspects: [], text: ['The application calls ', code('close()'), ', so the record fails.'] }
    case rules[producerRule.MEMORY_TIMED_OUT]:
      return {
        suspects: [key, 'buffer.memory'],
        text: [
          'The buffer is full (',
          value('buffer.memory'),
          '), so send() blocks and gives up after ',
          value(key),
          '.',
        ],
      }
    case rules[producerRule.MEMORY_EXHAUSTED]:
      return {
        suspects: [key],
        text: ['The buffer is full, and with ', value(key), ', send() throws instead of waiting.'],
      }
    case rules[producerRule.QUEUE_FULL]: {
      const limit = fullQueueKeyOf(scenario, variant)
      return {
        suspects: [limit],
        text: ['The producer’s queue is full (', value(limit), '), so it rejects the record.'],
      }
    }
    case rules[producerRule.TOPIC_UNKNOWN]:
      return {
        suspects: [],
        text: ['The records fail when the topic has been missing from the client’s metadata for 30 s.'],
      }
    case rules[producerRule.BATCH_TOO_LARGE]:
      return {
        suspects: ['batch.size', key],
        text: ['The record fails, because ', value('batch.size'), ' is larger than ', value(key), '.'],
      }
    case rules[producerRule.RECORD_TOO_LARGE]:
      return { suspects: [key], text: ['The record is larger than ', value(key), ', so it fails.'] }
    case rules[producerRule.APPEND_TO_RETRIED_BUG]:
      return { suspects: [], text: ['The record fails because of a bug in the producer (KAFKA-3594).'] }
    case rules[producerRule.BATCH_EXPIRED_UNSENT]:
      return isCountedAfterLinger(scenario, trace, variant, event)
        ? {
            suspects: [key, 'linger.ms'],
            text: ['The record is still unsent after ', value('linger.ms'), ' plus ', value(key), ', so it fails.'],
          }
        : { suspects: [key], text: ['The record cannot be sent within ', value(key), ', so it fails.'] }
    default:
      return { suspects: [key], text: describeExpiry(trace, record, value(key)) }
  }
}

/** Says that a record fails when a limit expires. The limit is that of send() if the record is in no batch yet. */
function describeExpiry(trace: Trace, record: number, limit: TextPiece): RichText {
  const blocksInSend = recordIndexOf(trace).appended[record] < 0 && !usesLibrdkafka(trace, 'producer')
  if (blocksInSend) return describeMetadataLimit(trace, limit)
  if (attemptCountOf(trace, record) === 0) return ['The record is never sent, and fails when ', limit, ' expires.']
  const { batch, eventsOf } = recordIndexOf(trace)
  const isRetried = eventsOf(batch[record]).some(
    (event) => hasKind(trace, event, BATCH) && wordAt(trace, event, 'to') === 'RETRYING',
  )
  if (isRetried) return ['The producer keeps trying until ', limit, ' expires, and then the record fails.']
  return ['The record waits until ', limit, ' expires, and then fails.']
}

/** Returns the errors of the responses that made a batch retry or fail. `events` are those of the batch. */
export const responseErrorsOf = (trace: Trace, events: readonly EventIndex[]): string[] =>
  events.flatMap((event) => {
    const cause = causeOf(trace, event)
    const errors = hasKind(trace, cause, kind.COMPLETED) ? restFieldsOf(trace, cause) : []
    return errors.map((error) => words[error]).find((error) => error !== 'NONE') ?? []
  })

/** The age of a batch that is not full counts from the end of linger.ms. */
function isCountedAfterLinger(scenario: Scenario, trace: Trace, variant: number, ended: number): boolean {
  const opened = armedByOf(trace, causeOf(trace, ended))
  const linger = settingInForce(scenario, variant, 'linger.ms')?.value ?? '0'
  return linger !== '0' && opened >= 0 && timeOf(trace, ended) > fieldOf(trace, opened, 'expiresAt')
}

/** The rule that ended a record: its own, or else that of its batch. */
export function endRule(trace: Trace, ended: number): Rule {
  const own = ruleOf(trace, ended)
  const cause = causeOf(trace, ended)
  return own === rules[rule.NO_RULE] && cause >= 0 ? ruleOf(trace, cause) : own
}

/** Describes what would end a record that is unfinished at the end of the run. */
function describeExpectedEnd(scenario: Scenario, trace: Trace, variant: number, record: number): NamedLimit {
  const { awaits: metadata, memory, appended, batch, opened } = recordIndexOf(trace)
  const value = (key: string) => formatSettingAsCode(scenario, variant, key)
  if ((appended[record] ?? -1) < 0) {
    const awaits = Math.max(metadata[record] ?? -1, memory[record] ?? -1)
    if (awaits >= 0 && hasRule(trace, awaits, producerRule.MEMORY_BLOCKS_FOREVER))
      return {
        suspects: ['block.on.buffer.full'],
        text: ['The buffer is full, and with ', value('block.on.buffer.full'), ', send() blocks without a timeout.'],
      }
    if (awaits >= 0 && !Number.isFinite(fieldOf(trace, awaits, 'deadline')))
      return { suspects: [], text: ['This release has no setting that limits how long send() blocks.'] }
    if (awaits < 0) return { suspects: [], text: [`The simulation ends just after ${termsOf(trace).send}.`] }
    const key = ruleOf(trace, awaits).setting ?? ''
    return {
      suspects: [key],
      text: ['The simulation ends while send() still blocks. It would give up after ', value(key), '.'],
    }
  }
  const expiry = batchExpirySetting(scenario, variant)
  if (expiry && lacksProducerId(trace) && !usesLibrdkafka(trace, 'producer'))
    return {
      suspects: [expiry],
      text: ['The record cannot expire before the producer has its ID, so ', value(expiry), ' does not apply.'],
    }
  const begun = opened[batch[record] ?? 0] ?? 0
  if (expiry === 'delivery.timeout.ms') {
    const at = linkedNumber(formatDuration(fieldOf(trace, begun, 'expiresAt')), begun)
    return {
      suspects: ['delivery.timeout.ms'],
      text: [
        'The record still waits when the simulation ends, and would fail at ',
        at,
        ' (',
        value('delivery.timeout.ms'),
        ').',
      ],
    }
  }
  const request = settingInForce(scenario, variant, 'request.timeout.ms')
  if (!request) return { suspects: [], text: ['This release has no setting that limits how long a record waits.'] }
  const expiresAt = queueDeadlineOf(trace, batch[record] ?? 0)
  if (expiresAt !== undefined)
    return Number.isFinite(expiresAt)
      ? {
          suspects: ['request.timeout.ms'],
          text: [
            'The record is still unsent when the simulation ends, and would fail after ',
            value('request.timeout.ms'),
            '.',
          ],
        }
      : { suspects: [], text: ['This release has no setting that limits how long an unsent record waits.'] }
  return {
    suspects: ['request.timeout.ms', 'retries'],
    text: [
      'The record still waits when the simulation ends. Its limits are ',
      value('request.timeout.ms'),
      ' for each attempt, and ',
      value('retries'),
      '.',
    ],
  }
}

/** The deadline of a batch that is queued at the end of the run. Undefined if it is in flight. */
function queueDeadlineOf(trace: Trace, batch: number): number | undefined {
  const last = lastBatchEvent(trace, batch)
  if (last === undefined || wordAt(trace, last, 'to') === 'IN_FLIGHT') return undefined
  return fieldOf(trace, last, 'expiresAt')
}
