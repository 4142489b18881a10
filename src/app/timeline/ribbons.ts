// Between two groups of lanes: from the one headline to the other, and by how much they differ.

import { formatDuration } from '../../core/text/duration.ts'
import { letterOf } from '../../core/text/letter.ts'
import { formatEqual, formatQuantity } from '../../results/headlineFormat.ts'
import type { ResultDifference } from '../../results/result.ts'
import type { Ribbon } from '../../timeline/scene.ts'
import { headlineTimes, resultDifferencesOf } from '../state/results.ts'
import type { Run } from '../state/state.ts'

/** The ribbons of a run, one for each pair of neighbours. `partings`: where they part first, as far as that is known. */
export function ribbonsOf(run: Run, partings: readonly (number | undefined)[] = []): readonly Ribbon[] {
  const instants = headlineTimes(run)
  const { until } = run.scenario
  return resultDifferencesOf(run).map((gap, index) => {
    // Where one never came, the ribbon lies open at the end.
    const [first = until, second = until] = [instants[index], instants[index + 1]]
    const from = Math.min(first, second)
    const to = Math.max(first, second)
    const pair = run.answers.length > 2 ? ` · ${letterOf(index)} → ${letterOf(index + 1)}` : ''
    const text = `${formatDifference(gap, to - from, until)}${pair}`
    return { from, to, text, parting: partings[index], ...(gap.atLeast && { open: true }) }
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
