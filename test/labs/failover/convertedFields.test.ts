// What a scenario of a producer or a consumer group keeps when it becomes a failover.

import '../../support/labs.ts'
import { expect, test } from 'vitest'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { convert } from '../../../src/labs/failover/convert.ts'

function read(lab, world, until = 40_000) {
  const result = fromValue({ lab, until, world, variants: [{ kafka: '3.9' }] })
  if ('problems' in result) throw new Error(JSON.stringify(result.problems))
  return result.scenario
}

const sends = (count, every, fields = {}) => ({ what: 'send', count, every, ...fields })
const producing = (calls, until?) => read('requests', { workload: { partitions: 2, calls } }, until)
const group = (workload) => read('groups', { workload })

function withParked(scenario, parked) {
  return { ...scenario, variants: [{ ...scenario.variants[0], parked }] }
}

function withFaultAtAddress(kind, addresses) {
  const scenario = producing([sends(30, 100)])
  const nodes = scenario.world.nodes.map((node) => ({ ...node, addresses }))
  const faults = [{ kind, node: 0, address: 1, at: 5000, on: true }]
  return { ...scenario, world: { ...scenario.world, nodes, faults } }
}

const withWorkload = (workload) => ({ world: { workload } })

// biome-ignore format: one line a case
test.each([
  ['the longest series gives the interval, and its records take turns', () => producing([sends(5, 700), sends(30, 100)]), withWorkload({ recordEvery: 200 })],
  ['a series for one partition keeps its interval', () => producing([sends(30, 100, { partition: 1 })]), withWorkload({ recordEvery: 100 })],
  ['a fixed length stays', () => producing([sends(30, 100)]), { until: 40_000 }],
  ['a length with too many records becomes automatic', () => producing([sends(30, 10)], 200_000), { until: 'auto' }],
  ['a stop of the only address is a kill', () => withFaultAtAddress('stop', 1), { world: { faults: [{ kind: 'kill' }] } }],
  ['a producer keeps its parked settings', () => withParked(producing([sends(30, 100)]), { producer: { 'metadata.recovery.rebootstrap.trigger.ms': 5000 } }), { variants: [{ parked: { cluster: { 'metadata.recovery.rebootstrap.trigger.ms': 5000 } } }] }],
  ['a group keeps its rate', () => group({ rate: 7 }), withWorkload({ rate: 7 })],
])('%s', (_, build, expected) => {
  expect(convert(build())).toMatchObject(expected)
})

test.each([
  ['a stop of one of two addresses', () => withFaultAtAddress('stop', 2)],
  ['a group with a backlog', () => group({ backlog: 100 })],
])('%s cannot be converted', (_, build) => {
  expect(convert(build())).toBeUndefined()
})
