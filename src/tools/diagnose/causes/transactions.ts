// Causes of the errors of transactions and of idempotent producers.

import { fault, IF_LONGER, tool, topics, type UsualCause } from './parts.ts'

const SHORT_DELIVERY = { 'request.timeout.ms': 2000, 'delivery.timeout.ms': 5000 }
const TRANSACTION = tool('transactions', 'describe --transactional-id ID')
const STATE_LOG = topics('--topic __transaction_state')
const UP_TO_MAXIMUM = 'up to the broker’s transaction.max.timeout.ms.'

export const transactionCauses = {
  'transaction-log': {
    text: 'There are fewer brokers than transaction.state.log.replication.factor or transaction.state.log.min.isr',
    shownBy: 'errors about __transaction_state in the log of a broker',
    confirm: `Check whether ${STATE_LOG} finds the topic, and whether it has at least its minimum number of replicas. The defaults of the two settings are 3 and 2, so set both to 1 if you have a single broker.`,
  },
  'transaction-coordinator': {
    text: 'The transaction coordinator is down or still loading, or a partition that it writes to is not available',
    confirm: `Check whether ${STATE_LOG} shows a partition without a leader, or with too few in-sync replicas. Also check the topics that the transaction writes to.`,
    longer: `${IF_LONGER} the outage.`,
  },
  'transaction-log-lost': {
    text: 'The cluster was replaced, or has lost its transaction log',
    confirm: `Check whether ${TRANSACTION} finds the transactional ID. With this cause, the ID is missing although it was used recently.`,
  },
  'long-transaction': {
    text: 'The transaction was open for longer than its timeout, so the coordinator aborted it',
    shownBy: '“Completed rollback of ongoing transaction” in the coordinator’s log',
    confirm: `Look for \`Completed rollback of ongoing transaction\` with this transactional ID in the coordinator’s log. ${TRANSACTION} shows the timeout. Time spent on slow processing, a pause or a restart counts toward the timeout.`,
    longer: `A longer timeout helps, ${UP_TO_MAXIMUM} Consumers with read_committed then wait longer after a crash.`,
  },
  'stalled-transaction': {
    text: 'A broker failure or a rebalance kept the transaction open until its timeout',
    confirm: 'Look for a request timeout, a change of leader or a rebalance in the lines before the error.',
    longer: `${IF_LONGER} the interruption, ${UP_TO_MAXIMUM}`,
  },
  'same-transactional-id': {
    text: 'Another producer has the same transactional ID',
    shownBy: '“Initialized transactionalId” in the coordinator’s log',
    confirm:
      'Check whether the coordinator logs `Initialized transactionalId` for this ID while this producer is running. Each instance of your application needs its own ID, or its own ID prefix if a framework creates the IDs.',
  },
  'transactional-id-expired': {
    text: 'The transactional ID was unused for longer than the broker’s transactional.id.expiration.ms',
    confirm: `Check whether this is the first transaction after a long idle time, or after old state was restored. If the ID has expired, ${TRANSACTION} does not find it.`,
    longer:
      'A longer transactional.id.expiration.ms helps. You can also replace an idle producer before its ID expires.',
  },
  'above-transaction-maximum': {
    text: 'The producer’s transaction timeout is above the broker’s transaction.max.timeout.ms',
    confirm: `${tool('configs', '--describe --all --broker ID')} shows the broker’s maximum. The Kafka sinks of Flink ask for a timeout of 1 h by default.`,
    longer: 'Lower the producer’s timeout, or raise the maximum on all brokers.',
  },
  'long-commit-interval': {
    text: 'commit.interval.ms is above producer.transaction.timeout.ms',
    confirm:
      'The full error message has both values. For this check, Kafka Streams reads only the timeout that has the prefix `producer.`.',
    longer: `A longer timeout helps, ${UP_TO_MAXIMUM} A shorter commit interval helps too.`,
  },
  'empty-transaction': {
    text: 'The client commits or aborts a transaction in which it has not sent anything',
    confirm:
      'Check whether the error happens only for transactions in which the client sent neither records nor offsets.',
  },
  'shared-producer': {
    text: 'The application makes its calls in the wrong order, often from threads that share a producer',
    confirm:
      'Check the order of the calls. A producer can have only one transaction at a time. Initialize the producer once. Then, for each transaction, begin it, send the records, and commit or abort it.',
  },
  'unfinished-transaction': {
    text: 'An earlier call failed or timed out, and the application continued with the same producer',
    shownBy: 'the first error of this producer',
    confirm:
      'Look for an earlier error of this producer in the log. The application must repeat a commit that timed out, abort after a failed send, and replace the producer after a fatal error.',
  },
  'no-transaction': {
    text: 'The application sends outside a transaction, but its producer factory has a transaction ID prefix',
    confirm:
      'Check whether the application sends outside `executeInTransaction`, and outside any method with `@Transactional`.',
  },
  'transaction-error': {
    text: 'A record or an offset of the transaction could not be written',
    shownBy: 'the last “Caused by” line',
    confirm:
      'Look for `Transiting to abortable error state` or `Transiting to fatal error state` in the log. That line gives the reason.',
  },
  'completing-transaction': {
    text: 'The next request comes before the previous transaction is complete',
    confirm: `Check that the error stops after a few retries. If it continues, check whether ${TRANSACTION} keeps showing PrepareCommit or PrepareAbort.`,
  },
  'transaction-acl': {
    text: 'The ACLs do not allow the principal to write and describe this transactional ID',
    confirm: `Check whether ${tool('acls', '--list --transactional-id ID --resource-pattern-type match')} lists ACLs for Write and Describe. If a framework generates the IDs, you need a prefixed ACL.`,
  },
  'open-transaction': {
    text: 'A transaction with these offsets is still open, often because its producer has crashed',
    confirm: `Check whether ${tool('transactions', 'list')} shows the transaction as Ongoing. With a shorter transaction timeout, the coordinator aborts such a transaction sooner.`,
  },
  'hanging-transaction': {
    text: 'A transaction hangs: it is open in a partition, but the coordinator no longer knows it',
    confirm: `Check whether the error lasts longer than any transaction timeout, and whether ${tool('transactions', 'find-hanging --broker-id ID')} lists the transaction.`,
  },
  'no-producer-ids': {
    text: 'The broker has just started, and still waits for producer IDs from the controller',
    confirm: 'Check that the error stops within seconds, and that the records are then delivered.',
  },
  'producer-records-deleted': {
    text: 'All records of this producer were deleted from the partition',
    confirm:
      'Check whether the topic has a short `retention.ms`, has records with old timestamps, or is a repartition topic of Kafka Streams.',
  },
  'producer-id-expired': {
    text: 'The producer did not write to the partition for so long that the leader forgot the producer’s ID',
    confirm:
      'Check whether this is the producer’s first write after an idle time longer than `producer.id.expiration.ms`. Before Kafka 3.4, the setting is `transactional.id.expiration.ms`.',
    longer: 'A longer expiration time on the brokers helps.',
  },
  'leader-lost-records': {
    text: 'The partition has lost acknowledged records, for example in an unclean election or because the topic was created again',
    confirm: 'In the brokers’ logs, look for a change of leader with `Truncating`, or for the deletion of the topic.',
  },
  'earlier-batch-failed': {
    text: 'An earlier batch failed or timed out, often during a change of leader, when later batches were already sent',
    shownBy: 'the first error of this producer',
    confirm:
      'Look for another error about the same partition in the lines before this message. If the retries succeed, the records are not lost.',
    setups: ({ at }) => ({
      failover: [
        { ...fault('cut link', { at, until: at + 15_000, way: 'to broker' }), config: SHORT_DELIVERY },
        { ...fault('pause', { at, until: at + 8000 }), config: SHORT_DELIVERY },
        { ...fault('cut replication', { at, node: 1, until: at + 20_000 }), config: SHORT_DELIVERY },
      ],
    }),
  },
  'batch-overtaken': {
    text: 'The leader rejected the producer’s first batch and accepted later batches, so the first batch stays out of sequence',
    confirm:
      'Check whether the producer has just begun to write to the partition, often in a new topic. The batch first gets one other error, and then gets `OUT_OF_ORDER_SEQUENCE_NUMBER` until it expires. `max.in.flight.requests.per.connection=1` prevents this problem, but lowers the throughput.',
    setups: () => ({
      requests: [
        {
          ...fault('answer error', { error: 'NOT_LEADER_OR_FOLLOWER', at: 1000, until: 1003 }),
          world: { service: 2, jitter: false },
          workload: {
            newProducer: true,
            recordsPerBatch: 16,
            calls: [{ what: 'partitionsFor' }, { what: 'send', at: 995, count: 160 }],
          },
        },
      ],
    }),
  },
  'unordered-batches': {
    text: 'The client gives its batches wrong sequence numbers, in parallel sends or in retries',
    confirm:
      'Check whether the error stops if only one send is in progress at a time, or with a newer version of the client.',
  },
} satisfies { readonly [id: string]: UsualCause }
