// Conclusions drawn from a run for the timeline: unnecessary elections, unavailable leaders and the initial view.

import { rangeOfEvents } from '../../../base/core/trace/rangeOfEvents.ts'
import type { EventIndex, Trace } from '../../../base/core/trace/trace.ts'
import type { InitialView } from '../../../base/runs/labEngine.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { findCyclesToShow } from './cycles.ts'
import { electionsOf, fetchTimeouts } from './elections.ts'
import { openingViewOf } from './openingView.ts'
import { type UnavailableLeader, unavailableLeaders } from './workingLeader.ts'

/** From its trigger to the win, or to the first candidacy if no node won. It links to `event`. */
type UnnecessaryElection = { readonly from: number; readonly to: number; readonly event: EventIndex }

export type QuorumAnalysis = {
  readonly unnecessary: readonly UnnecessaryElection[]
  readonly unavailable: readonly UnavailableLeader[]
  /** The events at which elections start. */
  readonly elections: readonly number[]
}

export function analyzeRun(trace: Trace, world: QuorumWorld): QuorumAnalysis & { readonly opens: InitialView } {
  const unnecessary = electionsOf(trace, world)
    .filter(({ need }) => need === 'unnecessary')
    .map(({ trigger, at, won, event }) => ({ from: trigger.at, to: won?.at ?? at, event }))
  const elections = electionsOf(trace, world).map(({ event }) => event)
  const counted = rangeOfEvents(trace, [...elections, ...fetchTimeouts(trace).map(({ event }) => event)])
  const opens = { ...openingViewOf(trace, world), counted, cycles: findCyclesToShow(trace, world) }
  return { unnecessary, elections, unavailable: unavailableLeaders(trace, world), opens }
}
