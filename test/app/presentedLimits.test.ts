import { expect, test } from 'vitest'
import { automaticStepsOf } from '../../src/analysis/present/automaticSteps.ts'
import { measuredPartsOf } from '../../src/analysis/results/waits/measuredParts.ts'
import { sumPartsByEnd } from '../../src/analysis/results/waits/waitEnds.ts'
import { listGivenValues } from '../../src/app/present/givenValues.ts'
import { allPresets, presetOf } from '../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../src/base/scenario/inputs/inputs.ts'
import { readableValue } from '../../src/base/scenario/inputs/readableValue.ts'
import { allOf } from '../../src/base/scenario/labs.ts'
import { isFaultEnabledIn } from '../../src/base/scenario/variantWorld.ts'
import { ordinaryCases } from '../support/ordinaryScenarios.ts'
import { pictureIn } from '../support/pictureLaws.ts'
import { editedPreset, latestScenario } from '../support/run.ts'
import { sampledRuns } from '../support/sample.ts'

const examples = allOf('lab').map(({ presetGroups }) => presetOf(presetGroups.examples[0]))
const withLink = (name) => allPresets().find(({ link }) => link === name)
examples.push(withLink('acks2'))
const cases = [...examples.map(({ link, scenario }) => [link, scenario]), ...ordinaryCases(sampledRuns(20))]

function opening(scenario, was?) {
  const { run, question, variants } = pictureIn(scenario)
  const groups = listGivenValues(run, variants, was)
  const valuesOf = (variant) => groups.filter((each) => each.variants.includes(variant)).flatMap(({ values }) => values)
  return { run, question, variants, valuesOf, steps: automaticStepsOf(run, { compared: variants }) }
}

test.each(cases)('Present opens %s with each limit that its question depends on', (_, scenario) => {
  const { run, question, variants, valuesOf } = opening(scenario)
  for (const variant of variants) {
    const shares = sumPartsByEnd(measuredPartsOf(run, variant, question.measure))
    const needed = [...question.timers, ...shares.map(({ timerId }) => timerId)]
    expect(valuesOf(variant)).not.toEqual([])
    const labels = valuesOf(variant).map(({ label }) => label)
    expect(labels).toEqual([...new Set(labels)])
    const hasFault = scenario.world.faults.some((fault, n) => isFaultEnabledIn(scenario.variants[variant], n, fault))
    expect(labels.some((label) => /^(Faults?|Steps)$/.test(label))).toBe(hasFault || run.model.steps !== undefined)
    for (const { id, name, term, absence, owner, input: key } of run.model.timers?.(scenario, variant) ?? []) {
      const input = key && !absence && owner === 'setting' ? inputOf(scenario, key) : undefined
      if (!needed.includes(id)) continue
      const shown = valuesOf(variant).find(({ label }) => label === name || label.toLowerCase() === term)?.text
      const value = input?.get(scenario, variant)
      expect(shown ?? '', id).toMatch(value === undefined ? (absence ?? /\w/) : readableValue(input, value))
    }
  }
})

test.each(cases)('Present opens %s on its system, before any fault and any told event', (_, scenario) => {
  const { steps } = opening(scenario)
  const [{ tab, shownUntil }, ...later] = steps
  expect(tab).toBe('cluster')
  const starts = [
    ...scenario.world.faults.flatMap(({ on, at }) => (on ? at : [])),
    ...later.flatMap(({ kind, playhead }) => (kind === 'event' ? playhead : [])),
  ]
  for (const start of starts) expect(Math.max(...shownUntil)).toBeLessThan(start)
})

test('a fetch timeout comes with the long poll that it must outlast', () =>
  expect(opening(withLink('short-fetch').scenario).valuesOf(1)).toContainEqual(
    expect.objectContaining({ label: 'Long poll', text: '500 ms' }),
  ))

test('an edited value is shown, also if no timer of the question has it', () => {
  const edited = editedPreset('retries-add-up', { 'request.timeout.ms': 10_000, 'batch.size': 4096 })
  const values = opening(edited, latestScenario('retries-add-up')).valuesOf(1)
  expect(values.filter(({ isEdited }) => isEdited).map(({ text }) => text)).toEqual([
    '10 s',
    expect.stringMatching(/4,?096/),
  ])
})
