import { expect, test } from 'vitest'
import { diagnosisOf } from '../../../src/tools/diagnose/diagnosis.ts'
import { readLog } from '../../../src/tools/diagnose/readLog.ts'

const diagnose = (...lines) => diagnosisOf(readLog(lines.join('\n')))
const causesOf = (...lines) => diagnose(...lines).matches[0].causes.map(({ id }) => id)

const TRACEBACK = ['Traceback (most recent call last):', '  File "/app/aiokafka/consumer.py", line 7, in commit']
const RAISE = '    raise Errors.CommitFailedError('
const OUTER = 'aiokafka.errors.CommitFailedError: CommitFailedError: no commit'
const INNER = 'aiokafka.errors.RebalanceInProgressError: [Error 27] RebalanceInProgressError: g'
const HANDLING = ['', 'During handling of the above exception, another exception occurred:', '']

test('the first traceback decides the order for the last', () => {
  const { matches, summary } = diagnose(...TRACEBACK, '    raise error', INNER, ...HANDLING, ...TRACEBACK, RAISE, OUTER)
  expect(matches[0]).toMatchObject({ message: { id: 'aiokafka-removed' }, count: 1, line: 11 })
  expect(matches[0].causes.slice(0, 2).map(({ id }) => id)).toEqual(['commit-in-rebalance', 'other-member-removed'])
  expect(summary).toContain('inner exception in line 4')
})

test('a separate traceback does not', () =>
  expect(causesOf(...TRACEBACK, '    raise error', INNER, '', ...TRACEBACK, RAISE, OUTER)[0]).toBe('slow-handler'))

test('quoted source code counts if the exception is cut off', () =>
  expect(causesOf(...TRACEBACK, RAISE)[0]).toBe('slow-handler'))

test('“Caused by” decides the order for its own trace only', () => {
  const outer = '10:00:00 org.apache.kafka.clients.consumer.RetriableCommitFailedException: Offset commit failed'
  const inner = 'Caused by: org.apache.kafka.common.errors.TimeoutException: The request timed out.'
  expect(causesOf(outer, '\tat a.B.c(B.java:1)', inner).slice(0, 3)).toEqual([
    'follower',
    'broker-paused',
    'broker-down',
  ])
  const { matches } = diagnose(outer, '10:00:01 ERROR other', inner)
  expect(matches.map(({ innerId }) => innerId)).toEqual([undefined, undefined])
})

// biome-ignore format: a case is one line.
test.each([
  ['kafka: client has run out of available brokers to talk to: unexpected EOF', 'tls'],
  ['kafka: client has run out of available brokers to talk to: dial tcp 192.0.2.1:9092: connect: connection refused', 'bootstrap'],
  ['java.net.UnknownHostException: 0a1b2c3d4e5f\nTimed out waiting for a node assignment.', 'advertised'],
  ["%3|1747037712.404|FAIL|rdkafka#producer-1| b:9092/1: Failed to resolve 'b:9092': Name or service not known", 'advertised'],
  ["%3|1747037712.404|FAIL|rdkafka#producer-1| b:9092/bootstrap: Failed to resolve 'b:9092': Name or service not known", 'dns'],
  ['WriteMessages failed: unexpected EOF', 'tls'],
  ['worker stopped: InvalidProducerIdMapping()', 'transactional-id-expired'],
  ['KafkaError{FATAL,code=_FENCED,val=-144}', 'long-transaction'],
  ['Request memberId=a for static member with groupInstanceId=i is fenced by current memberId=b during operation sync-group', 'same-instance-id'],
  ['join failed: UNRELEASED_INSTANCE_ID', 'static-member-killed'],
  ['org.apache.kafka.common.errors.ClusterAuthorizationException: denied', 'cluster-acl'],
])('“%s” is 1 message, and starts with %s', (text, id) => {
  const { matches, summary } = diagnose(text)
  expect(matches.map(({ causes }) => causes[0].id)).toEqual([id])
  expect(summary).not.toContain('fits both')
})

test('a network error of Go is explained on the condition that it is about Kafka', () => {
  const line = 'cannot start: dial tcp 192.0.2.1:31000: connect: connection refused'
  expect(diagnose(line).headline).toMatch(/^If this is about Kafka, .*bootstrap address/)
  expect(diagnose(line.replace('31000', '9092')).headline).not.toContain('If this')
  expect(diagnose(line.replace('31000', '6379')).matches).toEqual([])
})

test('a stopped broker is a cause of a timeout once the client has worked', () => {
  const line = '10:00:01 Timeout expired while fetching topic metadata'
  expect(causesOf(line)).not.toContain('broker-down')
  expect(causesOf('10:00:00 Successfully joined group', line)).toContain('broker-down')
})

test('rare disconnects speak against a mistake in the setup', () => {
  const after = (seconds) =>
    causesOf(
      ...[0, seconds].map((n) => `%3|${1747000000 + n}.000|FAIL|rdkafka#consumer-1| b:9092/bootstrap: Disconnected`),
    )
  expect(after(1).slice(0, 3)).toContain('tls')
  expect(after(3600).at(-1)).toBe('tls')
})

test('a line that starts with its thread is an entry of its own', () => {
  const { matches } = diagnose(
    '[handler-0] ERROR [ReplicaManager broker=1] NotEnoughReplicasException: too few',
    '[sender] WARN [Producer clientId=p] Got error produce response. Error: NOT_ENOUGH_REPLICAS',
  )
  expect(matches.map(({ role }) => role)).toEqual(['server', 'producer'])
})
