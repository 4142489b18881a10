// The errors of transactions and of idempotent producers. The texts are from the tables of errors in each client, from
// TransactionManager and ProducerAppendInfo of Kafka, and from rdkafka_txnmgr.c.

import type { SharedMessage } from './sharedMessages.ts'

const timeoutNames: { readonly [client: string]: string | undefined } = {
  'kafka-python': 'transaction_timeout_ms',
  aiokafka: 'transaction_timeout_ms',
  kafkajs: 'transactionTimeout',
  sarama: 'Producer.Transaction.Timeout',
  'kafka-go': 'TransactionTimeoutMs',
  'franz-go': 'TransactionTimeout',
}
const timeoutOf = (client: string): string[] => [timeoutNames[client] ?? 'transaction.timeout.ms']

/** Messages that only say that a transactional call has failed. */
const replaces = ['transaction-failed', 'transaction-start']
/** The general readings of librdkafka's words, which speak of any call or of a consumer's coordinator. */
const OF_ANY_CALL = ['call-timeout', 'no-coordinator', 'coordinator-lost']
const OWN_LIMIT = 'A call waits for as long as the application allows. Without a limit, it waits for'

const errors: readonly SharedMessage[] = [
  {
    id: 'old-epoch',
    event: 'other',
    isTimerOptional: true,
    words: {
      all: 'with an old epoch|a newer producer with the same transactional',
      aiokafka: 'a newer producer using the same transactional',
      java: "has been fenced by another producer|its producer is already fenced|before its producer transaction expired|Epoch of producer |Producer's epoch ",
      librdkafka: 'has been fenced by a newer instance|code=_FENCED,|Local_Fenced',
    },
    codes: ['INVALID_PRODUCER_EPOCH', 'PRODUCER_FENCED'],
    title: 'The producer has an old epoch',
    meaning:
      'The transaction coordinator has aborted the transaction, or another producer has replaced this producer. Both can give the same message, even if the message speaks of a newer producer.',
    settings: timeoutOf,
    causes: ['long-transaction', 'same-transactional-id', 'stalled-transaction'],
    replaces,
  },
  {
    id: 'producer-id-mapping',
    event: 'other',
    isTimerOptional: true,
    words: { all: 'not currently assigned to its transactional' },
    codes: ['INVALID_PRODUCER_ID_MAPPING', 'INVALID_PID_MAPPING'],
    title: 'The coordinator does not know this producer ID',
    meaning:
      'The transactional ID no longer has a producer ID, or now has a different producer ID. A new producer gets a new ID.',
    settings: () => ['transactional.id.expiration.ms'],
    timerNote: 'That timer is a setting of the broker, and its default is 7 days.',
    causes: ['transactional-id-expired', 'same-transactional-id', 'transaction-log-lost'],
    replaces,
  },
  {
    id: 'transaction-state',
    event: 'other',
    isTimerOptional: true,
    words: {
      all: 'a transactional operation in an invalid state',
      java: "because it's in an invalid state|Partition was not added to the transaction",
    },
    codes: ['INVALID_TXN_STATE'],
    title: 'The transaction is in the wrong state for this request',
    meaning:
      'The request does not fit the coordinator’s state of the transaction. An example is a commit after an abort.',
    settings: timeoutOf,
    causes: ['long-transaction', 'empty-transaction', 'shared-producer', 'same-transactional-id'],
    replaces,
  },
  {
    id: 'transaction-maximum',
    event: 'other',
    words: { all: 'ransaction timeout is larger than the maximum', java: 'InvalidTxnTimeoutException:' },
    codes: ['INVALID_TRANSACTION_TIMEOUT'],
    title: 'The broker rejects the transaction timeout',
    meaning: 'The producer cannot start a transaction.',
    settings: timeoutOf,
    timerNote:
      'That timer has not expired. The broker only compares its value with the broker’s maximum, which is 15 min by default.',
    causes: ['above-transaction-maximum'],
    replaces,
  },
  {
    id: 'concurrent-transactions',
    event: 'other',
    words: { all: 'another concurrent operation on the same transaction' },
    codes: ['CONCURRENT_TRANSACTIONS'],
    title: 'The coordinator is still busy with this transactional ID',
    meaning: 'The request can be sent again. It fails only if the client runs out of retries or time.',
    causes: ['completing-transaction', 'same-transactional-id', 'transaction-coordinator'],
    replaces,
  },
  {
    id: 'transaction-authorization',
    event: 'other',
    words: {
      all: 'ransactional Id authorization failed|ransactional ID authorization failed',
      java: 'TransactionalIdAuthorizationException:',
    },
    codes: ['TRANSACTIONAL_ID_AUTHORIZATION_FAILED'],
    title: 'The transactional ID is not authorized',
    meaning: 'The broker does not allow this client to use the ID.',
    causes: ['transaction-acl'],
    replaces,
  },
  {
    id: 'unknown-producer-id',
    event: 'other',
    isTimerOptional: true,
    words: {
      all: 'could not locate the producer metadata',
      java: 'no record of producerId',
      librdkafka: 'Unknown Producer Id|due to unknown producer id',
    },
    codes: ['UNKNOWN_PRODUCER_ID'],
    title: 'The leader does not know this producer ID',
    meaning:
      'The leader has no information about this producer for the partition, so it cannot check the sequence numbers. Apache Kafka’s brokers return this error only up to Kafka 2.4, so upgrading the brokers ends it (KIP-360).',
    settings: () => ['transactional.id.expiration.ms'],
    timerNote: 'That timer is a setting of the broker, and its default is 7 days.',
    causes: ['producer-records-deleted', 'producer-id-expired', 'leader-lost-records'],
    replaces,
  },
  {
    id: 'out-of-order-sequence',
    event: 'other',
    words: {
      all: 'ut of order sequence number',
      java: 'OutOfOrderSequenceException:',
      librdkafka: 'due to sequence desynchronization|due to skipped sequence numbers',
    },
    codes: ['OUT_OF_ORDER_SEQUENCE_NUMBER'],
    title: 'A batch has an unexpected sequence number',
    meaning:
      'The batch’s sequence number does not follow the last batch that the leader has from this producer, so the leader did not write the batch.',
    timerNote: 'This message does not come from a timer. The lines before it may show a batch that timed out.',
    causes: [
      'earlier-batch-failed',
      'leader-lost-records',
      'producer-id-expired',
      'producer-records-deleted',
      'batch-overtaken',
    ],
    causesIn: {
      kafkajs: ['unordered-batches', 'earlier-batch-failed', 'leader-lost-records', 'producer-id-expired'],
      sarama: ['earlier-batch-failed', 'unordered-batches', 'leader-lost-records', 'producer-id-expired'],
    },
    replaces,
  },
  {
    id: 'transaction-order',
    event: 'other',
    words: {
      java: 'Invalid transition attempted from state|timed out and must be retried',
      librdkafka: 'Operation not valid in state ',
      kafkajs: 'Transaction state exception: ',
      sarama: 'transaction manager: invalid transition|transaction manager: transaction is not ready',
    },
    title: 'A transactional call comes in the wrong order',
    meaning:
      'The producer itself rejects the call, because an earlier call left the producer in a state that does not allow it.',
    timerNote: 'This message does not come from a timer. The lines before it may show a call that timed out.',
    causes: ['unfinished-transaction', 'shared-producer'],
  },
  {
    id: 'transaction-failed',
    event: 'transaction-failed',
    words: { java: 'because we are in an error state|Producer got fenced trying to|since the producer is fenced' },
    title: 'A transaction fails because of another error',
    meaning: 'The last “Caused by” line shows the original error.',
    timerNote: 'These words do not show whether a timer expired.',
    causes: ['long-transaction', 'transaction-error', 'same-transactional-id', 'transactional-id-expired'],
  },
  {
    id: 'transaction-start',
    event: 'other',
    words: {
      librdkafka:
        'Failed to initialize Producer ID|Failed to acquire transactional PID|Failed to find transaction coordinator',
    },
    title: 'The producer cannot get an ID from its transaction coordinator',
    meaning: 'The producer cannot start a transaction until it has an ID.',
    timerNote: `${OWN_LIMIT} twice transaction.timeout.ms when it initializes transactions.`,
    causes: ['transaction-log', 'bootstrap', 'transaction-coordinator', 'advertised', 'tls'],
    replaces: OF_ANY_CALL,
  },
  {
    id: 'transaction-call',
    event: 'transaction-call',
    durations: { limit: /(?:state in|expired after) (\d+) ?m(?:s|illis)/ },
    words: { librdkafka: 'Timed out waiting for operation to finish' },
    title: 'A transactional call times out',
    meaning: 'The operation continues in the background. Repeat the same call to keep waiting for it.',
    timerNote: `${OWN_LIMIT} a time that depends on transaction.timeout.ms.`,
    causes: ['transaction-log', 'bootstrap', 'transaction-coordinator', 'advertised', 'broker-down', 'tls'],
    replaces: OF_ANY_CALL,
  },
  {
    id: 'transaction-flush',
    event: 'other',
    words: { librdkafka: 'Failed to flush all outstanding messages within' },
    title: 'A commit or an abort times out while records are outstanding',
    meaning: 'The call first waits for the delivery report of each record.',
    timerNote: `${OWN_LIMIT} up to transaction.timeout.ms.`,
    causes: ['no-poll', 'broker-down', 'too-fast', 'min-isr'],
    replaces: OF_ANY_CALL,
  },
  {
    id: 'producer-id-wait',
    event: 'other',
    words: { librdkafka: 'Failed to acquire idempotence PID' },
    unless: /authoriz|Local: /,
    title: 'An idempotent producer waits for its ID',
    meaning: 'The producer does not send records until a broker has given it a producer ID.',
    causes: ['no-producer-ids', 'no-majority'],
    replaces: [...OF_ANY_CALL, 'coordinator-loading'],
  },
]

export const transactionErrors: readonly SharedMessage[] = [
  ...errors.map((error): SharedMessage => ({ process: 'producer', ...error })),
  {
    id: 'unstable-offsets',
    event: 'other',
    words: { all: 'here are unstable offsets', java: 'still have unstable offsets' },
    codes: ['UNSTABLE_OFFSET_COMMIT'],
    title: 'The offsets of the group are not final yet',
    meaning:
      'A transaction that commits these offsets is still open. The consumer cannot start from these offsets until that transaction ends.',
    timerNote: 'An open transaction ends at the latest when its producer’s transaction timeout expires.',
    process: 'consumer',
    causes: ['open-transaction', 'hanging-transaction', 'offsets-min-isr'],
  },
]
