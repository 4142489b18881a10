import fc from 'fast-check'
import { expect, test } from 'vitest'
import { runScenario } from '../../../../src/analysis/results/runScenario.ts'
import { editedPreset } from '../../../support/run.ts'
import { sampledRuns } from '../../../support/sample.ts'

test('a wait that the kernel ends is not called endless, whatever its retries', () =>
  fc.assert(
    fc.property(fc.integer({ min: 16, max: 40 }), fc.integer({ min: 1, max: 200 }), (retries, latency) => {
      const scenario = editedPreset('unanswered-request', { tcp_retries2: retries, latency })
      const { readings } = runScenario({ ...scenario, variants: scenario.variants.slice(0, 1) })
      expect(readings[0].slowest.isEndless).toBeUndefined()
    }),
    { numRuns: sampledRuns(12), endOnFailure: true },
  ))
