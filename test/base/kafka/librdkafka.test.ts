// The cases that the recording lacks. Each was checked with the library.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { LibrdkafkaClient } from '../../../src/base/kafka/librdkafka/definitions.ts'
import { leadingInteger } from '../../../src/base/kafka/librdkafka/values.ts'
import { verdictOf } from '../../../src/base/kafka/librdkafka/verdict.ts'
import { type LibrdkafkaVersion, recordedLibrdkafka } from '../../../src/base/kafka/librdkafka/versions.ts'
import { sampledRuns } from '../../support/sample.ts'

test.each([
  [' 5', 5],
  ['+5 ', 5],
  ['08', 0],
  ['0x', 0],
  ['-0x1', -1],
  ['4294967297', 1],
  ['2147483648', -2147483648],
  ['99999999999999999999', -1],
  ['.5', undefined],
  [' ', undefined],
])('the integer in "%s" is %s', (text, number) => expect(leadingInteger(text)).toBe(number))

test('an integer in any base ends at its first other character', () => {
  const base = fc.constantFrom(['', 10] as const, ['0', 8] as const, ['0x', 16] as const)
  const rest = fc.tuple(fc.constantFrom('', 's', '_', ',', '.', ' ', 'ms'), fc.string())
  const property = fc.property(fc.integer(), base, rest, (number, [prefix, radix], [stop, tail]) => {
    const text = `${number < 0 ? '-' : ''}${prefix}${Math.abs(number).toString(radix)}${stop && stop + tail}`
    expect(leadingInteger(text)).toBe(number)
  })
  fc.assert(property, { numRuns: sampledRuns(500) })
})

test.each<[LibrdkafkaClient, LibrdkafkaVersion, string, string | undefined]>([
  ['consumer', '2.16.0', 'fetch.min.bytes=0', 'fetch.min.bytes'],
  ['producer', '2.16.0', 'fetch.min.bytes=0', undefined],
  ['consumer', '2.6.1', 'fetch.max.bytes=0 max.poll.interval.ms=5', 'fetch.max.bytes'],
  ['consumer', '2.16.0', 'fetch.max.bytes=0 max.poll.interval.ms=5', 'max.poll.interval.ms'],
  ['consumer', '2.16.0', 'queued.max.messages.kbytes=1000 receive.message.max.bytes=2000000', undefined],
  ['producer', '1.9.2', 'partition.assignment.strategy=sticky', 'partition.assignment.strategy'],
  ['producer', '2.16.0', 'queuing.strategy=lifo enable.idempotence=true', 'queuing.strategy'],
  ['producer', '2.16.0', 'topic.linger.ms=5', 'topic.linger.ms'],
  ['producer', '2.16.0', 'client.software.name=a metadata.request.timeout.ms=1000', undefined],
  ['producer', '2.16.0', 'transactional.id= enable.idempotence=false', undefined],
])('a %s of %s with %s is rejected for: %s', (client, version, text, key) => {
  const given = text.split(' ').map((each) => each.split('=') as [string, string])
  expect(verdictOf({ client, version, given }).rejections[0]?.keys[0]).toBe(key)
})

test.each([
  ['topic.metadata.refresh.fast.interval.ms', '2000'],
  ['retry.backoff.max.ms', '50'],
])('%s=%s gives 1 warning', (name, text) =>
  expect(verdictOf({ client: 'producer', version: '2.6.1', given: [[name, text]] }).warnings).toHaveLength(1),
)

test.each([
  ['1.6', '1.9.2'],
  ['0.11.6', '1.9.2'],
  ['v2.0.2', '2.6.1'],
  ['2.8.0', '2.6.1'],
  ['2.11.1', '2.16.0'],
  ['2.12', '2.16.0'],
  ['3', '2.16.0'],
  ['latest', undefined],
])('the rules for version %s are those of %s', (text, version) => expect(recordedLibrdkafka(text)).toBe(version))
