// What the search and the explanation know about each preset. No first screen needs it.

import { type PresetTexts, QUESTIONS, WHICH_VALUE } from '../../base/scenario/preset.ts'

const problems = {
  bootstrap: 'A bootstrap server is unreachable',
  broker: 'A broker is unreachable',
  timeout: 'A connection takes too long to fail',
  restart: 'Brokers restart or are replaced',
} as const

const messages = {
  noMetadata: 'TimeoutException: Topic not present in metadata after 60000 ms',
  noUpdate: 'TimeoutException: Failed to update metadata after 60000 ms',
  notEstablished: 'Connection to node could not be established. Broker may not be available.',
  disconnected: 'Bootstrap broker disconnected',
  setupTimeout: 'Disconnecting from node due to socket connection setup timeout',
  kernelTimeout: 'ConnectException: Connection timed out (ETIMEDOUT)',
  refused: 'ConnectException: Connection refused (ECONNREFUSED)',
} as const

/** What a client reports when only the kernel ends its attempts to reach a bootstrap server. */
const kernelTimeoutMessages: readonly string[] = [
  messages.noMetadata,
  messages.kernelTimeout,
  messages.notEstablished,
  messages.disconnected,
]

export const presetTexts: PresetTexts = {
  'two-dead-of-three': {
    problem: problems.bootstrap,
    keywords: [...kernelTimeoutMessages, messages.setupTimeout, 'KIP-601', 'bootstrap.servers', 'firewall'],
    background:
      'A client tries one bootstrap server at a time. If that broker is offline and its packets are dropped, the kernel repeats the SYN (the packet that opens a connection) until tcp_syn_retries is used up. Since Kafka 2.7, the client gives up after socket.connection.setup.timeout.ms and tries another broker (KIP-601).',
  },
  'offline-servers': {
    problem: problems.bootstrap,
    keywords: ['KIP-601'],
    background:
      'An offline broker does not send an error, so the client has to wait for a timeout. Here both clients try the brokers in the listed order. A real client picks them at random, so its wait can be shorter or longer.',
  },
  'refused-or-silent': {
    problem: problems.bootstrap,
    keywords: ['firewall'],
    background:
      'If a host is up but its broker is not running, the host refuses the connection at once. If a firewall drops the packets, the client does not get any answer. The same can happen if the host has no power.',
  },
  'claim-127-times-m': {
    problem: problems.bootstrap,
    keywords: [...kernelTimeoutMessages, 'KIP-601', 'leastLoadedNode'],
    background:
      'Without a setup timeout, the client waits for an offline broker until the kernel stops retrying. Kafka 2.6 picks the next broker at random, so it can skip an offline broker or try it again. The KIP-601 draft and Kafka 2.7 prefer a broker that they have not tried yet. At worst, they try each offline broker once.',
  },
  'all-dead': {
    problem: problems.bootstrap,
    keywords: [...kernelTimeoutMessages, messages.setupTimeout, 'KIP-601', 'leastLoadedNode'],
    background:
      'A connection attempt lasts until the kernel gives up or the setup timeout expires. The setup timeout doubles with each failed attempt on the same broker, up to socket.connection.setup.timeout.max.ms. Since Kafka 2.7, the client prefers the broker that it has not tried for the longest time.',
  },
  'dead-leader': {
    problem: problems.broker,
    keywords: [messages.setupTimeout, messages.kernelTimeout, messages.notEstablished, 'KIP-601', 'KAFKA-12762'],
    background:
      'A client does not check its timeouts while it waits for the network (a poll). If its metadata is up to date, one poll can last as long as request.timeout.ms. Since Kafka 3.0.1, the setup timeout also limits the length of a poll (KAFKA-12762).',
  },
  tick: {
    problem: problems.timeout,
    keywords: [messages.setupTimeout, 'KIP-601', 'poll loop'],
    background:
      'A client does not check the setup timeout while it waits for the network (a poll). While the client needs metadata and is still connecting, each poll lasts reconnect.backoff.ms.',
  },
  'refused-unreachable-black-hole': {
    problem: problems.broker,
    keywords: [
      ...kernelTimeoutMessages,
      messages.refused,
      'NoRouteToHostException: No route to host (EHOSTUNREACH)',
      'firewall DROP REJECT',
    ],
    background:
      'A host refuses a connection to a closed port, and a router can report that a host is unreachable. In both cases, the client gets an error quickly. An offline broker does not send an error, so the client has to wait for a timeout.',
  },
  'old-kernel-new-kernel': {
    problem: problems.timeout,
    keywords: [...kernelTimeoutMessages, 'kernel', 'sysctl'],
    background:
      'Without a setup timeout, a connection attempt lasts as long as the kernel keeps repeating the SYN packet. The intervals between these retries and the default of tcp_syn_retries have changed between Linux versions.',
  },
  'syn-retries': {
    problem: problems.timeout,
    keywords: [...kernelTimeoutMessages, 'net.ipv4.tcp_syn_retries', 'sysctl'],
    background:
      'Before Linux 6.5, the kernel doubles its wait after each lost SYN packet. So with one retry fewer, a connection attempt takes about half as long. tcp_syn_retries applies to all processes in a network namespace.',
  },
  'client-limit-kernel-limit': {
    problem: problems.timeout,
    keywords: [messages.setupTimeout, messages.kernelTimeout, 'KIP-601'],
    background:
      'The setup timeout and the kernel’s SYN retries run independently. A connection attempt fails as soon as one of the two limits is reached.',
  },
  'three-addresses': {
    problem: problems.broker,
    keywords: [...kernelTimeoutMessages, 'KIP-302', 'KIP-602', 'use_all_dns_ips', 'load balancer'],
    background:
      'With client.dns.lookup=use_all_dns_ips, the client tries the next address of the host after each failed attempt (KIP-302). That is the default since Kafka 2.6 (KIP-602). With the old default, the client uses only the first address.',
  },
  'tls-stall': {
    problem: problems.timeout,
    keywords: [messages.noMetadata, messages.setupTimeout, 'KAFKA-13388', 'CHECKING_API_VERSIONS', 'SSL', 'SASL'],
    background:
      'Once TCP has connected, the kernel’s limit for connecting no longer applies. So if the TLS handshake stalls, only a timeout of the client helps. The setup timeout covers TLS and SASL since Kafka 3.0.1 and 3.1.1 (KAFKA-13388).',
  },
  'stale-connecting-node': {
    problem: problems.bootstrap,
    keywords: [...kernelTimeoutMessages, messages.setupTimeout, 'KIP-601', 'CONNECTING'],
    background:
      'When a client needs metadata, it prefers a broker that it is already connecting to. It tries another broker only after that attempt has ended.',
  },
  'backoff-growth': {
    problem: problems.restart,
    keywords: [messages.refused, messages.notEstablished, 'KIP-144', 'KIP-580', 'exponential backoff', 'jitter'],
    background:
      'After a failed attempt, a client waits reconnect.backoff.ms. Since Kafka 1.0, the wait doubles with each failure, up to reconnect.backoff.max.ms (KIP-144, KAFKA-6101). A longer backoff can delay the reconnect.',
  },
  'rolling-restart': {
    problem: problems.restart,
    keywords: [messages.refused, messages.notEstablished, 'Connection reset by peer', 'Node disconnected', 'upgrade'],
    background:
      'When a broker’s process stops, its connections close, and the client notices that at once. If the network link is cut instead, an idle client notices only through TCP keepalive or when it sends its next request.',
  },
  unreachable: {
    problem: QUESTIONS,
    keywords: ['cannot connect', 'slow startup', 'bootstrap server down', 'firewall', 'connection timeout'],
    background:
      'A client tries one bootstrap server at a time. If that broker is offline, the client gives up after the setup timeout and tries another broker.',
  },
  'setup-or-request-timeout': {
    problem: problems.bootstrap,
    keywords: ['KIP-601'],
    background:
      'The request timeout starts when a request is sent, so it does not limit a connection attempt. The client waits one setup timeout for each offline broker, and all of that time counts toward max.block.ms.',
  },
  'draft-against-shipped': {
    problem: problems.bootstrap,
    keywords: [messages.setupTimeout, 'KAFKA-9893', 'leastLoadedNode'],
    background:
      'The first draft of KIP-601 had a fixed timeout, which the client checked only when it picked a broker. The released client checks the timeout after each wait for the network, and doubles it after each failed attempt.',
  },
  starved: {
    problem: problems.bootstrap,
    keywords: [messages.noUpdate, messages.kernelTimeout, 'KAFKA-2459', 'starvation'],
    background:
      'When Kafka 0.8.2 looks for a broker to connect to, it always starts with the same one. If that broker is offline, the client can retry it forever.',
  },
  'fan-out': {
    problem: problems.bootstrap,
    keywords: [...kernelTimeoutMessages, 'KAFKA-4024', 'parallel connections'],
    background:
      'Kafka 0.9 connects to another bootstrap server without waiting for the previous attempt. Since Kafka 0.10.2, a client waits until the previous attempt has ended (KAFKA-4024).',
  },
  rebootstrap: {
    problem: problems.restart,
    keywords: [
      messages.noMetadata,
      messages.notEstablished,
      messages.refused,
      'Rebootstrapping with',
      'KIP-899',
      'KIP-1102',
    ],
    background:
      'A client uses bootstrap.servers only until it has metadata. With metadata.recovery.strategy=rebootstrap, it returns to the bootstrap servers when none of the brokers that it knows is available (KIP-899). Since Kafka 4.0, it also returns to them if it has not been able to get metadata for some time (KIP-1102).',
  },
  'sweep-setup-timeout': {
    problem: WHICH_VALUE,
    keywords: ['KIP-601', 'sweep'],
    background:
      'The client cannot tell a slow broker from an offline one, so it gives up on both after the setup timeout. Kafka varies that timeout at random by up to 20%.',
  },
}
