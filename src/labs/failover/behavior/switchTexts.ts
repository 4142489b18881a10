// The help text and source of each behavior switch. Only dialogs show them.

import type { SwitchTexts } from '../../../base/scenario/lab.ts'
import type { ClusterBehavior } from '../../../simulation/cluster/input/behavior.ts'

export const switchTexts: { readonly [name in keyof ClusterBehavior]: SwitchTexts } = {
  mode: {
    help: 'Whether the cluster uses KRaft controllers (Kafka 3.3 and later) or ZooKeeper (up to 3.9) to track which brokers are alive.',
    source: 'KIP-500, KIP-833',
  },
  shrinkReleasesWrites: {
    help: 'When the leader removes a lagging follower from the in-sync replicas, it acknowledges the writes that waited for that follower. From Kafka 2.7 to 3.0, they keep waiting until another write arrives.',
    source: 'Partition.handleAlterIsrResponse; KAFKA-13091',
  },
  minIsrHoldsHighWatermark: {
    help: 'While fewer replicas are in sync than min.insync.replicas, the high watermark (the offset up to which consumers can read) does not advance. Older releases advance it, and answer waiting writes with NOT_ENOUGH_REPLICAS_AFTER_APPEND.',
    source: 'Partition.maybeIncrementLeaderHW; KAFKA-15583',
  },
  joinNeedsSession: {
    help: 'A follower cannot join the in-sync replicas while the controller treats it as failed (fenced). In older releases, it only has to catch up.',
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
    help: 'The leader epoch increases when the controller removes a follower from the ISR. With ZooKeeper, this always happens.',
    source: 'PartitionChangeBuilder; KAFKA-15021',
  },
  uncleanWithKRaft: {
    help: 'The controller applies unclean.leader.election.enable. Up to 3.8, it ignores the setting.',
    source: 'ConfigurationControlManager.uncleanLeaderElectionEnabledForTopic',
  },
  periodicFencing: {
    help: 'The controller looks for expired broker sessions eight times per session timeout, so it can notice one a little late. Older releases notice it at once.',
    source: 'QuorumController.maybeFenceStaleBrokerPeriodNs',
  },
  sessionOutlivesFencing: {
    help: 'After a controlled shutdown, the restarted broker cannot register until the session timeout has passed.',
    source: 'BrokerHeartbeatTracker.hasValidSession',
  },
  electionRenewsFenced: {
    help: 'A newly elected controller also starts a session for each broker that is fenced (treated as failed). In Kafka 4.0, such a broker cannot register after a restart until that session has expired.',
    source: 'ClusterControlManager.activate; KAFKA-19130',
  },
  registrationRetry: {
    help: 'How long a broker waits before it tries again, after its registration is refused or its heartbeat times out. With the first two choices, the wait starts at 100 ms and doubles up to the chosen limit.',
    source: 'BrokerLifecycleManager.scheduleNextCommunicationAfterFailure',
  },
  heartbeatTimeout: {
    help: 'How long a broker waits for the response to a heartbeat. Here, “the session” means broker.session.timeout.ms in the broker’s own configuration. With any choice, the broker waits no longer than the socket timeout of 30 s.',
    source: 'BrokerServer.startup; KAFKA-14392, KAFKA-19294',
  },
}
