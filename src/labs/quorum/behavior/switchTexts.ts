// The help text and source of each behavior switch. Only dialogs show them.

import type { SwitchTexts } from '../../../base/scenario/lab.ts'
import type { QuorumBehavior } from '../../../simulation/quorum/input/behavior.ts'

export const switchTexts: { readonly [name in keyof QuorumBehavior]: SwitchTexts } = {
  beginQuorumEpoch: {
    help: 'BeginQuorumEpoch announces the leader. In old releases, the leader keeps sending it to a voter until that voter responds or fetches. Newer releases send it twice per fetch timeout, either to every voter or only to those that have not fetched in that time.',
    source: 'KafkaRaftClient.maybeSendBeginQuorumEpochRequests; KAFKA-16536, KAFKA-16926',
  },
  preVote: {
    help: 'Without pre-vote, a voter whose timer expires starts an election immediately. With pre-vote, it first asks the other voters whether they would vote for it. Voters that still fetch from the leader say no, and the election starts only if a majority says yes.',
    source: 'ProspectiveState; KIP-996, KAFKA-17642',
  },
  voterFetches: {
    help: 'In old releases, a voter fetches only from its leader. In newer ones, it fetches from a bootstrap node if it does not know the leader, or if requests to the leader have timed out or failed.',
    source: 'KafkaRaftClient.maybeSendFetchToBestNode; KAFKA-17030',
  },
  observerFetches: {
    help: 'In old releases, an observer that has timed out tries bootstrap nodes until it reaches the leader. In newer ones, it tries its leader again, and uses a bootstrap node only if that fails.',
    source: 'KafkaRaftClient.pollFollowerAsObserver; KAFKA-19354',
  },
  requestSlots: {
    help: 'With "by id", the Raft thread sleeps until the network client closes the connection of a request that has timed out, and accepts a response until then. With "by node", the thread wakes up at the timeout, retries, and ignores the late response.',
    source: 'RequestManager',
  },
  earlyAnswer: {
    help: 'The leader always answers a waiting Fetch as soon as it has new records. In newer releases, it also answers at once if the follower does not yet know the latest committed offset (the high watermark).',
    source: 'KafkaRaftClient.tryCompleteFetchRequest; KIP-1166',
  },
  updateVoter: {
    help: 'UpdateRaftVoter tells the leader about a follower. With "timer only", a timer of three fetch timeouts runs, but a quorum with fixed voters does not send the request. Newer releases send it once to each leader, after one fetch timeout and in place of a Fetch. With "sent, bounds the wait", the Raft thread runs a busy loop until it can send the request.',
    source: 'KafkaRaftClient.pollFollowerAsVoter; FollowerState.hasUpdateVoterPeriodExpired',
  },
  candidateBackoff: {
    help: 'After a lost election, a candidate waits for a random number of steps: of 100 ms, of 50 ms, or of 50 ms with one step fewer. controller.quorum.election.backoff.max.ms limits this wait. With "none", the candidate waits for its election timer instead.',
    source: 'KafkaRaftClient.binaryExponentialElectionBackoffMs; KAFKA-18345',
  },
  afterResigned: {
    help: 'If a leader has resigned and its election timer expires, it moves to the next epoch. There it either starts an election (Candidate) or waits for a leader (Unattached).',
    source: 'KafkaRaftClient.pollResigned',
  },
  noSuccessor: {
    help: 'A leader that resigns lists its preferred successors. A voter that is not on the list asks for an election either at once, or after controller.quorum.election.backoff.max.ms.',
    source: 'KafkaRaftClient.endEpochElectionBackoff',
  },
  votedState: {
    help: 'After a voter has given its vote, old releases put it in a separate state, Voted. In newer ones, it is in the state Unattached and remembers its vote.',
    source: 'QuorumState.transitionToUnattachedVotedState; KAFKA-17067',
  },
}
