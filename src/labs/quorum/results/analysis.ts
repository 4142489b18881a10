// Conclusions drawn from a run for the timeline: unnecessary elections, unavailable leaders and the initial view.

import { rangeOfRows } from '../../../base/core/trace/rangeOfRows.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { InitialView } from '../../../base/runs/labEngine.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { electionsOf, fetchTimeouts } from './elections.ts'
import { openingViewOf } from './openingView.ts'
import { type UnavailableLeader, unavailableLeaders } from './workingLeader.ts'

/** From its trigger to the win, or to the first candidacy if no node won. It links to `row`. */
type UnnecessaryElection = { readonly from: number; readonly to: number; readonly row: number }

export type QuorumAnalysis = {
  readonly unnecessary: readonly UnnecessaryElection[]
  readonly unavailable: readonly UnavailableLeader[]
  /** The rows at which elections start. */
  readonly elections: readonly number[]
}

export function analyzeRun(trace: Trace, world: QuorumWorld): QuorumAnalysis & { readonly opens: InitialView } {
  const unnecessary = electionsOf(trace, world)
    .filter(({ need }) => need === 'unnecessary')
    .map(({ trigger, at, won, row }) => ({ from: trigger.at, to: won?.at ?? at, row }))
  const elections = electionsOf(trace, world).map(({ row }) => row)
  const counted = rangeOfRows(trace, [...elections, ...fetchTimeouts(trace).map(({ row }) => row)])
  const opens = { ...openingViewOf(trace, world), counted }
  return { unnecessary, elections, unavailable: unavailableLeaders(trace, world), opens }
}
