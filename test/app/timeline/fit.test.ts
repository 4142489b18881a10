import { expect, test } from 'vitest'
import { edit } from '../../../src/app/state/edits.ts'
import { appState } from '../../../src/app/state/state.ts'
import { fitIn } from '../../../src/app/timeline/fit.ts'
import { setNodeCount } from '../../../src/base/scenario/edit/edit.ts'
import { openLab, shown } from '../../support/page.ts'
import { latestScenario } from '../../support/run.ts'

const fits = (state = appState()) =>
  Array.from({ length: 60 }, (_, n) => fitIn({ ...state, room: { height: 200 + 10 * n, isNarrow: false } }))

test('a low window has the results first, and an edit that adds rows keeps the spacing in any window', () => {
  openLab(latestScenario('leader-cut-off'))
  const before = fits()
  expect([before[0].resultsFirst, before.at(-1).resultsFirst]).toEqual([true, false])
  edit((scenario) => setNodeCount(scenario, 5))
  expect(shown().scenario.world.nodes).toHaveLength(5)
  expect(fits()).toEqual(before)
})

test('a fourth lane tightens the spacing, but keeps the order of the lanes', () => {
  openLab(latestScenario('leader-cut-off'))
  const state = appState()
  const view = { ...state.view, fitted: { ...state.view.fitted, extraTimers: ['request'] } }
  const [before, after] = [fits(), fits({ ...state, view })]
  expect(after.some(({ spacing }, n) => spacing.span < before[n].spacing.span)).toBe(true)
  expect(after.map(({ resultsFirst }) => resultsFirst)).toEqual(before.map(({ resultsFirst }) => resultsFirst))
})
