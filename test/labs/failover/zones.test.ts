import { expect, test } from 'vitest'
import { controllerStatesOf } from '../../../src/labs/failover/results/controllerStates.ts'
import { fault, run } from './run.ts'

const ELECTION = { electionTime: 2000, electionSpread: 0 }
const ofZone = (kind, zone, until) => ({ kind, zone, at: 5000, until })

test.each([3, 4, 5, 7, 9])('with %d brokers, each of 3 zones has a replica of each partition', (nodes) => {
  const { assignments } = run({ nodes, until: 1000, workload: { zones: 3, partitions: 9 } }).input
  expect(assignments.map(([leader]) => leader)).toEqual(assignments.map((_, n) => n % nodes))
  for (const replicas of assignments) expect(new Set(replicas.map((broker) => broker % 3)).size).toBe(3)
})

// biome-ignore format: a case is one line.
test.each([
  ['a killed standby', { combinedNodes: true }, fault('kill', 1, 5000), ''],
  ['a killed active controller', { combinedNodes: true }, fault('kill', 0, 5000), '5000 election, 7000 on broker 2'],
  ['a short pause', { combinedNodes: true }, fault('pause', 0, 5000, 6000), '5000 election, 6000 on broker 1'],
  ['1 of 3 zones', { zones: 3 }, ofZone('cut zone', 'A'), '5000 election, 7000 in zone B'],
  ['the smaller of 2 zones', { zones: 2 }, ofZone('stop zone', 'B'), ''],
  ['the larger of 2 zones', { zones: 2 }, ofZone('stop zone', 'A', 20_000), '5000 no majority, 23000 election, 25000 in zone A'],
])('the controller after the failure of %s', (_, workload, failure, expected) => {
  const states = controllerStatesOf(run({ workload: { ...ELECTION, ...workload }, faults: [failure] }))
  expect(states.slice(1).map(({ at, label }) => `${at} ${label}`).join(', ')).toBe(expected)
})

test('the brokers of a zone are fenced a whole session after the election', () => {
  const { sessions } = run({ nodes: 6, workload: { ...ELECTION, zones: 3 }, faults: [ofZone('stop zone', 'A')] })
  expect(sessions('fenced')).toEqual([16_001, 16_001])
})

test('a rolling restart of combined nodes lets no session expire', () => {
  const { values, sessions } = run({
    workload: { combinedNodes: true },
    faults: [{ kind: 'rolling restart', at: 5000 }],
  })
  expect([values.expired, sessions('unfenced').length]).toEqual([0, 3])
})
