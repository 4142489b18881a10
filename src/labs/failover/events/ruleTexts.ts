// The description and the source of each rule.

import type { RuleIds, RuleTexts } from '../../../base/core/trace/rules.ts'
import type * as rules from '../../../simulation/cluster/trace/rules.ts'

export const ruleTexts: RuleTexts<RuleIds<typeof rules>> = {
  'broker-heartbeat': {
    source: 'BrokerLifecycleManager.sendBrokerHeartbeat',
    description: 'A broker sends a heartbeat to the controller every broker.heartbeat.interval.ms.',
  },
  'zookeeper-ping': {
    source: 'ZooKeeper: ClientCnxn.SendThread',
    description: 'An idle broker pings ZooKeeper three times per session timeout.',
  },
  'broker-session': {
    source: 'ReplicationControlManager.maybeFenceOneStaleBroker',
    description:
      'If a broker’s heartbeats are missing for broker.session.timeout.ms, the controller fences it, which means that it treats the broker as failed. A closed connection does not shorten this wait. Since Kafka 4.0, the controller checks only eight times per timeout.',
  },
  'zookeeper-session': {
    source: 'ZooKeeper: ExpiryQueue; KafkaController.onBrokerFailure',
    description:
      'ZooKeeper checks its sessions once per tickTime, and ends those that have timed out. It limits the timeout to between 2 and 20 times tickTime. A closed connection does not shorten this wait.',
  },
  'old-session': {
    source: 'ClusterControlManager.registerBroker',
    description: 'A restarted broker cannot register until the session of its previous process has expired.',
  },
  'renewed-session': {
    source: 'ClusterControlManager.activate; KAFKA-19130',
    description: 'In Kafka 4.0, a controller that becomes active also starts a session for a fenced broker.',
  },
  'old-node': {
    source: 'KafkaZkClient.CheckedEphemeral',
    description: 'A restarted broker exits if its previous process is still registered in ZooKeeper.',
  },
  'broker-startup': {
    source: 'the scenario',
    description:
      'A starting broker loads its logs, and registers when the scenario’s startup time has passed. Then it accepts clients.',
  },
  'broker-registration': {
    source: 'ReplicationControlManager.handleBrokerUnfenced; KafkaController.onBrokerStartup',
    description: 'A broker with a session can lead partitions and join their ISRs.',
  },
  'registration-timeout': {
    source: 'BrokerLifecycleManager.RegistrationTimeoutEvent',
    description:
      'A starting broker exits if it cannot register in time. The run assumes that a supervisor restarts it.',
  },
  'controlled-shutdown': {
    source: 'ReplicationControlManager.handleBrokerInControlledShutdown; KafkaController.doControlledShutdown',
    description: 'The controller moves a broker’s leaders and removes it from the ISRs before its process ends.',
  },
  'controlled-shutdown-timeout': {
    source: 'BrokerServer.shutdown',
    description:
      'A broker waits 5 min for the controller to approve its shutdown. Then it stops, even if it still leads partitions.',
  },
  'broker-heartbeat-timeout': {
    source: 'NodeToControllerRequestThread; KAFKA-14392, KAFKA-19294',
    description:
      'A broker gives up on a controller that does not respond only when its heartbeat times out, after at most 30 s. From Kafka 3.3.2, that takes half of the broker’s own session timeout. From 3.9.2 and 4.0.1, it takes one heartbeat interval.',
  },
  'clean-election': {
    source: 'PartitionChangeBuilder.electAnyLeader',
    description:
      'The controller goes through the partition’s list of replicas, and elects the first one that is in sync and not fenced. That broker may have failed too, without the controller knowing it yet.',
  },
  'preferred-leader-election': {
    source:
      'ReplicationControlManager.maybeBalancePartitionLeaders; KafkaController.checkAndTriggerAutoLeaderRebalance',
    description:
      'The first replica of a partition is its preferred leader. By default, the controller checks every 5 min whether that broker is in sync, and then makes it the leader again.',
  },
  'elr-election': {
    source: 'PartitionChangeBuilder.isValidNewLeader; KIP-966',
    description:
      'If no replica is in sync, the controller elects an eligible leader replica (ELR). Such a replica has all records that were acknowledged with acks=all.',
  },
  'last-leader-election': {
    source: 'PartitionChangeBuilder.canElectLastKnownLeader; KIP-966',
    description:
      'If there is neither an in-sync replica nor an eligible leader replica, the controller elects the last leader when that broker returns.',
  },
  'unclean-election': {
    source: 'PartitionChangeBuilder.electAnyLeader',
    description:
      'With unclean.leader.election.enable=true, a replica outside the ISR can become the leader. The records that this replica does not have are lost.',
  },
  'no-candidate': {
    source: 'PartitionChangeBuilder.electAnyLeader',
    description: 'A partition has no leader until a replica that may lead it is available.',
  },
  'isr-removal': {
    source: 'ReplicationControlManager.handleBrokerFenced',
    description:
      'A broker that is fenced or shuts down leaves the ISR. After an unclean shutdown, it is no longer an eligible leader replica (ELR) either.',
  },
  'follower-lags': {
    source: 'Partition.maybeShrinkIsr',
    description:
      'The leader removes a follower that has been behind for longer than replica.lag.time.max.ms. The leader checks twice per timeout, so this can take 1.5 times as long.',
  },
  'shrink-blocks': {
    source: 'Partition.maybeShrinkIsr; KafkaZkClient.retryRequestsUntilConnected',
    description:
      'Up to Kafka 2.6, a leader locks the partition while it writes a smaller ISR to ZooKeeper. An isolated leader tries that after 1 to 1.5 times replica.lag.time.max.ms. Writes and reads then wait for the lock.',
  },
  'shrink-resumes': {
    source: 'Partition.shrinkIsr',
    description:
      'When the leader reaches ZooKeeper again, it releases the lock. The ISR shrinks only if the partition has not changed in the meantime.',
  },
  'follower-joins': {
    source: 'Partition.maybeExpandIsr',
    description:
      'A follower joins the ISR when it has caught up with the other in-sync replicas. The scenario’s catch-up time says how long that takes.',
  },
  'metadata-applied': {
    source: 'ReplicaManager.applyDelta, becomeLeaderOrFollower',
    description:
      'A broker keeps its old role until it has applied the controller’s change. The scenario’s metadata delay says how long that takes.',
  },
  'replica-fetch': {
    source: 'ReplicaFetcherThread',
    description:
      'A follower’s fetch waits at the leader until there are records. With its next fetch, the follower tells the leader that it has those records.',
  },
  'all-in-sync': {
    source: 'Partition.checkEnoughReplicasReachOffset',
    description:
      'With acks=all, the leader responds when every replica in the ISR has the batch, even if min.insync.replicas is lower.',
  },
  'controller-quorum': {
    source: 'QuorumController; KIP-631',
    description:
      'A change needs the active controller and a majority of the controllers. Without them, failed brokers are not fenced, and leaders and ISRs cannot change.',
  },
  'controller-elected': {
    source: 'ClusterControlManager.activate',
    description:
      'A newly elected controller does not know when each broker sent its last heartbeat. So it restarts the session timeout of every broker that is not fenced, even of a broker that has failed.',
  },
  'log-truncation': {
    source: 'AbstractFetcherThread; KIP-101, KIP-279',
    description: 'A follower removes the part of its log that differs from the leader’s.',
  },
}
