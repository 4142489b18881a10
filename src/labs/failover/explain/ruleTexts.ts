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
    description: 'An idle broker sends a ping every third of its session timeout.',
  },
  'broker-session': {
    source: 'ReplicationControlManager.maybeFenceOneStaleBroker',
    description:
      'The controller fences a broker that has sent no heartbeat for broker.session.timeout.ms. A closed connection does not shorten this. Since 4.0, it checks every eighth of that time.',
  },
  'zookeeper-session': {
    source: 'ZooKeeper: ExpiryQueue; KafkaController.onBrokerFailure',
    description:
      'ZooKeeper ends a session at the first tick after its timeout, which it limits to between 2 and 20 ticks. A closed connection does not shorten this.',
  },
  'old-session': {
    source: 'ClusterControlManager.registerBroker',
    description: 'A new process cannot register until the session of the previous one has ended.',
  },
  'renewed-session': {
    source: 'ClusterControlManager.activate; KAFKA-19130',
    description: 'In Kafka 4.0, a controller that becomes active also starts a session for a fenced broker.',
  },
  'old-node': {
    source: 'KafkaZkClient.CheckedEphemeral',
    description: 'A new process exits if the ZooKeeper node of the previous one still exists.',
  },
  'broker-startup': {
    source: 'the scenario',
    description: 'A new process loads its logs and registers after the startup time. Then it accepts clients.',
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
      'A broker waits 5 min for the controller to approve its shutdown. Then it stops, even if it still leads.',
  },
  'broker-heartbeat-timeout': {
    source: 'NodeToControllerRequestThread; KAFKA-14392, KAFKA-19294',
    description:
      'A broker leaves an unresponsive controller only when its heartbeat times out, after at most 30 s. From 3.3.2, that takes half of its own session timeout. From 3.9.2 and 4.0.1, it takes 1 heartbeat interval.',
  },
  'clean-election': {
    source: 'PartitionChangeBuilder.electAnyLeader',
    description:
      'The first in-sync replica in the assignment that is not fenced becomes the leader. It may have failed too.',
  },
  'elr-election': {
    source: 'PartitionChangeBuilder.isValidNewLeader; KIP-966',
    description:
      'With an empty ISR, an eligible leader replica is elected. It has all records that were acknowledged with acks=all.',
  },
  'last-leader-election': {
    source: 'PartitionChangeBuilder.canElectLastKnownLeader; KIP-966',
    description: 'If the ISR and the ELR are empty, the last leader is elected when it returns.',
  },
  'unclean-election': {
    source: 'PartitionChangeBuilder.electAnyLeader',
    description:
      'With unclean.leader.election.enable=true, a replica outside the ISR can become the leader. What it lacks is lost.',
  },
  'no-candidate': {
    source: 'PartitionChangeBuilder.electAnyLeader',
    description: 'A partition has no leader until a replica that may lead it is available.',
  },
  'isr-removal': {
    source: 'ReplicationControlManager.handleBrokerFenced',
    description:
      'A broker that is fenced or shuts down leaves the ISR. After an unclean shutdown, it also leaves the ELR.',
  },
  'follower-lags': {
    source: 'Partition.maybeShrinkIsr',
    description:
      'The leader removes a follower that has been behind for longer than replica.lag.time.max.ms. It checks every half of that time.',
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
      'A follower joins the ISR when it has reached the high watermark. The scenario’s catch-up time says how long that takes.',
  },
  'metadata-applied': {
    source: 'ReplicaManager.applyDelta, becomeLeaderOrFollower',
    description:
      'A broker keeps its old role until it has applied the controller’s change, after the scenario’s metadata delay.',
  },
  'replica-fetch': {
    source: 'ReplicaFetcherThread',
    description:
      'A follower’s fetch waits at the leader until there are records. Its next fetch tells the leader that it has them.',
  },
  'all-in-sync': {
    source: 'Partition.checkEnoughReplicasReachOffset',
    description:
      'With acks=all, the leader responds when every replica in the ISR has the batch, whatever min.insync.replicas says.',
  },
  'controller-quorum': {
    source: 'QuorumController; KIP-631',
    description:
      'A change needs the active controller and a majority of the controllers. Without them, no broker is fenced and no leader or ISR changes.',
  },
  'controller-elected': {
    source: 'ClusterControlManager.activate',
    description:
      'A new active controller does not know the last heartbeats. It starts a whole session for each unfenced broker, also for one that has failed.',
  },
  'log-truncation': {
    source: 'AbstractFetcherThread; KIP-101, KIP-279',
    description: 'A follower removes the part of its log that differs from the leader’s.',
  },
}
