// Running one scenario with many seeds.

import { expect, test } from 'vitest'
import { headlessLabs } from '../../src/labs/headless.ts'
import { finish } from '../../src/runs/outcome.ts'
import { runSeeds } from '../../src/runs/seeds.ts'
import { planOf } from '../../src/scenario/compile.ts'
import type { Scenario } from '../../src/scenario/scenario.ts'
import { modelOf, presetScenario, runOf } from '../support/run.ts'

const readingsOf = (scenario: Scenario, seeds: number) =>
  finish(runSeeds(headlessLabs[scenario.lab].engine, planOf(modelOf(scenario), scenario, { extend: false }), seeds))

test.each(['two-dead-of-three', 'mute-broker', 'leader-cut-off', 'consumer-crash'])(
  'in %s, each seed has the readings of a single run with that seed',
  (id) => {
    const scenario = presetScenario(id)
    const alone = [1, 2, 3].map((seed) => runOf({ ...scenario, seed }).readings)
    expect(readingsOf(scenario, 3)).toEqual(scenario.variants.map((_, variant) => alone.map((each) => each[variant])))
  },
)

test('a sweep supports releases before 0.10.2', () => {
  const [readings] = readingsOf(
    { ...presetScenario('two-dead-of-three'), variants: [{ name: 'early', kafka: '0.8.2', config: {} }] },
    6,
  )
  // 1 of 3 nodes is healthy, and 0.8.2 always starts its scan at the same node. It succeeds immediately or never.
  expect(new Set(readings.map(({ metadata }) => (metadata.atLeast ? 'never' : metadata.value)))).toEqual(
    new Set(['never', 204]),
  )
})

test('a sweep overrides a variant’s own seed', () => {
  const claim = presetScenario('claim-127-times-m')
  const [first, second] = readingsOf({ ...claim, variants: claim.variants.slice(0, 2) }, 3)
  expect(first).toEqual(second)
})
