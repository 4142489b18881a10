// Laws of the picture, for each example with each slider at both ends, and after seeded edits of sliders and faults.

import { expect, test } from 'vitest'
import { measuresBySeverity } from '../../src/analysis/results/measures.ts'
import { pictureOf } from '../../src/analysis/results/picture/picture.ts'
import { SLIDER_STEPS, valueAtPosition } from '../../src/app/controls/values.ts'
import { uniform } from '../../src/base/core/random.ts'
import { configRejectionsOf } from '../../src/base/scenario/configRejections.ts'
import { presetOf } from '../../src/base/scenario/findPreset.ts'
import { parseInput } from '../../src/base/scenario/inputs/input.ts'
import { inputOf } from '../../src/base/scenario/inputs/inputs.ts'
import { labOf } from '../../src/base/scenario/labs.ts'
import type { Preset } from '../../src/base/scenario/preset.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { layoutOf } from '../../src/drawing/timeline/layout.ts'
import { pictureFor } from '../support/drawnPicture.ts'
import { exampleIds } from '../support/examples.ts'
import { flawsOfLanes, flawsOfResults, windows } from '../support/pictureFlaws.ts'
import { SEED } from '../support/propertySeed.ts'
import { reproductionOf } from '../support/reproduction.ts'
import { sampled } from '../support/sample.ts'

const examples = exampleIds.map(presetOf).filter(({ scenario }) => !labOf(scenario).steps)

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

function editsOf({ id: name, scenario, inputs, sliders: main = [] }: Preset, length: number): [string, Scenario][] {
  const sliders = [...new Set([...main, ...inputs, 'latency'])].filter((id) => inputOf(scenario, id)?.range)
  const seeded = ['edit 1', 'edit 2'].map((edit) => {
    const roll = (n: number): number => uniform(SEED, name, edit, n)
    const slid = withSlider(scenario, sliders[Math.floor(roll(0) * sliders.length)], roll(1))
    return [edit, withMovedFaults(slid, length, roll(2))]
  })
  return [
    ...sliders.flatMap((id) => [0, 1].map((end) => [`${id} at ${end}`, withSlider(scenario, id, end)])),
    ...seeded,
  ]
}

/** The lane of state has a row for each voter or member, so only the same nodes give it the same height. */
const shapeOf = ({ groups }, hasSameNodes: boolean) =>
  windows.map(([, options]) => {
    const { left, groups: boxes } = layoutOf(groups, options)
    return groups.flatMap(({ lanes }, g) =>
      lanes.map(({ id, name }, l) =>
        id === 'state' && !hasSameNodes ? id : `${id} ${name} ${left} ${boxes[g].lanes[l].height}`,
      ),
    )
  })

const flawsOf = (picture, to: number): string[] => [
  ...flawsOfResults(picture),
  ...flawsOfLanes(picture.groups, { from: 0, to }),
]

test.each(sampled(examples))('$id keeps its lanes, its sums and its labels over edits', (preset) => {
  const first = pictureFor(preset.scenario)
  const { until } = first.run
  for (const variant of first.variants)
    expect(first.groups[variant].lanes.map(({ kind }) => kind).join(' ')).toMatch(/^result( timer){1,3} state$/)
  const flaws = [...flawsOf(first, until), ...flawsOf(first, until / 2)]
  for (const [name, scenario] of editsOf(preset, until)) {
    const edited = pictureFor(scenario, first)
    const hasSameNodes = scenario.world.nodes.length === preset.scenario.world.nodes.length
    // Without consumers, nothing is read. The page then asks another question.
    const hasMeasure = edited.run.readings.some((readings) => readings[first.question.measure])
    if (hasMeasure)
      expect(shapeOf(edited, hasSameNodes), `${name}, ${reproductionOf(scenario)}`).toEqual(
        shapeOf(first, hasSameNodes),
      )
    // The axis stays during a gesture, and grows after it.
    for (const to of new Set([until, Math.max(until, edited.run.until)]))
      flaws.push(...flawsOf(edited, to).map((flaw) => `${name}: ${flaw}, ${reproductionOf(scenario)}`))
  }
  expect(flaws).toEqual([])
})

test.each(sampled(examples))('$id can draw each of its measures', ({ scenario }) => {
  const { run, groups, variants } = pictureFor(scenario)
  const timers = run.model.timers(scenario, 0).map(({ id }) => id)
  const flaws = measuresBySeverity(run).flatMap((measure) => {
    const choice = { variants, question: { measure, timers } }
    const picture = { run, ...choice, groups: pictureOf(run, groups, choice) }
    return flawsOf(picture, run.until).map((flaw) => `${measure}: ${flaw}`)
  })
  expect(flaws).toEqual([])
})
