// The timeouts of Spring's calls about topics, and of the connectors of Quarkus (SmallRye), Spark and Alpakka.

import type { JavaMessage } from '../types.ts'

const sparkPoll = {
  id: 'spark-poll',
  event: 'other',
  durations: { limit: /(?:after polling for|for offset \S+ in) (\d+)\b/ },
  title: 'Spark: A poll returns no record for an offset',
  source: 'KafkaDataConsumer',
  meaning: 'A task has polled for an offset of its batch, and got no record in time.',
  causes: ['short-poll', 'broker-paused', 'advertised', 'broker-down', 'offset-gaps'],
} as const

const alpakkaCommit = {
  id: 'alpakka-commit',
  event: 'alpakka-commit',
  durations: { limit: /(?:longer than: |after \[|wakeup-timeout is )(\d+) (?:ms|millis|(s)econds)/ },
  title: 'Alpakka: A commit times out',
  source: 'KafkaConsumerActor',
  settings: ['akka.kafka.consumer.commit-timeout'],
  timerNote: 'In Pekko, the name of the setting starts with “pekko”.',
  meaning: 'The stream did not get the result of a commit in time. The commit may still take effect.',
  causes: ['broker-paused', 'rebalance-waits', 'broker-down', 'follower'],
} as const

/** Spring stops waiting before the admin client does, so its stack trace has no exception of Kafka. */
const springAdmin = {
  event: 'other',
  process: 'admin',
  source: 'KafkaAdmin',
  settings: ['operationTimeout'],
  timerNote: 'That is a property of Spring’s KafkaAdmin, and is 30 s by default.',
  causes: ['bootstrap', 'advertised', 'tls', 'firewall', 'broker-paused'],
} as const

/** Spring puts the same words around any error of the call. */
const springWrapper = { ...springAdmin, isTimerOptional: true, isWrapper: true, isFallback: true } as const

const springMessages: readonly JavaMessage[] = [
  {
    ...springAdmin,
    id: 'spring-existing-topics',
    keyword: 'Timed out waiting to get existing topics',
    title: 'Spring: Timed out waiting to get existing topics',
    meaning:
      'Spring asked the brokers which of the application’s topics exist, and did not get an answer in time. So it has not created the missing topics.',
    replaces: ['spring-admin-call'],
  },
  ...['topics', 'partitions'].map(
    (created): JavaMessage => ({
      ...springAdmin,
      id: 'spring-create-topics',
      shows: 'work',
      keyword: `Timed out waiting for create ${created} results`,
      title: 'Spring: Timed out waiting to create topics or partitions',
      meaning:
        'A broker has told Spring which topics exist, but the request to create topics or partitions did not end in time. The controller may still create them.',
      causes: ['no-majority', 'controller-paused', 'advertised', 'broker-paused'],
      replaces: ['spring-admin-call'],
    }),
  ),
  {
    id: 'spring-topics-rejected',
    event: 'other',
    process: 'admin',
    keyword: 'Failed to create ',
    pattern: /Kafka(?:Exception|Admin|TopicProvisioner)\b.{0,40}Failed to create (?:topics|partitions)/,
    title: 'Spring: Failed to create topics or partitions',
    source: 'KafkaAdmin',
    settings: [],
    meaning:
      'A broker has told Spring which topics exist, but the request to create topics or partitions ended with an error.',
    causes: ['topic-rejected', 'no-access'],
    isWrapper: true,
    replaces: ['spring-admin-call', 'spring-provisioning'],
  },
  ...['Could not configure topics', 'Could not obtain cluster info', 'Failed to obtain topic descriptions'].map(
    (keyword): JavaMessage => ({
      ...springWrapper,
      id: 'spring-admin-call',
      keyword,
      title: 'Spring: A call about the cluster or its topics fails',
      meaning:
        'The exception below this line has the reason. If that is java.util.concurrent.TimeoutException, Spring did not get an answer from the brokers in time.',
    }),
  ),
  {
    ...springWrapper,
    id: 'spring-provisioning',
    keyword: 'ProvisioningException: Provisioning exception',
    title: 'Spring Cloud Stream: A topic cannot be provisioned',
    source: 'KafkaTopicProvisioner',
    settings: [],
    timerNote: 'The binder waits 30 s for each call, and that is not a setting.',
    meaning:
      'The binder could not look up or create the topic of a binding. If the inner exception is java.util.concurrent.TimeoutException, the binder did not get an answer from the brokers in time.',
  },
  {
    ...springAdmin,
    id: 'spring-missing-topics',
    keyword: 'not present and missingTopicsFatal is true',
    title: 'Spring: Topics are not present',
    source: 'AbstractMessageListenerContainer',
    settings: ['topicCheckTimeout'],
    isTimerOptional: true,
    timerNote: 'That is a property of the listener container, and is 30 s by default.',
    meaning:
      'The listener does not start, because Spring could not get the description of a topic. Spring reports any error in this way, so the topic may exist.',
    causes: ['no-topic', 'bootstrap', 'no-access', 'advertised', 'tls'],
  },
]

export const integrationMessages: readonly JavaMessage[] = [
  ...springMessages,
  {
    id: 'smallrye-unacknowledged',
    event: 'other',
    durations: { elapsed: /has waited for (\d+) (s)econds/ },
    keyword: ' seconds to be acknowledged',
    pattern: /has waited for \S+ seconds/,
    title: 'Quarkus or SmallRye: A record is not acknowledged in time',
    source: 'KafkaThrottledLatestProcessedCommit',
    settings: ['throttled.unprocessed-record-max-age.ms'],
    timerNote: 'The time that the record waits for its turn counts toward this timeout.',
    meaning: 'The connector cannot commit past this record, and reports a failure of its channel.',
    causes: ['slow-records', 'never-acknowledged', 'application-hangs'],
  },
  {
    ...sparkPoll,
    keyword: ' after polling for ',
    pattern: /Failed to get records for|after polling for \d/,
    settings: ['spark.streaming.kafka.consumer.poll.ms'],
  },
  {
    ...sparkPoll,
    keyword: 'Cannot fetch record for offset',
    settings: ['kafkaConsumer.pollTimeoutMs'],
    causes: ['broker-down', 'broker-paused', 'advertised', 'short-poll'],
  },
  { ...alpakkaCommit, keyword: 'Kafka commit took longer than:' },
  { ...alpakkaCommit, keyword: 'KafkaConsumerActor$Internal$Commit', pattern: /Ask timed out/ },
  {
    id: 'alpakka-wakeup',
    event: 'other',
    durations: { limit: /(?:longer than: |after \[|wakeup-timeout is )(\d+) (?:ms|millis|(s)econds)/ },
    keyword: 'interrupted with WakeupException after timeout',
    title: 'Alpakka: A poll is interrupted',
    source: 'KafkaConsumerActor',
    settings: ['akka.kafka.consumer.wakeup-timeout'],
    meaning:
      'poll() did not return in time. It blocks while the consumer looks for its coordinator or joins its group.',
    causes: ['bootstrap', 'rebalance-waits', 'advertised', 'no-coordinator', 'broker-down'],
  },
]
