import { expect, test } from 'vitest'
import { automaticStepsOf } from '../../src/analysis/present/automaticSteps.ts'
import { allPresets, presetOf } from '../../src/base/scenario/findPreset.ts'
import { allOf } from '../../src/base/scenario/labs.ts'
import { ordinaryCases } from '../support/ordinaryScenarios.ts'
import { pictureIn } from '../support/pictureLaws.ts'
import { sampledRuns } from '../support/sample.ts'

const examples = allOf('lab').map(({ presetGroups }) => presetOf(presetGroups.examples[0]))
const withLink = (name) => allPresets().find(({ link }) => link === name)
examples.push(withLink('acks2'))
const cases = [...examples.map(({ link, scenario }) => [link, scenario]), ...ordinaryCases(sampledRuns(20))]

function opening(scenario) {
  const { run, variants } = pictureIn(scenario)
  return { steps: automaticStepsOf(run, { compared: variants }) }
}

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
