// Files, links and options that name librdkafka, as people write them.

import { describe, expect, test } from 'vitest'
import { ACK_TIMEOUT_KEY } from '../../../src/base/kafka/settings/librdkafkaKeys.ts'
import { fromValue, toFile } from '../../../src/base/scenario/file.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { readLinkedBaseline } from '../../../src/base/scenario/link/was.ts'
import { describeProblem, Reader } from '../../../src/base/scenario/parse/reader.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { withInputs } from '../../../src/entry/cli/setOption.ts'

function open(variant: object, rest: object = {}) {
  const read = fromValue({ lab: 'failover', world: { workload: { consumers: 1 } }, variants: [variant], ...rest })
  const scenario = ('scenario' in read ? read.scenario : undefined) as Scenario
  const said = [...('problems' in read ? read.problems : []), ...(read.warnings ?? [])].map(describeProblem).join('\n')
  return { scenario, said, values: scenario?.variants[0].config.cluster ?? {} }
}

const targets = { producer: 'librdkafka', consumers: 'librdkafka' }
const own = (config: object) => open({ client: 'librdkafka', config })
const inherited = (config: object) => open({ config }, { targets })

describe('the choice of a client', () => {
  test.each([
    [{ client: 'librdkafka' }, targets],
    [{ Clients: 'LibRdKafka' }, targets],
    [{ clients: { consumer: 'librdkafka', producer: 'Java' } }, { consumers: 'librdkafka' }],
    [{ client: 'java' }, undefined],
  ])('%j', (variant, clients) => {
    const { scenario, said } = open(variant)
    expect([scenario.variants[0].clients, said]).toEqual([clients, ''])
  })

  test.each(['python', 'Go', 'confluent-kafka', '.NET'])('%s gets a hint', (client) => {
    expect(open({ client }).said).toMatch(/^variants\.0\.clients: .* Confluent’s .* use "librdkafka"/)
  })

  test('is a problem in a lab without it', () => {
    expect(open({ client: 'librdkafka' }, { lab: 'quorum', world: {} }).said).toContain('cannot run librdkafka')
  })

  test('at the top level gets a hint', () => {
    expect(open({}, { client: 'librdkafka' }).said).toContain('Did you mean "clients" in variants.0?')
  })

  test('names the variants that have no name', () => {
    const { scenario } = open({}, { variants: [{ kafka: '4.3' }, { kafka: '4.3', client: 'librdkafka' }] })
    expect(scenario.variants.map(({ name }) => name)).toEqual(['Java 4.3', 'librdkafka'])
  })

  test('leaves no switch of the Java client', () => {
    expect(open({ client: 'librdkafka', knobs: { nodeChoice: 'last visited' } }).said).toContain('librdkafka has no')
  })
})

describe.each([own, inherited])('the settings of librdkafka in a file', (read) => {
  test.each([
    [{ 'delivery.timeout.ms': '3 s' }, { 'message.timeout.ms': 3000 }],
    [{ 'delivery.timeout.ms': 0 }, { 'message.timeout.ms': 0 }],
    [
      { 'message.timeout.ms': 0, 'connections.max.idle.ms': 0 },
      { 'message.timeout.ms': 0, 'connections.max.idle.ms': 0 },
    ],
    [{ 'queue.buffering.max.ms': 0.5 }, { 'linger.ms': 0.5 }],
    [{ 'linger.ms': '0.5' }, { 'linger.ms': 0.5 }],
    [
      { 'topic.request.required.acks': 1, 'max.in.flight': 9 },
      { acks: '1', 'max.in.flight.requests.per.connection': 9 },
    ],
    [{ 'queue.buffering.max.kbytes': 64 }, { 'queue.buffering.max.kbytes': 64 }],
    [{ 'topic.metadata.refresh.interval.ms': '-1' }, { 'topic.metadata.refresh.interval.ms': -1 }],
    [{ consumer: { 'socket.timeout.ms': 900 } }, { 'consumer.socket.timeout.ms': 900 }],
    [
      { consumer: { 'partition.assignment.strategy': 'roundrobin' } },
      { 'partition.assignment.strategy': 'range,roundrobin' },
    ],
  ])('%j', (config, expected) => {
    expect(read(config)).toMatchObject({ values: expected, said: '' })
  })

  test('acks=2 is open', () => {
    const { scenario, values } = read({ acks: 2 })
    expect([scenario.unsimulated, values]).toEqual([['acks'], {}])
  })

  test('a conflict has the rule of librdkafka', () => {
    expect(read({ 'enable.idempotence': true, acks: 1 }).said).toContain('librdkafka does not start')
  })

  test('a setting that only Java has gets a warning', () => {
    expect(read({ 'max.block.ms': 5 })).toMatchObject({ values: {}, said: expect.stringContaining('Only the Java') })
  })
})

describe('request.timeout.ms', () => {
  test('is librdkafka’s in a variant with its own client, and is written so', () => {
    const { scenario, values, said } = own({ 'request.timeout.ms': 2000 })
    expect([values, said]).toEqual([{ [ACK_TIMEOUT_KEY]: 2000 }, ''])
    expect(toFile(scenario)).toContain('"request.timeout.ms": 2000')
  })

  test('is Java’s with only `targets`, with a warning', () => {
    const { values, said } = inherited({ 'request.timeout.ms': 2000 })
    expect(values).toEqual({ 'socket.timeout.ms': 2000 })
    expect(said).toMatch(/socket\.timeout\.ms.*"clients"/)
  })

  test('is Java’s in the `was` of an old link', () => {
    const { scenario } = inherited({ 'request.timeout.ms': 2000 })
    const was = readLinkedBaseline({ ...scenario, view: { was: 'v1.max.block.ms:7 v1.request.timeout.ms:9000' } })
    expect(was?.variants[0].config.cluster).toEqual({ 'socket.timeout.ms': 9000 })
  })

  test('gets back the value that the delivery timeout had shortened', () => {
    const config = { 'delivery.timeout.ms': 30_000, 'request.timeout.ms': 29_980, 'linger.ms': 20 }
    const { scenario, values } = open({ config }, { targets: { ...targets, socketTimeout: 60_000, ackTimeout: 7 } })
    expect(values).toMatchObject({ 'socket.timeout.ms': 60_000, [ACK_TIMEOUT_KEY]: 7 })
    expect(scenario.targets).toEqual(targets)
  })
})

test('a setting that only librdkafka has is open for a Java client, under its own name', () => {
  const { scenario, said } = open({ config: { consumer: { 'api.version.request.timeout.ms': 5 } } })
  expect(scenario.unsimulated).toEqual(['api.version.request.timeout.ms'])
  expect(said).toContain('Only librdkafka has it.')
})

test('in Connections, only librdkafka has a delivery timeout', () => {
  const { scenario } = open({}, { lab: 'client', world: {}, variants: [{}, { client: 'librdkafka' }] })
  const input = inputOf(scenario, 'delivery.timeout.ms')
  expect([0, 1].map((variant) => input?.get(scenario, variant))).toEqual([undefined, 300_000])
})

test('a value outside the range is refused, and with only `targets` it is moved into the range', () => {
  const config = { 'socket.connection.setup.timeout.ms': 500 }
  expect(own(config).said).toContain('librdkafka accepts only whole numbers from 1000')
  expect(inherited(config)).toMatchObject({
    values: { 'socket.connection.setup.timeout.ms': 1000 },
    said: expect.stringContaining('The run uses 1000 instead'),
  })
})

test.each([
  ['socket.timeout.ms=5s', { 'socket.timeout.ms': 5000 }, ''],
  ['request.timeout.ms=5s', { 'socket.timeout.ms': 5000 }, ACK_TIMEOUT_KEY],
  ['topic.request.timeout.ms=5s', { [ACK_TIMEOUT_KEY]: 5000 }, ''],
  ['queue.buffering.max.ms=0.5', { 'linger.ms': 0.5 }, ''],
  ['queue.buffering.max.kbytes=64', { 'queue.buffering.max.kbytes': 64 }, ''],
  ['buffer.memory=65536', { 'queue.buffering.max.kbytes': 64 }, ''],
  ['max.block.ms=1', undefined, 'librdkafka does not have max.block.ms'],
])('--set %s', (text, values, says) => {
  const reader = new Reader()
  const said: string[] = []
  const scenario = withInputs(open({}).scenario, [text, 'producerClient=librdkafka'], reader, (line) => said.push(line))
  expect(scenario.variants[0].config.cluster).toEqual(values)
  expect([...said, ...reader.problems.map(describeProblem)].join()).toEqual(says && expect.stringContaining(says))
})
