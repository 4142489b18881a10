// Explains which setting ended a record, or would end it, and how the record spent its time.

import { formatSecondsOrMillis } from '../../../../core/text/duration.ts'
import { withArticle } from '../../../../core/text/grammar.ts'
import {
  code,
  joinRichText,
  linkedNumber,
  type RichTextPart,
  type RichTextParts,
} from '../../../../core/text/richText.ts'
import { type Rule, rules } from '../../../../core/trace/rules.ts'
import { armedByOf, causeOf, fieldOf, kindOf, ruleOf, type Trace, timeOfRow } from '../../../../core/trace/trace.ts'
import { wordAt } from '../../../../results/names.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import { settingInForce } from '../../explain/settingValue.ts'
import { batchExpirySetting } from '../../results/batchExpiry.ts'
import * as kind from '../../trace/events.ts'
import * as producerKind from '../../trace/producerEvents.ts'
import * as producerRule from '../../trace/producerRules.ts'
import * as rule from '../../trace/rules.ts'
import type { IntervalKind } from '../timeSpent/intervals.ts'
import { recordIntervalsOf, type TimeShare, timeSharesOf } from '../timeSpent/record.ts'
import { recordIndexOf, recordLifetimeOf, recordOutcomeOf } from './recordIndex.ts'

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

/**
 * The record that best explains how a run ended: the first unfinished one, else the last to fail, else the last to
 * succeed. Returns -1 if there are no records.
 */
export function decisiveRecord(trace: Trace): number {
  const { ok, failed, open } = recordsByOutcome(trace)
  const { ended } = recordIndexOf(trace)
  const lastOf = (records: readonly number[]): number | undefined =>
    records.reduce<number | undefined>(
      (last, record) => (last === undefined || (ended[record] ?? -1) > (ended[last] ?? -1) ? record : last),
      undefined,
    )
  return open[0] ?? lastOf(failed) ?? lastOf(ok) ?? -1
}

export const textOfPart = (part: RichTextPart): string => (typeof part === 'string' ? part : part.text)

/**
 * `delivery.timeout.ms = 120 000 ends it; it spent 90 s of its 120 s in flight (request.timeout.ms = 30 000)`. If
 * `named` is true, the text includes the exception.
 */
export function describeDecisiveRecord(
  scenario: Scenario,
  trace: Trace,
  variant: number,
  named = false,
): RichTextPart[] {
  const record = decisiveRecord(trace)
  if (record < 0) return ['there is no record']
  const ending = describeRecordEnd(scenario, trace, variant, record)
  const row = recordIndexOf(trace).ended[record] ?? -1
  const outcome = recordOutcomeOf(trace, record)
  const isFailure = outcome !== undefined && outcome !== 'ok'
  const isEnded = ending.some((part) => typeof part === 'string' && part.startsWith(' ends '))
  const fails = isEnded
    ? [' with ', linkedNumber(withArticle(outcome ?? ''), row)]
    : [' (', linkedNumber(outcome ?? '', row), ')']
  return [
    ...ending,
    ...(named && isFailure ? fails : []),
    ...describeLargestShares(scenario, trace, variant, record, ending),
  ]
}

/** Describes the setting or other cause that ended a record. For an unfinished record, describes what would end it. */
export function describeRecordEnd(scenario: Scenario, trace: Trace, variant: number, record: number): RichTextPart[] {
  const row = recordIndexOf(trace).ended[record] ?? -1
  if (row < 0) return describeExpectedEnd(scenario, trace, variant, record)
  if (wordAt(trace, row, 1) === 'ok') return ['the answer comes']
  const by = endRule(trace, row)
  const value = (key: string | undefined) => formatSetting(scenario, variant, key ?? '')
  switch (by) {
    case rules[producerRule.RETRIES_EXHAUSTED]:
      return [
        ...value('retries'),
        attemptCountOf(trace, record) > 1 ? ' leaves no further attempt' : ' leaves no second attempt',
      ]
    case rules[producerRule.NOT_RETRIABLE]:
      return ['no retry can mend the error of the broker']
    case rules[producerRule.MEMORY_CLOSED]:
    case rules[producerRule.CLOSE_FORCED]:
    case rules[producerRule.SEND_AFTER_CLOSE]:
      return [code('close()'), ' ends it']
    case rules[producerRule.MEMORY_TIMED_OUT]:
      return [...value(by?.setting), ' ends its wait for a part of ', ...value('buffer.memory')]
    case rules[producerRule.MEMORY_EXHAUSTED]:
      return [...value(by?.setting), ' lets it throw at once']
    case rules[producerRule.BATCH_TOO_LARGE]:
      return [...value('batch.size'), ' is more than ', ...value(by?.setting)]
    case rules[producerRule.RECORD_TOO_LARGE]:
      return ['the record is larger than ', ...value(by?.setting)]
    case rules[producerRule.APPEND_TO_RETRIED_BUG]:
      return ['a bug of the producer ends it']
    case rules[producerRule.BATCH_EXPIRED_UNSENT]:
      return [
        ...value(by?.setting),
        ...describeLingerOffset(scenario, trace, variant, row),
        ' ends its wait in the accumulator',
      ]
    default:
      return [...value(by?.setting), ' ends it']
  }
}

/** The age of a batch that is not full counts from the end of linger.ms. */
function describeLingerOffset(scenario: Scenario, trace: Trace, variant: number, ended: number): RichTextPart[] {
  const opened = armedByOf(trace, causeOf(trace, ended))
  const linger = settingInForce(scenario, variant, 'linger.ms')?.value ?? '0'
  if (linger === '0' || opened < 0 || timeOfRow(trace, ended) <= fieldOf(trace, opened, 5)) return []
  return [', counted from the end of ', ...formatSetting(scenario, variant, 'linger.ms'), ',']
}

/** The rule that ended a record: its own, or else that of its batch. */
function endRule(trace: Trace, ended: number): Rule {
  const own = ruleOf(trace, ended)
  const cause = causeOf(trace, ended)
  return own === rules[rule.NO_RULE] && cause >= 0 ? ruleOf(trace, cause) : own
}

/** Describes what would end a record that is unfinished at the end of the run. */
function describeExpectedEnd(scenario: Scenario, trace: Trace, variant: number, record: number): RichTextPart[] {
  const { appended, batch, opened } = recordIndexOf(trace)
  if ((appended[record] ?? -1) < 0) {
    const { awaits: metadata, memory } = recordIndexOf(trace)
    const awaits = Math.max(metadata[record] ?? -1, memory[record] ?? -1)
    if (awaits >= 0 && ruleOf(trace, awaits) === rules[producerRule.MEMORY_BLOCKS_FOREVER])
      return [...formatSetting(scenario, variant, 'block.on.buffer.full'), ' lets it wait for ever']
    if (awaits >= 0 && !Number.isFinite(fieldOf(trace, awaits, 1))) return ['no setting would ever end it']
    return awaits < 0
      ? ['it has just been sent']
      : [...formatSetting(scenario, variant, ruleOf(trace, awaits).setting ?? ''), ' would end it']
  }
  const begun = opened[batch[record] ?? 0] ?? 0
  if (batchExpirySetting(scenario, variant) === 'delivery.timeout.ms') {
    const at = linkedNumber(formatSecondsOrMillis(fieldOf(trace, begun, 5)), begun)
    return [...formatSetting(scenario, variant, 'delivery.timeout.ms'), ' would end it at ', at]
  }
  const request = settingInForce(scenario, variant, 'request.timeout.ms')
  if (!request) return ['no setting would ever end it']
  if (waitsForever(trace, batch[record] ?? 0)) return ['no setting bounds its wait in the accumulator']
  return [
    ...formatSetting(scenario, variant, 'request.timeout.ms'),
    ' bounds each attempt, ',
    ...formatSetting(scenario, variant, 'retries'),
    ' their number',
  ]
}

/** Whether a batch is queued at the end of the run and would never expire. */
function waitsForever(trace: Trace, batch: number): boolean {
  const last = recordIndexOf(trace)
    .rowsOf(batch)
    .findLast((row) => kindOf(trace, row) === producerKind.BATCH)
  if (last === undefined || wordAt(trace, last, 2) === 'IN_FLIGHT') return false
  return !Number.isFinite(fieldOf(trace, last, 5))
}

/** Describes what took most of a record's lifetime. Does not repeat a setting that `ending` already names. */
function describeLargestShares(
  scenario: Scenario,
  trace: Trace,
  variant: number,
  record: number,
  ending: readonly RichTextPart[],
): RichTextPart[] {
  const { from, to } = recordLifetimeOf(trace, record)
  const life = to - from
  const shares = timeSharesOf(recordIntervalsOf(trace, record)).sort((a, b) => b.total - a.total)
  const most = shares.slice(0, 2).filter(({ total }) => total * 4 >= life)
  if (most.length === 0) return []
  const parts = most.map((share, i): RichTextPart[] => {
    const length = linkedNumber(formatSecondsOrMillis(share.total), share.row)
    const of =
      share.total === life
        ? ['all its ', length]
        : i === 0
          ? [length, ` of its ${formatSecondsOrMillis(life)}`]
          : [length]
    const spent = describeTimeShare(scenario, variant, share)
    const [words] = spent
    const owner = spent[1] === undefined ? undefined : textOfPart(spent[1])
    const isSaid = ending.some((part) => textOfPart(part) === owner) && most.length === 1
    const isAgain = share.what === 'late' && most[i - 1]?.rule.setting === share.rule.setting
    return [...of, ' ', ...(isSaid || isAgain ? [textOfPart(words ?? '').replace(/ \($/, '')] : spent)]
  })
  return ['; it spent ', ...joinRichText(parts, ' and ')]
}

const intervalTexts: { readonly [what in IntervalKind]?: string } = {
  metadata: 'waiting for metadata',
  memory: 'waiting for a part of buffer.memory',
  queued: 'in the accumulator',
  connection: 'waiting for its connection',
  'in flight': 'in flight',
  late: 'with a timeout over and nobody looking',
}

const holdTexts: { readonly [rule: string]: string } = {
  'held-by-linger': 'lingering',
  'held-by-backoff': 'in its retry backoff',
  'held-by-order': 'waiting for its turn',
  'held-by-requests': 'waiting for its turn',
  'held-without-leader': 'waiting for a leader',
  'held-by-update': 'waiting for a metadata update',
}

function describeTimeShare(scenario: Scenario, variant: number, { what, rule: by }: TimeShare): RichTextPart[] {
  const words = holdTexts[by.id] ?? intervalTexts[what] ?? what
  return by.setting === undefined ? [words] : [`${words} (`, ...formatSetting(scenario, variant, by.setting), ')']
}

const MAX_DESCRIBED_SHARES = 3

/**
 * Describes how a record spent its time, given the row that ends it. Undefined if the row ends no record, or if the
 * record took no time.
 */
export function describeRecordLifetime(
  trace: Trace,
  row: number,
  scenario: Scenario,
  variant: number,
): RichTextParts | undefined {
  const what = kindOf(trace, row)
  if (what !== producerKind.CALLBACK && what !== producerKind.THREW) return undefined
  const record = fieldOf(trace, row, 0)
  const { from, to } = recordLifetimeOf(trace, record)
  const shares = timeSharesOf(recordIntervalsOf(trace, record)).sort((a, b) => b.total - a.total)
  if (shares.length === 0) return undefined
  const says = shares
    .slice(0, MAX_DESCRIBED_SHARES)
    .map((share): RichTextPart[] => [
      linkedNumber(formatSecondsOrMillis(share.total), share.row),
      ' ',
      ...describeTimeShare(scenario, variant, share),
    ])
  return [`Of its ${formatSecondsOrMillis(to - from)}: `, ...joinRichText(says, '; '), '.']
}

/** `retries = 0` as one code span, or only the key if its value in this release is unknown. */
function formatSetting(scenario: Scenario, variant: number, key: string): RichTextPart[] {
  const value = settingInForce(scenario, variant, key)?.value
  return [code(value === undefined ? key : `${key} = ${value}`)]
}
