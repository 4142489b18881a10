import { expect, test } from 'vitest'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import type { ConfigComponent } from '../../../src/base/kafka/verdicts/types.ts'
import { verdictOf } from '../../../src/base/kafka/verdicts/verdict.ts'
import { repair } from '../../../src/tools/doctor/repair.ts'
import { configOf, formatChanges } from '../../support/doctor.ts'

// biome-ignore format: one line a case
const cases: readonly (readonly [ConfigComponent, kafka: string, given: string, ...fixes: string[]])[] = [
  ['producer', '3.9', 'delivery.timeout.ms=30000'],
  ['producer', '4.0', 'delivery.timeout.ms=30000', 'M1 delivery.timeout.ms=30005'],
  ['producer', '3.9', 'delivery.timeout.ms=10000', 'M1 request.timeout.ms=5000'],
  ['producer', '4.4', 'delivery.timeout.ms=60', 'M1 delivery.timeout.ms=60000'],
  ['producer', '4.4', 'delivery.timeout.ms=30s', 'M21 delivery.timeout.ms=30005', 'M1 delivery.timeout.ms=30005'],
  ['producer', '4.4', 'retries=99999999999999999999', 'M21 retries=2147483647'],
  ['producer', '4.4', 'request.timeout.ms=-1', 'invalid-value -request.timeout.ms'],
  ['producer', '4.4', 'enable.idempotence="false"', 'invalid-value enable.idempotence=false'],
  ['producer', '4.4', 'enable.idempotence=true acks=1 retries=0', 'M5 -retries', 'M5 acks=all'],
  ['producer', '4.4', 'transactional.id=id acks=1', 'M5 acks=all'],
  ['producer', '4.4', 'transactional.id=id enable.idempotence=false', 'M5 enable.idempotence=true'],
  ['producer', '4.0', 'max.in.flight.requests.per.connection=6', 'M5 max.in.flight.requests.per.connection=5'],
  ['producer', '4.4', 'bootstrap.servers=host', 'startup'],
  ['consumer', '4.4', 'session.timeout.ms=30', 'M15 session.timeout.ms=30000'],
  ['consumer', '4.4', 'heartbeat.interval.ms=45000', 'M15 heartbeat.interval.ms=15000'],
  ['consumer', '4.4', 'session.timeout.ms=-1', 'M15 -session.timeout.ms'],
  ['old-producer', '1.1', 'request.required.acks=all', 'M21 request.required.acks=-1'],
  ['consumer', '1.1', 'request.timeout.ms=10000', 'consumer-request-timeout request.timeout.ms=15000'],
  ['consumer', '4.4', 'group.protocol=consumer session.timeout.ms=9000', 'startup -session.timeout.ms'],
  ['consumer', '4.4', 'partition.assignment.strategy=CooperativeStickyAssignor', 'assignor-class partition.assignment.strategy=org.apache.kafka.clients.consumer.CooperativeStickyAssignor'],
  ['admin', '2.5', 'default.api.timeout.ms=5000', 'M17 request.timeout.ms=5000'],
  ['admin', '2.5', 'default.api.timeout.ms=30000'],
  ['admin', '2.4', 'default.api.timeout.ms=5000'],
  ['broker', '4.4', 'replica.lag.time.max.ms=400', 'ordering -replica.lag.time.max.ms'],
  ['broker', '3.9', 'controller.quorum.fetch.timeout.ms=-1', 'fails-later -controller.quorum.fetch.timeout.ms'],
  ['topic', '4.4', 'min.insync.replica=2', 'M22 -min.insync.replica min.insync.replicas=2'],
  ['topic', '4.4', 'log.retention.hours=48', 'M22 -log.retention.hours retention.ms=172800000'],
  ['topic', '4.4', 'log.retention.hours=-1', 'M22 -log.retention.hours retention.ms=-1'],
  ['topic', '4.4', 'retention.ms=infinite', 'M21 retention.ms=9223372036854775807'],
  ['topic', '4.4', 'retention.ms=long', 'M21'],
  ['topic', '4.4', 'cleanup.policy=Compact,Delete', 'invalid-value cleanup.policy=compact,delete'],
  ['topic', '4.4', 'min.insync.replicas=two', 'M21'],
  ['consumer', '4.4', 'enable.auto.commit=no', 'invalid-value enable.auto.commit=false'],
  ['consumer', '4.4', 'auto.offset.reset=smallest', 'invalid-value auto.offset.reset=earliest'],
  ['consumer', '4.4', 'auto.offset.reset=earlist', 'invalid-value auto.offset.reset=earliest'],
  ['consumer', '4.4', 'auto.offset.reset=first', 'invalid-value'],
  ['consumer', '4.4', 'isolation.level=read-committed', 'invalid-value isolation.level=read_committed'],
  ['producer', '4.4', 'acks="1"', 'invalid-value acks=1'],
  ['producer', '4.4', 'delivery.timeout.ms=Integer.MAX_VALUE', 'M21 delivery.timeout.ms=2147483647'],
  ['broker', '3.9', 'broker.id=one', 'M21'],
]

test.for(cases)('Kafka accepts a %s of %s with %s after the repair', ([component, kafka, given, ...fixes]) => {
  const settings = Object.fromEntries(given.split(' ').map((setting) => setting.split('=')))
  const { config, findings } = repair(configOf(component, kafka, settings))
  expect(findings.map(({ id, fix }) => `${id} ${formatChanges(fix)}`.trim())).toEqual(fixes)
  expect(verdictOf(config).rejections).toEqual([])
})

test('a short delivery timeout names the sum, and the last release that accepts it', () => {
  const sentenceOf = (delivery: number): string =>
    toPlainText(repair(configOf('producer', '4.4', { 'delivery.timeout.ms': delivery })).findings[0].sentence)
  expect(sentenceOf(30_000)).toMatch(/30005.*Kafka 3\.9\.2 still accepts/)
  expect(sentenceOf(29_999)).not.toContain('still accepts')
})

test('a fix that removes the session timeout for the consumer protocol names the one that applies instead', () => {
  const { findings } = repair(
    configOf('consumer', '4.1', { 'group.protocol': 'consumer', 'session.timeout.ms': 120_000 }),
  )
  expect(toPlainText(findings[0].withFix)).toContain('the broker’s group.consumer.session.timeout.ms=45000')
})
