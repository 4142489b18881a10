// The rows of the lane Roles, compared with the lane that Each node draws for each of their nodes.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { labelText } from '../../../src/base/core/lanes/label.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { nodeStatesOf, stateLaneOf } from '../../../src/labs/quorum/lanes/state.ts'
import { quorumWorldOf } from '../../../src/labs/quorum/results/variantWorlds.ts'
import { sampledRuns } from '../../support/sample.ts'

const anyFault = fc
  .record({
    kind: fc.constantFrom('pause', 'cut link', 'stop'),
    node: fc.nat({ max: 4 }),
    at: fc.nat({ max: 4000 }),
    length: fc.integer({ min: 1, max: 6000 }),
  })
  .map(({ length, ...fault }) => ({ ...fault, until: fault.at + length }))

const anyScenario = fc
  .record({
    kafka: fc.constantFrom('3.7', '3.9.1', '4.0', '4.4'),
    timeout: fc.integer({ min: 400, max: 3000 }),
    nodes: fc.constantFrom(2, 3, 4, 5, 5),
    latency: fc.constantFrom(1, 50, 250),
    faults: fc.array(anyFault, { maxLength: 3 }),
    seed: fc.nat({ max: 100 }),
  })
  .map(({ kafka, timeout, nodes, latency, faults, seed }) =>
    parse({
      lab: 'quorum',
      seed,
      until: 12_000,
      world: { nodes, latency, faults: faults.map((fault) => ({ ...fault, node: fault.node % nodes })) },
      variants: [{ kafka, config: { 'controller.quorum.fetch.timeout.ms': timeout } }],
    }),
  )

const spansOf = ({ labels }, { from, to, label }) =>
  [...from].map((at, i) => `${at} to ${to[i]}: ${labelText(labels[label[i]])}`)

test('each voter is in one row of Roles, and that row shows exactly what the voter does', () => {
  const law = fc.property(anyScenario, (scenario) => {
    const [trace] = runScenario(scenario).traces
    const world = quorumWorldOf(scenario, 0)
    const roles = stateLaneOf(trace, world)
    for (const own of nodeStatesOf(trace, world)) {
      const rows = roles.tracks.filter(({ name }) => name.includes(own.node))
      expect(rows.map((row) => spansOf(roles, row))).toEqual([spansOf(own, own.tracks[0])])
    }
  })
  fc.assert(law, { seed: 1236, numRuns: sampledRuns(200) })
})
