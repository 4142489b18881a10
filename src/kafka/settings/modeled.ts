// Describes how each setting is simulated. texts.ts describes what is left out.

import type { SettingKey } from './form.ts'

export const modeledSettings: { readonly [key in SettingKey]: string } = {
  'socket.connection.setup.timeout.ms':
    'Each poll closes every connection attempt that is strictly older than its timeout. The timeout doubles with each consecutive failure for a node, ±20% with jitter. Up to 2.8, it covers only TCP. Since 3.1, it also covers TLS and SASL.',
  'socket.connection.setup.timeout.max.ms':
    'The limit of the doubling. Up to 3.6, jitter is applied after the limit and can exceed it by 20%. Since 3.7, the limit is never exceeded.',
  'connections.setup.timeout.ms':
    'Every attempt has the same timeout. Only leastLoadedNode checks it, so it has no effect while the client needs no metadata.',
  'reconnect.backoff.ms':
    'The client waits this long before it reconnects to a node. The wait doubles with each consecutive failure, ±20% with jitter. It is constant in 0.8.2 and 0.9. The configured value also limits a poll when no node is available for a metadata request.',
  'reconnect.backoff.max.ms':
    'The limit of the doubling. If only reconnect.backoff.ms is set, both get that value, as in Kafka.',
  'request.timeout.ms':
    'Each poll closes every connection with an in-flight request that is strictly older than this. That applies to metadata, API versions, produce and application requests. It also limits each select. Up to 2.0, batches that wait longer than this expire.',
  'max.in.flight.requests.per.connection':
    'The client sends nothing to a node with this many in-flight requests, not even a metadata request.',
  'max.block.ms':
    'send() and partitionsFor() wait this long for metadata, then fail with a TimeoutException. The remaining time limits the wait for memory. The client keeps running.',
  'metadata.fetch.timeout.ms': 'It limits how long send() blocks in 0.8.2. In 0.9, it does so only if it is set.',
  'timeout.ms': 'In 0.9, it overrides request.timeout.ms if it is set.',
  'retry.backoff.ms':
    'The client waits this long after any metadata update, and before it retries a batch. Since 3.7, the wait doubles with each failure and with each response that has no new metadata, ±20% with jitter.',
  'retry.backoff.max.ms': 'The limit of the doubling, since 3.7. No retry backoff exceeds it.',
  'metadata.max.age.ms': 'A metadata update is due this long after the last successful one.',
  'connections.max.idle.ms':
    'If it is set, each poll closes the least recently active connection if that has been idle for strictly longer than this. It does not shorten a poll. A negative value disables it.',
  'metadata.recovery.strategy':
    'With rebootstrap, the client discards its known brokers when leastLoadedNode finds no node. It then starts again from the bootstrap servers.',
  'metadata.recovery.rebootstrap.trigger.ms':
    'The client rebootstraps when a metadata update is overdue by this long, regardless of the state of the nodes. It closes the connections to its known brokers.',
  'client.dns.lookup':
    'With default, the client tries only the first address. Otherwise, each attempt uses the next address. After the last address, the name is resolved again.',
  'delivery.timeout.ms':
    'Each Sender iteration fails the batches that are at least this old: first those in the accumulator, then those in flight. The poll ends no later than the next deadline. An expired batch is not retried.',
  retries:
    'A batch that fails with a retriable error returns to the front of its partition’s queue, at most this many times.',
  'linger.ms':
    'A batch is sent when it has waited this long, is full, or has another batch behind it. After flush() or close(), it is sent immediately. Up to 2.0, this time is added to the batch’s expiry time.',
  acks: 'With acks=0, a request completes when it is written. Otherwise, it completes when the response arrives.',
  'controller.quorum.fetch.timeout.ms':
    'Each follower has a fetch timer of this length (F). Only a successful Fetch response resets it. The Raft thread checks it when it expires and after each message. The check-quorum timeout is 1.5 × F. Since 3.9, the BeginQuorumEpoch interval is F/2. Both are rounded down to whole milliseconds.',
  'controller.quorum.election.timeout.ms':
    'A voter that enters a state without a leader waits this long (E), plus a random 0 to E − 1 ms. The remaining time carries over between states as in Kafka. With 0, nothing is added.',
  'controller.quorum.election.backoff.max.ms':
    'Up to 4.0, it limits a candidate’s backoff, which grows and varies as in that release. In every release, it limits the wait after EndQuorumEpoch for all successors except the first.',
  'controller.quorum.request.timeout.ms':
    'A node has at most 1 in-flight request to each other node. Without a response, it can send the next one after this timeout. In 3.7, the timeout does not wake the Raft thread.',
  'controller.quorum.retry.backoff.ms':
    'After a failed request, the next request to the same node waits this long. The wait does not grow and has no jitter.',
  'controller.quorum.append.linger.ms':
    'The leader writes its accumulated records to the log this long after the first of them was appended.',
  'request.required.acks':
    'With 0, a write completes when it is sent. With 1, it completes when the leader appends it. With n, it completes when n replicas in the ISR have it. With a negative value, it completes when the high watermark passes it.',
  'min.insync.replicas':
    'While the ISR is smaller than this, the leader rejects writes with acks=all (NOT_ENOUGH_REPLICAS). A record that the high watermark passes during that time is not acknowledged. Since 3.7, the high watermark does not advance during that time.',
  'unclean.leader.election.enable':
    'It applies when no in-sync replica is available. With true, the first available replica in assignment order becomes the leader. With false, the partition has no leader.',
  'eligible.leader.replicas.version':
    'With 1, a replica that leaves an ISR below min.insync.replicas stays eligible. It can become the leader when the ISR is empty.',
  'replica.lag.max.messages':
    'The step “remove lagging follower” removes a follower from the ISR if the leader sees it lag by more than this.',
  'replica.lag.time.max.ms':
    'The Replication lab has no clock. The step “remove slow follower” assumes that the follower has lagged for longer than this.',
  'default.api.timeout.ms':
    'A consumer or admin client call without its own timeout fails after this time, regardless of its attempts. Consumers before 2.0 and admin clients before 2.5 use request.timeout.ms instead.',
  'session.timeout.ms':
    'The coordinator removes a member that has sent no heartbeat or commit for this long. The value is validated against heartbeat.interval.ms and, up to 1.1, against request.timeout.ms.',
  'heartbeat.interval.ms':
    'A group member sends a heartbeat this often. The value is validated against session.timeout.ms. Since 2.0, a consumer’s network poll lasts at most this long, and at most 5 s.',
  'fetch.max.wait.ms': 'Up to 1.1, it is validated against request.timeout.ms.',
  'max.poll.interval.ms':
    'The poll timer runs while the application processes a batch. When it expires, a dynamic member leaves the group. The coordinator uses the value as the rebalance timeout.',
  'max.poll.records':
    'A poll returns the available records up to this number, partition by partition. The batch takes their number times the time per record.',
  'group.protocol':
    'It selects JoinGroup, SyncGroup and Heartbeat, or ConsumerGroupHeartbeat. The settings of the other protocol are ignored.',
  'partition.assignment.strategy':
    'RangeAssignor gives each member consecutive partitions. CooperativeStickyAssignor keeps as many partitions with their owners as an even assignment allows.',
  'group.instance.id':
    'A static member keeps its partitions when it closes. It gets them back if it returns before its session expires.',
  'enable.auto.commit':
    'With true, the consumer commits in poll(), before it joins, and when it closes. With false, it commits after each batch, and gets a CommitFailedException if it was removed.',
  'auto.commit.interval.ms': 'The first poll after this interval commits the records that earlier polls have returned.',
  'group.initial.rebalance.delay.ms':
    'The wait repeats while new members arrive, up to the rebalance timeout in total. It applies only to the classic protocol.',
  'group.min.session.timeout.ms': 'The classic coordinator rejects a JoinGroup with a shorter session timeout.',
  'group.max.session.timeout.ms': 'The classic coordinator rejects a JoinGroup with a longer session timeout.',
  'group.consumer.session.timeout.ms':
    'The coordinator removes a member that has sent no ConsumerGroupHeartbeat for this long.',
  'group.consumer.heartbeat.interval.ms':
    'Each member sends a ConsumerGroupHeartbeat this often. It acknowledges a new assignment immediately.',
  'buffer.memory':
    'If records have a size, it limits the total size of incomplete batches. A send() that lacks space for a new batch queues until other batches complete. Batches do not linger while a send() waits.',
  'batch.size':
    'If records have a size, each new batch takes this much of buffer.memory, and its records must fit into it. A larger record takes its own size.',
  'block.on.buffer.full':
    'In 0.8.2, send() either waits forever for memory or throws a BufferExhaustedException immediately. In 0.9, true removes the time limit from every wait in send().',
  'enable.idempotence':
    'It is validated together with retries, acks and max.in.flight.requests.per.connection. Kafka rejects a conflict, adjusts those settings, or disables idempotence. With idempotence, a broker detects duplicate batches, and a partition retries 1 batch at a time, in order. A new producer waits for its producer ID. Kafka 3.0.0 and 3.1.0 declare the default true, but run without idempotence unless it is set.',
}
