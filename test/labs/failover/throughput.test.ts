// A connection carries one TCP window in each round trip.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { fromLink, parse, toLink } from '../../../src/entry/library/index.ts'
import { findThroughputLimits } from '../../../src/labs/failover/scenario/throughput.ts'
import { command, verify } from '../../support/smallBudgetEntries.ts'

const FOUR_BUFFERS = [
  'replica.socket.receive.buffer.bytes',
  'socket.send.buffer.bytes',
  'socket.receive.buffer.bytes',
  'send.buffer.bytes',
]
const buffersOf = (size) => Object.fromEntries(FOUR_BUFFERS.map((key) => [key, size]))

const fileOf = (workload = {}, config = {}, rest = {}) => ({
  lab: 'failover',
  until: 10_000,
  world: {
    faults: [],
    workload: { partitions: 12, rate: 10_000, recordSize: 1000, zones: 3, zoneLatency: 40, ...workload },
  },
  variants: [{ kafka: '4.4', config: { 'linger.ms': 20, 'batch.size': 262_144, ...config } }],
  requirements: ['lost = 0'],
  ...rest,
})
const limitsOf = (...file) => findThroughputLimits(parse(fileOf(...file)), 0)
const keysOf = (...file) => limitsOf(...file).map(({ key }) => key)

test('a follower that is 40 ms away cannot fetch 3.3 MB/s, and the output names its buffer', async () => {
  const { stdout } = await command('run - --quick', JSON.stringify(fileOf()))
  const text = stdout.replace(/\s+/g, ' ')
  expect(text).toMatch(/follower’s connection to a leader needs 3\.3.MB\/s, but carries only about 0\.82.MB\/s/)
  expect(text).toContain('Set replica.socket.receive.buffer.bytes and socket.send.buffer.bytes to -1')
  expect(text).not.toContain('Nothing fails in this run')
})

test('such a run passes no requirement, although a slower system does', () => {
  expect(verify(fileOf({ rate: 100 })).holds).toBe(true)
  expect(verify(fileOf()).holds).toBe(false)
})

test('a receive buffer gives a window of its own size, so the default does not carry 1.17 MB/s', () => {
  expect(keysOf({ rate: 3500 })).toContain('replica.socket.receive.buffer.bytes')
  expect(verify(fileOf({ rate: 3500 }, {}, { requirements: ['outage <= 2 s'] })).holds).toBe(false)
  expect(keysOf({ rate: 3500 }, buffersOf(102_400))).toEqual([])
})

test('a limit needs some distance', () => expect(limitsOf({ zoneLatency: 1 })).toEqual([]))

test('a record without a size counts as 1 kB, and the warning asks for the size', () => {
  const [{ text }] = limitsOf({ recordSize: 0 })
  expect(text).toMatch(/for records of 1 kB.* may fall behind.*enter the size of your records/)
})

test('with compression, the warning is not certain', () => {
  const [{ text }] = limitsOf({}, { 'compression.type': 'zstd' })
  expect(text).toMatch(/before compression.* may fall behind/)
})

test('the kernel caps a fixed size, unless it is new or the user says otherwise', () => {
  const workload = { rate: 18_000 }
  expect(limitsOf(workload, buffersOf(524_288))[0].text).toMatch(/about 2\.7.MB\/s.* to -1, .*net\.core\.rmem_max/)
  expect(limitsOf(workload, buffersOf(-1))).toEqual([])
  expect(limitsOf(workload, buffersOf(524_288), { assume: ['net.core.rmem_max'] })).toEqual([])
  const file = fileOf(workload, buffersOf(524_288))
  const onNewKernel = parse({ ...file, world: { ...file.world, kernel: { release: '6.18' } } })
  expect(findThroughputLimits(onNewKernel, 0)).toEqual([])
})

test('a buffer counts only for its own variant, and --set takes it', async () => {
  const file = fileOf()
  const [today] = file.variants
  const scenario = parse({
    ...file,
    variants: [today, { ...today, config: { ...today.config, ...buffersOf(-1) } }],
  })
  expect([0, 1].map((variant) => findThroughputLimits(scenario, variant).length)).toEqual([2, 0])

  const options = FOUR_BUFFERS.flatMap((key) => ['--set', `${key}=-1`])
  const { stdout } = await command(['scenario', '-', ...options], JSON.stringify(file))
  expect(findThroughputLimits(parse(stdout), 0)).toEqual([])
})

test.each([
  [
    'librdkafka',
    'producer',
    { 'socket.send.buffer.bytes': 200_000, 'socket.receive.buffer.bytes': 200_000 },
    { 'client.socket.send.buffer.bytes': 200_000 },
  ],
  [
    'librdkafka',
    'consumer',
    { 'socket.receive.buffer.bytes': 200_000 },
    { 'client.socket.receive.buffer.bytes': 200_000 },
  ],
  ['java', 'producer', { 'receive.buffer.bytes': 200_000, 'socket.send.buffer.bytes': 200_000 }, undefined],
  [
    'java',
    'consumer',
    { 'receive.buffer.bytes': 200_000, 'send.buffer.bytes': 200_000 },
    { 'receive.buffer.bytes': 200_000 },
  ],
  ['librdkafka', 'broker', { 'socket.send.buffer.bytes': 200_000 }, { 'socket.send.buffer.bytes': 200_000 }],
  ['java', 'controller', { 'socket.send.buffer.bytes': 200_000 }, undefined],
])('with %s, a buffer of the %s sizes only its own socket', (client, section, settings, expected) => {
  const scenario = parse(fileOf({ consumers: 1 }, {}, { variants: [{ client, config: { [section]: settings } }] }))
  expect(scenario.variants[0].config.cluster).toEqual(expected)
  expect(scenario.unsimulated).toBeUndefined()
})

test('a fetcher has whole partitions, which are those with the same remainder', () => {
  const workload = { rate: 9000, producers: 3 }
  expect(keysOf(workload, { 'num.replica.fetchers': 3 })).toEqual(['replica.socket.receive.buffer.bytes'])
  expect(keysOf(workload, { 'num.replica.fetchers': 4 })).toEqual([])
})

test('a Fetch gets about 1 MiB of a partition', () => {
  const [workload, config] = [
    { partitions: 1, rate: 20_000 },
    { ...buffersOf(-1), 'batch.size': 1_000_000 },
  ]
  expect(limitsOf(workload, config)).toMatchObject([
    { key: 'replica.fetch.max.bytes', text: expect.stringMatching(/about 13.MB/) },
  ])
  expect(limitsOf(workload, { ...config, 'replica.fetch.max.bytes': 2_097_152 })).toEqual([])
})

test('the proposed values remove each limit', () => {
  const workloads = fc.record({
    rate: fc.integer({ min: 100, max: 50_000 }),
    zoneLatency: fc.integer({ min: 2, max: 150 }),
    partitions: fc.integer({ min: 1, max: 30 }),
    consumers: fc.nat({ max: 4 }),
  })
  const law = fc.property(workloads, (workload) => {
    const config = {}
    const texts = limitsOf(workload).map(({ text }) => text)
    for (const text of texts) {
      const [, names, size] = /(?:[Rr]aise|Set) (.+?) to (?:at least )?(-?\d+)/.exec(text)
      const windowOf = (bytes) => (bytes === -1 ? 3 * 2 ** 20 : bytes)
      for (const key of names.split(' and '))
        if (windowOf(Number(size)) > windowOf(config[key] ?? 0)) config[key] = Number(size)
    }
    const isToBeAssumed = (key) => texts.some((text) => text.includes(key) && text.includes('to your assumptions'))
    const assume = ['net.core.rmem_max', 'max.partition.fetch.bytes'].filter(isToBeAssumed)
    expect(limitsOf(workload, config, { assume })).toEqual([])
  })
  fc.assert(law, { seed: 1, numRuns: 60 })
})

test('the buffers that a file has stored for the whole scenario become settings of each variant', () => {
  const stored = {
    ...parse(fileOf({}, {}, { variants: [{ name: 'A' }, { name: 'B' }] })),
    unsimulated: ['socket.send.buffer.bytes', 'send.buffer.bytes', 'retention.ms'],
    unsimulatedValues: ['socket.send.buffer.bytes=262144', 'retention.ms=5000'],
  }
  for (const scenario of [parse(stored), fromLink(toLink(stored))]) {
    const cluster = { 'socket.send.buffer.bytes': 262_144, 'send.buffer.bytes': -1 }
    expect(scenario.variants.map(({ config }) => config)).toEqual([{ cluster }, { cluster }])
    expect(scenario).toMatchObject({ unsimulated: ['retention.ms'], unsimulatedValues: ['retention.ms=5000'] })
  }
})
