// Lists the skipped steps of a schedule with their reasons.

import { type EventIndex, type Trace, timeOf } from '../../../base/core/trace/trace.ts'
import { partitionOutcomes } from './recordOutcomes.ts'
import { sentence } from './sentences.ts'

/** A step that one or more variants skipped for the same reason. `event` refers to the first variant in `variants`. */
export type SkippedStep = {
  readonly description: string
  readonly event: EventIndex
  readonly variants: readonly number[]
}

/** The skipped steps in schedule order. Variants that skip a step for the same reason share an entry. */
export function skippedSteps(traces: readonly Trace[]): SkippedStep[] {
  const found = new Map<string, { at: number; description: string; event: EventIndex; variants: number[] }>()
  traces.forEach((trace, variant) => {
    for (const event of partitionOutcomes(trace).skipped) {
      const description = sentence(trace, event)
      const known = found.get(description)
      if (known) known.variants.push(variant)
      else found.set(description, { at: timeOf(trace, event), description, event, variants: [variant] })
    }
  })
  return [...found.values()]
    .sort((a, b) => a.at - b.at)
    .map(({ description, event, variants }) => ({ description, event, variants }))
}
