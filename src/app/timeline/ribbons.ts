// A ribbon between two lane groups spans from one variant's headline to the other's and shows the difference.

import { formatDuration } from '../../core/text/duration.ts'
import { letterOf } from '../../core/text/letter.ts'
import { formatEqual, formatQuantity } from '../../results/headlineFormat.ts'
import type { ResultDifference } from '../../results/result.ts'
import type { Ribbon } from '../../timeline/scene.ts'
import { headlineTimes, resultDifferencesOf } from '../state/results.ts'
import type { Run } from '../state/state.ts'

/** A ribbon for each pair of adjacent variants. `firstDifferences` has the times of their first differences, where known. */
export function ribbonsOf(run: Run, firstDifferences: readonly (number | undefined)[] = []): readonly Ribbon[] {
  const instants = headlineTimes(run)
  const { until } = run.scenario
  return resultDifferencesOf(run).map((gap, index) => {
    // If a headline was never reached, the ribbon extends to the end of the run.
    const [first = until, second = until] = [instants[index], instants[index + 1]]
    const from = Math.min(first, second)
    const to = Math.max(first, second)
    const pair = run.answers.length > 2 ? ` · ${letterOf(index)} → ${letterOf(index + 1)}` : ''
    const text = `${formatDifference(gap, to - from, until)}${pair}`
    return { from, to, text, firstDifference: firstDifferences[index], ...(gap.atLeast && { open: true }) }
  })
}

function formatDifference(
  { none, ms, unit, atLeast, words, equal }: ResultDifference,
  length: number,
  until: number,
): string {
  const least = atLeast ? 'at least ' : ''
  if (words)
    return ms === 0 ? formatEqual(equal) : `${least}${formatQuantity(Math.abs(ms), unit)} ${words[ms > 0 ? 0 : 1]}`
  if (none) return atLeast && length > 0 ? 'cannot be told' : `neither within ${formatDuration(until)}`
  if (length === 0) return 'equal'
  return `${least}${formatDuration(length)} ${ms > 0 ? 'sooner' : 'later'}`
}
