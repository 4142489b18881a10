import { expect, test } from 'vitest'
import * as library from '../../../src/entry/library/index.ts'
import { controllerStatesOf } from '../../../src/labs/failover/results/controllerStates.ts'
import { sampledRuns } from '../../support/sample.ts'
import fiveVoters from './fiveVotersThreeNodes.json'
import { dice, seeds } from './random.ts'
import { run } from './run.ts'

test('with 2 of 5 voters retired, writes stop until a killed node is back', () => {
  const { value } = library.run(fiveVoters).variants[0].measures.outage
  expect(value).toBeGreaterThan(50_000)
  expect(value).toBeLessThan(72_000)
})

test.each(seeds(sampledRuns(50)))('seed %i: the quorum needs a majority of the stated controllers', (seed) => {
  const { below, pick } = dice(seed)
  const controllers = 1 + below(5)
  const killed = seeds(controllers).filter(() => pick([true, false]))
  const result = run({
    seed,
    until: 10_000,
    nodes: 1 + below(4),
    workload: { controllers, combinedNodes: true, activeController: 1 + below(controllers) },
    faults: killed.map((controller) => ({ kind: 'kill controller', controller, at: 1000 })),
  })
  expect(controllerStatesOf(result).at(-1).tone).toBe(2 * killed.length < controllers ? 'leads' : 'failed')
  expect(library.fromLink(library.toLink(result.scenario)).world.workload.controllers).toBe(controllers)
})
