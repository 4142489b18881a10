// The messages about transactions that only the Java clients, the brokers and the frameworks have.

import type { JavaMessage } from '../types.ts'
import { exactly } from '../values.ts'
import { blocked, MAX_BLOCK, POLL, SESSION } from './parts.ts'

const TIMEOUT = 'transaction.timeout.ms'

const call = {
  id: 'transaction-call',
  event: 'transaction-call',
  durations: { limit: /(?:state in|expired after) (\d+) ?m(?:s|illis)/ },
  settings: [MAX_BLOCK],
  values: blocked,
  causes: ['transaction-log', 'bootstrap', 'transaction-coordinator', 'advertised', 'tls'],
  replaces: ['transaction-failed'],
} as const

const ofProducer: readonly JavaMessage[] = [
  {
    ...call,
    keyword: 'while initializing transactional state',
    pattern: /state in (\S+?) ?ms/,
    title: 'Timeout expired while initializing transactional state',
    source: 'KafkaProducer',
    meaning: 'initTransactions() did not get a result from the transaction coordinator in time.',
  },
  {
    ...call,
    keyword: 'caught trying to initialize transactions',
    title: 'Streams: Timeout while initializing transactions',
    source: 'StreamsProducer',
    meaning: 'initTransactions() did not get a result from the transaction coordinator in time.',
  },
  {
    id: 'transaction-uninitialized',
    event: 'other',
    keyword: 'Invalid transition attempted from state INITIALIZING',
    title: 'The producer is used before initTransactions() has completed',
    source: 'TransactionManager',
    settings: [MAX_BLOCK],
    isTimerOptional: true,
    meaning:
      'initTransactions() timed out, unless it was interrupted or another thread still waits in it. Repeat that call, or close the producer.',
    causes: [...call.causes, 'shared-producer'],
    replaces: [...call.replaces, 'transaction-order'],
  },
  {
    ...call,
    id: 'transaction-end',
    event: 'transaction-end',
    durations: { limit: /(?:state in|expired after) (\d+) ?m(?:s|illis)/ },
    keyword: 'while awaiting',
    pattern: /Timeout expired after (\S+?) ?(?:ms|milliseconds) while awaiting (?:EndTxn|AddOffsets|TxnOffset)/,
    shows: 'work',
    title: 'Timeout expired during a transaction',
    source: 'TransactionalRequestResult',
    meaning:
      'The operation may still complete, so repeat the same call or close the producer. A commit also waits for all unsent records.',
    causes: ['broker-down', 'transaction-coordinator', 'broker-paused', 'too-fast', 'min-isr'],
  },
  {
    ...call,
    keyword: 'while awaiting',
    pattern: /Timeout expired after (\S+?) ?(?:ms|milliseconds) while awaiting/,
    title: 'Timeout expired while awaiting a transaction request',
    source: 'TransactionalRequestResult',
    meaning: 'A call of a transactional producer did not get a result from the transaction coordinator in time.',
  },
  {
    id: 'transaction-offsets',
    event: 'other',
    isTimerOptional: true,
    keyword: 'due to consumer group metadata mismatch',
    title: 'The group rejects the offsets of a transaction',
    source: 'TransactionManager',
    settings: [POLL, SESSION],
    timerNote: 'These are settings of the consumer.',
    meaning: 'The group has rebalanced since the consumer read the records. The transaction must be aborted.',
    causes: ['slow-batch', 'members-change', 'consumer-paused'],
    replaces: call.replaces,
    shows: 'work',
  },
  {
    id: 'spring-no-transaction',
    event: 'other',
    keyword: 'No transaction is in process; ',
    title: 'Spring: No transaction is in process',
    source: 'KafkaTemplate',
    settings: [],
    meaning: 'A transactional template sends only within a transaction, unless allowNonTransactional is set.',
    causes: ['no-transaction'],
  },
]

const stateLog = {
  id: 'transaction-log-missing',
  event: 'other',
  title: 'The transaction log cannot be created',
  settings: [],
  meaning: 'Transactions cannot start until enough brokers are running.',
  causes: ['transaction-log'],
} as const

const ofServers: readonly JavaMessage[] = [
  { ...stateLog, keyword: 'for the transactions state topic', source: 'KafkaApis' },
  {
    ...stateLog,
    keyword: '__transaction_state',
    pattern: /Error processing create topic request|INVALID_REPLICATION_FACTOR/,
    source: 'ZkAdminManager',
  },
  {
    ...stateLog,
    keyword: 'INVALID_REPLICATION_FACTOR',
    // The topic's settings stand between its name and the error. Of the internal topics, only this one is uncompressed.
    pattern: /value='uncompressed'/,
    source: 'ReplicationControlManager',
  },
  {
    id: 'transaction-log-isr',
    event: 'other',
    keyword: '__transaction_state',
    pattern: /insufficient to satisfy the min\.isr/,
    title: 'The transaction log has too few in-sync replicas',
    source: 'Partition',
    settings: [],
    meaning: 'The transactions with state in this partition cannot begin or end.',
    causes: ['transaction-log', 'broker-down', 'follower'],
  },
  {
    id: 'transaction-rollback',
    event: 'transaction-rollback',
    keyword: 'Completed rollback of ongoing transaction',
    title: 'Rollback of a transaction due to timeout',
    source: 'TransactionCoordinator',
    settings: [TIMEOUT],
    meaning: 'The coordinator has aborted a transaction. This timeout is a setting of the producer.',
    causes: ['long-transaction'],
  },
  {
    id: 'flink-transaction',
    event: 'other',
    keyword: 'close to or even exceeding the transaction timeout',
    pattern: /transaction timeout of (\S+) ms/,
    values: (ms) => ({ [TIMEOUT]: exactly(ms) }),
    title: 'Flink: A transaction has been open for too long',
    source: 'TwoPhaseCommitSinkFunction',
    settings: [TIMEOUT],
    meaning:
      'The job was down or its checkpoint was late. If the broker has aborted the transaction, its records are lost.',
    causes: ['long-transaction'],
  },
  {
    id: 'streams-commit-interval',
    event: 'other',
    keyword: 'was set lower than streams commit interval',
    title: 'Streams: The transaction timeout is shorter than the commit interval',
    source: 'StreamsConfig',
    settings: [TIMEOUT],
    timerNote: 'That timer has not expired. Kafka Streams only compares its value with the commit interval.',
    meaning: 'Every transaction would time out, so the application does not start.',
    causes: ['long-commit-interval'],
  },
]

export const transactionMessages: readonly JavaMessage[] = [
  ...ofProducer.map((message): JavaMessage => ({ process: 'producer', ...message })),
  ...ofServers.map((message): JavaMessage => ({ process: 'server', ...message })),
].map((message) => ({ ...message, meaning: `${message.meaning} There is no simulation of transactions.` }))
