// The timeouts of the connectors of Quarkus (SmallRye), Spark and Alpakka.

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

export const integrationMessages: readonly JavaMessage[] = [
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
