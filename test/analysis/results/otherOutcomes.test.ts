// What the head of a variant says.

import { expect, test } from 'vitest'
import { describeNoFailure, otherOutcomesOf } from '../../../src/analysis/results/headline/otherOutcomes.ts'
import { chooseMainMeasure } from '../../../src/analysis/results/mainMeasure.ts'
import { isBad, isProblem } from '../../../src/analysis/results/measures.ts'
import { isTested } from '../../../src/analysis/results/notes/untested.ts'
import { countThatFits } from '../../../src/app/picture/headLine.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { latestScenario, runOf } from '../../support/run.ts'
import { sampledInputs } from '../../support/sample.ts'

test.each(sampledInputs(allPresets()))(
  '$id: a head has each other problem, no zero, and no unproven good news',
  ({ scenario }) => {
    const run = runOf(scenario)
    const { measures } = labOf(scenario)
    for (const [variant, readings] of run.readings.entries()) {
      const outcomes = otherOutcomesOf(run, variant)
      const named = [chooseMainMeasure(run), ...outcomes.map(({ id }) => id)]
      // A flag that is set but harmless, such as a pause before a lasting block, would contradict the result.
      const problems = Object.keys(measures).filter((id) =>
        measures[id].isFlag ? isBad(readings[id]) : isProblem(measures[id], readings[id]),
      )
      expect(problems.filter((id) => !named.includes(id) && !named.includes(measures[id].partOf))).toEqual([])
      for (const { words } of outcomes) expect(words.join('')).not.toMatch(/(^| )0( |$)|^$/)
      if (describeNoFailure(run, variant)) expect([outcomes, isTested(run, variant)]).toEqual([[], true])
    }
  },
)

test('a run that ends before its fault does not say that nothing fails', () => {
  const scenario = latestScenario('killed-or-frozen')
  expect(describeNoFailure(runOf(scenario), 0)).toBe('No record fails or is lost')
  expect(describeNoFailure(runOf({ ...scenario, until: 1000 }), 0)).toBe('')
})

test('a narrow head leaves out whole outcomes, and never the first', () => {
  const figures = Array(4).fill({ words: ['', '120 records', ' failed'] })
  expect([50, 350, 900].map((width) => countThatFits({ figures, remark: '' }, width))).toEqual([1, 2, 4])
})
