// Steps of a schedule that could not be taken, with the reason of each.

import { type Trace, timeOfRow } from '../../../core/trace/trace.ts'
import { partitionOutcomes } from './recordOutcomes.ts'
import { sentence } from './sentences.ts'

/** A step that was skipped for one reason, in one variant or more; `row` is of the first of them. */
export type SkippedStep = { readonly says: string; readonly row: number; readonly variants: readonly number[] }

/** What the schedule could not do, in the order of its steps; the same step is told once where its reason is the same. */
export function skippedSteps(traces: readonly Trace[]): SkippedStep[] {
  const found = new Map<string, { at: number; says: string; row: number; variants: number[] }>()
  traces.forEach((trace, variant) => {
    for (const row of partitionOutcomes(trace).skipped) {
      const says = sentence(trace, row)
      const known = found.get(says)
      if (known) known.variants.push(variant)
      else found.set(says, { at: timeOfRow(trace, row), says, row, variants: [variant] })
    }
  })
  return [...found.values()].sort((a, b) => a.at - b.at).map(({ says, row, variants }) => ({ says, row, variants }))
}
