// A connection carries one TCP window in each round trip.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { parse, verify } from '../../../src/entry/library/index.ts'
import { findThroughputLimits } from '../../../src/labs/failover/scenario/throughput.ts'
import { command } from '../../support/command.ts'

const fileOf = (workload = {}, config = {}) => ({
  lab: 'failover',
  until: 10_000,
  world: {
    faults: [],
    workload: { partitions: 12, rate: 10_000, recordSize: 1000, zones: 3, zoneLatency: 40, ...workload },
  },
  variants: [{ kafka: '4.4', config: { 'linger.ms': 20, 'batch.size': 262_144, ...config } }],
  requirements: ['lost = 0'],
})
const limitsOf = (workload?, config?) => findThroughputLimits(parse(fileOf(workload, config)), 0)

test('a follower that is 40 ms away cannot fetch 3.3 MB/s, and the output names its buffer', async () => {
  const { stdout } = await command('run - --quick', JSON.stringify(fileOf()))
  const text = stdout.replace(/\s+/g, ' ')
  expect(text).toMatch(/follower’s connection to a leader needs 3\.3.MB\/s, but carries only about 1\.2.MB\/s/)
  expect(text).toContain('Raise replica.socket.receive.buffer.bytes')
  expect(text).not.toContain('Nothing fails in this run')
})

test('such a run passes no requirement, although a slower system does', () => {
  expect(verify(fileOf({ rate: 100 })).holds).toBe(true)
  expect(verify(fileOf()).holds).toBe(false)
})

test('a limit needs a record size and some distance', () => {
  expect(limitsOf({ recordSize: 0 })).toEqual([])
  expect(limitsOf({ zoneLatency: 1 })).toEqual([])
})

test('more fetchers, or buffers that the kernel sizes, lift the limit of a follower', () => {
  const keysWith = (config) => limitsOf({}, config).map(({ key }) => key)
  const automatic = { 'replica.socket.receive.buffer.bytes': -1, 'socket.send.buffer.bytes': -1 }
  expect(keysWith({ 'num.replica.fetchers': 4 })).toEqual(['socket.receive.buffer.bytes'])
  expect(keysWith(automatic)).toEqual(['socket.receive.buffer.bytes'])
})

test('the proposed buffers remove each limit', () => {
  const workloads = fc.record({
    rate: fc.integer({ min: 100, max: 50_000 }),
    zoneLatency: fc.integer({ min: 2, max: 150 }),
    partitions: fc.integer({ min: 1, max: 30 }),
    consumers: fc.nat({ max: 4 }),
  })
  const law = fc.property(workloads, (workload) => {
    const config = {}
    for (const { text } of limitsOf(workload)) {
      const [, names, size] = /Raise (.+) to at least (\d+)\.$/.exec(text)
      for (const key of names.split(' and ')) config[key] = Math.max(config[key] ?? 0, Number(size))
    }
    expect(limitsOf(workload, config)).toEqual([])
  })
  fc.assert(law, { seed: 1, numRuns: 60 })
})

test('a buffer with its default size is not an open setting', () => {
  expect(parse(fileOf({}, { 'socket.send.buffer.bytes': 102_400 })).unsimulated).toBeUndefined()
})
