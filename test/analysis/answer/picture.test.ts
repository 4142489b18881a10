// The picture of a comparison has what explains its line, and leaves the rest to the table.

import { expect, test } from 'vitest'
import { snapshotOf } from '../../../src/analysis/export/snapshotOf.ts'
import { headContentOf } from '../../../src/analysis/results/headline/heads.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { labelText } from '../../../src/base/core/lanes/label.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { runOf as failoverRunOf } from '../../../src/labs/failover/results/variantRun.ts'
import { variantsOf } from '../../support/pictures.ts'
import { linked } from './comparisons.ts'

function snapshotWith(scenario, view = {}) {
  const run = runScenario({ ...scenario, view })
  return snapshotOf({ ...run, variants: variantsOf(run) }, {})
}

const set = (scenario, id, value, variants = [0, 1]) => inputOf(scenario, id).set(scenario, variants, value)
const timerIdsOf = ({ lanes }) => lanes.filter(({ timer }) => timer).map(({ timer }) => timer.id)
const refusedConnections = set(linked('longer backoff'), 'reconnect.backoff.max.ms', 10_000, [1])

test.each([
  {},
  { question: 'metadata,setup,syn-retries', pinned: true },
  { question: 'attempts,setup,syn-retries', pinned: true },
])('while brokers refuse connections, only backoffs have a lane in the view %o', (view) => {
  const ids = snapshotWith(refusedConnections, view).shown.flatMap(timerIdsOf)
  expect(ids.filter((id) => !id.endsWith('backoff'))).toEqual([])
})

test('a timer that the user has added keeps its lane', () => {
  const { shown } = snapshotWith(refusedConnections, { question: 'metadata,setup,,syn-retries' })
  for (const group of shown) expect(timerIdsOf(group)).toContain('syn-retries')
})

test('both variants show the same partition, although their longest outages are on different ones', () => {
  const scenario = set(linked('short request timeout'), 'partitions', 12)
  const snapshots = [1, 2, 3, 4].map((seed) => snapshotWith({ ...scenario, seed }))
  const ownPartitionsOf = (run) => run.traces.map((trace, n) => failoverRunOf(trace, run.scenario, n).partition)
  expect(snapshots.map(ownPartitionsOf).some(([today, proposal]) => today !== proposal)).toBe(true)
  for (const { groups } of snapshots) expect(groups[1].state.about).toBe(groups[0].state.about)
})

test('the lane of state shows that a stalled follower leaves the ISR', () => {
  const { state } = snapshotWith(linked('stalled follower'), { question: 'isrShrinks', pinned: true }).groups[1]
  expect(state.tracks.map(({ name }) => name)).toEqual(['leader', 'ISR'])
  expect(state.labels.map(labelText)).toEqual(expect.arrayContaining(['3 in sync', '2 in sync']))
})

test('a head leaves the counts to the table', () => {
  const snapshot = snapshotWith(linked('session and heartbeat'))
  expect(snapshot.readings[0].rebalances.value).toBeGreaterThan(0)
  for (const variant of snapshot.drawn) {
    const { figures, remark } = headContentOf(snapshot, variant, { hasResultLane: true, hasTable: true })
    expect([...figures.flatMap(({ words }) => words), remark].join()).not.toMatch(/rebalance|twice|removed/)
  }
})
