import { expect, test } from 'vitest'
import { nameCompared } from '../../../src/analysis/results/headline/comparedNames.ts'
import { applyChange } from '../../../src/app/state/edits.ts'
import { uniform } from '../../../src/base/core/random.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { inputsOf } from '../../../src/base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { SEED } from '../../support/propertySeed.ts'

/** Doubles a random duration in a random variant. */
function edited(scenario: Scenario, seed: number): Scenario {
  const pick = (count: number, n: number): number => Math.floor(count * uniform(SEED + seed, scenario.title, 'edit', n))
  const variant = pick(scenario.variants.length, 0)
  const inputs = inputsOf(scenario).filter(
    ({ keyIn, bounds, get }) => keyIn && bounds?.unit === 'ms' && get(scenario, variant),
  )
  const input = inputs[pick(inputs.length, 1)]
  return input
    ? applyChange(scenario, () => input.set(scenario, [variant], 2 * input.get(scenario, variant)))
    : scenario
}

test('compared variants have different names, and none is a number, also after edits', () => {
  const flaws = allPresets()
    .filter(({ scenario }) => scenario.variants.length > 1)
    .flatMap(({ id, scenario, compare = [0, 1] }) => {
      const unnamed = { ...scenario, variants: scenario.variants.map((variant) => ({ ...variant, name: ' ' })) }
      return [scenario, unnamed, edited(scenario, 1), edited(edited(scenario, 2), 3)].flatMap((each) => {
        const { variants, differences } = nameCompared(each, compare)
        const text = [...variants.flatMap(({ name, phrase }) => [name, phrase]), differences].join(' | ')
        return /variants? \d/i.test(text) || variants[0].phrase === variants[1].phrase ? `${id}: ${text}` : []
      })
    })
  expect(flaws.slice(0, 5)).toEqual([])
})
