// The lane Leader, compared with the lanes that Each node draws.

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

function labelAt({ labels, tracks: [{ from, label }] }, at) {
  return labelText(labels[label[[...from].findLastIndex((start) => start <= at)]])
}

test('the lane Leader names a node exactly while some node works as the leader', () => {
  const law = fc.property(anyScenario, (scenario) => {
    const [trace] = runScenario(scenario).traces
    const world = quorumWorldOf(scenario, 0)
    const leaderLane = stateLaneOf(trace, world)
    const nodeLanes = nodeStatesOf(trace, world)
    for (const at of [leaderLane, ...nodeLanes].flatMap(({ tracks }) => [...tracks[0].from])) {
      const leaders = nodeLanes.filter((lane) => labelAt(lane, at) === 'leader').map(({ node }) => `${node} leads`)
      expect(leaders.length > 0 ? leaders : ['no leader', 'leader unavailable']).toContain(
        labelAt(leaderLane, at).split(',')[0],
      )
    }
  })
  fc.assert(law, { seed: 1236, numRuns: sampledRuns(200) })
})
