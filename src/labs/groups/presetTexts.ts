// What the search and the explanation know about each preset. No first screen needs it.

import { type PresetTexts, QUESTIONS, TO_BREAK, WHICH_VALUE } from '../../base/scenario/preset.ts'

// The headings of search results.
const SLOW_PROCESSING = 'Processing takes too long'
const CONSUMER_FAILS = 'A consumer crashes or pauses'
const DEPLOYMENT = 'A deployment causes rebalances'

// Log messages and errors that people search for.
const pollTimeoutLogs = ['consumer poll timeout has expired', 'CommitFailedException']
const sessionTimeoutLogs = ['has failed, removing it from the group', 'on heartbeat expiration', 'UNKNOWN_MEMBER_ID']
const rebalanceLogs = ['Preparing to rebalance group', 'group is already rebalancing', 'REBALANCE_IN_PROGRESS']

export const presetTexts: PresetTexts = {
  'my-deploy': {
    problem: QUESTIONS,
    keywords: ['rolling restart of consumers', 'consumer deployment', 'rollout', 'Kubernetes pods'],
    background:
      'Each consumer causes one rebalance when it closes and another when it returns. A static member (a consumer with a group.instance.id) avoids both, but nobody reads its partitions while it is down.',
  },
  'slow-poll': {
    problem: QUESTIONS,
    keywords: ['slow consumer', 'slow processing', 'consumer kicked out', 'consumer keeps rebalancing'],
    background:
      'With a backlog, each poll() returns max.poll.records records. The application must process them within max.poll.interval.ms.',
  },
  'my-crash': {
    problem: QUESTIONS,
    keywords: ['consumer dies', 'consumer down', 'OOM killed pod'],
    background:
      'A crashed consumer keeps its partitions until its session times out. The next owner starts at the last committed offset.',
  },
  'slow-batch': {
    problem: SLOW_PROCESSING,
    keywords: [...pollTimeoutLogs, 'kicked out of the group', 'KIP-62', 'KIP-848'],
    background:
      'If the application does not call poll() within max.poll.interval.ms, the consumer logs "consumer poll timeout has expired" and leaves the group. The application still finishes its batch, but commitSync() throws CommitFailedException. The next owner processes the same records again.',
  },
  'consumer-crash': {
    problem: CONSUMER_FAILS,
    keywords: [...sessionTimeoutLogs, 'consumer lag', 'KIP-735', 'KIP-848'],
    background:
      'A crashed consumer keeps its partitions until its session times out. Kafka 3.0 raised the default of session.timeout.ms from 10 s to 45 s (KIP-735). With group.protocol=consumer, the broker setting group.consumer.session.timeout.ms applies instead, which is also 45 s by default.',
  },
  'recorded-crash': {
    problem: CONSUMER_FAILS,
    keywords: sessionTimeoutLogs,
    background:
      'A crashed consumer keeps its partitions until its session times out. The timing of the heartbeats and the assignment differ in each run, and so does the result.',
  },
  'slow-member': {
    problem: SLOW_PROCESSING,
    keywords: [...rebalanceLogs, 'CooperativeStickyAssignor', 'KIP-429', 'KIP-848'],
    background:
      'With the classic protocol, a rebalance waits until every member calls poll(), for up to max.poll.interval.ms. With eager rebalancing, the consumers give up all their partitions before this wait. With cooperative rebalancing, they keep reading (KIP-429), but cannot commit. So if a partition moves, its new owner processes those records again, unless the old owner commits in onPartitionsRevoked. With group.protocol=consumer, a partition that moves waits only for its old and new owner (KIP-848).',
  },
  'consumer-rolling-restart': {
    problem: DEPLOYMENT,
    keywords: [...rebalanceLogs, 'static membership', 'group.instance.id', 'Kubernetes', 'KIP-345'],
    background:
      'A normal (dynamic) member causes one rebalance when it closes and another when it returns. A static member, which has a group.instance.id, avoids both if it returns within the session timeout (KIP-345). In exchange, nobody reads its partitions while it is down.',
  },
  'close-without-leaving': {
    problem: DEPLOYMENT,
    keywords: ['Kafka Streams', 'internal.leave.group.on.close', 'CloseOptions', 'REMAIN_IN_GROUP', 'LeaveGroup'],
    background:
      'By default, Kafka Streams closes its consumers without leaving the group. The coordinator keeps such a member until its session times out, as after a crash. A restarted consumer is a new member, so the rebalance that it starts also waits for the old member. With a group.instance.id, the restarted consumer takes over its old partitions at once.',
  },
  'consumer-gc-pause': {
    problem: CONSUMER_FAILS,
    keywords: [...sessionTimeoutLogs, 'GC pause', 'KIP-735'],
    background:
      'A GC pause also stops the heartbeat thread, so to the coordinator it looks like a crash. With a longer session.timeout.ms, a consumer survives longer pauses, but the coordinator detects a real crash later.',
  },
  'kip-62': {
    problem: SLOW_PROCESSING,
    keywords: [
      'CommitFailedException',
      'Commit cannot be completed due to group rebalance',
      'heartbeat thread',
      'KIP-62',
    ],
    background:
      'Before Kafka 0.10.1, a consumer sends heartbeats only inside poll(), so each batch must fit into session.timeout.ms. KIP-62 moved heartbeats to a background thread and added max.poll.interval.ms as a separate limit for processing.',
  },
  'heartbeat-interval': {
    problem: CONSUMER_FAILS,
    keywords: sessionTimeoutLogs,
    background:
      'The session timeout counts from the last heartbeat, and not from the start of a pause. So a pause is only safe if it is shorter than session.timeout.ms minus heartbeat.interval.ms. Kafka recommends an interval of at most a third of the session timeout.',
  },
  'endless-rebalances': {
    problem: SLOW_PROCESSING,
    keywords: [...pollTimeoutLogs, ...rebalanceLogs, 'rebalance loop', 'rebalance storm', 'consumer lag'],
    background:
      'With a backlog, each poll() returns max.poll.records records. If they take longer than max.poll.interval.ms, the consumer leaves the group and its commit fails. The next owner gets the same records and fails in the same way. To end this loop, lower max.poll.records or raise max.poll.interval.ms.',
  },
  'consumer-deployment': {
    problem: DEPLOYMENT,
    keywords: [...rebalanceLogs, 'scale out', 'Kubernetes', 'KIP-134', 'KIP-848'],
    background:
      'The first rebalance of an empty classic group waits for group.initial.rebalance.delay.ms, and waits again as long as new members arrive (KIP-134). Nobody reads during this wait. A consumer that arrives later causes another rebalance.',
  },
  'processed-twice': {
    problem: CONSUMER_FAILS,
    keywords: ['duplicates', 'duplicate messages', 'at least once', 'enable.auto.commit', 'commitSync'],
    background:
      'After a crash with auto-commit, the next owner repeats the records of up to auto.commit.interval.ms, plus one batch. With commitSync() after each batch, it repeats at most one batch. Neither prevents all duplicates, so processing should be idempotent.',
  },
  'sweep-max-poll-records': {
    problem: WHICH_VALUE,
    keywords: ['KIP-62', 'sweep'],
    background: 'With a backlog, each batch is full. The application must process it within max.poll.interval.ms.',
  },
  'break-group': {
    problem: TO_BREAK,
    keywords: ['playground', 'sandbox'],
    background:
      'The coordinator removes a consumer whose heartbeats are missing for the session timeout. A consumer that closes, or that stops polling, leaves the group itself.',
  },
}
