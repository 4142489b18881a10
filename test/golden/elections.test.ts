// The range of a quorum's time without a leader, against kills of the leader of 3 real controllers.

import { expect, test } from 'vitest'
import { runScenario } from '../../src/analysis/results/runScenario.ts'
import { labOf } from '../../src/base/scenario/labs.ts'
import { parse, run } from '../../src/entry/library/index.ts'
import { readGolden } from '../support/golden.ts'
import { withTable } from '../support/results.ts'

const kills = readGolden('elections.real.jsonl')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line))

test.each([
  ['4.4.0', 0],
  ['4.4.0', 10],
  ['3.9.1', 0],
  ['3.9.1', 10],
])('Kafka %s with %i ms of added latency: 22 of 25 real times are within 200 ms of the range', (kafka, latency) => {
  const world = { latency: Math.max(1, latency), faults: [{ kind: 'stop', node: 0, at: 2100 }] }
  const run = withTable(runScenario(parse({ lab: 'quorum', until: '10 s', world, variants: [{ kafka }] })))
  const { min, max } = run.analysis.answers[0].spreads.leaderless
  const times = kills.flatMap((each) => (each.kafka === kafka && each.latency === latency ? each.leaderAfter : []))
  expect(times).toHaveLength(25)
  expect(times.filter((time) => min - 200 <= time && time <= max + 200).length).toBeGreaterThanOrEqual(22)
})

const medianOf = (values) => values.toSorted((a, b) => a - b)[values.length >> 1]

test.each([
  ['4.4.0', 0],
  ['4.4.0', 10],
  ['3.9.1', 0],
  ['3.9.1', 10],
])('a quorum from New with Kafka %s and %i ms of added latency has the real median within 5%', (kafka, latency) => {
  const { workload } = labOf({ lab: 'quorum' }).ownSystem
  const times = Array.from({ length: 50 }, (_, seed) => {
    const world = { latency: Math.max(1, latency), workload, faults: [{ kind: 'stop', node: 0, at: 4000 + 10 * seed }] }
    return run({ lab: 'quorum', seed, until: 12_000, world, variants: [{ kafka }] }).variants[0].measures.leaderless
      .value
  })
  const real = kills.filter((each) => each.kafka === kafka && each.latency === latency)
  const realMs = medianOf(real.map(({ leaderAfter }) => leaderAfter))
  expect(Math.abs(medianOf(times) - realMs)).toBeLessThan(0.05 * realMs)
})
