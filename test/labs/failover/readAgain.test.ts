// Only a new record ends a stop of reads.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { eventsOfKind, fieldOf, timeOf } from '../../../src/base/core/trace/trace.ts'
import { resultWithConsumers } from '../../../src/entry/cli/confirm/consumers.ts'
import * as library from '../../../src/entry/library/index.ts'
import { finalLogOf } from '../../../src/labs/failover/trace/queries.ts'
import { DELIVERED } from '../../../src/simulation/cluster/trace/consumerEvents.ts'
import { sampledRuns } from '../../support/sample.ts'
import { dice, seeds } from './random.ts'
import { fault, run } from './run.ts'

const longestGapOf = (times, until) => Math.max(...[...times, until].map((at, n) => at - (times[n - 1] ?? 0)))

test.each(seeds(sampledRuns(60)))('case %i: reads stop from one first delivery of a record to the next', (seed) => {
  const { below, pick } = dice(seed)
  // A consumer crashes while no record arrives. Retries can also put a record into the log twice.
  const { trace, records, values } = run({
    seed,
    until: 90_000,
    workload: { recordEvery: 500, consumers: 2, coordinator: 3 },
    config: {
      'enable.idempotence': pick([true, false]),
      'request.timeout.ms': pick([3000, 30_000]),
      consumer: { 'session.timeout.ms': 6000 + below(9000), 'auto.commit.interval.ms': pick([5000, 60_000]) },
    },
    faults: [
      fault(pick(['mute', 'cut link', 'pause']), 0, 9000, 35_000 + below(15_000)),
      { kind: 'crash', at: 8000 + below(5000) },
    ],
  })
  const log = finalLogOf(trace, 0).flatMap((batch) => records.filter((record) => record.batch === batch))
  const firstReadAt = new Map()
  for (const event of eventsOfKind(trace, DELIVERED))
    for (const record of log.slice(fieldOf(trace, event, 'from'), fieldOf(trace, event, 'to')))
      if (!firstReadAt.has(record)) firstReadAt.set(record, timeOf(trace, event))
  expect(values.readGap).toBe(longestGapOf([...firstReadAt.values()], trace.until))
})

test('a new record ends the stop, although a lost one had its offset', () => {
  const { values } = run({
    until: 120_000,
    workload: { recordEvery: 500, replicas: 2, consumers: 1, coordinator: 3 },
    config: { 'unclean.leader.election.enable': true, 'replica.lag.time.max.ms': 2000, 'min.insync.replicas': 1 },
    faults: [fault('cut replication', 1, 1000, 60_000), fault('kill', 0, 60_000)],
  })
  expect(values.lost).toBeGreaterThan(100)
  expect(values.readGap).toBeLessThan(15_000)
})

test('a rebalance does not cut an outage of 40 s in two', () => {
  const [{ measures }] = library.run(JSON.parse(readFileSync('test/labs/failover/readAgain.json', 'utf8'))).variants
  expect(measures.processedTwice.value).toBeGreaterThan(0)
  expect(measures.readGap.value).toBeGreaterThanOrEqual(40_000)
})

test.each(seeds(sampledRuns(60)))('real run %i: only the first delivery of a record counts', (seed) => {
  const { below } = dice(seed)
  const until = 60_000
  const times = seeds(8)
    .map(() => below(until))
    .sort((a, b) => a - b)
  const batch = (at, offset, id) => ({ at, process: 'clients', kind: 'batch', text: `0 ${offset} 1 ${id}` })
  // A truncation reuses the offsets. A record is read again at its own offset, or as a duplicate at a new one.
  const first = times.map((at, id) => batch(at, id % 5, id))
  const again = times.map((at, id) => batch(at + below(until - at), below(2) ? id % 5 : 10 + id, id))
  const events = [...first, ...again, { at: until, kind: 'stored', text: '5 6 7' }].sort((a, b) => a.at - b.at)
  const plan = { until, workload: { partitions: 1, backlog: 0, recordEvery: 200, timePerRecord: 0 } }
  expect(resultWithConsumers({ measures: {} }, events, plan).measures.readGap).toBe(longestGapOf(times, until))
})
