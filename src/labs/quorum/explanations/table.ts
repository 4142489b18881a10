// The written explanations of a quorum's run, by measure. The first entry of a list that fits is shown.

import type {
  MeasureExplanations,
  PortionExplanations,
  WrittenExplanation,
} from '../../../analysis/results/explanations/table.ts'
import { type ExplanationTable, firstOf, withConclusion } from '../../../analysis/results/explanations/table.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import type { quorumMeasures } from '../measures.ts'
import { listEpisodes, type QuorumEpisode } from './episodes.ts'
import { type Entry, type Facts, factsAbout, type RunFacts, runFactsOf } from './facts.ts'
import {
  followerTimesOut,
  isolatedVoterKeepsTrying,
  returningVoterHasHigherEpoch,
  voterMissesLeader,
} from './lostFollower.ts'
import {
  followersReplaceLeader,
  followerTimesOutFirst,
  leaderIsBackInTime,
  leaderIsBackInVain,
  leaderResigns,
  leaderRespondsTooLate,
  leaderRestarts,
  shortFreezeIsTooLong,
} from './lostLeader.ts'
import {
  leaderMissesFetches,
  majorityIsGone,
  majorityRemains,
  majorityReturns,
  onlyVoter,
  withLostMajority,
  withMajorityPause,
} from './majority.ts'
import { describeLoss, mentionPortion } from './mentions.ts'
import { leaderRepeatsAnnouncement, observerSearches, threadLoops, threadSleeps } from './sideEffects.ts'
import { sideEntries } from './sideReasons.ts'
import {
  eachTimeoutIsAnElection,
  fetchTimeoutIsTooShort,
  followersTimeOutTogether,
  preVoteHidesSlowFetch,
  requestTimeoutIsTooShort,
  votesAreTooSlow,
} from './slowNetwork.ts'
import { announcementIsLost, followerStillWaits, marginRemains, responsesAreInTime, retryIsInTime } from './stable.ts'

/** Why the quorum loses its leader, holds an election, or has a follower that times out. */
const disruptions = firstOf(
  onlyVoter,
  majorityIsGone,
  majorityReturns,
  votesAreTooSlow,
  // A fault has taken the leader away.
  leaderResigns,
  followerTimesOutFirst,
  leaderRestarts,
  shortFreezeIsTooLong,
  leaderIsBackInVain,
  followersReplaceLeader,
  // The leader is healthy, but a timeout is too short.
  requestTimeoutIsTooShort,
  preVoteHidesSlowFetch,
  followersTimeOutTogether,
  eachTimeoutIsAnElection,
  fetchTimeoutIsTooShort,
  leaderRespondsTooLate,
  leaderIsBackInTime,
  // Only a follower or a message is affected.
  returningVoterHasHigherEpoch,
  isolatedVoterKeepsTrying,
  followerTimesOut,
  voterMissesLeader,
  leaderMissesFetches,
)

/** Why no follower times out. */
const followersKeepFetching = firstOf(
  onlyVoter,
  majorityIsGone,
  majorityReturns,
  leaderIsBackInTime,
  retryIsInTime,
  majorityRemains,
  announcementIsLost,
  followerStillWaits,
  responsesAreInTime,
)

/** Why no election is held, although followers may time out. */
const noElectionStarts = firstOf(
  onlyVoter,
  majorityIsGone,
  majorityReturns,
  votesAreTooSlow,
  leaderResigns,
  followersReplaceLeader,
  requestTimeoutIsTooShort,
  preVoteHidesSlowFetch,
  followersKeepFetching,
  followerTimesOut,
)

/** Why the leader keeps working, although another voter may hold elections. */
const leaderKeepsWorking = firstOf(
  onlyVoter,
  requestTimeoutIsTooShort,
  preVoteHidesSlowFetch,
  followersKeepFetching,
  returningVoterHasHigherEpoch,
  isolatedVoterKeepsTrying,
  followerTimesOut,
)

const portions: PortionExplanations<RunFacts, QuorumEpisode> = {
  episodesOf: (run) => listEpisodes(run.causes, run),
  explain: (run, portion) => explainDisruption(factsAbout(run, portion)),
  mention: (run, portion) => mentionPortion(factsAbout(run, portion), portion),
}

const isAboutNetwork = (explanation: WrittenExplanation | undefined): boolean =>
  explanation?.suspects?.includes('latency') ?? false

/** The entries about a slow network describe a healthy run, so a fault that has taken the leader away is named first. */
function explainDisruption(facts: Facts): WrittenExplanation | undefined {
  const explanation = withMajorityPause(facts, disruptions(facts))
  if (!explanation || !facts.loss || !isAboutNetwork(explanation)) return explanation
  return {
    ...explanation,
    text: `${capitalize(describeLoss(facts, facts.loss))}. ${explanation.text}`,
    namesFault: true,
  }
}

/** A count of elections that a fault explains must not hide that the quorum cannot keep a leader afterward. */
function withLaterTrouble(run: RunFacts, explanation: WrittenExplanation | undefined): WrittenExplanation | undefined {
  if (isAboutNetwork(explanation) || !factsAbout(run).slowFetch) return withLostMajority(run, explanation)
  return withConclusion(
    explanation,
    'Followers also time out without any fault, because a Fetch takes longer than they wait.',
  )
}

/** Returns an entry that is about the whole run. */
const ofRun = (entry: Entry) => (run: RunFacts) => entry(factsAbout(run))

const byMeasure: { readonly [measure in keyof typeof quorumMeasures]: MeasureExplanations<RunFacts, QuorumEpisode> } = {
  elections: {
    portions: { ...portions, explain: (run, portion) => withLaterTrouble(run, portions.explain(run, portion)) },
    absent: ofRun(noElectionStarts),
  },
  leaderless: { portions, absent: ofRun(leaderKeepsWorking) },
  timeouts: { portions, absent: ofRun(firstOf(followersKeepFetching, disruptions)) },
  margin: {
    portions,
    present: ofRun(firstOf(disruptions, retryIsInTime, announcementIsLost, marginRemains, responsesAreInTime)),
    absent: ofRun(noElectionStarts),
  },
  observer: { present: ofRun(observerSearches), absent: ofRun(observerSearches) },
  busyLoop: { present: ofRun(threadLoops), absent: ofRun(threadSleeps) },
  repeats: { present: ofRun(leaderRepeatsAnnouncement), absent: ofRun(leaderRepeatsAnnouncement) },
}

export const explanations: ExplanationTable<RunFacts, QuorumEpisode> = {
  factsOf: runFactsOf,
  byMeasure,
  listSideReasons(run) {
    const facts = factsAbout(run)
    return sideEntries.map((entry) => entry(facts))
  },
}
