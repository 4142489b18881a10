// Describes how each user input is modeled and what the model leaves out, for the page "What is modeled". The types
// require an entry for every sysctl and fault.

import type { ModeledFact } from '../../analysis/results/modeled.ts'
import type { Sysctl } from '../../base/kafka/kernel/sysctls.ts'

/** How the client's simulated kernel uses each sysctl or socket option. */
export const modeledSysctls: { readonly [sysctl in Sysctl]: string } = {
  synRetries:
    'How often the kernel repeats a SYN, in addition to the repeats of tcp_syn_linear_timeouts. The kernel also limits the length of an attempt to the time that this many repeats with doubling intervals take.',
  linearTimeouts:
    'How often the kernel repeats a SYN before it starts to double the interval. This sysctl exists since Linux 6.5.',
  rtoMax:
    'The longest time that the kernel waits before it sends a SYN or data again. Before Linux 6.15, it is always 120 s.',
  dataRetries:
    'How long the kernel keeps resending data that is not acknowledged. The limit is the time that this many retries take, if the interval starts at 200 ms and doubles.',
  userTimeout:
    'If this option is set, it replaces the kernel’s time limits for SYNs and data, and its limit on the number of keepalive probes.',
  keepaliveIdle: 'The time from the last byte received to the first keepalive probe.',
  keepaliveInterval: 'The interval between probes that get no response.',
  keepaliveProbes: 'The number of probes without a response after which the kernel closes the connection.',
}

/** The TCP model of the client's kernel (Linux only). */
export const modeledTcp: readonly ModeledFact[] = [
  {
    title: 'Connection setup',
    models:
      'The kernel sends the first SYN immediately. It retransmits after 1 s (3 s before Linux 3.1), first at a constant interval and then at doubling intervals. When it has reached its limit on SYNs or on time, the kernel waits one more interval, and then reports ETIMEDOUT. An attempt can succeed only at a moment when a SYN reaches the broker.',
    leavesOut: 'Windows, macOS and other systems. TCP Fast Open. An initial timeout that is set with BPF.',
    held: 'measured attempts',
  },
  {
    title: 'Late timers',
    models:
      'This is off by default. If it is on, the kernel’s timers can expire late, as they do in Linux, but never early. A longer timer can be later. The delay depends on the kernel’s tick rate HZ (100, 250, 300 or 1000), and on the value of its clock at 0 s.',
    leavesOut: 'How long the kernel takes to wake the process.',
    held: 'measured attempts',
  },
  {
    title: 'Refused and unreachable',
    models:
      'A closed port responds with a reset (RST). To find a host on the local network, the kernel sends three ARP requests, 1 s apart, which concurrent attempts share. A cached address is used for another 8 s. A connection attempt fails if it gets an ICMP net, host or port error. These errors are limited to a burst of six, and then to one per second.',
    leavesOut:
      'Failures on the client’s host (no route, link down, no free port). A router that cannot find the server. Other neighbor sysctls.',
    held: 'tables',
  },
  {
    title: 'Data on an established connection',
    models:
      'The kernel first resends unacknowledged data after 200 ms plus the round trip (a loss probe). The next interval is the same, and later intervals double. Data is delivered in order. tcp_retries2 or TCP_USER_TIMEOUT decides when the kernel times out. The kernel checks this limit only when a retry is due. Real timers are slightly late, so a retry that is due just before the limit is moved to the limit. That is why tcp_retries2=5 takes 13 s. A host that does not have the connection responds with RST. The broker’s kernel treats responses in the same way.',
    leavesOut:
      'Sizes, windows, congestion and bandwidth. Smoothed round-trip times (that of the handshake is used). Separate sysctls for the broker’s kernel, and how it handles a client that is gone.',
    held: 'tables',
  },
  {
    title: 'Idle connections',
    models:
      'The Java client sets SO_KEEPALIVE, and so does librdkafka with socket.keepalive.enable=true. The kernel then probes a connection that has received nothing for tcp_keepalive_time. It closes the connection if the last probe gets no response. Since 0.9, each poll closes at most one connection that has been idle for longer than connections.max.idle.ms.',
    leavesOut: 'The broker’s own connections.max.idle.ms, unless a fault adds it.',
    held: 'tables',
  },
]

/** The client model, by section. */
export const modeledClient: readonly ModeledFact[] = [
  {
    title: 'Connections',
    models:
      'The model has all states of a connection (ClusterConnectionStates), the reconnect backoff, the setup timeout, the addresses of a host name and the JVM’s cache of them. Since Kafka 0.10.2, the client asks the broker for its API versions before a connection is READY. A TLS or SASL handshake takes no time unless a fault stalls it.',
    leavesOut:
      'The duration of TLS and SASL. Failed authentication is modeled and recorded, but you cannot cause it with a fault.',
    held: 'recordings of NetworkClient',
  },
  {
    title: 'Poll loop',
    models:
      'NetworkClient.poll runs its steps in Kafka’s order, and waits for the network (select) once per call. The shortest timeout decides how long that wait can last. The wait ends on time or 1 ms late. Releases before 0.10.2 have a separate procedure.',
    leavesOut: 'CPU time. Telemetry (KIP-714).',
    held: 'recordings of NetworkClient',
  },
  {
    title: 'Metadata',
    models:
      'The model covers when a metadata update is due, which broker each release asks (leastLoadedNode), what happens after a lost connection, and when the client returns to its bootstrap servers. Every response lists all brokers except those that have left the cluster.',
    leavesOut: 'The metadata updater of the admin client.',
    held: 'recordings of NetworkClient',
  },
  {
    title: 'Caller',
    models:
      'Either send() waits up to max.block.ms for metadata, or the producer checks the connection to its leader in each iteration of its loop (Sender.runOnce). A new idempotent producer also requests its producer ID, as in the Requests lab.',
    leavesOut: 'Records, consumers and admin clients. They are modeled in the Requests lab.',
    held: 'tables',
  },
]

/** The producer model, by section. */
export const modeledProducer: readonly ModeledFact[] = [
  {
    title: 'Producer calls',
    models:
      'The application calls send(), partitionsFor(), flush() and close() at given times, each on its own thread or all on one. The result of a call, its time and the class of its exception depend on the Kafka release. Before a record joins a batch, max.block.ms covers the wait for metadata and then for memory.',
    leavesOut: 'max.request.size, interceptors, serializers and partitioners.',
    held: 'recordings of the Sender',
  },
  {
    title: 'Memory',
    models:
      'If records have a size, each batch takes memory from buffer.memory. The Kafka release decides in which order waiting calls get memory, and what happens if a call does not get any. A batch frees its memory when it completes. Since 3.9.2, 4.0.2, 4.1.2 and 4.2, a batch that expires in flight frees its memory only when its request ends.',
    leavesOut: 'Records of different sizes. The few bytes by which Kafka overestimates a record. Compression.',
    held: 'tables',
  },
  {
    title: 'Batches',
    models:
      'The record accumulator assigns records to batches, and releases a batch when it is full or linger.ms expires. It applies the retry backoff, and holds back a partition if only one in-flight request is allowed. Batches never expire in 0.8.2. They expire after request.timeout.ms in 0.9 to 2.0. Since 2.1, they expire after delivery.timeout.ms, even in flight.',
    leavesOut: 'Compression and splitting.',
    held: 'recordings of the Sender',
  },
  {
    title: 'Sender',
    models:
      'Each iteration of the producer’s loop runs in Kafka’s order: it finds the brokers that are ready, collects their batches, expires old batches, sends, and waits for the network. The model covers the poll timeout, the handling of responses, errors, timeouts and lost connections, and the order in which batches are requeued.',
    leavesOut: 'Transactions.',
    held: 'recordings of the Sender',
  },
  {
    title: 'Idempotence',
    models:
      'A new producer requests its producer ID from the least loaded broker, and retries without a limit. Until it has the ID, no batch is sent or expires. A producer that has been running already has its ID. A partition has only one retry in flight. After a sent batch fails, new batches wait for the batches that are in flight. Three things are taken from Kafka’s source code, without a recording: the Sender’s busy loop during these waits, the rejection of out-of-order batches, and the epoch bump.',
    leavesOut:
      'UNKNOWN_PRODUCER_ID, and errors in InitProducerId responses. With idempotence, producers of 0.11 to 2.4 follow the rules of 3.0. From 2.5, a partition accepts any first sequence number, but a running producer that knows its topic is assumed to have written to each partition.',
    held: 'recordings of the Sender',
  },
  {
    title: 'Requests at the broker',
    models:
      'A broker serves one request per connection at a time, even with acks=0. The other requests wait, and the wait counts toward request.timeout.ms. After the client closes the connection, the broker keeps serving its requests until a reset (RST) makes it fail to send a response. A broker that is killed loses the requests that wait. They are also lost if the broker rejects a record with acks=0, because it then closes the connection.',
    leavesOut: 'The limits of handler threads, the request queue and socket buffers.',
    held: 'real incidents',
  },
  {
    title: 'Leaders and logs',
    models:
      'Each partition has a leader and a leader epoch. Metadata reports changes after a configurable delay. A broker appends the records that it accepts, even if the producer no longer waits for them.',
    leavesOut: 'Replication (acks=1 and acks=all get the same response). Elections (leadership changes instantly).',
    held: 'recordings of the Sender',
  },
]

/** The model of consumer and admin client calls, by section. */
export const modeledCalls: readonly ModeledFact[] = [
  {
    title: 'Call timeout',
    models:
      'A call has one overall timeout. It is set by the application, or by default.api.timeout.ms if the release has that setting. All attempts and the retry.backoff.ms between them count toward it.',
    leavesOut: 'Concurrent calls. The content of a response.',
    held: 'real calls',
  },
  {
    title: 'Consumer call',
    models:
      'A new consumer calls partitionsFor(). It sends a request to any broker, and retries until it gets a response or the call times out.',
    leavesOut: 'Other topics.',
    held: 'real calls',
  },
  {
    title: 'List of consumer calls',
    models:
      'One thread calls poll(), position(), committed(), commitSync(), endOffsets() and partitionsFor() on a consumer with a group.id. Its only partition always has records. The first broker leads that partition, and the last broker is the coordinator. A call finds the coordinator or the leader, sends its request and retries until its timeout. After the timeout, poll() returns without records, and the other calls throw. Before Kafka 2.0, only endOffsets() and partitionsFor() have such a timeout. Before 3.0.1, and in 3.1.0, the limit of endOffsets() is request.timeout.ms. The recordings cover 2.8, 3.9 and 4.4.',
    leavesOut:
      'Heartbeats, rebalances and automatic commits. Joining the group takes one request. Prefetching, long polls and the validation of positions. The separate connection to the coordinator. The background thread of group.protocol=consumer. All releases use the retry loops of 4.3.',
    held: 'real incidents',
  },
  {
    title: 'Admin client call',
    models:
      'listTopics() first waits for metadata. Each attempt then lasts up to request.timeout.ms, and the setting retries limits the number of attempts. KafkaAdminClient has its own loop, which differs from the producer’s. If no broker is available, the admin client returns to its bootstrap servers (KIP-899, the default since 4.0) and starts an additional metadata request. It disconnects from a broker that is not ready within request.timeout.ms (KAFKA-12432). That rule is recorded for 3.9 and 4.4. That the rule exists since 3.0 is taken from Kafka’s source code only, and so are all attempts after the client has metadata.',
    leavesOut:
      'metadata.recovery.rebootstrap.trigger.ms (KIP-1102). Calls to the controller or to a specific broker. Shutdown. A race in the first metadata request, whose deadline falls on the same millisecond as the deadline of its connection. If the wait for the network ends late, the client stays with a bootstrap server that does not respond. Here that happens always or never. A real client does both.',
    held: 'real calls',
  },
]

/** Limitations of the lab as a whole. */
export const knownGaps: readonly string[] = [
  'Name resolution takes no time, never fails, and always returns the same addresses. Background resolution of bootstrap servers (4.4, off by default) is not modeled.',
  'Brokers have no quotas, so they never throttle a client. The client’s reaction to throttling is modeled and recorded.',
  'A broker takes the same time for every request. It has no limit on handler threads, so connections do not delay each other.',
  'An address always leads to the broker and the cluster that the client expects. If it does not, a real client since Kafka 4.4 returns to its bootstrap servers (metadata.cluster.check.enable, KIP-1242).',
  'The simulated client does not open connections or send requests for telemetry (KIP-714).',
  'The KIP-19 draft was never released, so it has no recording. It is modeled as 0.8.2 with a timeout for each request, and with three assumptions. A request times out exactly at its deadline. It then no longer counts for max.in.flight.requests.per.connection or for the choice of a broker. A metadata request is retried after retry.backoff.ms.',
  'The KIP-601 draft was never released, so it has no recording. It is modeled as 2.6 with the two changes that the draft describes.',
]
