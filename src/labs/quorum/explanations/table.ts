// The written explanations of a quorum's run. The first entry that fits explains it.

import {
  type DrawnRun,
  findExplanation,
  type WrittenExplanation,
} from '../../../analysis/results/explanations/table.ts'
import { type Entry, factsOf } from './facts.ts'
import { followerTimesOut, returningVoterHasHigherEpoch, voterMissesLeader } from './lostFollower.ts'
import {
  followersReplaceLeader,
  leaderIsBackInTime,
  leaderIsBackInVain,
  leaderResigns,
  leaderRespondsTooLate,
  leaderRestarts,
  oldLeaderKeepsTrying,
  shortFreezeIsTooLong,
  successorsTimeOutToo,
} from './lostLeader.ts'
import { majorityIsGone, majorityRemains, majorityReturns, onlyVoter } from './majority.ts'
import { leaderRepeatsAnnouncement, observerSearches, threadLoops, threadSleeps } from './sideEffects.ts'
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
  successorsTimeOutToo,
  leaderResigns,
  leaderRestarts,
  shortFreezeIsTooLong,
  leaderIsBackInVain,
  oldLeaderKeepsTrying,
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
  followerTimesOut,
  voterMissesLeader,
  announcementIsLost,
  followerStillWaits,
  responsesAreInTime,
]

export const explain = (drawn: DrawnRun): WrittenExplanation | undefined => findExplanation(table, factsOf(drawn))
