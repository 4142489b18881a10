// What could change a verdict is never only a note, and what cannot leaves the verdict alone. The statuses are model-labelled.

import { model } from '../../../src/labs/failover/model.ts'
import { buildReviewCell } from '../../../src/tools/review/words.ts'
import { readSmallReview } from '../../support/smallBudget.ts'
import { command } from '../../support/smallBudgetEntries.ts'
import '../../support/smallReview.ts'
import { describe, expect, test } from 'vitest'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { runJobs } from '../../../src/analysis/trials/check.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { reviewedVariantOf } from '../../../src/tools/review/failures.ts'
import { failureTestsOf } from '../../../src/tools/review/failureTest.ts'
import { withConfigurations } from '../../../src/tools/review/labs/failover/configurations.ts'

function failuresOf(text, required, { kafka = '3.9', latency = 1, review, assume, name = 'pasted', ...workload } = {}) {
  const world = { faults: [], latency, workload: { rate: 1, ...workload } }
  const file = { lab: 'failover', world, variants: [{ kafka }], requirements: required.split(', '), review, assume }
  const { system } = withConfigurations(fromValue(JSON.parse(JSON.stringify(file))).scenario, [{ name, text }])
  const question = readSmallReview(system)
  return failureTestsOf(question, reviewedVariantOf(system, 0), question.failures[0])
}
const failureOf = (id, ...system) => failuresOf(...system).find(({ failure }) => failure.id === id)

/** The status after the first run of a failure. */
function statusOf(failure) {
  perform(runJobs(failure.first()))
  return failure.statusFor()
}

const [CRASH, HANG] = ['broker-crashes', 'consumer-hangs']
const group = { partitions: 2, consumers: 2 }
const busy = { partitions: 3, rate: 6000 }
const slow = { partitions: 6, consumers: 2, rate: 5, timePerRecord: 100 }
const large = { ...group, recordSize: 50_000 }
const ZOOKEEPER = '# broker\nzookeeper.connect=a:2181'
const DYNAMIC =
  'process.roles=broker\nnode.id=1\ncontroller.listener.names=C\ncontroller.quorum.bootstrap.servers=a:9093'
const REGISTRATION = 'initial.broker.registration.timeout.ms'

// biome-ignore format: a case is one line.
const rules = {
  'a missing record size': [
    ['not tested', CRASH, 'max.block.ms=1000', 'failed = 0', busy],
    ['not tested', CRASH, 'acks=all', 'blocked <= 1 s', busy],
    ['not tested', 'no-failure', 'acks=all', 'failed = 0', { ...busy, latency: 20 }],
    ['holds', CRASH, 'acks=all', 'failed = 0, lost = 0, blocked <= 1 min', busy],
    ['holds', CRASH, 'max.block.ms=1000', 'failed = 0', { ...busy, recordSize: 100 }],
    ['holds', CRASH, 'max.block.ms=1000', 'failed = 0', { ...busy, producers: 10 }],
  ],
  'a risk that needs a second failure': [
    ['holds', CRASH, '# topic\nmin.insync.replicas=1\nunclean.leader.election.enable=true', 'lost = 0', {}],
  ],
  'a leader that acknowledges alone': [
    ['fails', CRASH, 'acks=1', 'lost = 0', { partitions: 12, keys: false, recordSize: 100 }],
    ['fails', 'zone-drops-packets', 'acks=1', 'lost < 1', { partitions: 12, keys: false, recordSize: 100, zones: 3 }],
    ['not tested', CRASH, 'acks=1', 'lost <= 1100', { ...busy, keys: false, recordSize: 100 }],
    ['holds', CRASH, 'acks=1', 'failed = 0, lost <= 100', {}],
    ['holds', 'follower-stalls', 'acks=1', 'lost = 0', {}],
  ],
  'a backlog that takes longer than the poll interval': [
    ['fails', 'consumer-crashes', 'max.poll.interval.ms=10000', 'readGap <= 90 s', slow],
    ['holds', 'consumer-crashes', 'max.poll.interval.ms=10000\nmax.poll.records=20', 'readGap <= 90 s', slow],
    ['holds', 'consumer-crashes', 'max.poll.interval.ms=30000', 'readGap <= 90 s', slow],
    ['holds', CRASH, 'max.poll.interval.ms=10000', 'readGap <= 90 s', slow],
  ],
  'a hang': [
    ['fails', HANG, 'max.poll.interval.ms=700000', 'readGap <= 10 min', group],
    ['holds', HANG, 'max.poll.interval.ms=700000', 'readGap <= 10 min', { ...group, review: { lengths: [`${HANG}=1 min`] } }],
  ],
  'an upper limit': [
    ['holds', CRASH, '# broker\nqueued.max.requests=1000\nmax.connections.per.ip=2000', 'failed = 0', {}],
    ['holds', CRASH, '# broker\nqueued.max.requests=100\nmessage.max.bytes=500000\ngroup.max.size=50', 'readGap < 1 min', group],
    ['holds', 'brokers-restart', '# broker\ncontrolled.shutdown.max.retries=5', 'failed = 0', {}],
    ['not tested', CRASH, '# broker\nmax.connections=2000', 'failed = 0', { producers: 1500, rate: 1500 }],
    ['not tested', CRASH, '# broker\ngroup.max.size=2', 'readGap < 1 min', group],
    ['holds', CRASH, '# producer\nacks=all\n# producer\nacks=all\nmax.request.size=5000000', 'failed = 0', {}],
    ['not tested', CRASH, 'max.request.size=40000', 'failed = 0', large],
    ['not tested', 'consumer-crashes', '# topic\nretention.bytes=500000', 'lost = 0', large],
    ['holds', 'consumer-crashes', '# topic\nretention.bytes=50000000', 'lost = 0', large],
    ['holds', 'consumer-crashes', '# topic\nretention.bytes=-1', 'lost = 0', large],
  ],
  'the protocol version': [
    ['holds', CRASH, `${ZOOKEEPER}\ninter.broker.protocol.version=3.9-IV0`, 'failed = 0', {}],
    ['not tested', CRASH, `${ZOOKEEPER}\ninter.broker.protocol.version=2.3`, 'failed = 0', {}],
    ['holds', CRASH, `${DYNAMIC}\ninter.broker.protocol.version=3.3`, 'failed = 0', {}],
  ],
  'the addresses of a quorum': [
    ['not tested', 'controller-crashes', DYNAMIC, 'failed = 0', {}],
    ['holds', 'controller-crashes', DYNAMIC, 'failed = 0', { controllers: 3 }],
    ['holds', 'controller-crashes', `${DYNAMIC},b:9093,c:9093`, 'failed = 0', {}],
    ['not tested', 'zone-killed', ZOOKEEPER, 'failed = 0', { zones: 3 }],
    ['holds', 'zone-killed', `${ZOOKEEPER},b:2181,c:2181/kafka`, 'failed = 0', { zones: 3 }],
  ],
  'few retries': [
    ['not tested', CRASH, 'acks=all\nretries=5', 'failed = 0', {}],
    ['holds', CRASH, 'message.timeout.ms=300000\nmessage.send.max.retries=5', 'failed = 0', {}],
    ['holds', CRASH, 'acks=all\nretries=5', 'failed = 0', { assume: ['retries'] }],
    ['holds', CRASH, 'acks=all\nretries=5\nretry.backoff.ms=1000', 'failed = 0', {}],
    ['holds', 'no-failure', 'acks=all\nretries=5', 'failed = 0', {}],
  ],
  'a broker that can exit at its start': [
    ['not tested', 'brokers-restart', `# broker\n${REGISTRATION}=8000`, 'failed = 0', {}],
    ['holds', CRASH, `# broker\n${REGISTRATION}=8000`, 'failed = 0', {}],
  ],
  'a session that the brokers reject': [
    ['not tested', 'no-failure', '# consumer\nsession.timeout.ms=4000', 'readGap < 1 min', group],
    ['holds', 'no-failure', '# consumer\nsession.timeout.ms=4000\n# broker\ngroup.min.session.timeout.ms=4000', 'readGap < 1 min', group],
  ],
}

describe.each(Object.entries(rules))('%s', (_, cases) => {
  test.each(cases)('%s: %s with %j, %s and %j', (status, ...failure) => {
    expect(statusOf(failureOf(...failure))).toBe(status)
  })
})

test('no run outlasts a poll interval of days, which matters only for reads', () => {
  const obstacleFor = (required) => failureOf(HANG, 'max.poll.interval.ms=2147483647', required, group).obstacle
  expect(['readGap <= 2 h', 'lost = 0'].map(obstacleFor)).toEqual([
    expect.stringContaining('review.lengths'),
    undefined,
  ])
})

test('a loss that no run shows is not printed as 0', () => {
  const { scenario, required, failure } = failureOf(CRASH, 'acks=1', 'lost = 0')
  const outcomes = { lost: { reading: { value: 0 }, status: 'fails' } }
  expect(buildReviewCell({ system: scenario, requirements: required }, { outcomes, failure }, 'lost').text).toBe(
    'possible',
  )
})

const crowd = { partitions: 300, consumers: 60, rate: 2000 }
const saturated = { ...busy, recordSize: 1000, latency: 15 }

test.each([
  ['consumers-deployed', crowd, 590_000, 1],
  ['consumers-deployed', crowd, 5000, 0],
  [CRASH, saturated, 400_000, 1],
  [CRASH, saturated, 200_000, 0],
])('a reduced run of %s with %j and a wait of %i ms has %i doubts', (id, workload, value, count) => {
  const { scenario, required } = failureOf(id, 'acks=all', 'readGap <= 10 min', workload)
  const readings = { readGap: { value }, failed: { value: 0, isRough: workload === saturated } }
  expect(model.doubtsAbout(scenario, required[0], readings)).toHaveLength(count)
})

test('a hang of half an hour gets a verdict in a busy system', () => {
  const workload = { partitions: 12, consumers: 6, rate: 2000, recordSize: 500, timePerRecord: 0.5 }
  expect(statusOf(failureOf(HANG, 'max.poll.interval.ms=1800000', 'lost = 0', workload))).toBe('holds')
})

const productionFiles = {
  'server.properties':
    `broker.id=1 broker.rack=a zookeeper.connect=a:2181,b:2181,c:2181 log.dirs=/data num.io.threads=16
    listeners=SSL://:9093 socket.request.max.bytes=104857600 socket.send.buffer.bytes=102400 num.replica.fetchers=4
    default.replication.factor=3 min.insync.replicas=2 offsets.topic.replication.factor=3 transaction.state.log.min.isr=2
    log.retention.hours=168 log.retention.bytes=1073741824 message.max.bytes=10485760 replica.fetch.max.bytes=10485760
    inter.broker.protocol.version=3.9 log.message.format.version=3.9 compression.type=producer queued.max.requests=1000
    max.connections.per.ip=2000 controlled.shutdown.enable=true replica.fetch.wait.max.ms=500 auto.create.topics.enable=false
    zookeeper.connection.timeout.ms=18000 group.initial.rebalance.delay.ms=3000`.replace(/\s+/g, '\n'),
  'application.yml': `spring:
  kafka:
    bootstrap-servers: \${BROKERS}
    producer:
      acks: all
      retries: 10
      compression-type: lz4
      properties: {linger.ms: 10, enable.idempotence: true, max.request.size: 524288}
    consumer:
      group-id: orders
      auto-offset-reset: earliest
      isolation-level: read_committed
      fetch-min-size: 1024
      properties: {max.partition.fetch.bytes: 262144, spring.json.trusted.packages: a}
    listener: {ack-mode: manual, concurrency: 3}`,
  'kafka.yaml': `apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
spec:
  kafka:
    version: 3.8.0
    replicas: 3
    rack: {topologyKey: zone}
    storage: {type: persistent-claim}
    config:
      offsets.topic.replication.factor: 3
      default.replication.factor: 3
      min.insync.replicas: 2
      inter.broker.protocol.version: "3.8"
  zookeeper:
    replicas: 3`,
}

test.each(Object.entries(productionFiles))('an ordinary %s gets a verdict in each failure', (name, text) => {
  const failures = failuresOf(text, 'lost = 0, failed = 0, readGap <= 10 min', { ...group, zones: 3, name })
  expect(failures.filter((test) => statusOf(test) === 'not tested').map(({ failure }) => failure.id)).toEqual([])
})

test.each([
  [{ topic: { 'retention.ms': '5 s' } }, 2],
  [{ topic: { 'retention.ms': 'short' } }, 2],
  [{ topic: { 'retention.ms': '2 h' } }, 0],
  [{ 'transactional.id': 'a', 'transaction.timeout.ms': '5 s' }, 1],
  [{ 'transactional.id': 'a', 'transaction.timeout.ms': 'short' }, 2],
  [{ 'transactional.id': 'a', 'transaction.timeout.ms': '1 min' }, 0],
])('a bound is read like each other duration: %j exits with %i', async (config, code) => {
  const world = { workload: { consumers: 1, rate: 1 }, faults: [{ kind: 'kill', node: 0, at: 2000 }] }
  const file = JSON.stringify({ lab: 'failover', world, variants: [{ config }], assume: ['transactional.id'] })
  expect((await command(['verify', '-', '--require', 'failed = 0'], file)).code).toBe(code)
})

test('the list "keep" of a file is read like --keep', () => {
  const { scenario, warnings } = fromValue({ lab: 'failover', keep: ['Producer', 'delivery.timout.ms', 'client.id'] })
  expect([scenario.keep[0], warnings?.map(({ path }) => path)]).toEqual(['producer', ['keep.1']])
})
