import { cleanup, renderHook } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { initialAppState, setAppState } from '../../../src/app/state/state.ts'
import { awaitsCurve, useShowsOnlySides, useShowsSides, withShownCurve } from '../../../src/app/state/sweepTab.ts'
import { firstRevision } from '../../support/firstPreset.ts'

afterEach(() => {
  cleanup()
  setAppState(initialAppState, true)
})

function stateWith(tab: string, scenarioChanges: object, { screen = 'lab', ...stateChanges }) {
  const { view } = initialAppState
  const draft = { scenario: { ...firstRevision.scenario, ...scenarioChanges }, invalidInputs: {} }
  return { ...initialAppState, draft, view: { ...view, chosen: { ...view.chosen, tab, screen } }, ...stateChanges }
}

const sides = { bothSides: 'request.timeout.ms' }
const healthy = { ...sides, title: 'My system', world: { ...firstRevision.scenario.world, faults: [] } }
const [first, second, shown] = ['retries', 'linger.ms', 'max.block.ms'].map((input) => ({ input }))

test.each([
  ['another tab shows no sides', 'timeline', healthy, {}, [false, false]],
  ['a plain sweep shows no sides', 'sweep', {}, {}, [false, false]],
  ['a choice shows the sides before the sweep starts', 'sweep', sides, { screen: 'choose' }, [true, false]],
  ['a stored key does not count once the user has chosen the tab', 'sweep', sides, {}, [false, false]],
  [
    'shown sides stay after the first curve',
    'sweep',
    {},
    { screen: 'choose', hasFirstCurve: true, shownSides: sides },
    [true, false],
  ],
  ['a healthy system shows only its sides', 'sweep', healthy, { screen: 'choose' }, [true, true]],
])('%s', (_, tab, scenario, state, expected) => {
  setAppState(stateWith(tab, scenario, state), true)
  expect(renderHook(() => [useShowsSides(), useShowsOnlySides()]).result.current).toEqual(expected)
})

test.each([
  ['other work waits for an empty Sweep tab', 'sweep', false, true],
  ['other work goes on after the first curve', 'sweep', true, false],
  ['other work does not wait in another tab', 'timeline', false, false],
])('%s', (_, tab, hasFirstCurve, expected) => {
  expect(awaitsCurve(stateWith(tab, {}, { hasFirstCurve }))).toBe(expected)
})

test.each([
  [
    'the shown curve replaces the first input',
    'sweep',
    { vary: [first, second] },
    { curveAxis: shown },
    { vary: [shown, second] },
  ],
  ['the shown curve is added to a scenario without inputs', 'sweep', {}, { curveAxis: shown }, { vary: [shown] }],
  ['shown sides come before a curve', 'sweep', {}, { curveAxis: shown, shownSides: sides }, sides],
  ['a safe range keeps its inputs', 'sweep', { requirements: [] }, { curveAxis: shown }, {}],
  ['a sweep without a curve keeps its inputs', 'sweep', { vary: [first] }, {}, {}],
  ['another tab ignores the curve and the sides', 'timeline', {}, { curveAxis: shown, shownSides: sides }, {}],
])('%s', (_, tab, scenario, stateChanges, expectedChanges) => {
  const state = stateWith(tab, scenario, stateChanges)
  expect(withShownCurve(state)).toEqual({ ...state.draft.scenario, ...expectedChanges })
})
