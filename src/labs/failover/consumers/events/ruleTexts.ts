// The description and the source of each rule of a cluster's consumers.

import type { RuleIds, RuleTexts } from '../../../../base/core/trace/rules.ts'
import type * as rules from '../../../../simulation/cluster/trace/consumerRules.ts'

export const consumerRuleTexts: RuleTexts<RuleIds<typeof rules>> = {
  'consumer-fetch': {
    source: 'AbstractFetch; Partition.fetchRecords',
    description:
      'A consumer fetches from the leader, and gets only the records that all in-sync replicas have (those below the high watermark).',
  },
  'consumer-request-timeout': {
    source: 'NetworkClient.handleTimedOutRequests',
    description:
      'If a request gets no response within the consumer’s request.timeout.ms, the consumer closes the connection. Only then does it ask for new metadata.',
  },
  'consumer-setup-timeout': {
    source: 'NetworkClient.handleTimedOutConnections; KIP-601',
    description: 'A consumer gives up a connection attempt after its setup timeout, which doubles with each failure.',
  },
  'consumer-metadata': {
    source: 'NetworkClient.leastLoadedNode; KIP-951',
    description:
      'A consumer learns of a new leader from metadata or from a rejected fetch. It asks for metadata on a connection that is already open, even if the broker at the other end is frozen.',
  },
  'coordinator-lookup': {
    source: 'AbstractCoordinator.lookupCoordinator; CoordinatorRequestManager',
    description:
      'A consumer that loses its coordinator keeps reading, and asks any broker who the coordinator is. The answer is still the failed broker until the controller has given up on that broker.',
  },
  'no-heartbeat-response': {
    source: 'AbstractCoordinator.HeartbeatThread',
    description:
      'With the classic protocol, a consumer looks up its coordinator again if the coordinator has not responded for session.timeout.ms. The consumer protocol has no such timer.',
  },
  'commit-not-replicated': {
    source: 'CoordinatorRuntime; GroupMetadataManager.storeOffsets',
    description:
      'A commit succeeds when all in-sync replicas of the group’s offsets partition have it. It fails after offsets.commit.timeout.ms, or at once if too few replicas are in sync.',
  },
  'overdue-session': {
    source: 'GroupCoordinator.onExpireHeartbeat; GroupMetadataManager; CoordinatorRuntime',
    description:
      'When a frozen coordinator wakes up, it may handle its overdue session timeouts before the heartbeats that are waiting. So it can remove a healthy consumer, even if another broker is the coordinator by then.',
  },
  'coordinator-query': {
    source: 'rd_kafka_cgrp_coord_query; rd_kafka_broker_weight_usable',
    description:
      'librdkafka asks for its coordinator on the open connection on which it last sent a request, even if that broker is frozen. It waits until that request ends.',
  },
  'consumer-heartbeat-timeout': {
    source: 'rd_kafka_HeartbeatRequest; rd_kafka_broker_timeout_scan',
    description:
      'A heartbeat times out after session.timeout.ms, or after a shorter socket.timeout.ms. librdkafka then closes the connection and looks up its coordinator.',
  },
  'consumer-fetch-timeout': {
    source: 'rd_kafka_broker_fetch_toppars; rd_kafka_broker_timeout_scan',
    description:
      'A fetch times out after socket.timeout.ms plus fetch.wait.max.ms. librdkafka checks for such timeouts once a second, and then closes the connection.',
  },
  'consumer-versions-timeout': {
    source: 'rd_kafka_ApiVersionRequest',
    description:
      'On a new connection, librdkafka waits up to api.version.request.timeout.ms for the ApiVersions response. If socket.timeout.ms is shorter, that applies.',
  },
  'consumer-join-timeout': {
    source: 'rd_kafka_JoinGroupRequest; rd_kafka_SyncGroupRequest; rd_kafka_LeaveGroupRequest',
    description:
      'A JoinGroup times out 3 s after max.poll.interval.ms, and a SyncGroup 3 s after session.timeout.ms. A LeaveGroup times out after 5 s.',
  },
  'commit-retries-used': {
    source: 'rd_kafka_handle_OffsetCommit; rd_kafka_cgrp_defer_offset_commit',
    description: 'librdkafka has no timeout for a whole commit. It gives up after at most 6 attempts.',
  },
  'old-member': {
    source: 'rd_kafka_cgrp_session_timeout_check; GroupMetadataManager.onLoaded',
    description:
      'A consumer that considers its session expired joins again as a new member. The coordinator still lists its old membership, so the rebalance waits until that expires too.',
  },
  'group-loaded': {
    source: 'GroupMetadataManager.onLoaded',
    description:
      'The group’s coordinator is the broker that leads its offsets partition. A new coordinator restarts the session timeout of every member, even of a member that has failed.',
  },
}
