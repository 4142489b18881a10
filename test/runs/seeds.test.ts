// Running one scenario with many seeds, in slices.

import { expect, test } from 'vitest'
import { connectionResult } from '../../src/labs/client/results/connections.ts'
import { createSeedSweep } from '../../src/runs/seeds.ts'
import { runInputsOf } from '../../src/scenario/compile.ts'
import { variantResult } from '../support/results.ts'
import { engineFor, presetScenario, traceOf } from '../support/run.ts'

const scenario = presetScenario('two-dead-of-three')

function fanOf(seeds: number, entries: number) {
  const fan = createSeedSweep(runInputsOf(scenario), seeds, engineFor(runInputsOf(scenario)[0] as object))
  let slices = 1
  while (!fan.advance(entries)) slices++
  return { headlines: fan.headlines(), slices }
}

test('each result equals that of a single run with the same seed', () => {
  const { headlines } = fanOf(4, 100_000)
  const alone = (seed: number, variant: number) => {
    const seeded = { ...scenario, seed }
    return connectionResult(traceOf(seeded, variant), seeded).headline
  }
  expect(headlines).toEqual([0, 1].map((variant) => [1, 2, 3, 4].map((seed) => alone(seed, variant))))
})

test('a sweep supports releases before 0.10.2', () => {
  const early = { ...scenario, variants: [{ name: 'early', kafka: '0.8.2', config: {} }] }
  const fan = createSeedSweep(runInputsOf(early), 6, engineFor(runInputsOf(early)[0] as object))
  while (!fan.advance(100_000));
  // 1 of 3 nodes is healthy, and 0.8.2 always starts its scan at the same node. It succeeds immediately or never.
  expect(new Set(fan.headlines()[0])).toEqual(new Set([undefined, 204]))
})

test('the result for records is when the last one completes', () => {
  const records = presetScenario('mute-broker')
  const fan = createSeedSweep(runInputsOf(records), 2, engineFor(runInputsOf(records)[0] as object))
  while (!fan.advance(100_000));
  const ends = records.variants.map((_, variant) => variantResult(traceOf(records, variant), records, variant).headline)
  expect(fan.headlines().map(([first]) => first)).toEqual(ends)
  expect(ends[0]).toBeUndefined()
})

test('the result with a full buffer is the first failed send()', () => {
  const sends = presetScenario('buffer-full')
  const fan = createSeedSweep(runInputsOf(sends), 1, engineFor(runInputsOf(sends)[0] as object))
  while (!fan.advance(100_000));
  expect(fan.headlines()).toEqual([[undefined], [0], [2000], [2000]])
})

test('running in slices gives the same results', () => {
  const small = fanOf(3, 500)
  expect(small.slices).toBeGreaterThan(fanOf(3, 100_000).slices)
  expect(small.headlines).toEqual(fanOf(3, 100_000).headlines)
})

test('a sweep overrides a variant’s own seed', () => {
  const claim = presetScenario('claim-127-times-m')
  const fan = createSeedSweep(runInputsOf({ ...claim, variants: claim.variants.slice(0, 2) }), 3, engineFor({}))
  while (!fan.advance(100_000));
  const [first, second] = fan.headlines()
  expect(first).toEqual(second)
})
