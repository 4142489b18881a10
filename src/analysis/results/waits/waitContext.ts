// The data of a variant that is needed to find which timer or fault ends each part of a wait.

import { isEqual } from '../../../base/core/isEqual.ts'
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
  /** A fault that lies within an equal one is off, because its end repairs nothing. */
  readonly faults: readonly Fault[]
  /** The length of the run in ms. */
  readonly until: number
}

/** A run, or a trial with its only trace. */
type Source = { readonly model: LabModel; readonly scenario: Scenario; readonly traces: readonly Trace[] }

/** Whether `outer` does the same as `inner`, starts no later, and ends later. */
function covers(outer: Fault, inner: Fault): boolean {
  const { at, until } = inner
  if (until === undefined || outer.at > at || (outer.until ?? Infinity) <= until) return false
  return isEqual({ ...outer, at, until }, inner)
}

const withCoveredOff = (faults: readonly Fault[]): Fault[] =>
  faults.map((fault) => (faults.some((other) => covers(other, fault)) ? { ...fault, on: false } : fault))

export const waitContextOf = ({ model, scenario, traces }: Source, variant: number): WaitContext => ({
  scenario,
  variant,
  timers: model.timers?.(scenario, variant) ?? [],
  faults: withCoveredOff(worldOf(scenario, variant).faults),
  until: traces[variant].until,
})
