// The help text and source of each behavior switch. Only dialogs show them.

import type { SwitchTexts } from '../../../base/scenario/lab.ts'
import type { ClusterBehavior } from '../../../simulation/cluster/input/behavior.ts'

export const switchTexts: { readonly [name in keyof ClusterBehavior]: SwitchTexts } = {
  mode: {
    help: 'Whether brokers have their sessions with a KRaft controller (3.3 and later) or with ZooKeeper (up to 3.9).',
    source: 'KIP-500, KIP-833',
  },
  shrinkReleasesWrites: {
    help: 'The high watermark advances when the leader removes a lagging follower. From 2.7 to 3.0, a waiting write stays unacknowledged until the next append.',
    source: 'Partition.handleAlterIsrResponse; KAFKA-13091',
  },
  minIsrHoldsHighWatermark: {
    help: 'The high watermark does not advance while the ISR is below min.insync.replicas. Older releases respond with NOT_ENOUGH_REPLICAS_AFTER_APPEND.',
    source: 'Partition.maybeIncrementLeaderHW; KAFKA-15583',
  },
  joinNeedsSession: {
    help: 'A fenced follower cannot join the ISR. In older releases, it only has to catch up.',
    source: 'Partition.isReplicaIsrEligible; KIP-841',
  },
  namesNewLeader: {
    help: 'A NOT_LEADER_OR_FOLLOWER response names the new leader, so the producer does not wait for metadata.',
    source: 'KafkaApis.getCurrentLeader; KIP-951',
  },
  heartbeatsWaitForCommits: {
    help: 'The coordinator responds to a heartbeat only when all earlier writes to its offsets partition are replicated.',
    source: 'GroupCoordinatorService.heartbeat; CoordinatorRuntime (4.0)',
  },
  shrinkBlocksAppends: {
    help: 'Up to 2.6, the leader writes a smaller ISR to ZooKeeper itself, and serves neither writes nor reads of that partition until ZooKeeper answers. Later releases do the same if inter.broker.protocol.version is below 2.7.',
    source: 'Partition.maybeShrinkIsr; KIP-497',
  },
  shrinkBumpsEpoch: {
    help: 'The leader epoch rises when the controller removes a follower from the ISR, as it always does with ZooKeeper.',
    source: 'PartitionChangeBuilder; KAFKA-15021',
  },
  uncleanWithKRaft: {
    help: 'The controller applies unclean.leader.election.enable. Up to 3.8, it ignores the setting.',
    source: 'ConfigurationControlManager.uncleanLeaderElectionEnabledForTopic',
  },
  periodicFencing: {
    help: 'The controller checks the sessions every eighth of the session timeout. Older releases fence a broker when its session ends.',
    source: 'QuorumController.maybeFenceStaleBrokerPeriodNs',
  },
  sessionOutlivesFencing: {
    help: 'After a controlled shutdown, a new process cannot register until the session timeout has passed.',
    source: 'BrokerHeartbeatTracker.hasValidSession',
  },
  electionRenewsFenced: {
    help: 'A controller that becomes active also starts a session for each fenced broker. If a fenced broker keeps its session, its new process waits for all of it. Only 4.0 does both.',
    source: 'ClusterControlManager.activate; KAFKA-19130',
  },
  registrationRetry: {
    help: 'How long a broker waits after a refused registration or a heartbeat that times out. The first two values double a backoff of 100 ms up to that limit.',
    source: 'BrokerLifecycleManager.scheduleNextCommunicationAfterFailure',
  },
  heartbeatTimeout: {
    help: 'How long a broker waits for the response to a heartbeat. The session is the broker’s own broker.session.timeout.ms. The socket timeout of 30 s also limits the other two.',
    source: 'BrokerServer.startup; KAFKA-14392, KAFKA-19294',
  },
}
