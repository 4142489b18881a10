// The description and the source of each rule of a cluster's consumers.

import type { RuleIds, RuleTexts } from '../../../../base/core/trace/rules.ts'
import type * as rules from '../rules.ts'

export const consumerRuleTexts: RuleTexts<RuleIds<typeof rules>> = {
  'consumer-fetch': {
    source: 'AbstractFetch; Partition.fetchRecords',
    description: 'A consumer fetches from the leader, and gets only the records below the high watermark.',
  },
  'consumer-request-timeout': {
    source: 'NetworkClient.handleTimedOutRequests',
    description:
      'A consumer closes a connection whose oldest request has had no response for its request.timeout.ms. Only then does it ask for new metadata.',
  },
  'consumer-setup-timeout': {
    source: 'NetworkClient.handleTimedOutConnections; KIP-601',
    description: 'A consumer ends a connection attempt after its setup timeout, which doubles with each failure.',
  },
  'consumer-metadata': {
    source: 'NetworkClient.leastLoadedNode; KIP-951',
    description:
      'A consumer learns of a new leader from metadata or from a rejected fetch. It asks on an open connection, even if that broker hangs.',
  },
  'coordinator-lookup': {
    source: 'AbstractCoordinator.lookupCoordinator; CoordinatorRequestManager',
    description:
      'A consumer that loses its coordinator asks any broker for it, and reads on. Until the failed broker is fenced, the response names it again.',
  },
  'no-heartbeat-response': {
    source: 'AbstractCoordinator.HeartbeatThread',
    description:
      'A classic consumer looks up its coordinator again if that has not responded for session.timeout.ms. The consumer protocol has no such timer.',
  },
  'commit-not-replicated': {
    source: 'CoordinatorRuntime; GroupMetadataManager.storeOffsets',
    description:
      'A commit needs the whole ISR of the offsets partition. It fails after offsets.commit.timeout.ms, or at once with too few replicas in sync.',
  },
  'overdue-session': {
    source: 'GroupCoordinator.onExpireHeartbeat; GroupMetadataManager; CoordinatorRuntime',
    description:
      'When a paused coordinator resumes, its overdue session timers race with the waiting heartbeats. It can remove a member before it learns that it was replaced.',
  },
  'group-loaded': {
    source: 'GroupMetadataManager.onLoaded',
    description:
      'The leader of the offsets partition is the coordinator. A new one gives each member a whole session, also one that has failed.',
  },
}
