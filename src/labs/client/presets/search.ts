// The menu headings and the log messages that several presets share.

export const problems = {
  bootstrap: 'A bootstrap server is unreachable',
  broker: 'A broker is unreachable',
  timeout: 'A connection takes too long to fail',
  restart: 'Brokers restart or are replaced',
} as const

export const messages = {
  noMetadata: 'TimeoutException: Topic not present in metadata after 60000 ms',
  noUpdate: 'TimeoutException: Failed to update metadata after 60000 ms',
  notEstablished: 'Connection to node could not be established. Broker may not be available.',
  disconnected: 'Bootstrap broker disconnected',
  setupTimeout: 'Disconnecting from node due to socket connection setup timeout',
  kernelTimeout: 'ConnectException: Connection timed out (ETIMEDOUT)',
  refused: 'ConnectException: Connection refused (ECONNREFUSED)',
} as const

/** What a client reports when only the kernel ends its attempts to reach a bootstrap server. */
export const kernelTimeoutMessages: readonly string[] = [
  messages.noMetadata,
  messages.kernelTimeout,
  messages.notEstablished,
  messages.disconnected,
]
