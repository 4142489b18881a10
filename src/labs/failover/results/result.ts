// The result of a variant in full, and the event to show first.

import { formatDuration } from '../../../core/text/duration.ts'
import { capitalize, formatCount } from '../../../core/text/grammar.ts'
import { joinWithAnd, linkedNumber, type RichTextParts } from '../../../core/text/richText.ts'
import type { VariantResult } from '../../../results/result.ts'
import type { FailoverRun } from './failoverRun.ts'
import type { Outage, Part } from './outages.ts'
import { formatLength, lengthOf } from './periods.ts'
import { readingsOf } from './readings.ts'

const partNames: { readonly [kind in Part['kind']]: string } = {
  'leader failed': 'detection',
  'follower failed': 'detection',
  election: 'election',
  'no leader': 'no leader',
  'too few replicas': 'too few in-sync replicas',
  'high watermark stuck': 'high watermark is stuck',
  'follower backs off': 'follower backs off',
  'producer waits': 'producer waits',
  backoff: 'backoff',
  request: 'request',
}

export const partName = ({ kind }: Part): string => partNames[kind]

/** An outage with more parts is described by its longest ones. */
const MAX_PARTS = 6

/** `Parts: 8.1 s (detection), 100 ms (election) and 700 ms (backoff).` */
export function describeParts(run: FailoverRun, outage: Outage): RichTextParts {
  const parts = run.partsOf(outage)
  const longest = parts.toSorted((a, b) => lengthOf(b) - lengthOf(a)).slice(0, MAX_PARTS)
  const named = parts
    .filter((part) => longest.includes(part))
    .map((part) => [linkedNumber(formatLength(part), part.endRow), ` (${partName(part)})`])
  return [parts.length > MAX_PARTS ? 'Longest parts: ' : 'Parts: ', ...joinWithAnd(named), '.']
}

export function resultOf(run: FailoverRun): VariantResult {
  const { longest, outages, records, lost, failed, duplicates, failedButWritten, lossRow } = run
  const row = longest?.next?.ended ?? -1
  const stop = longest && outages.length > 0 ? longest : undefined
  const count = (rows: readonly number[], what: string, first = rows[0]): RichTextParts =>
    rows.length > 0 ? [' ', linkedNumber(capitalize(formatCount(rows.length, 'record')), first), `: ${what}.`] : []
  const acknowledged = records.filter(({ isAcknowledged }) => isAcknowledged).length
  return {
    headline: readingsOf(run).outage?.value,
    of: stop && row < 0 ? 'without an acknowledgment when the run ends' : 'without an acknowledgment',
    row,
    sentence: stop
      ? [
          `Writes stop at ${formatDuration(stop.from)} for ${row < 0 ? 'at least ' : ''}`,
          linkedNumber(formatLength(stop), row),
          '. ',
          ...describeParts(run, stop),
        ]
      : ['Writes do not stop.'],
    caller: [
      `Acknowledged: ${acknowledged} of ${formatCount(records.length, 'record')}.`,
      ...count(lost, 'acknowledged and lost', lossRow),
      ...count(failed, 'failed'),
      ...count(failedButWritten, 'failed but written'),
      ...count(duplicates, 'duplicated'),
    ],
    tone: lost.length + failed.length > 0 ? 'bad' : undefined,
  }
}
