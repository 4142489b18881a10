// The candidates that the page lists for a choice of a node are those that the simulated client had.

import { expect, test } from 'vitest'
import { nodeChoicesOf } from '../../../src/analysis/documents/nodeChoices.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { arrayOf } from '../../../src/base/core/arrays.ts'
import { eventsOfKind, fieldOf } from '../../../src/base/core/trace/trace.ts'
import { CONNECT } from '../../../src/simulation/client/trace/events.ts'
import { editedPreset } from '../../support/run.ts'

function traceOf(values, seed?: number) {
  const scenario = editedPreset('two-dead-of-three', values)
  return runScenario({ ...scenario, seed: seed ?? scenario.seed, variants: scenario.variants.slice(0, 1) }).traces[0]
}

const namesOf = (candidates): string => candidates.map(({ name }) => name.at(-1)).join('')

test('in the run of the claim, Kafka 2.6 passes over the last node of its list twice', () =>
  expect(
    nodeChoicesOf(traceOf({})).map(({ candidates }) => [
      namesOf(candidates),
      namesOf(candidates.filter(({ isLast }) => isLast)),
      namesOf(candidates.filter(({ isChosen }) => isChosen)),
    ]),
  ).toEqual([
    ['213', '3', '1'],
    ['213', '3', '1'],
    ['213', '3', '3'],
  ]))

test.each(arrayOf(12, (n) => [3 + (n % 4), n + 1]))(
  'with %i brokers and seed %i, Kafka 2.6 chooses the candidate before the place at which its search starts',
  (nodes, seed) => {
    const trace = traceOf({ nodes }, seed)
    const choices = nodeChoicesOf(trace)
    expect(choices).toHaveLength(eventsOfKind(trace, CONNECT).length)
    for (const { event, candidates } of choices) {
      expect(candidates).toHaveLength(nodes)
      expect(candidates.filter(({ isChosen }) => isChosen)).toEqual([
        candidates.at(fieldOf(trace, event, 'offset') - 1),
      ])
    }
  },
)

test('a node is no candidate during its reconnect backoff', () =>
  expect(namesOf(nodeChoicesOf(traceOf({ 'reconnect.backoff.ms': 200_000 }))[1].candidates)).toBe('23'))
