// The results of recent trials are kept.

import { expect, test, vi } from 'vitest'
import { trialOf } from '../../../src/analysis/trials/tester.ts'
import { finish } from '../../../src/base/runs/outcome.ts'
import { runTrials } from '../../../src/base/runs/trials.ts'
import { variantAlone } from '../../../src/base/scenario/variantWorld.ts'
import { engineFor, modelOf, presetScenario } from '../../support/run.ts'

const scenario = variantAlone(presetScenario('two-dead-of-three'), 0)

/** The result of a trial, and whether it was simulated. */
function tried(changes, until = 300_000) {
  const trial = trialOf(modelOf(scenario), { scenario, ...changes }, { until, extend: false }, 100_000)
  const engine = engineFor(trial.plan.inputs[0])
  const begin = vi.fn(engine.begin)
  const [result] = finish(runTrials({ ...engine, begin }, [trial]))
  return { result, ran: begin.mock.calls.length > 0 }
}

test('the same trial runs once, and one with another seed or length runs again', () => {
  const first = tried({ seed: 9001 })
  expect(first.ran).toBe(true)
  expect(tried({ seed: 9001 })).toEqual({ ...first, ran: false })
  expect(tried({ seed: 9002 }).ran).toBe(true)
  expect(tried({ seed: 9001 }, 299_000).ran).toBe(true)
})

test('a trace is not kept', () =>
  expect([1, 2].map(() => tried({ seed: 9003, withTrace: true }).ran)).toEqual([true, true]))

test('the oldest results are dropped when the limit is reached', () => {
  const tryLarge = (seed) => tried({ seed, scenario: { ...scenario, padding: 'x'.repeat(3_000_000) } }).ran
  for (const seed of [9004, 9005, 9006, 9007]) tryLarge(seed)
  expect([9007, 9004].map(tryLarge)).toEqual([false, true])
})

test('a limit that moves with the end of the run leads to few attempts', () => {
  const trial = trialOf(modelOf(scenario), { scenario, seed: 9008 }, { until: 300_000, extend: true }, 100_000)
  const progress = vi.fn(({ until }) => ({ ongoing: 'a backlog', tryUntil: until + 1000 }))
  const [{ measured }] = finish(runTrials({ ...engineFor(trial.plan.inputs[0]), progress }, [trial]))
  expect(measured.until).toBe(86_400_000)
  expect(progress.mock.calls.length).toBeLessThan(12)
})

test('a trial with another title does not run again', () => {
  const tryTitled = (title) => tried({ seed: 9009, scenario: { ...scenario, title } }).ran
  expect(['No failure', 'A broker goes offline'].map(tryTitled)).toEqual([true, false])
})
