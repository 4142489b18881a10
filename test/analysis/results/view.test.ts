// What a preset shows before the user chooses.

import { expect, test } from 'vitest'
import { comparedOf } from '../../../src/analysis/results/mainMeasure.ts'
import { initialEvent, initialRange, showsRealRun } from '../../../src/analysis/results/view.ts'
import { timeOf } from '../../../src/base/core/trace/trace.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { partOf } from '../../../src/base/scenario/labs.ts'
import { fromLink, toLink } from '../../../src/entry/library/index.ts'
import { latestScenario, runOf } from '../../support/run.ts'
import { sampledInputs } from '../../support/sample.ts'

test.each(sampledInputs(allPresets()))('$id opens with the playhead in view', ({ scenario }) => {
  const run = runOf(scenario)
  const { lanes } = partOf(scenario.lab, 'engine')
  const variants = run.traces.map((trace, n) => ({
    group: { lanes: [] },
    opens: lanes(trace, run.model.compile(scenario, n)).opens,
  }))
  const { from, to } = initialRange({ ...run, variants }, comparedOf(run)) ?? { from: 0, to: run.until }
  const { variant, event } = initialEvent(run, comparedOf(run))
  expect(timeOf(run.traces[variant], event)).toSatisfy((at) => from <= at && at <= to)
})

test('a preset about a real run opens with it, unless the link turns it off', () => {
  const recorded = latestScenario('recorded-crash')
  const off = fromLink(toLink({ ...recorded, view: { realRun: false } }))
  expect([recorded, off, latestScenario('killed-or-frozen')].map(showsRealRun)).toEqual([true, false, false])
})
