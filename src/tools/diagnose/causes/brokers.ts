// Causes in the brokers, their topics and their load.

import { type CauseSetup, fault, IF_LONGER, ofAll, tool, topics, type UsualCause } from './parts.ts'

const twoOfTwo: CauseSetup = { needsAcksAll: true, workload: { replicas: 2 }, config: { 'min.insync.replicas': 2 } }

export const brokerCauses = {
  'no-topic': {
    text: 'The topic does not exist',
    shownBy: '“UNKNOWN_TOPIC_OR_PARTITION” in the client’s log',
    confirm: `Check whether ${topics('--topic TOPIC')} finds the topic. If it does, check whether the topic was created only after the call began.`,
    setups: () => ({ requests: [ofAll('no topic')] }),
  },
  'new-topic': {
    text: 'The topic is being created',
    shownBy: 'the time of the last such line',
    confirm: 'Check that these messages stop within seconds after the topic is first used, and that all calls succeed.',
  },
  disk: {
    text: 'A disk is full or has failed',
    confirm:
      'Run `df -h` and `dmesg` on the host that has the error. On a broker, also look at the metric `OfflineLogDirectoryCount`.',
  },
  'no-partition': {
    text: 'The record names a partition that the topic does not have',
    confirm: `${topics('--topic TOPIC')} shows how many partitions the topic has. The first partition has the number 0.`,
  },
  'no-access': {
    text: 'The ACLs do not allow the client to use the topic or the group',
    shownBy: '“Denied” in the broker’s authorizer log',
    confirm: `Run ${tool('acls', '--list --principal User:NAME')}. Check whether an entry that allows the access is missing, or whether an entry denies it. A managed service can use its own roles instead of ACLs.`,
  },
  'cluster-acl': {
    text: 'The ACLs do not allow an operation on the cluster, such as IdempotentWrite for a producer',
    shownBy: '“Denied” in the broker’s authorizer log',
    confirm: `Find the denied operation in the broker’s authorizer log, and check whether ${tool('acls', '--list --cluster')} lists an ACL that allows it. An idempotent producer needs IdempotentWrite (\`IDEMPOTENT_WRITE\`). Since Kafka 2.8, Write on any topic is enough. Current Java producers are idempotent by default.`,
  },
  'invalid-topic': {
    text: 'The name of the topic is invalid',
    confirm:
      'A topic name may contain only ASCII letters, digits, periods, underscores and hyphens. Look for a space or a quotation mark in the name.',
    setups: () => ({ requests: [fault('answer error', { error: 'INVALID_TOPIC_EXCEPTION' })] }),
  },
  'topic-rejected': {
    text: 'The cluster rejects the topic, for example because it has more replicas than there are brokers',
    confirm:
      'Read the inner exception, such as InvalidReplicationFactorException, InvalidConfigurationException or PolicyViolationException.',
  },
  'no-poll': {
    text: 'The application does not poll for delivery reports',
    confirm:
      'Check whether the records arrive in the topic, while your code calls neither poll() nor flush() between its sends.',
  },
  'too-fast': {
    text: 'The producer sends records faster than the broker can accept them',
    shownBy: 'successful sends between the errors',
    confirm: 'Check whether the producer’s metric `record-queue-time-avg` grows while `buffer-available-bytes` falls.',
    longer:
      'A longer timeout helps during a short burst. If the rate stays too high, a longer timeout only delays the error.',
    inOtherClients: {
      confirm:
        'Check whether records take longer and longer to be acknowledged, and whether the error stops when you send more slowly.',
    },
    setups: ({ timeout }) => ({
      requests: [
        {
          world: { service: Math.min(Math.ceil(timeout / 20), 1000) },
          burst: Math.ceil(timeout / 500) + 40,
          sendAt: 0,
        },
      ],
    }),
  },
  quota: {
    text: 'A quota throttles the client',
    confirm: `Check whether the client’s metric \`produce-throttle-time-avg\` or \`fetch-throttle-time-avg\` is above 0. ${tool('configs', '--describe --entity-type clients')} lists the quotas of client IDs. Users and IP addresses can have quotas too.`,
    longer: 'A longer timeout helps only during a short burst.',
    inOtherClients: { confirm: 'Check whether the broker’s metric `throttle-time` is above 0 for this client.' },
  },
  'broker-down': {
    text: 'A broker stopped, restarted or was replaced',
    shownBy: 'a shutdown or a start in the broker’s log',
    confirm:
      'Look at the broker’s log or its uptime. If the topics are replicated, the metric `UnderReplicatedPartitions` rose on the other brokers. If the error continues after the broker is back, check whether the client still uses an old IP address.',
    longer:
      'A longer timeout for the whole call or delivery helps if it lasts until another broker has taken over. If no other replica can take over, the timeout must last until the broker is back.',
    setups: ({ at, after }) => ({
      failover: [
        fault('kill', { at }),
        fault('kill', { at, node: 1 }),
        { ...fault('shut down', { at, node: 1, until: after() }), ...twoOfTwo },
        fault('restart', { at }),
      ],
      requests: [at, Math.max(at - 1000, 0)].map((start) => fault('stop', { at: start, until: after() })),
      groups: [ofAll('move coordinator', { at, until: at + 10_000 })],
      consumers: [2, 0].map((node) => fault('kill', { at, node })),
    }),
  },
  'broker-paused': {
    text: 'A broker is overloaded or paused',
    shownBy: 'a gap in the broker’s log or a long pause in its GC log',
    confirm:
      'Look for a long pause in the broker’s GC log, and check whether its host is short of CPU or disk throughput. On an overloaded broker, the metric `RequestHandlerAvgIdlePercent` or `NetworkProcessorAvgIdlePercent` is near 0.',
    longer: `${IF_LONGER} the pause.`,
    setups: ({ at, after }) => ({
      failover: [fault('pause', { at, until: after() })],
      consumers: [2, 0].map((node) => fault('pause', { at, node, until: after() + 10_000 })),
      requests: [fault('pause', { at, until: after() })],
    }),
  },
  follower: {
    text: 'A follower is slow, or cannot reach the leader',
    shownBy: '“Shrinking ISR” in the leader’s log',
    confirm: `Check whether the leader’s metric \`RemoteTimeMs\` is high for Produce requests, or whether a follower lags. If the problem lasts, ${topics('--under-replicated-partitions')} lists the partition. If a commit failed, look for a partition of \`__consumer_offsets\`.`,
    longer: `${IF_LONGER} the follower’s delay. The leader waits for a slow follower for up to 1.5 times replica.lag.time.max.ms.`,
    setups: ({ at, after }) => {
      const cut = fault('cut replication', { at, node: 1, until: 2 * after('replica.lag.time.max.ms') })
      return { failover: [cut, { ...cut, ...twoOfTwo }], consumers: [cut] }
    },
  },
  'no-leader': {
    text: 'The partition has no leader',
    shownBy: 'offline partitions in the controller’s log',
    confirm: `Check whether ${topics('--unavailable-partitions')} lists the partition, and whether the controller’s metric \`OfflinePartitionsCount\` is above 0.`,
    longer: 'A longer timeout helps only if a replica returns before the timeout expires.',
    setups: ({ after }) => ({ requests: [{ ...fault('no leader', { until: after() }), sendAt: 0 }] }),
  },
  'min-isr': {
    text: 'Fewer replicas are in sync than min.insync.replicas requires',
    shownBy: '“NotEnoughReplicasException” in the leader’s log',
    confirm: `Check whether ${topics('--under-min-isr-partitions')} lists the partition.`,
    longer: 'A longer timeout helps only if a replica returns before the timeout expires.',
    setups: ({ at }) => ({ requests: [fault('answer error', { at: Math.max(at - 1000, 0) })] }),
  },
  'few-replicas': {
    text: 'The topic’s replication factor is below min.insync.replicas',
    confirm: `Check whether ${topics('--topic TOPIC')} shows fewer replicas than min.insync.replicas, and whether every write with acks=all fails. A topic that is created automatically has one replica by default. Since Kafka 3.7, the broker lowers the minimum to the number of replicas.`,
  },
  'leader-moved': {
    text: 'A reassignment or a preferred leader election moved the leader',
    shownBy: 'an election or a reassignment in the controller’s log',
    confirm: `Check whether ${topics('--topic TOPIC')} shows a new leader, although none of the brokers has restarted.`,
    setups: ({ at }) => ({ requests: [{ ...fault('take over', { at: at - 1000, node: 1 }), world: { nodes: 2 } }] }),
  },
  'topic-deleted': {
    text: 'The topic was deleted',
    confirm: `Check whether ${topics('--topic TOPIC')} still finds the topic.`,
  },
} satisfies { readonly [id: string]: UsualCause }
