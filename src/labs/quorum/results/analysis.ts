// What of a quorum's run is a judgement: which elections were needless, when a leader led in name only, and what to see first.

import type { Trace } from '../../../core/trace/trace.ts'
import type { QuorumWorld } from '../scenario/world.ts'
import { electionsOf } from './elections.ts'
import { openingViewOf, type QuorumOpeningView } from './openingView.ts'
import { type UnavailableLeader, unavailableLeaders } from './workingLeader.ts'

/** A stretch of the picture. `row`: what it leads to. */
type TimelineSpan = { readonly from: number; readonly to: number; readonly row: number }

/** Needless elections from what set each off to who won it, leaders in name only, and where the run opens. */
export function analyzeRun(
  trace: Trace,
  world: QuorumWorld,
): {
  readonly needless: readonly TimelineSpan[]
  readonly inNameOnly: readonly UnavailableLeader[]
  readonly opens: QuorumOpeningView
} {
  const needless = electionsOf(trace, world)
    .filter(({ need }) => need === 'needless')
    .map(({ trigger, at, won, row }) => ({ from: trigger.at, to: won?.at ?? at, row }))
  return { needless, inNameOnly: unavailableLeaders(trace, world), opens: openingViewOf(trace, world) }
}
