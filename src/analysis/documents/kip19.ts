// The claims of KIP-19, as its first draft states them.

import type { KafkaDocument } from './document.ts'

export const kip19: KafkaDocument = {
  number: 'KIP-19',
  title: 'Add a request timeout to NetworkClient',
  proposed:
    'The client should give up on a request after request.timeout.ms, instead of waiting for TCP, and send it again if it has a retry left.',
  shipped:
    'Kafka 0.9 added that timeout, and closes the connection when it expires. Since Kafka 2.1, delivery.timeout.ms limits all attempts for a record together (KIP-91).',
  lab: 'requests',
  example: 'unanswered-request',
  lesson: 'request-timeout',
  reading:
    '“The proposal” means the first draft of the KIP, which was never released. The problems that the KIP describes are those of Kafka 0.8.2. The final version of the KIP shipped in Kafka 0.9.',
  claims: [
    {
      title: 'A request waits until TCP gives up',
      text: 'A request without a response waits until the connection ends, and TCP can take very long to time out.',
      preset: 'unanswered-request',
      inputs: ['tcp_retries2'],
      picture: { compared: [0, 1], measure: 'slowest', timers: ['request', 'tcp-retries'], moment: 'v1, data-gave-up' },
      findings: [
        {
          verdict: 'holds',
          when: ['failure ~ tcp', 'v1.failed > 0'],
          moments: { tcp: 'v1, data-gave-up', failure: 'v1, CALLBACK, NetworkException' },
          text: 'The broker is offline, and Kafka 0.8.2 fails the record only when the kernel stops retrying, after {v1.slowest}.',
        },
        {
          verdict: 'does not hold',
          when: ['timeout > 0'],
          moments: { timeout: 'v1, request-timed-out' },
          text: 'The client gives up on the request at {timeout}, without waiting for TCP.',
        },
      ],
    },
    {
      title: 'flush() and close() have no limit',
      text: 'Without a request timeout, flush() and close() have no time limit of their own.',
      preset: 'until-tcp-gives-up',
      inputs: ['tcp_retries2'],
      picture: { compared: [0, 1], measure: 'blocked', timers: ['request', 'tcp-retries'], moment: 'v1, CLOSED' },
      findings: [
        {
          verdict: 'holds',
          when: ['closed ~ tcp', 'flushed ~ tcpWithFlush', 'flushed - flush ~ closed - close'],
          moments: {
            tcp: 'v1, data-gave-up',
            close: 'v1, ASKED, close',
            closed: 'v1, CLOSED',
            tcpWithFlush: 'v2, data-gave-up',
            flush: 'v2, ASKED, flush',
            flushed: 'v2, FLUSHED',
          },
          text: 'close() returns after {closed - close}, when the kernel stops retrying. Kafka 0.8.2 has no flush() yet. If we add flush(), that call waits just as long.',
        },
        {
          verdict: 'does not hold',
          when: ['closed < tcp'],
          moments: { tcp: 'v1, data-gave-up', close: 'v1, ASKED, close', closed: 'v1, CLOSED' },
          text: 'close() returns after {closed - close}, before the kernel stops retrying.',
        },
      ],
      shipped: {
        text: 'In Kafka 0.9, both calls return when their requests time out. close() also takes a timeout of its own.',
        source: 'NetworkClient.handleTimedOutRequests; KIP-15',
      },
    },
    {
      title: 'A request times out and is retried',
      text: 'A request without a response times out after request.timeout.ms. The producer sends it again if it has a retry left.',
      preset: 'mute-broker',
      inputs: ['request.timeout.ms', 'retries'],
      picture: {
        compared: [0, 2],
        measure: 'slowest',
        timers: ['request'],
        moment: 'v3, produce-sent, #2',
        messages: ['produce-sent', 'produce-sent, #2'],
        until: 70_000,
      },
      findings: [
        {
          verdict: 'holds',
          when: ['timeout - first ~ v3.request.timeout.ms', 'retry > timeout'],
          moments: { first: 'v3, produce-sent', timeout: 'v3, request-expired', retry: 'v3, produce-sent, #2' },
          text: 'With retries={v3.retries}, the proposal sends the record again after {retry - first}.',
        },
        {
          verdict: 'holds only if',
          conclusion: 'This holds only if retries is above 0.',
          when: ['v3.retries = 0', 'v3.failed > 0', 'v3.slowest ~ v3.request.timeout.ms'],
          text: 'Without a retry, the proposal fails the record after {v3.slowest}.',
        },
      ],
      shipped: {
        text: 'Kafka 0.9 also closes the connection, so the other requests on that connection fail too. Before Kafka 2.1, the default is retries=0.',
        source: 'NetworkClient.handleTimedOutRequests; ProducerConfig',
      },
    },
    {
      title: 'The record fails with TimeoutException',
      text: 'When no retry is left, the record fails with TimeoutException.',
      preset: 'mute-broker',
      inputs: ['retries', 'request.timeout.ms'],
      picture: { compared: [1, 2], measure: 'slowest', timers: ['request'], moment: 'v3, EXPIRED, #2', until: 80_000 },
      findings: [
        {
          verdict: 'shipped differently',
          when: ['timeout > 0', 'shipped > 0', 'draft > 0'],
          moments: {
            timeout: 'v2, request-timed-out',
            shipped: 'v2, CALLBACK, NetworkException',
            draft: 'v3, CALLBACK, TimeoutException',
          },
          text: 'The proposal fails the record with TimeoutException after {v3.slowest}. Kafka 0.9 fails it with NetworkException.',
        },
        {
          verdict: 'holds',
          when: ['timeout > 0', 'failure > 0'],
          moments: { timeout: 'v2, request-timed-out', failure: 'v2, CALLBACK, TimeoutException' },
          text: 'The record fails with TimeoutException after {v2.slowest}.',
        },
      ],
      shipped: {
        text: 'If a request times out, the producer reports NetworkException up to Kafka 3.4, and TimeoutException since Kafka 3.5.',
        source: 'Sender.handleProduceResponse',
      },
    },
    {
      title: 'Unsent batches do not time out',
      text: 'The request timeout does not cover batches that were not sent yet.',
      preset: 'unsent-batch',
      inputs: ['request.timeout.ms'],
      picture: {
        compared: [0, 1],
        measure: 'slowest',
        timers: ['request', 'delivery', 'syn-retries'],
        moment: 'v2, batch-expired-unsent',
      },
      findings: [
        {
          verdict: 'shipped differently',
          when: ['held > -1', 'v1.pending > 0', 'v1.slowest > 2 × v1.request.timeout.ms'],
          moments: { held: 'v1, held-by-connection' },
          text: 'With the proposal, a batch that cannot be sent is still waiting when the simulation ends, although the request timeout is {v1.request.timeout.ms}.',
        },
        {
          verdict: 'does not hold',
          when: ['expiry > 0'],
          moments: { expiry: 'v1, batch-expired-unsent' },
          text: 'The unsent batch expires after {v1.slowest}.',
        },
      ],
      shipped: {
        text: 'Kafka 0.9 also expires an unsent batch after request.timeout.ms. Since Kafka 2.1, the batch expires after delivery.timeout.ms instead (KIP-91).',
        source: 'RecordAccumulator.abortExpiredBatches; KIP-91',
      },
    },
  ],
}
