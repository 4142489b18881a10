// The result of a variant in full.

import { formatDuration } from '../../../core/text/duration.ts'
import { capitalize, formatCount } from '../../../core/text/grammar.ts'
import { linkedNumber, type RichTextParts } from '../../../core/text/richText.ts'
import { fieldOf } from '../../../core/trace/trace.ts'
import type { VariantResult } from '../../../results/result.ts'
import { formatTime, formatTimes, formatUnread, unreadTimeOf } from './amounts.ts'
import { decidingRowOf } from './decidingEvent.ts'
import { lagGrowthOf } from './lag.ts'
import { describeUnread } from './readings.ts'
import { describeProgress, describeReason } from './reason.ts'
import type { VariantRun } from './variantRun.ts'

const limitOf = ({ trace }: VariantRun): string => (trace.ended === 'steps' ? 'step limit' : 'event limit')

export function fullResult(run: VariantRun): VariantResult {
  const { trace, longestGap: gap } = run
  const isOpen = gap?.endRow === -1
  const row = gap ? decidingRowOf(trace, gap) : -1
  const limit = trace.ended === 'until' ? [] : [`The run reaches its ${limitOf(run)} at ${formatTime(trace.until)}. `]
  const lagReason = lagGrowthOf(run) > 0 ? describeReason('lagGrowth', run) : undefined
  const gapReason = gap && describeReason('unread', run) !== lagReason ? describeReason('unread', run) : ''
  const unread = gap
    ? [
        `Nobody reads ${describeUnread(run)} `,
        linkedNumber(formatUnread(run), row),
        '. The longest gap starts at ',
        linkedNumber(formatDuration(gap.from), gap.startRow),
        `. ${gapReason}`.trimEnd(),
      ]
    : ['No partition waits for a consumer.']
  return {
    headline: unreadTimeOf(run),
    of: isOpen ? 'unread when the run ends' : 'unread',
    row,
    sentence: [
      ...limit,
      ...(lagReason ? [`The group falls behind. ${describeProgress(run)}. `, lagReason, ' '] : []),
      ...unread,
    ],
    caller: [...describeEffects(run), ...describeSkips(run)],
    tone: run.processedTwice > 0 ? 'bad' : undefined,
  }
}

function describeEffects(run: VariantRun): RichTextParts {
  const { rebalances, timeouts, failedCommits, repeats, processedTwice, longestStop } = run
  const times = (start: string, rows: readonly number[]): RichTextParts =>
    rows.length > 0 ? [start, linkedNumber(formatTimes(rows.length), rows[0]), '. '] : []
  const stops =
    run.stoodStill > 0
      ? [
          'That stops a consumer for ',
          linkedNumber(formatTime(run.stoodStill), longestStop?.startRow ?? -1),
          ' in total. ',
        ]
      : ['That stops no other consumer. ']
  return [
    ...times('A timeout removes a consumer ', timeouts),
    ...(rebalances.length > 0
      ? [...times('The group rebalances ', rebalances), ...stops]
      : ['The group does not rebalance. ']),
    ...times('A commit fails ', failedCommits),
    linkedNumber(capitalize(formatCount(processedTwice, 'record')), repeats[0] ?? -1),
    ` ${processedTwice === 1 ? 'is' : 'are'} processed twice.`,
  ]
}

function describeSkips({ trace, skips }: VariantRun): RichTextParts {
  if (skips.length === 0) return []
  const total = skips.reduce((sum, row) => sum + fieldOf(trace, row, 'length'), 0)
  return [' The simulation skips ', linkedNumber(formatTime(total), skips[0]), ' in which nothing changes.']
}
