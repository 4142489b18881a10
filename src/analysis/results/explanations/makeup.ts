// Finds what a result is made of, so that the explanation and Why are about the same part of a run, and about the large one.
//
// A lab lists the episodes of a result, and says which mechanism is at work in each. For example, a quorum holds 4
// elections. The first follows a shutdown, and the others a lost response:
//
//   episodes   shutdown, lost response, lost response, lost response
//   makeup     lost response (75%), shutdown (25%)
//
// The episodes of a time are ranges, which can overlap. A request timeout of 30 s runs while a leader is replaced within
// 9 s. The time in which both run counts for the larger one, because the wait would be no shorter without the other.

import { groupBy } from '../../../base/core/groupBy.ts'
import { joinRanges, lengthOf, type Range, totalLengthOf } from '../../../base/core/range.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'

/** A piece of a result: a stretch of a wait in ms, or a counted event at the instant `from`. */
export type Episode = Range & {
  /** Episodes with the same mechanism have the same explanation. */
  readonly mechanism: string
  /** The event that shows it, or `NO_EVENT`. */
  readonly event: EventIndex
  /** How much it adds to a count. Absent if the result is a time. */
  readonly count?: number
  /** The wait would never end because of it. It then accounts for the whole result, however late it begins. */
  readonly isEndless?: boolean
  /** A healthy run has it too, as it has round trips. */
  readonly isOrdinary?: boolean
  /** A timeout gives up on something that works. That is worth a sentence, however small its share is. */
  readonly isFalseAlarm?: boolean
  /** A fault causes it. That is worth a sentence too, or the text could describe only a healthy run after a kill. */
  readonly followsFault?: boolean
}

/** All episodes of one mechanism. */
export type Portion<Own extends Episode = Episode> = {
  /** In order of time. */
  readonly episodes: readonly Own[]
  /** The episode that stands for the others: the largest, and of equal ones the first. */
  readonly main: Own
  /** Its count, or its time in ms, without the time of the portions before it. */
  readonly amount: number
  /** That amount as a share of the result, from 0 to 1. */
  readonly share: number
}

/** From this share on, a problem comes before the ordinary time around it, even if that is longer. */
const NOTABLE_SHARE = 0.2

/** Returns the portions of a result. The first one is what an explanation starts with, and the others follow by size. */
export function findMakeup<Own extends Episode>(episodes: readonly Own[]): Portion<Own>[] {
  const total = amountOf(episodes)
  if (total === 0) return []
  const groups = [...groupBy(episodes, ({ mechanism }) => mechanism).values()]
  const ranked = groups
    .map((group) => ({ group, share: amountOf(group) / total }))
    .sort((a, b) => rankGroup(b) - rankGroup(a) || b.share - a.share)

  const portions: Portion<Own>[] = []
  let earlierEpisodes: readonly Own[] = []
  let earlierAmount = 0
  for (const { group } of ranked) {
    earlierEpisodes = [...earlierEpisodes, ...group]
    const amountSoFar = earlierEpisodes.some(({ isEndless }) => isEndless) ? total : amountOf(earlierEpisodes)
    const amount = amountSoFar - earlierAmount
    portions.push({ episodes: group, main: findLargest(group), amount, share: amount / total })
    earlierAmount = amountSoFar
  }
  return portions
}

/** Returns the sum of the counts, or else the time that the episodes cover. */
function amountOf(episodes: readonly Episode[]): number {
  if (episodes.at(0)?.count === undefined)
    return totalLengthOf(joinRanges(episodes.toSorted((a, b) => a.from - b.from)))
  return episodes.reduce((sum, { count = 0 }) => sum + count, 0)
}

function rankGroup({ group, share }: { readonly group: readonly Episode[]; readonly share: number }): number {
  if (group.some(({ isEndless }) => isEndless)) return Number.MAX_VALUE
  return group.every(({ isOrdinary }) => isOrdinary) ? Math.min(share, NOTABLE_SHARE) : share
}

function findLargest<Own extends Episode>(group: readonly Own[]): Own {
  const sizeOf = (episode: Own): number => episode.count ?? lengthOf(episode)
  const endless = group.find(({ isEndless }) => isEndless)
  return endless ?? group.reduce((largest, episode) => (sizeOf(episode) > sizeOf(largest) ? episode : largest))
}

/** Returns a counted event as an episode. `at` is its time in ms. */
export function countedEpisode(mechanism: string, event: EventIndex, at: number, count = 1): Episode {
  return { mechanism, event, from: at, to: at, count }
}
