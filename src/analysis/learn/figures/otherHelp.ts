// The texts of the timeouts in others.ts that their figure's lab does not declare. They describe the release in which
// the sources were read, whichever release the figure shows, so they quote no log.

import { formatPreciseDuration } from '../../../base/core/text/duration.ts'
import { SOURCE_VERSION, type TimerHelps } from '../../../base/core/timerHelp.ts'
import { definitionOf as librdkafkaDefinitionOf } from '../../../base/kafka/librdkafka/definitions.ts'
import { definitionOf } from '../../../base/kafka/verdicts/definitions.ts'
import type { ConfigComponent } from '../../../base/kafka/verdicts/types.ts'

const MINUTE_MS = 60_000

/** Returns the recorded default of a setting: `120 s`, or `15 min` for a long one. */
function formatDefault(component: ConfigComponent, key: string): string {
  const defaultMs = Number(definitionOf(component, SOURCE_VERSION, key)?.default)
  return defaultMs >= 10 * MINUTE_MS ? `${defaultMs / MINUTE_MS} min` : formatPreciseDuration(defaultMs)
}

const formatLibrdkafkaDefault = (key: string): string =>
  formatPreciseDuration(Number(librdkafkaDefinitionOf(key)?.default))

const SESSION = {
  starts: 'again when the coordinator gets a heartbeat from the member.',
  stops: 'when the member leaves the group.',
}

export const otherHelp: TimerHelps = {
  'replica-wait': {
    starts: 'when the leader has appended the records of a Produce request with acks=all.',
    stops: 'when all in-sync replicas have them, or the broker is no longer the leader.',
    expiry:
      'The broker responds with REQUEST_TIMED_OUT, and the producer retries. The records stay in the leader’s log, so a retry without idempotence can write them twice.',
    relation:
      'The producer sends its request.timeout.ms as this limit. The producer’s own timer starts earlier, so the producer usually closes the connection before the broker responds. A stuck follower stays in the ISR for up to 1.5 × replica.lag.time.max.ms, which by default is longer than both timers.',
    default: formatDefault('producer', 'request.timeout.ms'),
    since: 'Kafka 0.8',
    source: 'Sender.sendProduceRequest; DelayedProduce',
  },
  transaction: {
    starts: 'when the first partition is added to a transaction. Later records do not restart it.',
    stops: 'when the producer commits or aborts the transaction.',
    expiry:
      'The coordinator aborts the transaction at its next check, which by default runs every 10 s. After that, the producer can no longer commit it. Until the abort, consumers with read_committed cannot read past the transaction’s first record.',
    relation: `It must be at most the broker’s transaction.max.timeout.ms (${formatDefault('broker', 'transaction.max.timeout.ms')} by default), or initTransactions() fails. By default, it is shorter than delivery.timeout.ms (${formatDefault('producer', 'delivery.timeout.ms')}), so a transaction can be aborted while its records are still retried. max.block.ms limits only how long commitTransaction() blocks.`,
    default: formatDefault('producer', 'transaction.timeout.ms'),
    since: 'Kafka 0.11',
    kip: 'KIP-98',
    source: 'TransactionCoordinator.abortTimedOutTransactions; TransactionStateManager.validateTransactionTimeoutMs',
  },
  'poll-call': {
    starts: 'when the application calls poll(timeout).',
    stops: 'as soon as there are records to return.',
    expiry: 'poll() returns no records, and does not throw. Fetch requests stay in flight.',
    relation:
      'This timeout limits the wait inside poll(), while max.poll.interval.ms limits the time between two calls. The timeout can be shorter than fetch.max.wait.ms. default.api.timeout.ms does not apply to poll(). A rebalance listener can make poll() take longer.',
    since: 'Kafka 2.0',
    kip: 'KIP-266',
    source: 'KafkaConsumer.poll',
  },
  'fetch-max-wait': {
    starts: 'when a Fetch request arrives, and the broker has less than fetch.min.bytes for it.',
    stops: 'when the broker has that many bytes.',
    expiry: 'The broker responds with what it has, which can be nothing. The consumer fetches again.',
    relation:
      'The consumer’s request.timeout.ms runs meanwhile and must be longer, or each fetch of an idle topic times out. A waiting fetch does not delay heartbeats, which have their own connection. poll() returns after its own timeout.',
    default: formatDefault('consumer', 'fetch.max.wait.ms'),
    since: 'Kafka 0.9',
    source: 'DelayedFetch.tryComplete',
  },
  'request-of-consumer': {
    starts: 'when the consumer sends a request, such as a fetch or a commit. Each retry has its own timer.',
    stops: 'when the response arrives.',
    expiry: 'The consumer closes the connection and retries. poll() does not throw.',
    relation:
      'It must be longer than fetch.max.wait.ms. It limits one attempt, while default.api.timeout.ms limits a whole call such as commitSync(). It can be shorter than max.poll.interval.ms, because a JoinGroup request has its own timeout of at least that interval plus 5 s.',
    default: formatDefault('consumer', 'request.timeout.ms'),
    since: 'Kafka 0.9',
    source: 'NetworkClient.handleTimedOutRequests; AbstractCoordinator.sendJoinGroupRequest',
  },
  'static-session': {
    starts: 'again with each heartbeat of a consumer that has a group.instance.id.',
    stops: 'only when it expires. By default, close() does not remove a static member from a classic group.',
    expiry: 'The coordinator removes the member and starts a rebalance. Until then, the member keeps its partitions.',
    relation:
      'This is the usual session.timeout.ms. A member that restarts within this time gets its partitions back without a rebalance, so the timeout should be longer than a restart. After max.poll.interval.ms, a static member only stops its heartbeats, so its partitions wait for both timeouts.',
    default: formatDefault('consumer', 'session.timeout.ms'),
    since: 'Kafka 2.3',
    kip: 'KIP-345',
    source: 'AbstractCoordinator.shouldSendLeaveGroupRequest',
  },
  'session-limits': {
    ...SESSION,
    expiry: 'The coordinator removes the member and starts a rebalance.',
    relation:
      'These two settings of the broker give the allowed range for session.timeout.ms in a classic group. A consumer with a value outside that range cannot join, and poll() throws an InvalidSessionTimeoutException. The two settings do not limit max.poll.interval.ms.',
    default: `${formatDefault('broker', 'group.min.session.timeout.ms')} to ${formatDefault('broker', 'group.max.session.timeout.ms')}`,
    since: 'Kafka 0.9',
    source: 'GroupCoordinatorService.joinGroup',
  },
  'consumer-protocol': {
    ...SESSION,
    expiry: 'The coordinator removes the member, and assigns its partitions to the others.',
    relation: `These two settings of the broker replace session.timeout.ms and heartbeat.interval.ms. A consumer that still sets session.timeout.ms or heartbeat.interval.ms does not start. A group can have its own session timeout, by default between ${formatDefault('broker', 'group.consumer.min.session.timeout.ms')} and ${formatDefault('broker', 'group.consumer.max.session.timeout.ms')}. max.poll.interval.ms stays a setting of the consumer.`,
    default: `${formatDefault('broker', 'group.consumer.session.timeout.ms')}, with a heartbeat every ${formatDefault('broker', 'group.consumer.heartbeat.interval.ms')}`,
    since: 'Kafka 4.0',
    kip: 'KIP-848',
    source: 'GroupMetadataManager.scheduleConsumerGroupSessionTimeout',
  },
  'replica-fetch-wait': {
    starts: 'when a follower’s Fetch request arrives, and the leader has less than replica.fetch.min.bytes for it.',
    stops:
      'when the leader has that many bytes. By default, any new record is enough, so this wait does not delay writes.',
    expiry: 'The leader responds with what it has. The follower fetches again.',
    relation:
      'It must be at most replica.lag.time.max.ms and at most replica.socket.timeout.ms, or the broker does not start. Keep it well below both, so that the followers of a quiet partition stay in the ISR.',
    default: formatDefault('broker', 'replica.fetch.wait.max.ms'),
    since: 'Kafka 0.8',
    source: 'DelayedFetch.tryComplete; KafkaConfig.validateValues',
  },
  'replica-socket': {
    starts: 'when a follower connects to its leader.',
    stops: 'when the connection is ready.',
    expiry: 'The follower closes the connection. It fetches again after replica.fetch.backoff.ms.',
    relation:
      'It must be at least replica.fetch.wait.max.ms. It does not limit the wait for a response. That limit is the broker’s request.timeout.ms, which by default equals replica.lag.time.max.ms. So a follower can drop out of the ISR because of one lost response.',
    default: formatDefault('broker', 'replica.socket.timeout.ms'),
    since: 'Kafka 0.8',
    source: 'BrokerBlockingSender.sendRequest',
  },
}

export const otherHelpOfLibrdkafka: TimerHelps = {
  flush: {
    starts: 'when the application calls flush(timeout). Queued records are then sent without waiting for linger.ms.',
    stops: 'when each record has been acknowledged or has failed.',
    expiry:
      'The call returns, and the records stay in the queue. If the application exits now, the records that were not sent are lost.',
    relation:
      'It does not shorten message.timeout.ms. To be sure to get the result of each record, give flush() a timeout that is at least as long.',
    source: 'rd_kafka_flush',
  },
  'replica-wait': {
    starts: otherHelp['replica-wait'].starts,
    stops: otherHelp['replica-wait'].stops,
    expiry: otherHelp['replica-wait'].expiry,
    relation:
      'Only the broker runs this timer, unlike the setting of the Java client with the same name. The client waits for the response for socket.timeout.ms, or until the oldest record of the request expires.',
    default: formatLibrdkafkaDefault('request.timeout.ms'),
    source: 'rd_kafka_msgset_writer_write_Produce_header; DelayedProduce',
  },
  transaction: {
    starts: otherHelp.transaction.starts,
    stops: otherHelp.transaction.stops,
    expiry: otherHelp.transaction.expiry,
    relation: `It must be at most the broker’s transaction.max.timeout.ms (${formatDefault('broker', 'transaction.max.timeout.ms')} by default). With a transactional.id, this timeout is also the default and the maximum of message.timeout.ms. The default of socket.timeout.ms is then 100 ms less than this timeout.`,
    default: formatLibrdkafkaDefault('transaction.timeout.ms'),
    kip: 'KIP-98',
    source: 'rd_kafka_conf_finalize; rd_kafka_topic_conf_finalize',
  },
}
