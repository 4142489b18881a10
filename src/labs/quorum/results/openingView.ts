// What of a quorum's run a reader should see first: what tells most, and the part of the run that shows how it came about.

import { armedByOf, kindOf, subjectOf, type Trace, timeOfRow } from '../../../core/trace/trace.ts'
import { busyLoopOf } from '../explain/busyLoop.ts'
import type { QuorumWorld } from '../scenario/world.ts'
import * as kind from '../trace/events.ts'
import { electionsOf, fetchTimeouts } from './elections.ts'
import { quorumHeadline } from './headline.ts'
import { quorumHistory } from './history.ts'
import { withoutWorkingLeader } from './workingLeader.ts'

/** `rank`: of several variants that with the highest comes first. `row`, at `at`: what to see; `from` to `to`: what shows it. */
export type QuorumOpeningView = {
  readonly rank: number
  readonly row: number
  readonly at: number
  readonly from: number
  readonly to: number
}

/** Where a run opens. */
export function openingViewOf(trace: Trace, world: QuorumWorld): QuorumOpeningView {
  const [rank, row, from, to] = highlightOf(trace, world)
  const pad = Math.max(Math.round((to - from) * PAD), 3 * world.latency)
  return { rank, row, at: timeOfRow(trace, row), from: Math.max(from - pad, 0), to: Math.min(to + pad, trace.until) }
}

/** So much more is shown on either side of an event. */
const PAD = 0.15

type Highlight = readonly [rank: number, row: number, from: number, to: number]

/**
 * The first needless election that asked anybody, from the timer that set it off to a leader, and where nobody won it all of the time without
 * one; else the first time without a leader, the
 * first fetch timer that ran out, a thread that spins, or the tightest moment.
 */
function highlightOf(trace: Trace, world: QuorumWorld): Highlight {
  const { voted } = quorumHistory(trace)
  const needless = electionsOf(trace, world).find(({ need, epoch }) => need === 'needless' && voted.has(epoch))
  if (needless) {
    const { trigger, won, at, old } = needless
    if (won) return [RANK_LEADER_LOST, trigger.row, armedAt(trace, trigger.row), won.at]
    // Who is deposed for an epoch that nobody wins is missed for longer than it took to come to that.
    const missed = withoutWorkingLeader(trace, world).find(({ from }) => from === old?.to)
    if (missed) return [RANK_LEADER_LOST, trigger.row, trigger.at, missed.to]
    return [RANK_LEADER_LOST, trigger.row, armedAt(trace, trigger.row), nextWorkingLeaderAt(trace, world, at)]
  }
  const headline = quorumHeadline(trace, world)
  if (headline.of === 'margin') return busyLoopHighlight(trace) ?? marginHighlight(trace, headline.reset.row)
  const [gap] = withoutWorkingLeader(trace, world).filter(({ row }) => row >= 0 && timeOfRow(trace, row) > 0)
  if (gap) return [RANK_LEADER_LOST, gap.row, gap.from, gap.to]
  const [timeout] = fetchTimeouts(trace)
  if (!timeout) return [RANK_LEADER_LOST, 0, 0, trace.until]
  const isWithout = withoutWorkingLeader(trace, world).length > 0
  return [
    isWithout ? RANK_LEADER_LOST : RANK_FETCH_TIMEOUT,
    timeout.row,
    armedAt(trace, timeout.row),
    nextWorkingLeaderAt(trace, world, timeout.to),
  ]
}

const RANK_LEADER_LOST = 3
const RANK_FETCH_TIMEOUT = 2
const RANK_BUSY_LOOP = 1
const RANK_MARGIN = 0

/** When a leader works from an instant on, at the latest at the end. */
const nextWorkingLeaderAt = (trace: Trace, world: QuorumWorld, at: number): number =>
  withoutWorkingLeader(trace, world).find(({ from, to }) => from <= at && at < to)?.to ?? at

function armedAt(trace: Trace, row: number): number {
  const armedBy = armedByOf(trace, row)
  return timeOfRow(trace, armedBy < 0 ? row : armedBy)
}

function busyLoopHighlight(trace: Trace): Highlight | undefined {
  for (let row = 0; row < trace.rows; row++) {
    if (kindOf(trace, row) !== kind.SPIN) continue
    const { inFlight = -1, until = trace.until } = busyLoopOf(trace, row) ?? {}
    return [RANK_BUSY_LOOP, row, inFlight < 0 ? timeOfRow(trace, row) : timeOfRow(trace, inFlight), until]
  }
  return undefined
}

/** From the reset before to that with the least time left. */
function marginHighlight(trace: Trace, row: number): Highlight {
  for (let before = row - 1; before >= 0; before--)
    if (kindOf(trace, before) === kind.FETCH_TIMER && subjectOf(trace, before) === subjectOf(trace, row))
      return [RANK_MARGIN, row, timeOfRow(trace, before), timeOfRow(trace, row)]
  return [RANK_MARGIN, row, 0, timeOfRow(trace, row)]
}
