// Caches each variant's last run, so that a drag of a slider runs only the variants that it changes.

import type { Simulation } from '../../base/core/engine/simulation.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import type { Trace } from '../../base/core/trace/trace.ts'
import type { LabEngine, RunInput } from '../../base/runs/labEngine.ts'
import type { WorkerRequest } from './messages.ts'

/** `steps` counts the calls of `advance`. The runner derives the cost of a run from them, so a reused run takes as many. */
type KeptRun = {
  readonly key: readonly [lab: string, until: number, input: RunInput]
  readonly trace: Trace
  readonly steps: number
}

/** The last run of each variant. */
const kept: KeptRun[] = []

/** An engine that does not repeat a run of fewer than `maxEvents` events, if the request has a fixed length. */
export function reusingRuns(engine: LabEngine, { kind, plan, trial }: WorkerRequest, maxEvents: number): LabEngine {
  if (kind !== 'run' || trial || plan.until === 'auto' || plan.openInputs) return engine
  const begin: LabEngine['begin'] = (input, until, ...options): Simulation => {
    const variant = plan.inputs.indexOf(input)
    if (variant < 0 || until !== plan.until) return engine.begin(input, until, ...options)
    const [key, last] = [[plan.lab, until, input] as const, kept[variant]]
    let steps = 0
    if (isEqual(last?.key, key)) return { advance: () => ++steps >= last.steps, now: () => until, finish: () => last }
    const simulation = engine.begin(input, until, ...options)
    const finish = (): { readonly trace: Trace } => {
      const { trace } = simulation.finish()
      if (trace.eventCount < maxEvents) kept[variant] = { key, trace, steps }
      return { trace }
    }
    const advance = (entries: number): boolean => {
      steps++
      return simulation.advance(entries)
    }
    return { advance, now: () => simulation.now(), finish }
  }
  return { ...engine, begin }
}
