// Divides a quorum's result by what has caused each gap, election and timeout: a fault of the leader, or something else.
//
// For example, n1 shuts down, and its successor loses a Fetch response. One election then belongs to the resignation, and
// the next three belong to no fault of the leader.

import { countedEpisode, type Episode } from '../../../analysis/results/explanations/makeup.ts'
import type { DrawnRun } from '../../../analysis/results/explanations/table.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { NO_EVENT, type Trace } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { type Election, electionsOf, fetchTimeouts, type Trigger } from '../results/elections.ts'
import type { RunInterval, StateInterval } from '../results/history.ts'
import { listLeaderlessGaps } from '../results/workingLeader.ts'
import { type LossStart, listLeaderLosses, startsBeforeFault } from './leaderLoss.ts'
import { timerStartOf } from './slowFetch.ts'

/** Its mechanism is how the leader was lost. `loss` is undefined if the leader had no fault. */
export type QuorumEpisode = Episode & { readonly loss: LossStart | undefined }

/** A gap, an election or a timeout, with the fault of the leader that has caused it. */
type Caused<Item> = { readonly item: Item; readonly loss: LossStart | undefined }

export type Causes = {
  readonly gaps: readonly Caused<RunInterval>[]
  readonly elections: readonly Caused<Election>[]
  readonly timeouts: readonly Caused<StateInterval>[]
}

export const mechanismOf = (loss: LossStart | undefined): string => loss?.how ?? 'healthy leader'

/** Returns the cause of each gap, election and timeout of a run. */
export const causesOf = memoize((trace: Trace, world: QuorumWorld): Causes => {
  const losses = listLeaderLosses(trace, world)
  // A timer that has run during a gap can still expire after the leader is back.
  function findLossBehind(expiry: Pick<Trigger, 'event' | 'at'>): LossStart | undefined {
    const startedAt = timerStartOf(trace, expiry)
    return losses.findLast(({ gap }) => gap.from <= expiry.at && (expiry.at <= gap.to || startedAt < gap.to))
  }
  const findLossDuring = (at: number): LossStart | undefined => losses.find(({ gap }) => gap.from <= at && at <= gap.to)

  const elections: Caused<Election>[] = []
  for (const election of electionsOf(trace, world)) {
    const previous = elections.at(-1)
    // An election that follows a failed one has the same cause, unless nobody hears of it.
    const isRetry = previous !== undefined && !previous.item.won && election.isHeard && previous.item.isHeard
    const nearLoss = findLossDuring(election.at) ?? (election.isHeard ? findLossBehind(election.trigger) : undefined)
    const ownLoss = nearLoss && !startsBeforeFault(election, nearLoss) ? nearLoss : undefined
    elections.push({ item: election, loss: ownLoss ?? (isRetry ? previous.loss : undefined) })
  }

  const winnerByTime = new Map(elections.map((election) => [election.item.won?.at, election]))
  const gaps = listLeaderlessGaps(trace, world).map((gap) => {
    const ownLoss = losses.find((loss) => loss.gap === gap)
    return { item: gap, loss: ownLoss ?? winnerByTime.get(gap.to)?.loss }
  })
  const timeouts = fetchTimeouts(trace).map((timeout) => ({ item: timeout, loss: findLossBehind(timeout) }))
  return { gaps, elections, timeouts }
})

/** Returns the episodes of a measure. A margin of 0 is made of the gaps, or else of the timeouts, that have used it up. */
export function listEpisodes(
  causes: Causes,
  { measure, readings }: Pick<DrawnRun, 'measure' | 'readings'>,
): QuorumEpisode[] {
  const lacksMargin = measure === 'margin' && readings.margin?.value === 0
  if (measure === 'elections') return causes.elections.map(toCountedEpisode)
  if (measure === 'timeouts' || (lacksMargin && causes.gaps.length === 0)) return causes.timeouts.map(toCountedEpisode)
  if (measure !== 'leaderless' && !lacksMargin) return []

  const winnerByTime = new Map(causes.elections.map(({ item }) => [item.won?.at, item.event]))
  const endsWithoutLeader = readings.leaderless?.severity === 'failure'
  return causes.gaps.map(({ item: { from, to }, loss }, index) => ({
    mechanism: mechanismOf(loss),
    from,
    to,
    event: winnerByTime.get(to) ?? NO_EVENT,
    isEndless: endsWithoutLeader && index === causes.gaps.length - 1,
    followsFault: loss !== undefined,
    loss,
  }))
}

function toCountedEpisode({ item, loss }: Caused<Election | StateInterval>): QuorumEpisode {
  return { ...countedEpisode(mechanismOf(loss), item.event, item.at), followsFault: loss !== undefined, loss }
}
