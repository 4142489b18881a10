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
      'The connection request (SYN) has not been answered, so the kernel sends it again. For the first few retries, the wait between them does not grow.',
  },
  'syn-doubled': {
    source: 'RFC 6298 5.5',
    description:
      'The connection request (SYN) has not been answered, so the kernel sends it again. The kernel doubles its wait after each retry.',
  },
  'syn-lost': { source: 'the scenario', description: 'The network drops the SYN.' },
  'syn-refused': {
    source: 'RFC 9293 3.10.7.1',
    description: 'The host is up, but the port is closed. The host responds with RST.',
  },
  'kernel-gave-up': {
    source: 'Linux tcp_write_timeout',
    description:
      'The kernel’s last retry does not get an answer, so the kernel gives up on the connection (ETIMEDOUT).',
  },
  reset: {
    source: 'RFC 9293 3.10.7.1',
    description: 'The host no longer has this connection, so it responds with RST.',
  },
  'syn-ignored': {
    source: 'Linux tcp_conn_request',
    description:
      'The accept queue of the listener is full, so its kernel ignores the SYN. To the client, that looks like a lost SYN.',
  },
  'arp-failed': {
    source: 'Linux neigh_timer_handler; arp(7)',
    description:
      'The kernel sends three ARP requests, 1 s apart. Without a response, the attempt fails with EHOSTUNREACH.',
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
    description:
      'The keepalive probes of an idle connection do not get an answer, so the kernel closes the connection.',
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
      'A metadata update is due, but no broker is available. The client checks again after reconnect.backoff.ms. This wait does not grow or vary.',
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
    description:
      'No broker is available for a metadata request (leastLoadedNode). The client looks again after the retry backoff.',
  },
  'wait-request-timeout': {
    source: 'NetworkClient.poll',
    description:
      'A network poll never waits longer than the default request timeout, whichever requests are in flight.',
  },
  'wait-request-deadline': {
    source: 'KIP-19 draft',
    description: 'A poll waits at most until the first in-flight request would time out.',
  },
  'wait-nothing': { source: 'NetworkClient.poll', description: 'Work is pending, so the poll returns immediately.' },
  'wait-spin': {
    source: 'NetworkClient.poll',
    description:
      'The poll timeout is 0 ms, so the client polls in a busy loop. The simulator runs the next poll 1 ms later.',
  },
  'wait-setup-timeout': {
    source: 'ClusterConnectionStates.connectionDelay',
    description:
      'The client is still connecting to a broker that it needs. The poll waits for the whole setup timeout, and not only for the time that is left of it.',
  },
  'wait-reconnect': {
    source: 'ClusterConnectionStates.connectionDelay',
    description: 'The client needs a broker whose reconnect backoff is not over yet.',
  },
  'wait-throttle': {
    source: 'ClusterConnectionStates.throttleDelayMs',
    description: 'The broker has throttled the client. The client waits until the throttle time is over.',
  },
  'wait-call': { source: 'KafkaProducer', description: 'The caller wakes the client for its next call.' },
  // Connections.
  'connect-metadata': {
    source: 'NetworkClient.leastLoadedNode',
    description: 'A metadata update is due. The client connects to the broker that it has chosen (leastLoadedNode).',
  },
  'chosen-ready': {
    source: 'NetworkClient.leastLoadedNode',
    description: 'The client prefers the connected broker with the fewest in-flight requests.',
  },
  'chosen-last-visited': {
    source: 'NetworkClient.leastLoadedNode (2.3 to 2.6)',
    description:
      'The client goes through the brokers from a random starting point, and chooses the last one that is available. That can be a broker that has just failed.',
  },
  'chosen-fewest-failures': {
    source: 'KIP-601, as first proposed',
    description: 'The client chooses an available broker with the fewest failed attempts.',
  },
  'chosen-oldest-attempt': {
    source: 'NetworkClient.leastLoadedNode; KIP-601',
    description:
      'The client chooses the available broker that it has not tried for the longest time. So it tries all brokers before it tries one of them again.',
  },
  'chosen-fewest-in-flight': {
    source: 'NetworkClient.leastLoadedNode (up to 2.2)',
    description:
      'The client chooses the first broker with the fewest in-flight requests, whether or not it has a connection to that broker.',
  },
  'chosen-from-one-place': {
    source: 'NetworkClient.leastLoadedNode, 0.8.2',
    description:
      'The client always goes through the brokers from the same starting point. It chooses the first broker that has the fewest in-flight requests and is not in backoff.',
  },
  'chosen-from-anywhere': {
    source: 'NetworkClient.leastLoadedNode, 0.9',
    description:
      'The client goes through the brokers from a random starting point. It chooses the first broker that has the fewest in-flight requests and is not in backoff. It does not wait for a connection that is still opening.',
  },
  'connect-caller': {
    source: 'NetworkClient.ready',
    description: 'The client needs this broker, and does not have to wait for a reconnect backoff.',
  },
  'setup-timed-out': {
    source: 'NetworkClient.handleTimedOutConnections; KIP-601',
    description:
      'In each network poll, the client closes the connection attempts that are older than their setup timeout.',
  },
  'setup-timed-out-lazily': {
    source: 'KIP-601 draft, leastLoadedNode',
    description:
      'When the client chooses a broker (leastLoadedNode), it closes an attempt that is older than the fixed setup timeout. It does not check this timeout at any other time.',
  },
  'request-timed-out': {
    source: 'NetworkClient.handleTimedOutRequests; KIP-19',
    description:
      'If a request has waited for its response for longer than its timeout, the client closes the whole connection.',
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
    description:
      'In each network poll, the client closes at most one connection that has been idle for longer than connections.max.idle.ms.',
  },
  'disconnect-seen': {
    source: 'NetworkClient.handleDisconnections',
    description: 'The client notices that the connection is closed.',
  },
  'backoff-from-start': {
    source: 'ClusterConnectionStates.disconnected, 0.8.2 (KAFKA-2459)',
    description:
      'The client notices that the connection is closed. The reconnect backoff counts from the start of the attempt.',
  },
  'reconnect-backoff': {
    source: 'ClusterConnectionStates.updateReconnectBackoff; KIP-144',
    description: 'The client can connect to a broker again after its reconnect backoff.',
  },
  'tcp-up': { source: 'NetworkClient.handleConnections', description: 'The TCP handshake is complete.' },
  'api-versions-queued': {
    source: 'NetworkClient.handleInitiateApiVersionRequests',
    description: 'The connection is open, so the client requests the broker’s API versions.',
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
    description: 'The connection to the chosen broker is ready, so the client sends the metadata request.',
  },
  'user-sent': {
    source: 'NetworkClient.doSend',
    description: 'The connection to the broker is ready, so the client sends the caller’s request.',
  },
  'answer-handled': {
    source: 'NetworkClient.handleCompletedReceives',
    description: 'The client reads the response.',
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
    description: 'After a lost connection, the client asks for new metadata, because the cluster may have changed.',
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
    description:
      'The client did not get metadata within metadata.recovery.rebootstrap.trigger.ms, so it returns to its bootstrap servers.',
  },
  'rebootstrap-required': {
    source: 'KIP-1102',
    description: 'The broker tells the client to return to its bootstrap servers.',
  },
  // The caller.
  'send-blocks': {
    source: 'KafkaProducer.waitOnMetadata',
    description: 'send() waits up to max.block.ms for the topic’s metadata.',
  },
  'send-timed-out': {
    source: 'KafkaProducer.waitOnMetadata',
    description:
      'The metadata does not arrive within max.block.ms. The future and the callback get a TimeoutException.',
  },
  'send-blocks-fetch': {
    source: 'KafkaProducer.waitOnMetadata, 0.8.2',
    description: 'send() waits up to metadata.fetch.timeout.ms for the topic’s metadata.',
  },
  'send-timed-out-fetch': {
    source: 'KafkaProducer.waitOnMetadata, 0.8.2',
    description:
      'The metadata does not arrive within metadata.fetch.timeout.ms. The future and the callback get a TimeoutException.',
  },
  'send-goes-on': {
    source: 'KafkaProducer.waitOnMetadata',
    description: 'The metadata is available, so send() continues.',
  },
  called: { source: 'the caller', description: 'The application makes this call.' },
  // Kafka bugs that the model reproduces.
  'connecting-set-bug': {
    source: 'KAFKA-12948',
    description:
      'The client has removed a broker, but still lists it as connecting, so the next poll throws an exception.',
  },
  'metadata-forgotten-bug': {
    source: 'KAFKA-8933',
    description:
      'When the connection to another broker was lost, the client forgot its pending metadata request. So it throws an exception when the response arrives.',
  },
  // A new idempotent producer.
  'producer-id-awaits-node': {
    source: 'NetworkClientUtils.awaitReady',
    description:
      'The producer asks the least loaded broker for its producer ID. It waits until the connection to that broker is ready or fails, or until request.timeout.ms expires. It does not switch to a broker that is ready sooner.',
  },
  'producer-id-no-node': {
    source: 'Sender.maybeSendAndPollTransactionalRequest',
    description:
      'If no broker is available for the InitProducerId request, the producer waits for retry.backoff.ms and tries again.',
  },
  'producer-id-node-failed': {
    source: 'Sender.maybeSendAndPollTransactionalRequest',
    description:
      'If the connection does not become ready, the producer’s Sender thread sleeps for retry.backoff.ms. It then requests metadata and chooses a broker again.',
  },
  'producer-id-backoff': {
    source: 'Sender.maybeSendAndPollTransactionalRequest',
    description:
      'The producer’s Sender thread sleeps for retry.backoff.ms before it repeats InitProducerId. It does not poll during that time.',
  },
  'producer-id-timer': {
    source: 'rd_kafka_idemp_pid_fsm',
    description:
      'The client asks for a producer ID after each metadata response, or every 500 ms, if a connection is ready.',
  },
  'producer-id-sent': {
    source: 'Sender.maybeSendAndPollTransactionalRequest',
    description: 'InitProducerId times out after request.timeout.ms. The producer retries it without a limit.',
  },
  'producer-id-received': {
    source: 'TransactionManager; KIP-98',
    description: 'An idempotent producer needs a producer ID before it sends its first batch.',
  },
  'wait-producer-id': {
    source: 'Sender.maybeSendAndPollTransactionalRequest',
    description: 'The producer polls the network every retry.backoff.ms while it waits for a producer ID.',
  },
  'update-not-enough': {
    source: 'Metadata.update',
    description:
      'The client asks for metadata again if the response does not name a leader, or does not include a topic that the client now needs.',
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
      'The producer stops waiting after max.block.ms. Since Kafka 3.9, the exception has the broker’s error for the topic as its cause.',
  },

  // Waits without a timeout of their own.
  'nothing-ends': {
    source: 'Selector.maybeCloseOldestConnection',
    description:
      'Neither a setup timeout nor a request timeout applies to this wait. Since Kafka 0.9, the client closes the connection after connections.max.idle.ms (9 min by default).',
  },
}

/** Returns a rule's explanation and source. */
export const clientRuleText = createRuleTextLookup(texts)

/** The requests lab adds the texts of its rules when it is loaded. */
export function addRuleTexts(more: { readonly [id: string]: RuleText }): void {
  Object.assign(texts, more)
}
