// The explanation and source of each trace rule of a client run.

import { createRuleTextLookup, type RuleIds, type RuleText, type RuleTexts } from '../../../../base/core/trace/rules.ts'
import { sparseRuleTexts } from './sparseRuleTexts.ts'

/** The producer's rules that both client labs have. */
export type NewProducerRuleId = Extract<
  RuleIds<typeof import('../../../../simulation/client/trace/producerRules.ts')>,
  `producer-id-${string}` | 'wait-producer-id' | 'update-not-enough'
>

/** The type requires a text for every rule. */
const texts: RuleTexts<RuleIds<typeof import('../../../../simulation/client/trace/rules.ts')> | NewProducerRuleId> = {
  ...sparseRuleTexts,
  // The kernel.
  syn: { source: 'RFC 9293 3.5; Linux tcp_connect', description: 'connect() sends the first SYN immediately.' },
  'syn-retransmitted': {
    source: 'Linux tcp_retransmit_timer',
    description:
      'No SYN-ACK has arrived. In its linear phase, the kernel retransmits the SYN at intervals of the initial RTO.',
  },
  'syn-doubled': {
    source: 'RFC 6298 5.5',
    description:
      'No SYN-ACK has arrived. The kernel retransmits the SYN after the initial RTO, and then doubles the interval each time.',
  },
  'syn-lost': { source: 'the scenario', description: 'The network drops the SYN.' },
  'syn-refused': {
    source: 'RFC 9293 3.10.7.1',
    description: 'The host is up, but the port is closed. The host responds with RST.',
  },
  'kernel-gave-up': {
    source: 'Linux tcp_write_timeout',
    description: 'The last retransmission gets no response. The kernel ends the attempt with ETIMEDOUT.',
  },
  reset: {
    source: 'RFC 9293 3.10.7.1',
    description: 'The host no longer has this connection, so it responds with RST.',
  },
  'syn-ignored': {
    source: 'Linux tcp_conn_request',
    description: 'The accept queue of the listener is full, so its kernel ignores the SYN. The client sees a lost SYN.',
  },
  'arp-failed': {
    source: 'Linux neigh_timer_handler; arp(7)',
    description: 'The kernel sends 3 ARP requests, 1 s apart. Without a response, the attempt fails with EHOSTUNREACH.',
  },
  'icmp-unreachable': {
    source: 'Linux tcp_v4_err; RFC 1122 4.2.3.9',
    description:
      'A router reports that the host is unreachable. During connection setup, Linux treats this error as fatal.',
  },
  'data-retransmitted': {
    source: 'RFC 6298 5; Linux tcp_send_loss_probe, tcp_retransmit_timer',
    description:
      'The data is not acknowledged. The kernel retransmits it after the retransmission timeout, and then doubles the interval each time.',
  },
  'data-gave-up': {
    source: 'Linux tcp_write_timeout',
    description: 'The data is not acknowledged in time, so the kernel closes the connection.',
  },
  'keepalive-gave-up': {
    source: 'Linux tcp_keepalive_timer',
    description: 'The keepalive probes of an idle connection get no response, so the kernel closes it.',
  },
  'handshake-stalls': {
    source: 'KafkaChannel.prepare',
    description: 'The TCP connection is established, but the TLS or SASL handshake never completes.',
  },
  // NetworkClient's poll timeouts. The shortest one decides the wait.
  'wait-caller': { source: 'NetworkClient.poll', description: 'The poll uses the timeout that its caller passed.' },
  'wait-reconnect-backoff': {
    source: 'NetworkClient.DefaultMetadataUpdater.maybeUpdate',
    description:
      'A metadata update is due, but no node is available. The client polls again after reconnect.backoff.ms, without growth or jitter.',
  },
  'wait-retry-backoff': {
    source: 'Metadata.timeToAllowUpdate',
    description:
      'The last update is too recent, so the next one waits for the retry backoff. Up to Kafka 2.4.0, the start of the client counts as an update.',
  },
  'wait-metadata-age': {
    source: 'Metadata.timeToNextUpdate',
    description: 'The metadata is fresh until it reaches its maximum age.',
  },
  'wait-metadata-answer': {
    source: 'NetworkClient.DefaultMetadataUpdater.maybeUpdate',
    description: 'A metadata request is in flight. The client waits for the response or the request timeout.',
  },
  'wait-answer': {
    source: 'NetworkClient.DefaultMetadataUpdater.maybeUpdate, up to 0.10.1',
    description: 'A metadata request is in flight. The client waits for the response without a timeout.',
  },
  'wait-no-node': {
    source: 'NetworkClient.DefaultMetadataUpdater.maybeUpdate, up to 0.10.1',
    description: 'leastLoadedNode found no available node. The client calls it again after the retry backoff.',
  },
  'wait-request-timeout': {
    source: 'NetworkClient.poll',
    description: 'No poll waits longer than the default request timeout, regardless of what is in flight.',
  },
  'wait-request-deadline': {
    source: 'KIP-19 draft',
    description: 'A poll waits at most until the first in-flight request would time out.',
  },
  'wait-nothing': { source: 'NetworkClient.poll', description: 'Work is pending, so the poll returns immediately.' },
  'wait-spin': {
    source: 'NetworkClient.poll',
    description: 'The poll timeout is 0 ms, so the loop spins. The simulator runs the next poll 1 ms later.',
  },
  'wait-setup-timeout': {
    source: 'ClusterConnectionStates.connectionDelay',
    description:
      'The caller needs a connecting node. The poll waits for the whole setup timeout, not for the remaining time.',
  },
  'wait-reconnect': {
    source: 'ClusterConnectionStates.connectionDelay',
    description: 'The caller needs a node that is in reconnect backoff.',
  },
  'wait-throttle': {
    source: 'ClusterConnectionStates.throttleDelayMs',
    description: 'The broker returned a throttle time. The caller waits until it ends.',
  },
  'wait-call': { source: 'KafkaProducer', description: 'The caller wakes the client for its next call.' },
  // Connections.
  'connect-metadata': {
    source: 'NetworkClient.leastLoadedNode',
    description: 'A metadata update is due. The client connects to the node that leastLoadedNode chose.',
  },
  'chosen-ready': {
    source: 'NetworkClient.leastLoadedNode',
    description: 'The client prefers the ready node with the fewest in-flight requests.',
  },
  'chosen-last-visited': {
    source: 'NetworkClient.leastLoadedNode (2.3 to 2.6)',
    description:
      'The scan starts at a random node and chooses the last available one. It can choose a node that has just failed.',
  },
  'chosen-fewest-failures': {
    source: 'KIP-601, as first proposed',
    description: 'The client chooses an available node with the fewest failed attempts.',
  },
  'chosen-oldest-attempt': {
    source: 'NetworkClient.leastLoadedNode; KIP-601',
    description:
      'The client chooses the available node whose last attempt is oldest. It tries all nodes before it repeats one.',
  },
  'chosen-fewest-in-flight': {
    source: 'NetworkClient.leastLoadedNode (up to 2.2)',
    description:
      'The client chooses the first node with the fewest in-flight requests, whether it is connected or not.',
  },
  'chosen-from-one-place': {
    source: 'NetworkClient.leastLoadedNode, 0.8.2',
    description:
      'The scan always starts at the same node. It chooses the first node that has the fewest in-flight requests and is not in backoff.',
  },
  'chosen-from-anywhere': {
    source: 'NetworkClient.leastLoadedNode, 0.9',
    description:
      'The scan starts at a random node. It chooses the first node that has the fewest in-flight requests and is not in backoff. It does not wait for a connecting node.',
  },
  'connect-caller': {
    source: 'NetworkClient.ready',
    description: 'The caller needs this node, and the node is not in backoff.',
  },
  'setup-timed-out': {
    source: 'NetworkClient.handleTimedOutConnections; KIP-601',
    description: 'Each poll closes the connection attempts that are strictly older than their setup timeout.',
  },
  'setup-timed-out-lazily': {
    source: 'KIP-601 draft, leastLoadedNode',
    description:
      'leastLoadedNode closes an attempt that is older than the fixed setup timeout. No other code checks this timeout.',
  },
  'request-timed-out': {
    source: 'NetworkClient.handleTimedOutRequests; KIP-19',
    description: 'If an in-flight request is strictly older than its timeout, the client closes the whole connection.',
  },
  'request-expired': {
    source: 'KIP-19 draft',
    description: 'Only the request times out, and its connection stays open. The client discards a late response.',
  },
  'one-request-at-a-time': {
    source: 'Processor.processCompletedReceives (SocketServer)',
    description:
      'A broker reads the next request of a connection only after it has finished the previous one. The wait counts toward request.timeout.ms.',
  },
  'idle-expired': {
    source: 'Selector.maybeCloseOldestConnection',
    description: 'Each poll closes at most 1 connection that has been idle for longer than connections.max.idle.ms.',
  },
  'disconnect-seen': {
    source: 'NetworkClient.handleDisconnections',
    description: 'The selector reports that the connection is closed.',
  },
  'backoff-from-start': {
    source: 'ClusterConnectionStates.disconnected, 0.8.2 (KAFKA-2459)',
    description:
      'The selector reports that the connection is closed. The reconnect backoff counts from the start of the attempt.',
  },
  'reconnect-backoff': {
    source: 'ClusterConnectionStates.updateReconnectBackoff; KIP-144',
    description: 'The client can connect to a node again after its reconnect backoff.',
  },
  'tcp-up': { source: 'NetworkClient.handleConnections', description: 'The TCP handshake is complete.' },
  'api-versions-queued': {
    source: 'NetworkClient.handleInitiateApiVersionRequests',
    description: 'The channel is ready, so the client requests the broker’s API versions.',
  },
  ready: { source: 'ClusterConnectionStates.ready', description: 'The connection is ready for requests.' },
  'authentication-failed': {
    source: 'ClusterConnectionStates.authenticationFailed',
    description: 'The broker rejected the handshake.',
  },
  'caller-closed': { source: 'NetworkClient.close, disconnect', description: 'The caller closes the connection.' },
  // Requests.
  'metadata-sent': {
    source: 'NetworkClient.DefaultMetadataUpdater.maybeUpdate',
    description: 'The chosen node is ready, so the client sends the metadata request.',
  },
  'user-sent': {
    source: 'NetworkClient.doSend',
    description: 'The node is ready, so the client sends the caller’s request.',
  },
  'answer-handled': {
    source: 'NetworkClient.handleCompletedReceives',
    description: 'The selector passes the response to the client.',
  },
  cancelled: {
    source: 'NetworkClient.cancelInFlightRequests',
    description: 'When a connection closes, the client cancels all its in-flight requests.',
  },
  // Metadata.
  'update-requested': {
    source: 'Metadata.requestUpdate',
    description: 'A part of the client requests a metadata update.',
  },
  'update-on-disconnect': {
    source: 'NetworkClient.DefaultMetadataUpdater.handleServerDisconnect',
    description: 'A lost connection triggers a metadata update, because the cluster may have changed.',
  },
  'update-failed': {
    source: 'Metadata.failedUpdate',
    description: 'After a failed update, the next one waits for the retry backoff.',
  },
  'update-failed-while-due': {
    source: 'NetworkClient.DefaultMetadataUpdater.handleServerDisconnect',
    description: 'A connection that is lost while an update is due counts as a failed update.',
  },
  'update-arrived': { source: 'Metadata.update', description: 'The response lists the brokers.' },
  rebootstrapped: {
    source: 'Metadata.rebootstrap; KIP-899',
    description: 'No known broker is available, so the client returns to its bootstrap servers.',
  },
  'rebootstrap-triggered': {
    source: 'NetworkClient.handleRebootstrap; KIP-1102',
    description: 'The client gets no metadata within the trigger time, so it returns to its bootstrap servers.',
  },
  'rebootstrap-required': { source: 'KIP-1102', description: 'The broker tells the client to rebootstrap.' },
  // The caller.
  'send-blocks': {
    source: 'KafkaProducer.waitOnMetadata',
    description: 'send() waits up to max.block.ms for the topic’s metadata.',
  },
  'send-timed-out': {
    source: 'KafkaProducer.waitOnMetadata',
    description: 'No metadata arrives within max.block.ms. The future and the callback get a TimeoutException.',
  },
  'send-blocks-fetch': {
    source: 'KafkaProducer.waitOnMetadata, 0.8.2',
    description: 'send() waits up to metadata.fetch.timeout.ms for the topic’s metadata.',
  },
  'send-timed-out-fetch': {
    source: 'KafkaProducer.waitOnMetadata, 0.8.2',
    description:
      'No metadata arrives within metadata.fetch.timeout.ms. The future and the callback get a TimeoutException.',
  },
  'send-goes-on': {
    source: 'KafkaProducer.waitOnMetadata',
    description: 'The metadata is available, so send() continues.',
  },
  called: { source: 'the caller', description: 'The application makes this call.' },
  // Kafka bugs that the model reproduces.
  'connecting-set-bug': {
    source: 'KAFKA-12948',
    description: 'A removed node is still in the set of connecting nodes, so the next poll throws an exception.',
  },
  'metadata-forgotten-bug': {
    source: 'KAFKA-8933',
    description:
      'A disconnect from another node cleared the pending metadata request, so the response causes an exception.',
  },
  // A new idempotent producer.
  'producer-id-awaits-node': {
    source: 'NetworkClientUtils.awaitReady',
    description:
      'The Sender requests its producer ID from the least loaded node. It waits until that node is ready, its connection fails, or request.timeout.ms expires. It does not switch to a node that is ready sooner.',
  },
  'producer-id-no-node': {
    source: 'Sender.maybeSendAndPollTransactionalRequest',
    description: 'If no node is available for InitProducerId, the Sender polls for retry.backoff.ms and tries again.',
  },
  'producer-id-node-failed': {
    source: 'Sender.maybeSendAndPollTransactionalRequest',
    description:
      'If the node does not become ready, the Sender sleeps for retry.backoff.ms. It then requests metadata and chooses a node again.',
  },
  'producer-id-backoff': {
    source: 'Sender.maybeSendAndPollTransactionalRequest',
    description:
      'The Sender sleeps for retry.backoff.ms before it repeats InitProducerId. It does not poll during that time.',
  },
  'producer-id-timer': {
    source: 'rd_kafka_idemp_pid_fsm',
    description:
      'The client asks for a producer ID after each metadata response, or every 500 ms, if a connection is ready.',
  },
  'producer-id-sent': {
    source: 'Sender.maybeSendAndPollTransactionalRequest',
    description: 'InitProducerId times out after request.timeout.ms. The Sender retries it without a limit.',
  },
  'producer-id-received': {
    source: 'TransactionManager; KIP-98',
    description: 'An idempotent producer needs a producer ID before it sends its first batch.',
  },
  'wait-producer-id': {
    source: 'Sender.maybeSendAndPollTransactionalRequest',
    description: 'The Sender polls every retry.backoff.ms while it waits for a producer ID.',
  },
  'update-not-enough': {
    source: 'Metadata.update',
    description: 'Another update is due if the response lacks a leader or a newly requested topic.',
  },

  // Common incidents.
  'advertised-refused': {
    source: 'advertised.listeners',
    description: 'After its first metadata response, a client connects to the addresses that the brokers advertise.',
  },
  'broker-closed-idle': {
    source: 'Selector.maybeCloseOldestConnection',
    description: 'A broker closes a connection that is idle for longer than its connections.max.idle.ms.',
  },
  'broker-closed-on-error': {
    source: 'KafkaApis.handleProduceRequest',
    description:
      'With acks=0, a broker cannot respond with an error. So it closes the connection when it rejects a record, and the producer updates its metadata.',
  },
  'old-address-cached': {
    source: 'InetAddress.getAllByName',
    description:
      'The JVM keeps the address of a host name for networkaddress.cache.ttl seconds after it has queried DNS.',
  },
  'tls-mismatch': {
    source: 'NetworkReceive.readFrom; SslTransportLayer.handshake',
    description:
      'The broker cannot read the first bytes and closes the connection. The client retries as after any disconnect.',
  },
  'topic-unknown': {
    source: 'Metadata.handleMetadataResponse',
    description: 'UNKNOWN_TOPIC_OR_PARTITION is retriable, so the client keeps requesting metadata.',
  },
  'send-timed-out-topic': {
    source: 'KafkaProducer.waitOnMetadata',
    description:
      'The wait ends after max.block.ms. Since Kafka 3.9, the error of the topic is the cause of the exception.',
  },

  // Waits without a timeout of their own.
  'nothing-ends': {
    source: 'Selector.maybeCloseOldestConnection',
    description:
      'No setup or request timeout ends this wait. Since Kafka 0.9, connections.max.idle.ms (9 min by default) ends it.',
  },
}

/** Returns a rule's explanation and source. */
export const clientRuleText = createRuleTextLookup(texts)

/** The requests lab adds the texts of its rules when it is loaded. */
export function addRuleTexts(more: { readonly [id: string]: RuleText }): void {
  Object.assign(texts, more)
}
