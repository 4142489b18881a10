// The result of each variant, in a few words and in full, and the difference between two variants.

import { formatDuration } from '../../../core/text/duration.ts'
import { capitalize, formatCount } from '../../../core/text/grammar.ts'
import { linkedNumber, type RichTextParts } from '../../../core/text/richText.ts'
import { fieldOf } from '../../../core/trace/trace.ts'
import { formatDurationRange } from '../../../results/headlineFormat.ts'
import type { ResultDifference, ShortResult, VariantResult } from '../../../results/result.ts'
import type { LabResults } from '../../lab.ts'
import { decidingRowOf } from './decidingEvent.ts'
import { firstEvent, headline } from './headline.ts'
import {
  amountOf,
  countedNouns,
  formatAmount,
  formatTime,
  formatTimes,
  isOpen,
  type Measure,
  mainMeasure,
  nobodyReads,
  toneOf,
} from './measures.ts'
import { describeReasons } from './reason.ts'
import { type VariantRun, variantRun, variantRuns } from './variantRun.ts'

export const results: LabResults = {
  card: {
    seeds: ({ least, most, seeds }) =>
      `${seeds} random seeds: ${least === most ? 'no variation in the unread time' : `${formatDurationRange(least, most)} unread`}`,
  },
  resultOf: (trace, scenario, variant) => fullResult(variantRun(trace, scenario, variant)),
  describeMeasure: () => 'Each figure is the longest time in which nobody reads a partition.',
  shortResults: (scenario, traces) => variantRuns(scenario, traces).map((run, _, all) => shortResult(run, all)),
  headline,
  difference: (scenario, traces, first, second) =>
    difference(variantRun(traces[first], scenario, first), variantRun(traces[second], scenario, second)),
  firstEvent,
}

const limitOf = ({ trace }: VariantRun): string => (trace.ended === 'steps' ? 'step limit' : 'event limit')

function shortResult(run: VariantRun, all: readonly VariantRun[]): ShortResult {
  if (run.trace.ended !== 'until')
    return {
      kind: 'limit',
      outcome: `${limitOf(run)} reached`,
      figure: `stopped at ${formatTime(run.trace.until)}`,
      tone: 'plain',
    }
  const measure = mainMeasure(all)
  return {
    kind: amountOf(measure, run) > 0 ? measure : 'none',
    outcome: measure === 'unread' ? effectOnOthers(run) : figureOf('unread', run),
    figure: figureOf(measure, run),
    tone: toneOf(measure, run, all),
  }
}

function figureOf(measure: Measure, run: VariantRun): string {
  const amount = formatAmount(measure, run)
  if (measure === 'unread') return run.longestGap ? `${amount} unread` : 'nothing unread'
  if (measure === 'stopped') return run.stoodStill > 0 ? `others stop for ${amount}` : 'others never stop'
  return amount
}

function effectOnOthers(run: VariantRun): string {
  if (run.rebalances.length === 0 || run.world.consumers.length === 1) return formatAmount('rebalances', run)
  if (run.stoodStill >= 1000) return `the ${figureOf('stopped', run)}`
  return run.stops > 0 ? `the others stop ${formatTimes(run.stops)}` : 'the others never stop'
}

export function fullResult(run: VariantRun): VariantResult {
  const { trace, longestGap: gap } = run
  const row = gap ? decidingRowOf(trace, gap) : -1
  const limit = trace.ended === 'until' ? [] : [`The run reaches its ${limitOf(run)} at ${formatTime(trace.until)}. `]
  const unread = gap
    ? [
        nobodyReads(run),
        linkedNumber(formatAmount('unread', run), row),
        '. The longest gap starts at ',
        linkedNumber(formatDuration(gap.from), gap.startRow),
        '. ',
        ...describeReasons('unread', run),
      ]
    : ['No partition waits for a consumer.']
  return {
    headline: amountOf('unread', run),
    of: isOpen('unread', run) ? 'unread when the run ends' : 'unread',
    row,
    sentence: [...limit, ...unread],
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
          linkedNumber(formatAmount('stopped', run), longestStop?.startRow ?? -1),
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

function difference(a: VariantRun, b: VariantRun): ResultDifference {
  const measure = mainMeasure([a, b])
  const none = (isOpen(measure, a) && isOpen(measure, b)) || [a, b].some(({ trace }) => trace.ended !== 'until')
  const ms = none ? 0 : amountOf(measure, a) - amountOf(measure, b)
  const shared = { ms, none, atLeast: isOpen(measure, ms > 0 ? a : b), sentence: describeReasons(measure, a, b) }
  const noun = countedNouns[measure]
  if (noun)
    return {
      ...shared,
      unit: Math.abs(ms) === 1 ? noun : `${noun}s`,
      words: ['fewer', 'more'],
      ...(!none && { equal: `in ${noun}s` }),
    }
  const time = measure === 'unread' ? 'unread time' : 'waiting time'
  return { ...shared, words: [`less ${time}`, `more ${time}`], ...(!none && { equal: `in ${time}` }) }
}
