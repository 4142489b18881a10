// What can happen to any consumer, its group and its offsets.

import type { ClientEvent } from '../types.ts'

export const COMMIT_TIMER = 'the broker’s offsets.commit.timeout.ms, by default 5 s'

const sessionEnds = { situation: 'group', endsIn: [{ kind: 'REMOVED', rule: 'session-timeout' }] } as const

export const consumerEvents = {
  'join-timeout': {
    event: 'join-timeout',
    title: 'A request times out during a rebalance',
    meaning:
      'The coordinator answers a JoinGroup request only after all members have joined. It answers a SyncGroup request only after the group’s leader has assigned the partitions.',
    causes: ['long-rebalance', 'broker-paused', 'firewall'],
    process: 'consumer',
  },
  'poll-deadline': {
    event: 'other',
    title: 'A read ends without a record',
    meaning: 'No record arrived within the time that the application gave the call.',
    causes: ['no-records', 'rebalance-waits', 'advertised', 'no-coordinator', 'bootstrap'],
    process: 'consumer',
  },
  'commit-timeout': {
    event: 'commit-timeout',
    title: 'The coordinator responds to a commit with REQUEST_TIMED_OUT',
    meaning: 'The coordinator gave up waiting for a follower of the offsets topic. The commit may still take effect.',
    timerNote: `The timer is ${COMMIT_TIMER}.`,
    causes: ['follower', 'broker-down', 'broker-paused'],
    process: 'consumer',
    shows: 'work',
  },
  'group-denied': {
    event: 'other',
    title: 'The client is not allowed to use the group',
    meaning:
      'The broker has denied the request. The client needs an ACL for the group as well as an ACL for the topic.',
    causes: ['no-access'],
    isError: true,
  },
  'session-rejected': {
    event: 'other',
    title: 'The coordinator rejects the session timeout',
    meaning: 'The consumer cannot join its group.',
    causes: ['session-range'],
    process: 'consumer',
    isError: true,
  },
  'mixed-group': {
    event: 'other',
    title: 'The coordinator rejects the protocols of a member',
    meaning:
      'The member does not share an assignor with the group, has another protocol type, or does not offer any protocol.',
    causes: ['shared-group'],
    process: 'consumer',
  },
  'instance-fenced': {
    event: 'other',
    title: 'A static member is replaced',
    meaning: 'Another member of the group has the same instance ID.',
    causes: ['same-instance-id'],
    process: 'consumer',
    isError: true,
  },
  'coordinator-loading': {
    event: 'other',
    title: 'The coordinator is loading its state',
    meaning:
      'The broker has just become the coordinator. It rejects requests for the coordinator until it has loaded the stored state.',
    causes: ['broker-down', 'leader-moved', 'large-offsets-topic'],
  },
  'no-coordinator': {
    event: 'other',
    title: 'The coordinator is not available',
    meaning: 'A broker responded that there is no coordinator, or that the coordinator cannot write its state.',
    causes: ['no-coordinator', 'broker-down', 'offsets-min-isr', 'follower'],
    process: 'consumer',
  },
  'coordinator-lost': {
    event: 'other',
    title: 'The consumer looks for its coordinator again',
    meaning: 'The coordinator has moved, or a request to it has failed.',
    causes: ['broker-down', 'advertised', 'no-coordinator', 'shared-address'],
    process: 'consumer',
    isMinor: true,
  },
  'session-timeout': {
    event: 'coordinator-session',
    title: 'The session of the consumer expires',
    meaning:
      'The consumer did not get a successful heartbeat response for a whole session timeout, so the coordinator may have removed it from the group.',
    causes: ['slow-handler', 'consumer-paused', 'broker-paused', 'firewall', 'broker-down', 'frozen-process'],
    process: 'consumer',
    shows: 'work',
    isError: true,
    run: sessionEnds,
  },
  'poll-timeout': {
    event: 'poll-timeout',
    title: 'The application does not poll in time',
    meaning: 'The consumer gives up its partitions. Records that it has not committed are processed again.',
    causes: ['slow-batch', 'application-hangs', 'polling-ended'],
    process: 'consumer',
    shows: 'work',
    isError: true,
    run: { situation: 'group', endsIn: [{ kind: 'POLL_TIMEOUT' }] },
  },
  removed: {
    event: 'other',
    title: 'The membership of the consumer is out of date',
    meaning:
      'The coordinator has removed the consumer, or the group has begun a rebalance since the consumer joined. Records that the consumer has not committed may be processed again.',
    isTimerOptional: true,
    causes: ['slow-handler', 'slow-batch', 'late-rejoin', 'consumer-paused', 'commit-in-rebalance', 'broker-down'],
    process: 'consumer',
    shows: 'work',
    run: { ...sessionEnds, endsIn: [...sessionEnds.endsIn, { kind: 'POLL_TIMEOUT' }] },
  },
  rebalancing: {
    event: 'other',
    title: 'The group is rebalancing',
    meaning:
      'The coordinator asks this consumer to join again, as in every rebalance. If this repeats, members keep joining or being removed.',
    causes: ['members-change', 'slow-handler', 'slow-batch', 'rebalance-waits', 'other-topics'],
    process: 'consumer',
    isMinor: true,
  },
  'empty-fetch': {
    event: 'other',
    title: 'A fetch returns no records',
    meaning: 'The fetch has reached its deadline, and the reader fetches again.',
    causes: ['no-records', 'fetch-deadline'],
    process: 'consumer',
    isMinor: true,
  },
  'fetch-paused': {
    event: 'other',
    title: 'The consumer stops fetching a partition',
    meaning: 'The consumer fetches again when the application has taken the buffered records. No records are lost.',
    causes: ['slow-reader'],
    process: 'consumer',
    isMinor: true,
  },
  'coordinator-unreachable': {
    event: 'other',
    title: 'The consumer cannot connect to its coordinator',
    meaning:
      'The consumer first asks any broker for the coordinator’s address, and then connects to the coordinator. One of these two steps has failed.',
    causes: ['broker-down', 'advertised', 'no-coordinator', 'bootstrap', 'tls'],
    isWrapper: true,
    process: 'consumer',
    isError: true,
  },
  'not-coordinator': {
    event: 'other',
    title: 'The broker is not the coordinator',
    meaning: 'The broker is currently not the coordinator of this group or transactional ID.',
    causes: ['broker-down', 'leader-moved', 'shared-address', 'no-coordinator'],
  },
  'group-full': {
    event: 'other',
    title: 'The group is full',
    meaning: 'The coordinator does not accept this member.',
    causes: ['group-limit'],
    process: 'consumer',
  },
  'member-id-required': {
    event: 'other',
    title: 'The coordinator asks for a member ID',
    meaning:
      'Since Kafka 2.2, the coordinator answers a consumer’s first JoinGroup request with this error and a new member ID. The consumer then joins again with that ID.',
    causes: ['first-join'],
    process: 'consumer',
    isMinor: true,
  },
  'offset-out-of-range': {
    event: 'other',
    title: 'The offset is out of range',
    meaning:
      'The partition’s log starts after this offset, or ends before it. If the consumer resets its position, it can skip records or read them twice.',
    causes: ['records-deleted', 'log-replaced', 'wrong-seek'],
  },
  'no-offset': {
    event: 'other',
    title: 'The consumer has no offset to start from',
    meaning: 'The consumer has no committed offset, and its settings do not allow it to reset its position.',
    causes: ['never-committed'],
    process: 'consumer',
  },
  'no-stored-offset': {
    event: 'other',
    title: 'There is no offset to commit',
    meaning: 'The client did not send a commit.',
    causes: ['nothing-to-commit'],
    process: 'consumer',
    isMinor: true,
  },
  'not-assigned': {
    event: 'other',
    title: 'A call does not fit the state of the consumer',
    meaning: 'The client itself rejects the call.',
    causes: ['partition-revoked', 'commit-in-rebalance'],
    process: 'consumer',
  },
  'handler-error': {
    event: 'other',
    title: 'A handler of the consumer fails',
    meaning: 'The application’s eachMessage or eachBatch handler threw the error.',
    causes: ['handler-fails'],
    process: 'consumer',
    isMinor: true,
  },
} satisfies { readonly [id: string]: ClientEvent }
