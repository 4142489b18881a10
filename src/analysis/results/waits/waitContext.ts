// The data of a variant that is needed to find which timer or fault ends each part of a wait.

import type { Timer } from '../../../base/core/timers.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import type { LabModel } from '../labModel.ts'

export type WaitContext = {
  readonly scenario: Scenario
  readonly variant: number
  readonly timers: readonly Timer[]
  readonly faults: readonly Fault[]
  /** The length of the run in ms. */
  readonly until: number
}

/** A run, or a trial with its only trace. */
type Source = { readonly model: LabModel; readonly scenario: Scenario; readonly traces: readonly Trace[] }

export const waitContextOf = ({ model, scenario, traces }: Source, variant: number): WaitContext => ({
  scenario,
  variant,
  timers: model.timers?.(scenario, variant) ?? [],
  faults: worldOf(scenario, variant).faults,
  until: traces[variant].until,
})
