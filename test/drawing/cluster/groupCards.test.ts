import { describe, expect, test } from 'vitest'
import { addFault } from '../../../src/base/scenario/edit/edit.ts'
import { worldWithGroup } from '../../../src/labs/groups/scenario/presetParts.ts'
import { groupFaults } from '../../../src/labs/shared/group/faults.ts'
import { cardLaws, clusterIn } from '../../support/cardLaws.ts'
import { latestScenario } from '../../support/run.ts'

const system = { ...latestScenario('break-group'), until: 120_000 }
const variant = (name, kafka, group = {}) => ({ name, kafka, config: { group } })
const eager = variant('eager', '4.4')
const consumerProtocol = variant('consumer protocol', '4.4', { 'group.protocol': 'consumer' })
const old = variant('0.9', '0.9')
const variants = [
  eager,
  consumerProtocol,
  old,
  variant('cooperative', '4.4', { 'partition.assignment.strategy': 'CooperativeStickyAssignor' }),
  variant('commitSync()', '4.4', { 'enable.auto.commit': false, 'max.poll.interval.ms': 20_000 }),
]
const large = { ...system, world: worldWithGroup(20, { partitions: 100 }) }

cardLaws(
  'a group',
  { ...system, variants },
  { until: 120_000, cases: 40, kinds: Object.keys(groupFaults).filter((kind) => kind !== 'start') },
)
cardLaws('20 consumers', { ...large, variants }, { until: 120_000, cases: 4 })
cardLaws('a group with long batches', latestScenario('slow-member'), { until: 120_000, cases: 4 })
cardLaws('a group that skips time', system, { until: 7_200_000, cases: 2, isExact: false })

function broken(fault, only = eager, base = system) {
  const cluster = clusterIn(addFault({ ...base, variants: [only] }, { node: 0, at: 5000, on: true, ...fault }))
  const cardAt = (node, at) => cluster.nodes[node].cardAt(at)
  return {
    cluster,
    cardAt,
    rowsAt: (node, at) => cardAt(node, at).sections.flatMap(({ rows }) => rows),
    readsAt: (at) => cluster.activities[0].stateAt(at),
  }
}

describe('a consumer that pauses at 5 s', () => {
  const { cardAt, rowsAt, readsAt } = broken({ kind: 'pause' })
  const session = rowsAt(0, 20_000)[2].running

  test.each([21_000, 25_000, 40_000, 70_000])('has the same session at 20 s if it resumes at %i ms', (until) => {
    expect(session.armedAt).toBeLessThanOrEqual(5050)
    expect(broken({ kind: 'pause', until }, eager, latestScenario('break-group')).cardAt(0, 20_000)).toEqual(
      cardAt(0, 20_000),
    )
  })

  test('keeps its partitions, whose lag grows', () => {
    const lag = 15_000 / system.world.workload.recordEvery + 1
    expect(cardAt(1, 20_000).fault).toBe('frozen')
    expect(rowsAt(1, 20_000)[0].chips.map(({ name, text }) => `${name} ${text[0]}`)).toEqual([
      `p4 unread, lag ${lag}`,
      `p5 unread, lag ${lag}`,
    ])
    expect(readsAt(20_000)).toMatchObject({
      says: 'Reads of 2 of 6 partitions have stopped for',
      wait: { since: 5000, reason: 'The coordinator waits for a heartbeat from consumer 1.', timer: session },
    })
  })

  test('does not know that it is removed', () => {
    expect(rowsAt(0, session.deadline)[0].text).toContain('No owner: p4 p5')
    expect(rowsAt(1, 60_000)[0].chips).toMatchObject([{ isOutdated: true }, { isOutdated: true }])
    expect(rowsAt(2, 60_000)[0].chips.map(({ text }) => text[0])).toEqual(['lag 0', 'lag 0', 'lag 0'])
    expect(readsAt(60_000).wait).toBeUndefined()
  })
})

test.each(variants)('the timer of each wait is on a card, and the last one ends the wait: $name', (only) => {
  const { cluster, rowsAt, readsAt } = broken({ kind: 'crash' }, only)
  const changes = cluster.activities[0].changes()
  const timed = changes.flatMap((at) => (readsAt(at).wait?.timer ? { at, ...readsAt(at).wait } : []))
  for (const { at, timer } of timed)
    expect(cluster.nodes.flatMap((_, node) => rowsAt(node, at).map(({ running }) => running))).toContainEqual(timer)
  expect([timed[0].timer.id, timed.at(-1).timer.id]).toEqual(['session', 'heartbeat'])
  expect(readsAt(timed.at(-1).timer.deadline + 1000).wait).toBeUndefined()
})

test.each([
  ['poll', eager],
  ['session', old],
])('a consumer that hangs in a batch is found by its %s timer', (id, only) =>
  expect(broken({ kind: 'slow batch' }, only).readsAt(20_000).wait.timer.id).toBe(id),
)

test.each(variants)('only a consumer without a heartbeat thread cannot send one during its batch: $name', (only) => {
  const { cluster, readsAt } = broken({ kind: 'slow batch' }, only, { ...system, until: 400_000 })
  const reasons = cluster.activities[0].changes().map((at) => readsAt(at).wait?.reason)
  expect(reasons.join().includes('cannot send one during its batch')).toBe(only === old)
})

test.each([eager, consumerProtocol])('the old session of a restarted consumer runs down: $name', (only) => {
  const { rowsAt, readsAt } = broken({ kind: 'crash', until: 10_000 }, only)
  expect(rowsAt(0, 30_000)[2]).toMatchObject({
    running: rowsAt(0, 8000)[2].running,
    label: ['Old session of consumer 1', 'Old session'],
  })
  expect(readsAt(30_000).wait.reason).toContain('the former process of consumer 1')
})

test('the consumers of a large group share a card, unless they have a fault', () => {
  const { cluster, rowsAt } = broken({ kind: 'crash', node: 11 }, eager, large)
  expect(cluster.nodes.map(({ name }) => name).slice(3)).toEqual(['consumer 12', '17 more consumers'])
  expect(rowsAt(4, 20_000)[0].chips).toMatchObject([{ name: '85', tone: 'healthy' }])
})
