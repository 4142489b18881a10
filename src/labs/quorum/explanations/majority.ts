// Explains a run in which the quorum lacks a majority, or keeps one although some voters fail. For example: "A leader
// needs 2 of the 3 voters, but only one is running. So nothing can be committed, and no timeout can change that."
//
// Each exported function is an entry of table.ts. It gets the facts of a run, and returns undefined if it does not fit.
// The first entry that fits is shown.

import type { WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { withConclusion } from '../../../analysis/results/explanations/table.ts'
import { lengthOf, totalLengthOf } from '../../../base/core/range.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { leadershipsOf } from '../results/history.ts'
import { majorityAt } from '../results/waits.ts'
import { countReachableVoters } from '../results/workingLeader.ts'
import { findExpiredStateTimer, listSynWaits } from '../trace/queries.ts'
import type { Entry, Facts, RunFacts } from './facts.ts'
import { faultTimesOf } from './leaderLoss.ts'
import { describeMissingMajority, majorityOf, ONLY_VOTER } from './mechanisms.ts'

export const onlyVoter: Entry = ({ world, gaps }) => {
  if (world.voters.length > 1) return undefined
  if (gaps.length === 0) return { text: ONLY_VOTER }
  return {
    text: 'There is only one controller, so nobody can take over. The quorum cannot commit records until that controller is the leader again.',
  }
}

/** Fits if the run ends without a leader, and no voter can reach a majority by then. */
export const majorityIsGone: Entry = (facts) => aboutFaults(explainMissingMajority(facts))

/** No timeout can replace a majority, so none is a suspect. */
const aboutFaults = (explanation: WrittenExplanation | undefined): WrittenExplanation | undefined =>
  explanation && { ...explanation, suspects: [], about: ['faults'] }

const explainMissingMajority: Entry = (facts) => {
  const { trace, world, history, gaps, measure, elections, hasPreVote, timeouts, nameOf } = facts
  const lastGap = gaps.at(-1)
  if (lastGap?.to !== trace.until) return undefined
  const majority = majorityAt(trace, world, trace.until - 1)
  if (majority.exists) return undefined
  const shortage = describeMissingMajority(world, majority.running)

  // The second sentence says what follows from the missing majority. If the user looks at the number of elections, it
  // explains that number if it can.
  const electionsInGap = elections.filter(({ at }) => at >= lastGap.from)
  if (measure === 'elections') {
    if (!hasPreVote && electionsInGap.some(({ won }) => !won))
      return {
        text: `${shortage} The controllers do not ask each other first (no pre-vote), so they keep holding elections that nobody can win.`,
      }
    const timesOutWithoutElection = timeouts.length > 0 && elections.length === 0
    if (hasPreVote && timesOutWithoutElection)
      return {
        text: `${shortage} A controller first needs a majority to agree to an election (pre-vote), so the election never starts.`,
      }
  }

  const lastWinner = electionsInGap.findLast(({ won }) => won)?.won
  if (lastWinner)
    return {
      text: `${capitalize(nameOf(lastWinner.node))} still wins an election, but then loses its majority. ${shortage}`,
    }

  const resignation = history.states.find(
    ({ at, event }) => at >= lastGap.from && findExpiredStateTimer(trace, event) === 'check-quorum',
  )
  if (!resignation) return { text: `${shortage} So the quorum cannot commit records, whatever the timeouts are.` }
  return {
    text: `${shortage} So ${nameOf(resignation.node)} resigns when its check-quorum timer expires, and nobody can replace it.`,
    timers: ['check-quorum'],
  }
}

/** Fits if the quorum waits for a majority during at least half of the gap. */
export const majorityReturns: Entry = (facts) => aboutFaults(explainWaitForMajority(facts))

const explainWaitForMajority: Entry = (facts) => {
  const { trace, world, loss, measure, hasPreVote, nameOf } = facts
  if (!loss) return undefined
  const { gap, withoutMajority, failed: failedElections, won: winner, timeout } = loss
  if (totalLengthOf(withoutMajority) < lengthOf(gap) / 2) return undefined
  const backAt = withoutMajority[withoutMajority.length - 1].to
  const shortage = `A leader needs ${majorityOf(world)} of the ${world.voters.length} controllers, and that many cannot work together again until ${formatDuration(backAt)}.`

  const countsElections = measure === 'elections'
  const failsBeforeReturn = failedElections.some(({ at }) => at < backAt)
  if (countsElections && !hasPreVote && failsBeforeReturn)
    return { text: `${shortage} The quorum starts elections earlier, but nobody can win until then.` }
  if (!countsElections && listSynWaits(trace, { from: backAt, to: gap.to }).length > 0)
    return {
      text: `${shortage} Even then, they have to wait for new connections, because TCP pauses longer and longer between its attempts.`,
    }
  if (!winner) return { text: `${shortage} Until then, the quorum cannot commit records.` }

  const ofResignation = countsElections ? leaderMissesFetches(facts) : undefined
  if (ofResignation) return { ...ofResignation, text: `${shortage} ${ofResignation.text}` }
  const timesOutWithoutFailure = timeout !== undefined && failedElections.length === 0
  if (countsElections && hasPreVote && timesOutWithoutFailure)
    return { text: `${shortage} The election starts only when a majority agrees to it (pre-vote).` }
  return { text: `${shortage} Only then can they elect ${nameOf(winner.node)}.` }
}

/** Fits if one leader works throughout the run, although it cannot always reach all voters. */
export const majorityRemains: Entry = ({ trace, world, history, gaps, timeouts, measure, nameOf }) => {
  const leaderships = leadershipsOf(history)
  if (gaps.length > 0 || leaderships.length !== 1) return undefined
  if (timeouts.length > 0 && measure !== 'leaderless') return undefined

  const leader = leaderships[0].node
  // The number of voters that the leader reaches can change only when a fault starts or ends.
  const faultTimes = faultTimesOf(history, world).filter((at) => at < trace.until)
  const fewestReached = Math.min(...faultTimes.map((at) => countReachableVoters(history, world, leader, at)))
  const voterCount = world.voters.length
  const losesOnlyMinority = majorityOf(world) <= fewestReached && fewestReached < voterCount
  if (!losesOnlyMinority) return undefined
  return {
    text: `The leader (${nameOf(leader)}) always reaches at least ${fewestReached} of the ${voterCount} controllers, counting itself. That is a majority, so it stays the leader and can commit records.`,
  }
}

/** A shorter time without a majority adds too little to a gap to be worth a sentence. */
const MIN_MENTIONED_SHARE = 0.25

/** Adds a time without a majority that is too short to be the main reason for the gap. */
export function withMajorityPause(
  { trace, loss, measure }: Facts,
  explanation: WrittenExplanation | undefined,
): WrittenExplanation | undefined {
  if (!loss || measure !== 'leaderless' || isAboutMajority(explanation)) return explanation
  const pause = loss.withoutMajority.find((range) => lengthOf(range) >= MIN_MENTIONED_SHARE * lengthOf(loss.gap))
  if (!pause || pause.to === trace.until) return explanation
  return withConclusion(
    explanation,
    `From ${formatDuration(pause.from)} to ${formatDuration(pause.to)}, too few controllers can work together for a majority.`,
  )
}

/** An explanation that is about the majority has no suspects. */
const isAboutMajority = (explanation: WrittenExplanation | undefined): boolean => explanation?.suspects?.length === 0

/** An election that succeeds can come before the loss of the majority, which matters more. */
export function withLostMajority(
  run: RunFacts,
  explanation: WrittenExplanation | undefined,
): WrittenExplanation | undefined {
  const { trace, world, readings } = run
  const staysWithoutLeader = readings.leaderless?.atLeast && !majorityAt(trace, world, trace.until - 1).exists
  if (!staysWithoutLeader || isAboutMajority(explanation)) return explanation
  if (run.hasPreVote)
    return withConclusion(
      explanation,
      'Later, too few controllers are left to keep a leader, or to agree to another election.',
    )
  return withConclusion(explanation, 'Later, too few controllers are left for a majority, so no leader can stay.')
}

/** Fits if a leader that runs gives up, because too few followers fetch from it for a while. */
export const leaderMissesFetches: Entry = ({ trace, history, gaps, loss, nameOf }) => {
  const isInGap = (at: number): boolean => gaps.some(({ from, to }) => from <= at && at <= to)
  const resignation = history.states.find(
    ({ at, event }) => isInGap(at) && findExpiredStateTimer(trace, event) === 'check-quorum',
  )
  if (!resignation) return undefined
  const name = nameOf(resignation.node)
  const hasFrozen = loss?.how === 'paused' && loss.leader === resignation.node && loss.gap.from <= resignation.at
  const cause = hasFrozen
    ? `The leader (${name}) freezes, and too few followers fetch from it within its check-quorum timeout.`
    : `Too few followers fetch from the leader (${name}) within its check-quorum timeout.`
  return {
    text: `${cause} So it resigns, and the controllers need an election.`,
    timers: ['check-quorum'],
  }
}
