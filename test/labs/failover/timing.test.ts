// What depends on timing that a user cannot choose, and the limit of a run.

import { expect, test } from 'vitest'
import { runToEnd } from '../../../src/base/core/engine/simulation.ts'
import { limits } from '../../../src/base/scenario/limits.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { engine } from '../../../src/labs/failover/engine.ts'
import { compile } from '../../../src/labs/failover/scenario/compile.ts'
import { fault, read, run } from './run.ts'

const overSeeds = (setup) => Array.from({ length: 12 }, (_, seed) => run({ until: 8000, ...setup, seed }))
const faults = [fault('shut down', 0, 2000)]

test.each([
  ['4.4', '1', undefined, true],
  ['2.8', '1', undefined, true],
  ['4.4', '1', 0, false],
  ['4.4', 'all', undefined, false],
])(
  'in %s with acks=%s and a metadata spread of %s, a controlled shutdown can lose records: %s',
  (kafka, acks, metadataSpread, loses) => {
    const runs = overSeeds({ kafka, config: { acks }, faults, workload: { recordEvery: 70, metadataSpread } })
    expect(runs.some(({ values }) => values.lost > 0)).toBe(loses)
  },
)

test('a follower that learns of an election before the new leader delays writes by its backoff', () => {
  const runs = overSeeds({ faults, config: { 'replica.fetch.backoff.ms': 3000 } })
  const slow = runs.filter(({ values }) => values.outage > 2000)
  expect(slow.length).toSatisfy((count) => count > 0 && count < runs.length)
  for (const { longest, partsOf } of slow)
    expect(partsOf(longest).find(({ from, to }) => to - from > 2000).kind).toBe('follower backs off')
})

test('the periodic metadata update that finds a new leader can come at any time', () => {
  const config = { 'metadata.max.age.ms': 10_000, acks: '1' }
  const runs = overSeeds({ until: 30_000, faults: [fault('pause', 0, 2000)], config })
  expect(new Set(runs.map(({ values }) => Math.round(values.outage / 1000))).size).toBeGreaterThan(5)
})

test.each([undefined, 0, 300, 900])('a link keeps a metadata spread of %s', (metadataSpread) => {
  const { scenario } = read({ workload: { metadataSpread } })
  expect(decode(encode(scenario)).scenario.world.workload.metadataSpread).toBe(metadataSpread)
})

test('a run with the limit of the command stops after 750,000 records', () => {
  const { scenario } = read({
    until: '1h',
    nodes: 1,
    workload: { partitions: 12, recordEvery: 1 },
    config: { 'linger.ms': 100 },
  })
  const { trace } = runToEnd(engine.begin(compile(scenario, 0, limits.eventsHeadless), scenario.until))
  expect([trace.ended, trace.until]).toEqual(['rows', 750_000 / 12])
})
