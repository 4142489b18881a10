import { expect, test } from 'vitest'
import { rowsOfKind } from '../../../src/base/core/trace/trace.ts'
import * as library from '../../../src/entry/library/index.ts'
import { DELIVERED } from '../../../src/labs/failover/consumers/events.ts'
import { dice, seeds } from './random.ts'
import { fault, run } from './run.ts'

const KEY = 'offsets.topic.replication.factor'

test.each(seeds(40))('seed %i: a group reads unless a stated factor exceeds the brokers', (seed) => {
  const { below, pick } = dice(seed)
  const [nodes, factor] = [1 + below(4), below(6)]
  const [kafka, config] = pick([
    ['2.8', {}],
    ['3.9', {}],
    ['4.4', {}],
    ['4.4', { 'group.protocol': 'consumer' }],
  ])
  const { trace, values, scenario } = run({
    seed,
    nodes,
    kafka,
    until: 20_000,
    config: { ...config, ...(factor > 0 && { [KEY]: factor }) },
    workload: { consumers: 1 + below(3), partitions: 1 + below(3), recordEvery: 1000 },
    faults: pick([[], [fault('kill', 0, 3000, 5000)], [{ kind: 'restart consumers', at: 3000 }]]),
  })
  expect(rowsOfKind(trace, DELIVERED).length === 0).toBe(factor > nodes)
  expect(String(library.run(scenario).caveats).includes('cannot create the offsets topic')).toBe(factor > nodes)
  expect(values.failed).toBe(0)
})
