// Describes how a record spent its time.

import { formatDuration } from '../../../core/text/duration.ts'
import { joinWithAnd, linkedNumber, type RichTextPart, type RichTextParts } from '../../../core/text/richText.ts'
import { fieldOf, kindOf, type Trace } from '../../../core/trace/trace.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { settingCode } from '../explain/settingValue.ts'
import * as producerKind from '../trace/producerEvents.ts'
import type { IntervalKind } from './batchIntervals.ts'
import { recordIntervalsOf, type TimeShare, timeSharesOf } from './recordIntervals.ts'

/** Each text follows `waits`. */
export const waitTexts: { readonly [what in IntervalKind]: string } = {
  metadata: 'for metadata',
  memory: 'for buffer memory',
  queued: 'in the accumulator',
  'producer ID': 'for the producer ID',
  connection: 'for a connection',
  'in flight': 'for a response',
  late: 'for a poll to detect a timeout',
  backoff: 'in the retry backoff',
  'no node': 'for an available broker',
}

const holdTexts: { readonly [rule: string]: string } = {
  'held-by-linger': 'for more records',
  'held-by-backoff': waitTexts.backoff,
  'held-by-order': 'for earlier requests',
  'held-by-requests': 'for earlier requests',
  'held-by-earlier-batch': 'for earlier retries',
  'held-by-sequence': 'for earlier requests',
  'held-without-leader': 'for a leader',
  'one-request-at-a-time': 'at the broker for earlier requests',
  'held-by-update': 'for a metadata update',
}

/** `for a response (request.timeout.ms=30000)`. */
export function describeWait(
  scenario: Scenario,
  variant: number,
  { what, rule }: TimeShare,
  { withSetting }: { readonly withSetting: boolean },
): RichTextPart[] {
  const text = holdTexts[rule.id] ?? waitTexts[what]
  return withSetting && rule.setting ? [`${text} (`, settingCode(scenario, variant, rule.setting), ')'] : [text]
}

const sharesOf = (trace: Trace, record: number): TimeShare[] =>
  timeSharesOf(recordIntervalsOf(trace, record)).sort((a, b) => b.total - a.total)

const totalOf = (shares: readonly TimeShare[]): number => shares.reduce((sum, { total }) => sum + total, 0)

/** `30 s of 60 s for a response (request.timeout.ms=30000) and 20 s for a connection`. */
function describeShares(
  scenario: Scenario,
  variant: number,
  shares: readonly TimeShare[],
  lifetime: number,
  alreadySaid = '',
): RichTextPart[] {
  const whole = formatDuration(lifetime)
  const parts = shares.map((share, i): RichTextPart[] => {
    const length = formatDuration(share.total)
    const { setting } = share.rule
    const isRepeated =
      shares.length === 1
        ? alreadySaid.includes(`${setting}=`)
        : share.what === 'late' && shares[i - 1]?.rule.setting === setting
    return [
      linkedNumber(length, share.row),
      i === 0 && length !== whole ? ` of ${whole} ` : ' ',
      ...describeWait(scenario, variant, share, { withSetting: !isRepeated }),
    ]
  })
  return joinWithAnd(parts)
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
  const shares = sharesOf(trace, fieldOf(trace, row, 'record'))
  if (shares.length === 0) return undefined
  return [
    'The record waited ',
    ...describeShares(scenario, variant, shares.slice(0, MAX_DESCRIBED_SHARES), totalOf(shares)),
    '.',
  ]
}
