// The gallery's examples after edits that a user can make in the page: moved sliders and moved faults.

import { SLIDER_STEPS, valueAtPosition } from '../../src/app/controls/values.ts'
import { uniform } from '../../src/base/core/random.ts'
import { configRejectionsOf } from '../../src/base/scenario/configRejections.ts'
import { presetOf } from '../../src/base/scenario/findPreset.ts'
import { parseInput } from '../../src/base/scenario/inputs/input.ts'
import { inputOf } from '../../src/base/scenario/inputs/inputs.ts'
import { labOf } from '../../src/base/scenario/labs.ts'
import type { Preset } from '../../src/base/scenario/preset.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { exampleIds } from './examples.ts'
import { SEED } from './propertySeed.ts'

/** The examples of the labs with time. */
export const timedExamples = exampleIds.map(presetOf).filter(({ scenario }) => !labOf(scenario).steps)

/** `travel` is from 0 to 1. A value that the page would refuse changes nothing. */
function withSlider(scenario: Scenario, id: string, travel: number): Scenario {
  const input = inputOf(scenario, id)
  const value = valueAtPosition(travel * SLIDER_STEPS, ...input.range)
  const variants = [...scenario.variants.keys()].filter(
    (variant) =>
      input.get(scenario, variant) !== undefined && 'value' in parseInput(input, scenario, variant, String(value), id),
  )
  const edited = variants.length > 0 ? input.set(scenario, variants, value) : scenario
  return configRejectionsOf(edited).length > 0 ? scenario : edited
}

/** Delays all faults, and shortens those that end. `roll` is from 0 to 1. */
function withMovedFaults(scenario: Scenario, length: number, roll: number): Scenario {
  const delay = Math.round((roll * length) / 8)
  const faults = scenario.world.faults.map((fault) => ({
    ...fault,
    at: fault.at + delay,
    ...(fault.until !== undefined && { until: fault.at + delay + Math.ceil(roll * (fault.until - fault.at)) }),
  }))
  return { ...scenario, world: { ...scenario.world, faults } }
}

const slidersOf = ({ scenario, inputs, sliders = [] }: Preset): string[] =>
  [...new Set([...sliders, ...inputs, 'latency'])].filter((id) => inputOf(scenario, id)?.range)

/** Two named edits that follow from the seed. Each moves a slider and the faults. `length` is that of the run, in ms. */
export function randomEditsOf(preset: Preset, length: number): [string, Scenario][] {
  const sliders = slidersOf(preset)
  return ['edit 1', 'edit 2'].map((edit) => {
    const roll = (n: number): number => uniform(SEED, preset.id, edit, n)
    const slid = withSlider(preset.scenario, sliders[Math.floor(roll(0) * sliders.length)], roll(1))
    return [edit, withMovedFaults(slid, length, roll(2))]
  })
}

/** Each slider at both of its ends, and then the random edits. */
export const editsOf = (preset: Preset, length: number): [string, Scenario][] => [
  ...slidersOf(preset).flatMap((id) => [0, 1].map((end) => [`${id} at ${end}`, withSlider(preset.scenario, id, end)])),
  ...randomEditsOf(preset, length),
]
