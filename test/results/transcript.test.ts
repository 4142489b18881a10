// The text transcript of a run, for any scenario.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { transcript } from '../../src/results/transcript.ts'
import { runInputsOf } from '../../src/scenario/compile.ts'
import { anyClientScenario } from '../support/client/anyScenario.ts'
import { clientScenario, fault } from '../support/client/scenario.ts'
import { run, tracesOf } from '../support/run.ts'

test('looks that repeat are told once, and what the world does meanwhile does not break their series', () => {
  const scenario = clientScenario(1, 10_100, [['2.7']], { faults: [fault(1, 'black hole')] })
  const lines = transcript(scenario, tracesOf(scenario)).split('\n')
  expect(lines.filter((line) => line.includes('looks again after reconnect.backoff.ms'))).toHaveLength(1)
  expect(lines).toContain('10 047 ms  client    The poll loop waited 197 times, 50 ms each at most.')
})

test('any question can be told, verdicts and differences too', () => {
  fc.assert(
    fc.property(anyClientScenario, (scenario) => {
      const traces = runInputsOf(scenario, 600).map((input) => run(input).trace)
      const text = transcript(scenario, traces)
      expect(text).not.toMatch(/undefined|NaN|Infinity|\u202f/)
      expect(text.split('== Verdicts')).toHaveLength(2)
    }),
    { numRuns: 40 },
  )
})
