// A broker that closes idle connections or returns with a new address, and a rolling restart of consumers.

import { describe, expect, test } from 'vitest'
import { textsOf } from '../../src/analysis/results/notes/note.ts'
import { notesOf } from '../../src/analysis/results/notes/notes.ts'
import { runScenario } from '../../src/analysis/results/runScenario.ts'
import { eventsOfKind, subjectAt, timeOf } from '../../src/base/core/trace/trace.ts'
import { parse, run } from '../../src/entry/library/index.ts'
import { DROPPED } from '../../src/simulation/client/trace/events.ts'

const measuresOf = (file) => run(file).variants.map(({ measures }) => measures)
const sends = (...times) => ({ partitions: 1, topicKnown: true, calls: times.map((at) => ({ what: 'send', at })) })

describe('connections.max.idle.ms of a broker', () => {
  const limited = (limit) => ({ kafka: '3.9', config: { broker: { 'connections.max.idle.ms': limit } } })
  const file = (workload, ...variants) => ({ lab: 'requests', until: '5 min', world: { nodes: 1, workload }, variants })
  const closesIn = (trace) =>
    eventsOfKind(trace, DROPPED)
      .filter((event) => subjectAt(trace, event).node === 1)
      .map((event) => Math.floor(timeOf(trace, event) / 1000))

  test('counts from the last request, and only in its variant', () =>
    expect(
      runScenario(parse(file(sends(0, '100 s'), limited('2 min'), limited(150_000), {}))).traces.map(closesIn),
    ).toEqual([[220], [250], []]))

  test('is reported as harmless', () => {
    const result = runScenario(parse(file(sends(0, '4 min'), limited(120_000))))
    expect(result.readings[0].slowest.value).toBeLessThan(20)
    expect(textsOf(notesOf(result, [0])).join('')).toContain('harmless')
  })

  test('a bad value is reported where the file has it', () =>
    expect(() => parse(file(sends(0), limited('soon')))).toThrow('variants.0.config.broker.connections.max.idle.ms'))
})

test.each([{}, { by: 'ARP' }])('only Kafka 2.1.0 never finds a new address: %o', (oldAddress) => {
  const faults = [{ kind: 'new address', node: 0, at: '4 s', until: '24 s', ...oldAddress }]
  const variants = ['2.0', '2.1.0', '2.1.1', '4.4'].map((kafka) => ({ kafka }))
  const world = { nodes: 1, workload: sends(0, '10 s', '20 s', '30 s'), faults }
  expect(measuresOf({ lab: 'requests', until: '3 min', world, variants }).map(({ failed }) => failed.value)).toEqual([
    0, 3, 0, 0,
  ])
})

test.each([2, 36])('a rolling restart reaches each of %i consumers', (nodes) => {
  const faults = [{ kind: 'rolling restart', at: '10 s', downtime: '8 s', gap: '6 s' }]
  const world = { nodes, workload: { partitions: nodes, recordEvery: 1000 }, faults }
  const variants = [{}, { config: { 'group.instance.id': 'pod' } }]
  expect(
    measuresOf({ lab: 'groups', until: 'auto', world, variants }).map(({ rebalances }) => rebalances.value),
  ).toEqual([2 * nodes, 0])
})

test('a connection that only metadata updates keep open gets a warning', () => {
  const world = { nodes: 1, workload: sends(0, '400 s'), faults: [{ kind: 'drop idle', node: 0, idleFor: '350 s' }] }
  const result = runScenario(parse({ lab: 'requests', until: '8 min', world }))
  expect(textsOf(notesOf(result, [0])).join()).toContain('metadata.max.age.ms')
})
