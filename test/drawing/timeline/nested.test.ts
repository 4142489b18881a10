// The nested picture: timers under the heading of who runs them, and indented where one bounds another.

import { expect, test } from 'vitest'
import { inOutlineOrder } from '../../../src/base/core/timerOutline.ts'
import { timedExamples } from '../../support/editedExamples.ts'
import { expectPictureLaws, pictureIn } from '../../support/pictureLaws.ts'
import { sampledInputs } from '../../support/sample.ts'

test.each(sampledInputs(timedExamples))('$id nests all its timers', ({ scenario }) => {
  const { run, variants } = pictureIn(scenario)
  const nested = run.model.timers(scenario, 0).map(({ id }) => id)
  const { groups } = pictureIn(scenario, { nested })
  for (const variant of variants) {
    const timers = inOutlineOrder(run.model.timers(scenario, variant))
    const { lanes } = groups[variant]
    const drawn = lanes.filter(({ timer }) => timer)
    expect(drawn.map(({ timer }) => timer.id)).toEqual(timers.map(({ id }) => id))
    expect(drawn.flatMap(({ outline }) => outline.heading ?? [])).toEqual([
      ...new Set(timers.map(({ group }) => group)),
    ])
    for (const [n, { timer, outline }] of drawn.entries()) {
      expect(outline.within !== undefined).toBe(timer.within !== undefined)
      const above = drawn[n - 1]?.timer
      if (timer.within) expect([above.id, above.within]).toContain(timer.within)
    }
  }
  expectPictureLaws(scenario, { nested })
})
