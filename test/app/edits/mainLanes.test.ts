// The picture leaves out lanes when a scenario opens. These laws say what seeded random edits may do to that choice.

import { expect, test } from 'vitest'
import { changesFaults } from '../../../src/analysis/results/picture/comparisonQuestion.ts'
import { questionOf, timersBehind } from '../../../src/analysis/results/picture/pictureQuestion.ts'
import { appState } from '../../../src/app/state/state.ts'
import { pictureLanes } from '../../../src/app/state/view/mainLanes.ts'
import { visibleLanes } from '../../../src/app/state/view/visibleLanes.ts'
import { uniform } from '../../../src/base/core/random.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { cardIds } from '../../support/examples.ts'
import { SEED } from '../../support/propertySeed.ts'
import { sampledRuns } from '../../support/sample.ts'
import { makeEdit } from './randomEdits.ts'
import { openExample } from './session.ts'

const timedIds = cardIds.filter((id) => !labOf(presetOf(id).scenario).steps)
const chains = Array.from({ length: sampledRuns(92) }, (_, n) => [n + 1, timedIds[(5 * n) % timedIds.length]] as const)

/** Returns the ids of each variant's lanes that only "More lanes" shows. */
function listLeftOut() {
  const drawn = pictureLanes(appState()).groups
  return visibleLanes(appState()).groups.map(({ lanes }, variant) =>
    lanes.filter((lane) => !drawn[variant].lanes.includes(lane)).map(({ id }) => id),
  )
}

test.each(chains)(
  'in chain %i of %s, no value removes a lane of the example, and the deciding timer has one',
  async (number, example) => {
    let rolls = 0
    const roll = () => uniform(SEED, 'main lanes', String(number), rolls++)
    await openExample(example)
    const opened = appState().run
    const drawnAtFirst = pictureLanes(appState()).groups.map(({ lanes }) => lanes.map(({ id }) => id))
    for (let count = 0; count < 3; count++) {
      const edit = makeEdit(roll)
      const { run } = appState()
      const { groups } = visibleLanes(appState())
      const after = listLeftOut()
      for (const [variant, ids] of after.entries()) {
        // Another outcome and other faults have a picture of their own.
        const isSameSubject =
          run.question.measure === opened.question.measure && !changesFaults(opened.scenario, run.scenario)
        const removed = ids.filter((id) => drawnAtFirst[variant].includes(id))
        if (isSameSubject) expect(removed, edit).toEqual([])
        const [deciding] = timersBehind(run, groups[variant], variant, questionOf(run, groups).measure)
        const runs = groups[variant].periods.some(({ timer }) => timer === deciding)
        if (runs) expect(ids, edit).not.toContain(`timer ${deciding}`)
      }
    }
  },
)
