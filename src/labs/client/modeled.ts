// Describes how each user input is modeled and what the model leaves out, for the page "What is modeled". The types
// require an entry for every sysctl and fault.

import type { Sysctl } from '../../kafka/kernel/sysctls.ts'
import type { ModeledFact } from '../../results/modeled.ts'
import type { ClientFaultKind } from './scenario/types.ts'

/** How the client's simulated kernel uses each sysctl or socket option. */
export const modeledSysctls: { readonly [sysctl in Sysctl]: string } = {
  synRetries:
    'How often the first SYN is repeated, beside the linear ones; and the time that so many doublings would take bounds an attempt too.',
  linearTimeouts: 'So many of the first repetitions come without doubling. Since Linux 6.5.',
  rtoMax: 'Where the doubling ends, of SYNs and of data. Since Linux 6.15; before it, 120 s.',
  dataRetries:
    'The time that so many doublings from 200 ms would take: after it, unacknowledged data ends a connection.',
  userTimeout: 'Takes the place of the bound in time, for SYNs and for data, and of the number of keepalive probes.',
  keepaliveIdle: 'So long after the last byte received the first probe goes out.',
  keepaliveInterval: 'So often a probe that was not answered is repeated.',
  keepaliveProbes: 'After so many without an answer the connection is given up.',
}

/** A fault's effect on SYNs, connections, requests and responses, and what its model leaves out. */
export type FaultEffect = {
  readonly syn: string
  readonly connection: string
  readonly request: string
  readonly answer: string
  readonly leavesOut?: string
}

const unaffected = 'as it is'
const retransmitted = 'lost; sent again until it gets through or the kernel gives up'

export const modeledFaults: { readonly [kind in ClientFaultKind]: FaultEffect } = {
  'black hole': {
    syn: 'dropped; each repetition meets the world as it then is',
    connection: 'silent',
    request: retransmitted,
    answer: retransmitted,
  },
  unreachable: {
    syn: 'by ARP: EHOSTUNREACH 3 s after the first question for the address, 8 s later where it was known; by ICMP: the error after a round trip, for six attempts at once and then one a second',
    connection: 'silent; ICMP errors undo the doubling of its timeouts',
    request: retransmitted,
    answer: retransmitted,
    leavesOut: 'ICMP errors beyond net, host and port; the errno with which an established connection ends.',
  },
  'backlog full': {
    syn: 'ignored by the broker’s kernel, as if it had been lost',
    connection: unaffected,
    request: unaffected,
    answer: unaffected,
    leavesOut: 'A queue that overflows after the SYN-ACK.',
  },
  refuse: {
    syn: 'RST after a round trip',
    connection: 'reset: the client hears of it one way later',
    request: 'lost with the connection',
    answer: 'lost, unless it had set out',
  },
  stop: {
    syn: 'as refuse',
    connection: 'as refuse; its end starts the broker again, and old connections stay lost',
    request: 'lost with the connection',
    answer: 'lost, unless it had set out',
    leavesOut: 'FIN before RST: a broker that ends in good order looks the same here.',
  },
  pause: {
    syn: 'accepted: its kernel goes on',
    connection: 'open',
    request: 'acknowledged; answered after the pause',
    answer: 'arrives, if it had set out',
    leavesOut: 'A backlog that fills up by itself.',
  },
  mute: {
    syn: 'accepted',
    connection: 'open',
    request:
      'swallowed, and all later ones of its connection with it; those that it still answers only behind one that was swallowed',
    answer: 'arrives',
  },
  stall: {
    syn: 'accepted: TCP comes up',
    connection: 'one that comes up during the fault never gets through TLS or SASL; others as they are',
    request: 'none goes out on such a connection',
    answer: unaffected,
  },
  'cut link': {
    syn: 'lost, or its SYN-ACK is, by the way that is cut',
    connection: 'silent that way',
    request: 'lost if it sets out or arrives while its way is cut; sent again',
    answer: 'the same for its way; and what gets through without an acknowledgement is sent again too',
  },
  'slow link': {
    syn: 'later, by the ways that are slow',
    connection: 'open',
    request: 'later; nothing overtakes',
    answer: 'later; nothing overtakes',
  },
  'lose message': {
    syn: 'the chosen SYN or SYN-ACK is lost, repetitions count',
    connection: 'open',
    request: 'the chosen one is lost and sent again; later ones wait behind it',
    answer: 'the chosen one is lost and sent again; later ones wait behind it',
  },
  'take over': {
    syn: unaffected,
    connection: unaffected,
    request: 'PRODUCE to who led before is answered with NOT_LEADER_OR_FOLLOWER',
    answer: unaffected,
    leavesOut: 'The election itself: it leads from that instant, and gives the partition back when the fault ends.',
  },
  'no leader': {
    syn: unaffected,
    connection: unaffected,
    request: 'PRODUCE is answered with NOT_LEADER_OR_FOLLOWER, and metadata tells of no leader',
    answer: unaffected,
  },
  'answer error': {
    syn: unaffected,
    connection: unaffected,
    request: 'PRODUCE is answered with the chosen error and not appended',
    answer: unaffected,
  },
  'forget connections': {
    syn: 'new attempts are not concerned',
    connection:
      'at that moment the path forgets it and lets nothing pass any more; or, with reset, the host answers the next segment by RST',
    request: 'repeated in vain, or answered by RST',
    answer: 'lost; with reset it arrives, if it had set out',
  },
}

/** The TCP model of the client's kernel (Linux only). */
export const modeledTcp: readonly ModeledFact[] = [
  {
    title: 'Opening a connection',
    models:
      'The first SYN at once, then after the initial timeout of 1 s (3 s before Linux 3.1): first without doubling, then with it. An attempt ends with ETIMEDOUT by the number of SYNs or by their time, whichever is first, when a timer fires and in place of one more SYN. It succeeds only at a SYN that arrives.',
    leavesOut: 'Windows, macOS and other systems; TCP Fast Open; a kernel that chooses its initial timeout by BPF.',
    held: 'measured attempts',
  },
  {
    title: 'Late timers',
    models:
      'Off unless it is asked for. Then each kernel timer fires as its wheel has it: late, never early, in steps that get coarser with its length. By HZ (100, 250, 300, 1000) and the phase of the clock at 0.',
    leavesOut: 'How long the kernel takes to wake the process.',
    held: 'measured attempts',
  },
  {
    title: 'Refused and unreachable',
    models:
      'RST for a closed port. ARP: three questions, one a second; a second attempt joins the first; an address that was known is believed for 8 s. ICMP net, host and port, final while a connection is being opened, sent six times at once and then once a second.',
    leavesOut:
      'The client’s own host: no route, link down, no free port. A router that cannot find the server. Other sysctls of neighbours.',
    held: 'tables',
  },
  {
    title: 'Data on an established connection',
    models:
      'What is not acknowledged is sent again: first as a loss probe after 200 ms and the round trip, then after the same again, then doubled. In order, the later behind the lost. The kernel gives up by tcp_retries2 or TCP_USER_TIMEOUT. A host that knows nothing of the connection answers by RST. The broker’s kernel does the same for answers.',
    leavesOut:
      'Sizes, windows, congestion and bandwidth. Smoothed round trips: the handshake’s counts. A broker’s kernel with sysctls of its own, and what it does about a client that is gone.',
    held: 'tables',
  },
  {
    title: 'Idle connections',
    models:
      'Kafka sets SO_KEEPALIVE, so the kernel probes a connection on which nothing was received for tcp_keepalive_time, and gives it up after the last probe. Without an answer to wait for, nothing else ends it here.',
    leavesOut: 'connections.max.idle.ms, which closes it from Kafka’s side after 9 min by default.',
    held: 'tables',
  },
]

/** The client model, by section. */
export const modeledClient: readonly ModeledFact[] = [
  {
    title: 'Connections',
    models:
      'ClusterConnectionStates: each state, the reconnect backoff, the setup timeout, the addresses of a name; API versions before READY from 0.10.2. A handshake above TCP takes no time, unless a fault stalls it.',
    leavesOut:
      'How long TLS and SASL take; a rejected authentication, which is modelled and recorded, but no fault asks for it.',
    held: 'recordings of NetworkClient',
  },
  {
    title: 'The poll loop',
    models:
      'NetworkClient.poll in Kafka’s own order, with one select at a time, what it waits for and which term won. Two procedures: before 0.10.2, and since. A select returns on time or 1 ms late.',
    leavesOut: 'Processor time: all else happens at once. connections.max.idle.ms. Telemetry (KIP-714).',
    held: 'recordings of NetworkClient',
  },
  {
    title: 'Metadata',
    models:
      'When an update is due, which node leastLoadedNode chooses in each era, what a lost connection means, going back to the bootstrap servers. Every answer lists all brokers but those that have left.',
    leavesOut: 'The updater of the admin client.',
    held: 'recordings of NetworkClient',
  },
  {
    title: 'The caller',
    models:
      'send() that waits for metadata at most max.block.ms, or a producer that asks for its leader on each turn (Sender.runOnce).',
    leavesOut: 'In this lab, consumers and admin clients: their calls are asked in the requests lab.',
    held: 'tables',
  },
]

/** The producer model, by section. */
export const modeledProducer: readonly ModeledFact[] = [
  {
    title: 'The application of a producer',
    models:
      'send(), partitionsFor(), flush() and close() at given instants, each on a thread of its own; what each gets, when, and the class of the exception in each release. max.block.ms is spent on metadata, then on memory, before a record is in a batch.',
    leavesOut: 'max.request.size; interceptors, serializers, partitioners.',
    held: 'recordings of the Sender',
  },
  {
    title: 'Memory',
    models:
      'buffer.memory, where records have a size: what a batch takes, who waits for it in which order, what a wait in vain comes to in each release, and when a batch gives its memory back: when it is done, or one that expired in flight when its request is over (from 3.9.2, 4.0.2, 4.1.2 and 4.2).',
    leavesOut: 'Records of different sizes; the few bytes that Kafka estimates too many for a record; compression.',
    held: 'tables',
  },
  {
    title: 'Batches',
    models:
      'The record accumulator: which batch a record goes into, when a batch is full or has lingered, muting with one request in flight, the retry backoff, and how a batch expires in each era: never (0.8.2), by request.timeout.ms (0.9 to 2.0), by delivery.timeout.ms (from 2.1, in flight too).',
    leavesOut: 'Compression and splitting.',
    held: 'recordings of the Sender',
  },
  {
    title: 'The Sender',
    models:
      'One iteration after the other in Kafka’s own order: who is ready, drain, expire, send, poll, and what it waits for. What an answer, an error, a timeout and a lost connection mean, and in which order batches come back.',
    leavesOut:
      'Transactions. Of idempotence: InitProducerId, which comes before the first batch; that only one retry of a partition is in flight; sequence numbers out of order, which a broker refuses; and what becomes of them when a batch has failed.',
    held: 'recordings of the Sender',
  },
  {
    title: 'Leaders and logs',
    models:
      'Who leads which partition, in which epoch, and what metadata tells of it, as late as is asked. A broker writes what it takes into its log, whether the producer still waits for it or not.',
    leavesOut: 'Replication: acks 1 and all are answered alike. Elections: a leader is one from an instant on.',
    held: 'recordings of the Sender',
  },
]

/** The model of consumer and admin client calls, by section. */
export const modeledCalls: readonly ModeledFact[] = [
  {
    title: 'A call’s one budget',
    models:
      'A call has one budget, default.api.timeout.ms where its release has it or what the application gives: attempts, and retry.backoff.ms between them, are paid out of it.',
    leavesOut: 'Calls beside the one, and what an answer holds.',
    held: 'tables',
  },
  {
    title: 'A consumer’s call',
    models:
      'A consumer that is new, and partitionsFor(): one request to any node, and another one until it is answered or the budget is over.',
    leavesOut:
      'Groups and their coordinator, fetches, offsets: poll(), position(), commitSync(). A topic that is not there.',
    held: 'tables',
  },
  {
    title: 'An admin client’s call',
    models:
      'listTopics(): the metadata that it needs first, then attempts with request.timeout.ms each at most and as many retries as are set, in the loop of KafkaAdminClient, which is another one than a producer’s.',
    leavesOut: 'Rebootstrapping (KIP-899). Calls to the controller or to one broker. Shutting down.',
    held: 'tables',
  },
]

/** Limitations of the lab as a whole. */
export const knownGaps: readonly string[] = [
  'connections.max.idle.ms is not modelled: a connection that nothing else ends is open for ever here, and for 9 min in Kafka.',
  'Name resolution takes no time, never fails, and always gives the same addresses. The lookup of bootstrap servers in the background (4.4, off by default) is left out.',
  'Brokers have no quotas, so none throttles a client. What a client does when it is throttled is modelled and recorded.',
  'An idempotent producer asks for no producer id here, and no broker refuses a batch that overtakes another one: where errors let it, the later one is written first.',
  'A broker takes the same time for every request, and answers those of a connection in their order.',
  'Telemetry (KIP-714) opens no connection and sends no request.',
  'The draft of KIP-19 has no recording, since it never shipped: it is 0.8.2 with a timeout for each request. What its text leaves open is chosen: a request expires when its time is over and not after; one that has expired counts neither for max.in.flight.requests.per.connection nor for the choice of a node; metadata is asked for again after retry.backoff.ms.',
  'The draft of KIP-601 has no recording, since it never shipped: it is 2.6 with the two rules that its text names.',
]
