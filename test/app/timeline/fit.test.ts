import { expect, test } from 'vitest'
import { edit } from '../../../src/app/state/edits.ts'
import { appState } from '../../../src/app/state/state.ts'
import { fitIn } from '../../../src/app/timeline/fit.ts'
import { setNodeCount } from '../../../src/base/scenario/edit/edit.ts'
import { openLab, shown } from '../../support/page.ts'
import { latestScenario } from '../../support/run.ts'

const fits = () =>
  Array.from({ length: 60 }, (_, n) => fitIn({ ...appState(), room: { height: 200 + 10 * n, isNarrow: false } }))

test('a low window has the results first, and an edit that adds rows keeps the spacing in any window', () => {
  openLab(latestScenario('leader-cut-off'))
  const before = fits()
  expect([before[0].resultsFirst, before.at(-1).resultsFirst]).toEqual([true, false])
  edit((scenario) => setNodeCount(scenario, 5))
  expect(shown().scenario.world.nodes).toHaveLength(5)
  expect(fits()).toEqual(before)
})
