// A worker has one engine and nothing else of any lab.

import { afterAll, expect, test, vi } from 'vitest'
import { runToEnd } from '../../../src/base/core/engine/simulation.ts'
import { buildLanes } from '../../../src/base/core/lanes/laneBuilder.ts'
import { endOf } from '../../../src/base/scenario/scenario.ts'
import { labs } from '../../support/labs.ts'
import { engineFor, runInputsOf } from '../../support/run.ts'

const EVENT_LIMIT = 2000

afterAll(() => void vi.resetModules())

test.each(labs)('the engine of $name alone gives the same digests, and builds lanes', async ({ name, presets }) => {
  vi.resetModules()
  const { workerParts } = await import('../../../src/labs/forWorker.ts')
  const { engine } = await workerParts[name].engine()
  for (const { id, scenario } of presets)
    for (const input of runInputsOf(scenario, EVENT_LIMIT)) {
      const [alone, usual] = [engine, engineFor(input)].map(
        (each) => runToEnd(each.begin(input, endOf(scenario))).trace,
      )
      expect(alone.digest, id).toBe(usual.digest)
      buildLanes(engine.lanes(alone, input).builder)
    }
})
