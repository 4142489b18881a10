// The entries about a quorum that lacks a majority, or that keeps one although some voters fail.

import { lengthOf, totalLengthOf } from '../../../base/core/range.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { leadershipsOf } from '../results/history.ts'
import { majorityAt } from '../results/waits.ts'
import { countReachableVoters } from '../results/workingLeader.ts'
import { expiredTimerOf } from '../trace/rows.ts'
import type { Entry } from './facts.ts'
import { faultTimesOf } from './leaderLoss.ts'
import { describeMissingMajority, majorityOf, ONLY_VOTER } from './mechanisms.ts'

export const onlyVoter: Entry = ({ world, gaps }) => {
  if (world.voters.length > 1) return undefined
  if (gaps.length === 0) return { text: ONLY_VOTER }
  return {
    text: 'There is only one voter, so nobody can take over. Nothing is committed until that voter leads again.',
  }
}

export const majorityIsGone: Entry = ({
  trace,
  world,
  history,
  gaps,
  measure,
  elections,
  hasPreVote,
  timeouts,
  nameOf,
}) => {
  const gap = gaps.at(-1)
  if (gap?.to !== trace.until) return undefined
  const { exists, running } = majorityAt(trace, world, trace.until - 1)
  if (exists) return undefined
  const lack = describeMissingMajority(world, running)
  if (measure === 'elections' && !hasPreVote && elections.some(({ at, won }) => at >= gap.from && !won))
    return { text: `${lack} Without pre-vote, each attempt is another election that fails.` }
  if (measure === 'elections' && hasPreVote && elections.length === 0 && timeouts.length > 0)
    return { text: `${lack} Every pre-vote fails, so no election even starts.` }
  const lastWinner = elections.findLast(({ at, won }) => won && at >= gap.from)?.won
  if (lastWinner)
    return { text: `${nameOf(lastWinner.node)} still wins an election, but then loses its majority. ${lack}` }
  const resigned = history.states.find(({ at, row }) => at >= gap.from && expiredTimerOf(trace, row) === 'check-quorum')
  if (!resigned) return { text: `${lack} So nothing can be committed, and no timeout can change that.` }
  const text = `${lack} So ${nameOf(resigned.node)} resigns at its check-quorum timeout, and nobody can replace it.`
  return { text, timers: ['check-quorum'] }
}

export const majorityReturns: Entry = ({ world, loss, measure, hasPreVote, nameOf }) => {
  if (!loss || 2 * totalLengthOf(loss.withoutMajority) < lengthOf(loss.gap)) return undefined
  const backAt = loss.withoutMajority[loss.withoutMajority.length - 1].to
  const lack = `A leader needs ${majorityOf(world)} of the ${world.voters.length} voters, and that many can work together again only at ${formatDuration(backAt)}.`
  const countsElections = measure === 'elections'
  if (countsElections && !hasPreVote && loss.failed.some(({ at }) => at < backAt))
    return { text: `${lack} Without pre-vote, each attempt before that is another election that fails.` }
  if (!loss.won) return { text: `${lack} Nothing can be committed before that.` }
  if (countsElections && hasPreVote && loss.timeout && loss.failed.length === 0)
    return { text: `${lack} Pre-vote holds back the election until it can succeed.` }
  return { text: `${lack} Only then can they elect ${nameOf(loss.won.node)}.` }
}

export const majorityRemains: Entry = ({ trace, world, history, gaps, timeouts, measure, nameOf }) => {
  const leaderships = leadershipsOf(history)
  if (gaps.length > 0 || leaderships.length !== 1) return undefined
  if (timeouts.length > 0 && measure !== 'leaderless') return undefined
  const [{ node: leader }] = leaderships
  const times = faultTimesOf(history, world).filter((at) => at < trace.until)
  const fewest = Math.min(...times.map((at) => countReachableVoters(history, world, leader, at)))
  const all = world.voters.length
  if (fewest >= all || fewest < majorityOf(world)) return undefined
  return {
    text: `The leader ${nameOf(leader)} still reaches ${fewest} of the ${all} voters, counting itself. That is a majority, so it stays the leader and can commit.`,
  }
}
