// What a sweep says when its search runs out of events.

import { expect, test } from 'vitest'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { SweepLine } from '../../../src/analysis/sweep/findRanges.ts'
import { checksOf, Points } from '../../../src/analysis/sweep/points.ts'
import { readQuestion } from '../../../src/analysis/sweep/question.ts'
import { modelOf } from '../../support/run.ts'
import { FETCH, quorum } from './scenarios.ts'

test('without events for a search, a range still ends only at values that pass the full test', () => {
  // Values up to 1380 ms fail at so few start times that a sample misses it.
  const scenario = { ...quorum(), vary: [`${FETCH}=1300..1620`], requirements: ['elections=0'] }
  const question = readQuestion(modelOf(scenario), scenario)
  const line = new SweepLine(new Points(question), scenario, question.axes[0])
  perform(line.survey())
  expect(line.spansOf()[0].from).toBeLessThan(1381)

  perform(line.search(() => undefined, 0))
  const [{ from, to }] = line.spansOf()
  expect([from, to, line.isExact]).toEqual([1390, 1620, false])
  const ends = line.entries.filter(([at]) => at === from || at === to).map(([, point]) => point)
  expect(checksOf(ends).map(({ full }) => full?.step)).toEqual([1, 1])
})
