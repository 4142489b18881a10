// The explanation and source of each quorum rule.

import { createRuleTextLookup, type RuleIds, type RuleTexts } from '../../../base/core/trace/rules.ts'

/** The type requires a text for every rule. */
const texts: RuleTexts<RuleIds<typeof import('../../../simulation/quorum/trace/rules.ts')>> = {
  'wait-fetch-timer': {
    source: 'KafkaRaftClient.pollFollowerAsVoter; FollowerState.remainingFetchTimeMs',
    description: 'A follower’s thread wakes up when its fetch timer expires.',
  },
  'wait-update-voter': {
    source: 'KafkaRaftClient.pollFollowerAsVoter; FollowerState.remainingUpdateVoterPeriodMs',
    description: 'A follower’s thread wakes up when it may be time to send UpdateRaftVoter.',
  },
  'wait-election-timer': {
    source: 'KafkaRaftClient.pollCandidate, pollUnattachedAsVoter, pollResigned',
    description: 'A voter without a leader wakes up when its election timer expires.',
  },
  'wait-candidate-backoff': {
    source: 'KafkaRaftClient.pollCandidate; CandidateState.remainingBackoffMs',
    description: 'A candidate that lost the election waits until its backoff ends.',
  },
  'wait-quorum-request': {
    source: 'RequestManager.remainingRequestTimeMs',
    description: 'While a request is unanswered, the node cannot send the next one until the request timeout expires.',
  },
  'wait-quorum-retry': {
    source: 'RequestManager.remainingBackoffMs',
    description: 'After a failed request, the next one waits for the retry backoff.',
  },
  'wait-tick': {
    source: 'KafkaRaftClient.maybeSendBeginQuorumEpochRequests',
    description: 'A leader’s thread wakes up when it is time to announce itself again (BeginQuorumEpoch).',
  },
  'wait-check-quorum': {
    source: 'LeaderState.timeUntilCheckQuorumExpires',
    description: 'A leader’s thread wakes up when its check-quorum timer expires.',
  },
  'wait-append-linger': {
    source: 'BatchAccumulator.timeUntilDrain',
    description: 'Records wait for the linger time before they are written to the log.',
  },
  'wait-shutdown': {
    source: 'KafkaRaftClient.GracefulShutdown',
    description: 'A graceful shutdown takes at most 5000 ms.',
  },
  'wait-message': { source: 'KafkaRaftClient.poll', description: 'The Raft thread waits for a message.' },
  'wait-quorum-spin': {
    source: 'KafkaRaftClient.poll',
    description:
      'A timer has expired, but the thread cannot act on it yet. Instead of sleeping, the thread checks again and again.',
  },
  // Why a message was sent.
  'fetch-sent': {
    source: 'KafkaRaftClient.maybeSendFetchOrFetchSnapshot',
    description:
      'A follower always has one unanswered Fetch at its leader. When the response arrives, it sends the next one.',
  },
  'fetch-bootstrap': {
    source: 'KafkaRaftClient.maybeSendFetchToAnyBootstrap; RequestManager.findReadyBootstrapServer',
    description:
      'If the leader is unknown or does not respond, a node fetches from a random bootstrap node, unless it still waits for another response.',
  },
  'vote-sent': {
    source: 'KafkaRaftClient.maybeSendVoteRequests',
    description: 'The node requests a vote from every voter that has not responded yet.',
  },
  'begin-unacknowledged': {
    source: 'KafkaRaftClient.pollLeader; LeaderState.nonAcknowledgingVoters',
    description: 'A new leader sends BeginQuorumEpoch to every voter that has neither acknowledged it nor fetched.',
  },
  'begin-tick': {
    source: 'KafkaRaftClient.maybeSendBeginQuorumEpochRequests; KAFKA-16536',
    description: 'The leader sends BeginQuorumEpoch twice per fetch timeout.',
  },
  'end-sent': {
    source: 'KafkaRaftClient.pollResigned',
    description: 'A leader that resigns sends its preferred successors to the voters.',
  },
  'update-voter-sent': {
    source: 'KafkaRaftClient.pollFollowerAsVoter, shouldSendUpdateVoteRequest',
    description:
      'A follower sends UpdateRaftVoter once to each leader, in place of a Fetch. It does so after one fetch timeout.',
  },
  'quorum-answered': { source: 'KafkaRaftClient.handleRequest', description: 'The node responds immediately.' },
  'fetch-answered-at-once': {
    source: 'KafkaRaftClient.handleFetchRequest',
    description:
      'The leader answers a Fetch immediately if it has new records, if more records are committed, if the two logs differ, or if there is an error.',
  },
  // What happened to a message.
  'lost-by-cut': { source: 'the scenario', description: 'A cut link drops the message without an error.' },
  'quorum-retransmitted': {
    source: 'Linux tcp_retransmit_timer; RFC 6298',
    description:
      'TCP sends a lost message again after a round trip plus 200 ms, and doubles its pause after each attempt. The first attempt after the cut gets through.',
  },
  'periodic-record': {
    source: 'QuorumController.registerWriteNoOpRecord; KIP-835',
    description: 'The active controller writes an empty record after each interval, so its log is never idle for long.',
  },
  'lost-alone': { source: 'the scenario', description: 'A fault drops this message without an error.' },
  'lost-by-reset': {
    source: 'the scenario; KafkaNetworkChannel',
    description: 'The message is lost in a connection reset. The sender gets BROKER_NOT_AVAILABLE.',
  },
  'lost-not-running': { source: 'the scenario', description: 'The receiving node is not running.' },
  'lost-asker-gone': { source: 'the scenario', description: 'The node has restarted since it sent the request.' },
  'taken-after-pause': {
    source: 'BlockingMessageQueue.poll',
    description: 'A message that arrives during a pause is handled when the node resumes.',
  },
  'answer-not-awaited': {
    source: 'RequestManager.isResponseExpected',
    description: 'A node ignores a response that it no longer expects.',
  },
  'told-not-available': {
    source: 'KafkaNetworkChannel.sendOnComplete',
    description: 'When a connection fails, the network channel completes the request with BROKER_NOT_AVAILABLE.',
  },
  'quorum-connection-timed-out': {
    source: 'NetworkClient.poll, handleTimedOutRequests; InFlightRequests.hasExpiredRequest',
    description:
      'The network client closes a connection whose request is older than the request timeout. It checks this only when it wakes up, which can take a second request timeout.',
  },
  'queued-behind-old-request': {
    source: 'InterBrokerSendThread.sendRequests; KafkaRaftManager.buildNetworkClient',
    description:
      'A connection carries one request at a time, so the next request waits while the old one is in flight.',
  },
  'queued-for-new-connection': {
    source: 'InterBrokerSendThread.sendRequests; NetworkClient.ready',
    description:
      'After it has closed a connection, the network client waits 50 ms. A new connection then needs two round trips, for TCP and ApiVersions.',
  },
  'queued-for-syn': {
    source: 'Linux tcp_retransmit_timer; NetworkClient.handleTimedOutConnections',
    description:
      'A new connection opens with the first connection request (SYN) after the cut. TCP pauses longer and longer between those, until the node starts a new attempt after its setup timeout.',
  },
  'quorum-request-timed-out': {
    source: 'RequestManager.hasRequestTimedOut',
    description: 'If no response arrives within the request timeout, the node can send the next request.',
  },
  // State transitions.
  'role-at-start': {
    source: 'QuorumState.initialize',
    description: 'A node reads its initial state from its quorum-state file.',
  },
  'lone-voter': {
    source: 'KafkaRaftClient.initialize',
    description: 'The only voter of a quorum elects itself immediately.',
  },
  'fetch-timed-out': {
    source: 'KafkaRaftClient.pollFollowerAsVoter',
    description: 'A voter tries to become the leader if no Fetch succeeds within the fetch timeout.',
  },
  'election-timed-out': {
    source: 'KafkaRaftClient.pollUnattachedAsVoter, pollProspective, pollCandidate',
    description: 'The election timer expires before a leader is known.',
  },
  'candidate-backed-off': {
    source: 'KafkaRaftClient.pollCandidate',
    description: 'A candidate that lost tries again after its backoff.',
  },
  'majority-granted': {
    source: 'KafkaRaftClient.maybeTransitionToLeader',
    description: 'A candidate becomes the leader when a majority votes for it.',
  },
  'pre-votes-granted': {
    source: 'KafkaRaftClient.maybeTransitionForward; KIP-996',
    description: 'When a majority agrees to an election (pre-vote), the voter becomes a candidate in a new epoch.',
  },
  'pre-votes-rejected': {
    source: 'KafkaRaftClient.maybeHandleElectionLoss; KIP-996',
    description:
      'If too few voters agree to an election (pre-vote), the voter returns to its previous state. The epoch does not change.',
  },
  'higher-epoch': {
    source: 'KafkaRaftClient.maybeTransition, handleVoteRequest',
    description:
      'A node leaves its current state when a message has a higher epoch. The epoch is a number that grows with each election.',
  },
  'leader-told': {
    source: 'KafkaRaftClient.maybeTransition, maybeHandleCommonResponse',
    description: 'A node becomes a follower when a message names the leader.',
  },
  'vote-stored': {
    source: 'QuorumState.unattachedAddVotedState, transitionToVoted, prospectiveAddVotedState',
    description: 'A voter stores its vote before it responds.',
  },
  'check-quorum-expired': {
    source: 'KafkaRaftClient.pollLeader; LeaderState.timeUntilCheckQuorumExpires',
    description: 'A leader resigns if it does not get Fetch requests from a majority for 1.5 times the fetch timeout.',
  },
  'resign-asked': {
    source: 'KafkaRaftClient.resign, pollLeader',
    description: 'The leader was asked to resign or to shut down.',
  },
  'resigned-long-enough': {
    source: 'KafkaRaftClient.pollResigned',
    description: 'A resigned leader moves to the next epoch when its election timer expires.',
  },
  // Logs, high watermarks and votes.
  'quorum-at-start': {
    source: 'the scenario',
    description: 'This is the state at the start of the run or the process.',
  },
  'leader-change-appended': {
    source: 'LeaderState.appendStartOfEpochControlRecords',
    description:
      'A new leader first appends a record of its own. It cannot commit any records until a majority has this one.',
  },
  'records-appended': {
    source: 'BatchAccumulator.timeUntilDrain; KafkaRaftClient.maybeAppendBatches',
    description: 'The leader writes the accumulated records to its log after the linger time.',
  },
  'records-fetched': {
    source: 'KafkaRaftClient.appendAsFollower',
    description: 'A follower appends the records of a Fetch response.',
  },
  'log-truncated': {
    source: 'KafkaRaftClient.handleFetchResponse; ReplicatedLog.truncateToEndOffset',
    description: 'A follower removes the records at the end of its log that differ from the leader’s log.',
  },
  'mark-of-majority': {
    source: 'LeaderState.maybeUpdateHighWatermark',
    description:
      'Records are committed, and the high watermark advances, when a majority has fetched them. They must include a record from the current leader.',
  },
  'mark-fetched': {
    source: 'KafkaRaftClient.updateFollowerHighWatermark',
    description: 'The Fetch response tells a follower which records are committed (the high watermark).',
  },
  'mark-unknown': {
    source: 'QuorumState',
    description: 'In this state, a node does not know which records are committed.',
  },
  'votes-begun': { source: 'CandidateState; ProspectiveState', description: 'A node first counts its own vote.' },
  'vote-counted': {
    source: 'KafkaRaftClient.handleVoteResponse',
    description: 'Each response counts as a vote or a rejection.',
  },
  // Leader state.
  'fetch-parked': {
    source: 'KafkaRaftClient.handleFetchRequest; MAX_FETCH_WAIT_MS',
    description: 'If there is no new data, a Fetch waits at the leader for up to 500 ms (long poll).',
  },
  'park-ended': {
    source: 'ThresholdPurgatory; TimingWheelExpirationService',
    description: 'After the maximum wait, the leader sends the response that it built when the Fetch arrived.',
  },
  'park-log-grew': {
    source: 'KafkaRaftClient.flushLeaderLog; ThresholdPurgatory.maybeComplete',
    description:
      'The leader answers a waiting Fetch as soon as it has new records. It treats the Fetch as if it had just arrived.',
  },
  'park-mark-moved': {
    source: 'KafkaRaftClient.onUpdateLeaderHighWatermark; KIP-1166',
    description:
      'The leader answers a waiting Fetch as soon as more records are committed. It treats the Fetch as if it had just arrived.',
  },
  'park-failed': {
    source: 'KafkaRaftClient.onBecomeFollower, transitionToResigned',
    description: 'A waiting Fetch fails with NOT_LEADER_OR_FOLLOWER when the leader steps down.',
  },
  'begin-quorum-tick': {
    source: 'LeaderState.timeUntilBeginQuorumEpochTimerExpires; KAFKA-16536, KAFKA-16926',
    description: 'Twice per fetch timeout, the leader checks which voters need BeginQuorumEpoch.',
  },
  // Timers.
  'fetch-timer-begun': { source: 'FollowerState', description: 'A new follower starts with a full fetch timeout.' },
  'fetch-timer-reset': {
    source: 'FollowerState.resetFetchTimeoutForSuccessfulFetch',
    description: 'Only a successful Fetch response resets the fetch timer.',
  },
  'fetch-timer-voter-updated': {
    source: 'KafkaRaftClient.handleUpdateVoterResponse',
    description: 'A successful UpdateRaftVoter response also resets the fetch timer.',
  },
  'fetch-timer-shortened': {
    source: 'KafkaRaftClient.endEpochElectionBackoff; FollowerState.overrideFetchTimeout',
    description:
      'When the leader resigns, the first successor starts an election immediately. Each further successor waits longer.',
  },
  'election-drawn': {
    source: 'QuorumState.randomElectionTimeoutMs',
    description: 'The election timer gets a random length between 1 and 2 election timeouts.',
  },
  'election-inherited': {
    source: 'QuorumState.transitionToUnattached',
    description: 'The new state keeps the remaining time of the previous election timer.',
  },
  'election-never': {
    source: 'QuorumState.transitionToUnattached',
    description: 'An observer never starts an election.',
  },
  'candidate-lost': {
    source: 'KafkaRaftClient.binaryExponentialElectionBackoffMs',
    description: 'A candidate that a majority rejects backs off for a random time.',
  },
  'candidate-timed-out': {
    source: 'KafkaRaftClient.pollCandidate',
    description: 'A candidate backs off for a random time if its election timer expires without a majority.',
  },
  'check-quorum-begun': {
    source: 'LeaderState',
    description: 'A new leader starts its check-quorum timer, which lasts 1.5 times the fetch timeout.',
  },
  'check-quorum-restarted': {
    source: 'LeaderState.updateCheckQuorumForFollowingVoter',
    description: 'The check-quorum timer is reset when a majority has fetched. The leader counts toward the majority.',
  },
  'shutdown-over': {
    source: 'KafkaRaftClient.maybeCompleteShutdown',
    description: 'The shutdown completes when another node is the leader, or after 5000 ms.',
  },
}

/** Returns a rule's explanation and source. */
export const textOf = /* @__PURE__ */ createRuleTextLookup(texts)
