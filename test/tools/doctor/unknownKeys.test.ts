import { expect, test } from 'vitest'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { withChanges } from '../../../src/tools/doctor/trial.ts'
import { unknownKeyFindings } from '../../../src/tools/doctor/unknownKeys.ts'
import { configOf, formatChanges } from '../../support/doctor.ts'

test.each([
  ['producer', '4.4', 'request.timeout', 'risky', 'mean request.timeout.ms? Its default of 30000 applies'],
  ['producer', '4.4', 'delivery.timout.ms', 'risky', 'mean delivery.timeout.ms?'],
  ['producer', '4.4', 'max.connections.idle.ms', 'risky', 'mean connections.max.idle.ms?'],
  ['admin', '2.7', 'connections.setup.timeout.ms', 'risky', 'mean socket.connection.setup.timeout.ms?'],
  ['broker', '4.4', 'quorum.fetch.timeout.ms', 'risky', 'mean controller.quorum.fetch.timeout.ms?'],
  ['broker', '4.4', 'retention.ms', 'notable', 'of topics'],
  ['producer', '4.4', 'message.timeout.ms', 'notable', 'librdkafka. Did you mean delivery.timeout.ms?'],
  ['producer', '4.4', 'min.insync.replicas', 'notable', 'of brokers and topics'],
  ['producer', '3.6', 'retry.backoff.max.ms', 'notable', 'was added in Kafka 3.7.0'],
  ['producer', '3.7', 'retry.backoff.max.ms', 'fine', 'Each setting that was read'],
  ['producer', '4.4', 'timeout.ms', 'notable', 'removed after Kafka 0.10.2.2'],
  ['broker', '4.3.2', 'max.decompressed.message.bytes', 'fine', 'Each setting that was read'],
  ['topic', '4.3', 'max.decompressed.message.bytes', 'fine', 'Each setting that was read'],
  ['broker', '4.3.1', 'max.decompressed.message.bytes', 'notable', 'Kafka 4.2.2 has it, and so does Kafka 4.3.2.'],
  ['topic', '4.4', 'segment.jitter.ms', 'fine', 'Each setting that was read'],
] as const)('%s %s with %s is %s', (component, kafka, key, severity, words) => {
  const config = configOf(component, kafka, { [key]: 45_000 })
  const [finding] = unknownKeyFindings(config)
  expect(toPlainText(finding.sentence)).toContain(words)
  expect(finding.severity).toBe(severity)
  if (severity === 'risky')
    expect(unknownKeyFindings(withChanges(config, finding.fix?.changes ?? []))).toMatchObject([{ severity: 'fine' }])
})

// biome-ignore format: one line a case
test.each([
  ['a setting of another client stays', 'producer', 'none', 'session.timeout.ms', 9000, ''],
  ['a setting of another release stays', 'producer', 'none', 'block.on.buffer.full', true, ''],
  ['librdkafka may read the file too', 'producer', 'none', 'message.timeout.ms', 45_000, 'delivery.timeout.ms=45000'],
  ['a framework has no such reader', 'producer', 'spring-boot', 'message.timeout.ms', 45_000, '-message.timeout.ms delivery.timeout.ms=45000'],
  ['a security setting is not renamed', 'producer', 'spring-boot', 'sasl.mechanisms', 'PLAIN', ''],
  ['an ID is not renamed', 'consumer', 'none', 'group.idd', 'orders', ''],
  ['a rename does not weaken acks', 'producer', 'none', 'ack', 1, ''],
  ['a rename does not delete records', 'broker', 'none', 'retention.ms', 1000, ''],
  ['a rename does not assume brokers', 'broker', 'none', 'min.isr', 2, ''],
] as const)('%s', (_, component, framework, key, value, fix) => {
  const [finding] = unknownKeyFindings({ ...configOf(component, '4.4', { [key]: value }), framework })
  expect(formatChanges(finding.fix)).toBe(fix)
  expect(finding.noFix === undefined).toBe(fix !== '')
})

test('a setting of a plugin is no finding', () => {
  expect(unknownKeyFindings(configOf('producer', '4.4', { 'schema.registry.url': '' }))).toEqual([])
})

test.each([
  [5000, '-delivery.timeout delivery.timeout.ms=5000 request.timeout.ms=2500'],
  [-1, ''],
])('delivery.timeout=%i is renamed only with a value that Kafka accepts', (value, fix) => {
  const [finding] = unknownKeyFindings(configOf('producer', '4.4', { 'delivery.timeout': value }))
  expect(formatChanges(finding.fix)).toBe(fix)
})
