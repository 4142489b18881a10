import { expect, test } from 'vitest'
import { diagnosisOf } from '../../../src/tools/diagnose/diagnosis.ts'
import { readLog } from '../../../src/tools/diagnose/readLog.ts'

test.each([
  ['a', 2000],
  ['b', undefined],
])('client %s gets the request timeout %s from a line of client a', (id, expected) => {
  const { matches } = diagnosisOf(
    readLog(`INFO [Producer clientId=a] Cancelled in-flight PRODUCE request with correlation id 4 due to node 0 being disconnected (elapsed time since creation: 2003ms, elapsed time since send: 2003ms, request timeout: 2000ms)
INFO [Producer clientId=${id}] Disconnecting from node 0 due to request timeout.`),
  )
  expect(matches.find(({ line }) => line === 2).values['request.timeout.ms']?.likely).toBe(expected)
})

test.each(['kafka:\n  tls: false\n  port: 9092', 'cat > kafka.properties << EOF\nacks=all\nEOF'])(
  'no client has written %j',
  (text) => {
    expect(readLog(text).occurrences).toEqual([])
  },
)

const diagnose = (...lines) => diagnosisOf(readLog(lines.join('\n')))
const TOO_FEW = 'org.apache.kafka.common.errors.NotEnoughReplicasException: Too few for t-0'

// biome-ignore format: a case is one line.
test.each([
  [['10:00:00 ERROR [ReplicaManager broker=2] Error processing append operation on partition t-0', TOO_FEW], ['Server or framework']],
  [[TOO_FEW, '\tat kafka.cluster.Partition.appendRecordsToLeader(Partition.scala:1)'], ['Server or framework']],
  [['10:00:00 ERROR [Producer clientId=p] Aborting', TOO_FEW], ['Java producer']],
  [[TOO_FEW], ['Java client or server']],
  [['Invalid receive (size = 369296129 larger than 104857600)'], ['Server or framework']],
  [['[Consumer clientId=c, groupId=g] Failed authentication with b/192.0.2.1 (SSL handshake failed)'], ['Java consumer']],
  [['%3|1747037712.404|ERROR|rdkafka#producer-1| Broker: Not coordinator'], ['librdkafka producer']],
  [['kafkajs orders-consumer: There is no leader for this topic-partition'], ['KafkaJS client']],
  [['Error: connect ECONNREFUSED 192.0.2.1:9092'], ['Unknown client, read as KafkaJS']],
  [['10:00:00 kafkajs starts', '10:00:01 Error: connect ECONNREFUSED 192.0.2.1:9092'], ['KafkaJS client']],
  [['pykafka.exceptions.NoBrokersAvailableError: Unable to connect'], ['Unknown client, read as kafka-python']],
  [['10:00:00 [sarama] Closed connection to broker b:9092'], []],
  [['10:00:00 [sarama] Initializing new client', '10:00:01 Connection timeout at broker b'], []],
  [['kafka.errors.KafkaTimeoutError', '10:00:01 Failed to update metadata after 5.0 secs.'], ['kafka-python producer']],
])('%j is written by %j', (lines, writers) => {
  expect(diagnose(...lines).matches.map(({ writer }) => writer)).toEqual(writers)
})

test('a value is read from the arguments of a Python exception', () => {
  const { matches } = diagnose(
    "KafkaTimeoutError: KafkaTimeoutError: ('Failed to update metadata after %s secs.', 7.0)",
  )
  expect(matches.map(({ values }) => values.max_block_ms?.likely)).toEqual([7000])
})

test('a broker’s report of a large request starts with its size', () => {
  const { matches } = diagnose('Invalid receive (size = 120000000 larger than 104857600)')
  expect(matches[0].causes[0].id).toBe('too-large')
})

test('the answer does not ask for a line that the text has', () => {
  const REBALANCE = '10:00:00 [Consumer clientId=c] Request joining group due to: group is already rebalancing'
  expect(diagnose(REBALANCE).summary).toContain('“Stabilized group”')
  expect(diagnose(REBALANCE, '10:00:01 Stabilized group g generation 2').summary).not.toContain('“Stabilized group”')
})

test('a text that fits 2 clients starts with the most common cause in each', () => {
  const [{ causes }] = diagnose('The coordinator is not aware of this member').matches
  expect(causes.slice(0, 2).map(({ id }) => id)).toEqual(['slow-batch', 'slow-handler'])
})
