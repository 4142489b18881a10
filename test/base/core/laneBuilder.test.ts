// A lab that reads each event for its lanes does that in slices, so that a new scenario does not wait for the lanes of an older one.

import { expect, test } from 'vitest'
import { buildLanes } from '../../../src/base/core/lanes/laneBuilder.ts'
import { engineFor, presetScenario, run, runInputsOf } from '../../support/run.ts'

test.each(['one-lost-answer', 'kip-101-two-crashes'])('%s', (preset) => {
  const orders = runInputsOf(presetScenario(preset))
  for (const input of orders) {
    const { trace } = run(input)
    const drawing = engineFor(input).lanes(trace, input).builder
    const slices = [...Array(trace.eventCount - 1).keys()].map(() => drawing.advance(1))
    expect(slices, 'no slice takes more events than it was given').not.toContain(true)
    while (!drawing.advance(1));
    expect(drawing.finish()).toEqual(buildLanes(engineFor(input).lanes(trace, input).builder))
  }
})
