// The written explanations of a quorum's run. The first entry that fits a portion of the result explains it.

import { type ExplanationTable, findExplanation } from '../../../analysis/results/explanations/table.ts'
import { listEpisodes, type QuorumEpisode } from './episodes.ts'
import { type Entry, factsAbout, type RunFacts, runFactsOf } from './facts.ts'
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
import { majorityIsGone, majorityRemains, majorityReturns, onlyVoter } from './majority.ts'
import { mentionPortion } from './mentions.ts'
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
import { announcementIsLost, followerStillWaits, responsesAreInTime, retryIsInTime } from './stable.ts'

const table: readonly Entry[] = [
  observerSearches,
  threadLoops,
  threadSleeps,
  leaderRepeatsAnnouncement,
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
  retryIsInTime,
  majorityRemains,
  returningVoterHasHigherEpoch,
  isolatedVoterKeepsTrying,
  followerTimesOut,
  voterMissesLeader,
  announcementIsLost,
  followerStillWaits,
  responsesAreInTime,
]

export const explanations: ExplanationTable<RunFacts, QuorumEpisode> = {
  factsOf: runFactsOf,
  episodesOf: (run) => listEpisodes(run.causes, run),
  explainPortion: (run, portion) => findExplanation(table, factsAbout(run, portion)),
  mention: (run, portion) => mentionPortion(factsAbout(run, portion), portion),
  explainWhole: (run) => findExplanation(table, factsAbout(run)),
  listSideReasons(run) {
    const facts = factsAbout(run)
    return sideEntries.map((entry) => entry(facts))
  },
}
