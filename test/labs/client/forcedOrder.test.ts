// A scenario can force the client's random choices, but only to values that Kafka could have drawn.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { eventsOfKind, subjectAt, timeOf } from '../../../src/base/core/trace/trace.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { CONNECT } from '../../../src/simulation/client/trace/events.ts'
import { integer, seeds } from '../../support/client/librdkafkaCases.ts'
import { traceOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

function attemptsOf(kafka: string, seed: number, world: object, config = {}): { at: number; host: number }[] {
  const trace = traceOf(parse({ lab: 'client', seed, until: 1000, world, variants: [{ kafka, config }] }))
  return eventsOfKind(trace, CONNECT)
    .filter((event) => subjectAt(trace, event).node < 0)
    .map((event) => ({ at: timeOf(trace, event), host: subjectAt(trace, event).host }))
}

test('a forced order gives a client that draws its offset once the attempts of a run without that order', () => {
  const kinds = fc.array(fc.constantFrom('black hole', 'refuse'), { minLength: 1, maxLength: 2 })
  fc.assert(
    fc.property(fc.constantFrom('0.8.2', 'kip-19-draft'), seeds, kinds, integer(0, 2), (kafka, seed, list, first) => {
      const world = { nodes: 3, faults: list.map((kind, node) => ({ kind, node })) }
      const forced = attemptsOf(kafka, seed, { ...world, inOrder: true, firstBroker: first })
      const free = Array.from({ length: 12 }, (_, n) => attemptsOf(kafka, n + 1, { ...world, firstBroker: first }))
      expect(free).toContainEqual(forced)
    }),
    { numRuns: sampledRuns(20), endOnFailure: true },
  )
})

test.each([
  ['stays with a silent broker', 'black hole', [0]],
  ['goes on to the next listed broker during the backoff after a refusal', 'refuse', [0, 1]],
])('with a forced order, Kafka 0.8.2 %s', (_, kind, expected) => {
  for (const seed of [1, 2, 3, 4, 5, 6]) {
    const world = { nodes: 3, inOrder: true, faults: [{ kind, node: 0 }] }
    const attempts = attemptsOf('0.8.2', seed, world, { 'reconnect.backoff.ms': 500 })
    expect([...new Set(attempts.map(({ host }) => host))]).toEqual(expected)
  }
})
