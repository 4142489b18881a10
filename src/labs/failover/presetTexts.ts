// What the search and the explanation know about each preset. No first screen needs it.

import { type PresetTexts, QUESTIONS, TO_BREAK, WHICH_VALUE } from '../../base/scenario/preset.ts'

// The headings of search results.
const READS_STOP = 'Consumers stop when a broker fails'
const WRITES_STOP = 'A broker fails, and writes stop'
const RECORDS_WRONG = 'A failover loses or duplicates records'

const fencingLogs = ['Fencing broker', 'session has timed out', 'leader election']

export const presetTexts: PresetTexts = {
  'broker-dies': {
    problem: QUESTIONS,
    keywords: ['broker crash', 'broker failure', 'a broker goes down', 'leader killed', 'failover time'],
    background:
      'The controller elects new leaders when the session of the broker has ended. The producer retries until then, for at most delivery.timeout.ms.',
  },
  'zone-fails': {
    problem: QUESTIONS,
    keywords: ['availability zone', 'AZ', 'data center'],
    background:
      'The zone has 2 brokers, the active controller and a consumer. Writes resume when a new controller has fenced the brokers. The consumer’s partitions wait for its session. If the zone is cut off instead, each client also waits for its request timeout.',
  },
  'broker-roll': {
    problem: QUESTIONS,
    keywords: ['rolling restart', 'broker upgrade', 'maintenance', 'patching'],
    background:
      'A controlled shutdown moves the leaders first. Writes continue if the remaining replicas meet min.insync.replicas and the producer retries.',
  },
  'killed-or-frozen': {
    problem: WRITES_STOP,
    keywords: [
      'leader loses power',
      ...fencingLogs,
      'broker down',
      'hung broker',
      'SIGSTOP',
      'Disconnecting from node due to request timeout',
    ],
    background:
      'The controller replaces both leaders after the same time. The host of a killed broker resets its connections, so the producer asks for metadata until there is a new leader. A frozen broker keeps its connections open. Nothing tells the producer of the election, and it waits for request.timeout.ms.',
  },
  'java-or-librdkafka': {
    problem: WRITES_STOP,
    keywords: [
      'confluent-kafka',
      'Python',
      'Go',
      '.NET',
      'node-rdkafka',
      'rust-rdkafka',
      'kcat',
      'socket.timeout.ms',
      'Timed out ProduceRequest in flight',
    ],
    background:
      'Confluent’s Python, Go and .NET clients use librdkafka. A frozen broker keeps its connections open, so each client waits until its request times out. The Java client’s limit is request.timeout.ms, and that of librdkafka is socket.timeout.ms. In librdkafka, request.timeout.ms only limits how long a leader waits for its followers.',
  },
  'killed-or-shut-down': {
    problem: WRITES_STOP,
    keywords: [...fencingLogs, 'kill -9', 'OOM killed', 'terminationGracePeriodSeconds'],
    background:
      'In a controlled shutdown, the controller moves the leaders before the broker stops. A killed broker keeps its leaders until its session ends, because a closed connection does not end the session.',
  },
  'follower-fails': {
    problem: WRITES_STOP,
    keywords: [
      'slow follower',
      'follower freezes',
      'follower down',
      'under-replicated partitions',
      'REQUEST_TIMED_OUT',
    ],
    background:
      'With acks=all, the leader waits for every replica in the ISR, whatever min.insync.replicas says. A killed follower leaves the ISR when its session ends. One that only stops fetching leaves after replica.lag.time.max.ms, which the leader checks every half of that time.',
  },
  'quick-restart': {
    problem: WRITES_STOP,
    keywords: ['DUPLICATE_BROKER_REGISTRATION', 'NodeExistsException', 'Kubernetes', 'systemd'],
    background:
      'The controller refuses the registration of a new process until the session of the old one has ended. The partitions get new leaders at that time in any case.',
  },
  'zookeeper-or-kraft': {
    problem: WRITES_STOP,
    keywords: [...fencingLogs, 'migration', 'KIP-500', 'KIP-537'],
    background:
      'The difference is in the default timeouts: 18 s for a ZooKeeper session and 9 s for a KRaft session. Both run from the last contact, which is up to 6 s or 2 s before the failure.',
  },
  'broker-gc-pause': {
    problem: WRITES_STOP,
    keywords: [...fencingLogs, 'garbage collection', 'GC pause'],
    background:
      'A shorter session replaces a paused leader sooner. That does not help a producer whose requests wait at the paused broker, unless request.timeout.ms is shorter too. It also causes elections for pauses that would have passed.',
  },
  'paused-leader-truncates': {
    problem: RECORDS_WRONG,
    keywords: ['zombie leader', 'data loss', 'Truncating to offset', 'GC pause'],
    background:
      'After a pause, a broker leads until it learns of the election. With acks=1, it acknowledges the producer’s whole backlog in that time, and then truncates its log to match the new leader. With acks=all, it cannot acknowledge them, and the producer sends them again.',
  },
  'isolated-leader': {
    problem: RECORDS_WRONG,
    keywords: ['network partition', 'split brain', 'zombie leader', 'data loss'],
    background:
      'A leader that loses its followers and the controller does not resign. With acks=1, it keeps acknowledging, so the producer has no reason to look for the new leader. When it returns, it truncates those records. With acks=all, it acknowledges nothing, because it needs the controller to shrink its ISR. Up to Kafka 2.6, the loss ends after 30 s to 45 s, when the leader tries to shrink the ISR and blocks until ZooKeeper answers.',
  },
  'failover-duplicates': {
    problem: RECORDS_WRONG,
    keywords: ['REQUEST_TIMED_OUT', 'at least once'],
    background:
      'The leader appends a batch before it waits for the ISR, and keeps it after a timeout. Without idempotence, each retry adds a copy. With it, the leader recognizes the sequence number.',
  },
  'broker-rolling-restart': {
    problem: WRITES_STOP,
    keywords: ['upgrade', 'maintenance'],
    background:
      'While 1 of 2 replicas restarts, the ISR is below min.insync.replicas=2, and the leader rejects writes with acks=all. That lasts until the broker has started, registered and caught up. A third replica avoids it.',
  },
  'combined-node-killed': {
    problem: WRITES_STOP,
    keywords: ['process.roles', 'combined mode'],
    background:
      'If the active controller fails with its broker, the others first elect a new one. That one does not know the last heartbeats, so it gives the failed broker a whole new session.',
  },
  'zone-killed-or-cut': {
    problem: WRITES_STOP,
    keywords: ['availability zone', 'AZ outage', 'broker.rack'],
    background:
      'The zone has the leader and the active controller. With 3 zones, 2 replicas and 2 controllers remain. If nothing resets the connections, the producer also waits for request.timeout.ms. If it then asks another broker of that zone for metadata, it can wait for minutes.',
  },
  'consumers-frozen-leader': {
    problem: READS_STOP,
    keywords: ['consumer lag', 'Error sending fetch request'],
    background:
      'Each client finds a new leader on its own. The consumer’s fetch waits at the frozen broker until its own request.timeout.ms expires. Until then, it has no reason to ask for metadata.',
  },
  'coordinator-freezes': {
    problem: READS_STOP,
    keywords: ['__consumer_offsets', 'Group coordinator is unavailable or invalid'],
    background:
      'The coordinator is the broker that leads the group’s offsets partition. A consumer can fetch without it, but commitSync() returns only when a coordinator has replicated the commit.',
  },
  'healthy-consumer-removed': {
    problem: READS_STOP,
    keywords: ['KIP-848', 'onPartitionsLost'],
    background:
      'A new coordinator gives each member one session. With the consumer protocol, a member waits for the old coordinator until request.timeout.ms expires. It reads on meanwhile, and after its removal it starts again at its last commit.',
  },
  'zone-with-consumers': {
    problem: READS_STOP,
    keywords: ['availability zone'],
    background:
      'The failed consumer keeps its partitions until its session expires. If the zone also had the coordinator, that session starts again when another broker has loaded the group.',
  },
  'sweep-acks-min-isr': {
    problem: WHICH_VALUE,
    keywords: ['KAFKA-1555', 'sweep', 'durability', 'availability'],
    background:
      'KAFKA-1555 asks for both. Here the leader pauses until it has been replaced, and later fails for good. Every configuration stops during the pause, so the second requirement allows 20 s. The Replication lab shows why min.insync.replicas=1 can lose records if more goes wrong.',
  },
  'break-cluster': {
    problem: TO_BREAK,
    keywords: ['playground', 'sandbox'],
    background:
      'The controller moves the leaders of a broker when its session ends. The clients then need new metadata to find them.',
  },
}
