// The texts of a group's timers with the classic protocol.

import type { TimerHelp } from '../../../../base/core/timerHelp.ts'
import { isAtLeastVersion, releaseById } from '../../../../base/kafka/releases.ts'
import type { GroupBehavior } from '../../../../simulation/group/input/behavior.ts'
import { groupReleases, newestRelease } from '../behavior/releases.ts'
import { examples } from './examples.ts'
import type { ProtocolHelp } from './protocolHelp.ts'

export function classicHelp(behavior: GroupBehavior, kafka: string, isStatic: boolean): ProtocolHelp {
  const release = releaseById(kafka, groupReleases) ?? newestRelease
  const logSince = (version: string, log: string): string | undefined =>
    isAtLeastVersion(release, version) ? log : undefined
  return {
    session: {
      ...sessionHelp(behavior, isAtLeastVersion(release, '4.0.0')),
      log: logSince('1.0.0', 'Member consumer-1 in group orders has failed, removing it from the group'),
    },
    heartbeat: {
      starts: 'when the consumer sends a heartbeat.',
      stops: 'only when it expires.',
      expiry: behavior.heartbeatThread
        ? 'A background thread sends the next heartbeat. If a rebalance has started, the consumer learns that from the response.'
        : 'The next poll() sends a heartbeat. If a rebalance has started, the consumer learns that from the response.',
      relation:
        'It must be shorter than session.timeout.ms, and should be at most a third of that timeout. If the consumer freezes for longer than the session timeout minus this interval, the coordinator can remove it.',
      since: 'Kafka 0.9',
      source: 'Heartbeat.shouldHeartbeat',
      tooLong: examples.rareHeartbeats,
    },
    rebalance: {
      ...rebalanceHelp(behavior, isStatic),
      log: logSince('3.0.0', "Group orders removed dynamic members who haven't joined: [consumer-1]"),
    },
    'join-backoff': {
      starts: 'when a JoinGroup or SyncGroup fails, for example because the coordinator has moved.',
      stops: 'only when it expires.',
      expiry: 'The consumer joins again.',
      since: 'Kafka 0.9',
      source: 'AbstractCoordinator.joinGroupIfNeeded',
    },
    poll: {
      log: logSince('2.1.0', 'consumer poll timeout has expired.'),
      source: 'Heartbeat.pollTimeoutExpired; AbstractCoordinator.handlePollTimeoutExpiry',
    },
    commit: {
      log: logSince('2.0.0', 'Timeout of 60000ms expired before successfully committing offsets'),
      source: 'ConsumerCoordinator.commitOffsetsSync',
    },
  }
}

const sessionHelp = ({ heartbeatThread }: GroupBehavior, hasConsumerProtocol: boolean): TimerHelp => ({
  starts: 'again when the coordinator gets a heartbeat or a commit from the member.',
  stops: 'when the member leaves the group. It is suspended while the member waits in a rebalance.',
  expiry:
    'The coordinator removes the member and starts a rebalance. A consumer that does not get a heartbeat response for this long looks for its coordinator again.',
  relation: heartbeatThread
    ? `You set it in the consumer, within limits that the broker sets. It should be at least three times the heartbeat interval. A background thread sends the heartbeats, so slow processing counts only against max.poll.interval.ms.${hasConsumerProtocol ? ' With group.protocol=consumer, the broker sets the session timeout and the heartbeat interval instead.' : ''}`
    : 'You set it in the consumer, within limits that the broker sets. It should be at least three times the heartbeat interval. Only poll() sends heartbeats, so the session timeout must also be longer than the slowest batch.',
  since: 'Kafka 0.9',
  source: 'GroupMetadataManager.expireClassicGroupMemberHeartbeat; Heartbeat.sessionTimeoutExpired',
  tooShort: heartbeatThread ? examples.pause : examples.batchWithoutHeartbeats,
  tooLong: examples.crash,
})

const rebalanceHelp = ({ heartbeatThread, syncTimeout }: GroupBehavior, isStatic: boolean): TimerHelp => ({
  starts: 'when a rebalance begins, because a member has joined, left or failed.',
  stops: `when all members have sent JoinGroup.${syncTimeout ? ' It then runs once more, until all members have sent SyncGroup.' : ''}`,
  expiry: `The rebalance continues without the late members. ${isStatic ? 'A static member stays in the group until its session expires.' : 'The coordinator removes them.'}`,
  relation: heartbeatThread
    ? 'It has no setting of its own. It is the largest max.poll.interval.ms in the group, because a consumer joins only in poll(). The coordinator can remove a crashed member sooner, when its session times out.'
    : 'It has no setting of its own. It is the largest session.timeout.ms in the group.',
  ...(heartbeatThread ? { since: 'Kafka 0.10.1', kip: 'KIP-62' } : { since: 'Kafka 0.9' }),
  source: 'ClassicGroup.rebalanceTimeoutMs; GroupMetadataManager.completeClassicGroupJoin',
  tooLong: examples.slowMember,
})
