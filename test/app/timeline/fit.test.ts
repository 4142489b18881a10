import { expect, test } from 'vitest'
import { lanesWithin } from '../../../src/app/picture/fit.ts'
import { edit } from '../../../src/app/state/edits.ts'
import { appState } from '../../../src/app/state/state.ts'
import { changeView } from '../../../src/app/state/view/changeView.ts'
import { visibleLanes } from '../../../src/app/state/view/visibleLanes.ts'
import { tableSizeOf } from '../../../src/app/steps/tableSize.ts'
import { fitIn } from '../../../src/app/timeline/fit.ts'
import { setNodeCount } from '../../../src/base/scenario/edit/edit.ts'
import { layOutSteps } from '../../../src/drawing/steps/layout.ts'
import { layoutOf } from '../../../src/drawing/timeline/layout.ts'
import { openLab, shown } from '../../support/page.ts'
import { latestScenario } from '../../support/run.ts'

const fits = (state = appState()) =>
  Array.from({ length: 60 }, (_, n) => fitIn({ ...state, room: { height: 200 + 10 * n, isNarrow: false } }))

test('only a phone has the results first', () => {
  openLab(latestScenario('leader-cut-off'))
  expect(fits().filter(({ resultsFirst }) => resultsFirst)).toEqual([])
  expect(fitIn({ ...appState(), room: { height: 200, isNarrow: true } })).toMatchObject({
    resultsFirst: true,
    leftOut: [],
  })
})

const namesWithin = (room) =>
  visibleLanes(appState()).groups.map((group, variant) =>
    lanesWithin(fitIn({ ...appState(), room }), group, variant).lanes.map(({ name }) => name),
  )

test('a low window leaves out timers that play no part, then those that do not expire, and then the state', () => {
  openLab(latestScenario('offline-servers'))
  const lostAt = (variant: number, name: string) =>
    Array.from({ length: 100 }, (_, n) => 600 - 5 * n).find(
      (height) => !namesWithin({ height, isNarrow: false })[variant].includes(name),
    )
  // Once anything has to go, the rest gets a readable spacing, so several lanes can go at the same height.
  expect(lostAt(0, 'Setup timeout')).toBeGreaterThanOrEqual(lostAt(1, 'SYN retries'))
  expect(lostAt(1, 'SYN retries')).toBeGreaterThan(lostAt(0, 'Connection'))
  expect(lostAt(0, 'Connection')).toBeGreaterThan(lostAt(0, 'max.block.ms'))
  expect(namesWithin({ height: 100, isNarrow: false })).toEqual([
    ['Metadata wait', 'SYN retries'],
    ['Metadata wait', 'Setup timeout'],
  ])
})

test('the View menu brings back what is left out', () => {
  openLab(latestScenario('offline-servers'))
  changeView({ moreLanes: true })
  expect(namesWithin({ height: 100, isNarrow: false })).toEqual(namesWithin({ height: 900, isNarrow: false }))
})

test('an edit that adds rows keeps the spacing in any window', () => {
  openLab(latestScenario('leader-cut-off'))
  const before = fits()
  edit((scenario) => setNodeCount(scenario, 5))
  expect(shown().scenario.world.nodes).toHaveLength(5)
  expect(fits().map(({ spacing }) => spacing)).toEqual(before.map(({ spacing }) => spacing))
})

test('a fourth lane tightens the spacing, but keeps the order of the lanes', () => {
  openLab(latestScenario('leader-cut-off'))
  const state = appState()
  const view = { ...state.view, fitted: { ...state.view.fitted, extraTimers: ['request'] } }
  const [before, after] = [fits(), fits({ ...state, view })]
  expect(after.some(({ spacing }, n) => spacing.span < before[n].spacing.span)).toBe(true)
  expect(after.map(({ resultsFirst }) => resultsFirst)).toEqual(before.map(({ resultsFirst }) => resultsFirst))
})

const largeRooms = [920, 1100, 1580].flatMap((width) =>
  Array.from({ length: 8 }, (_, n) => ({ width, height: 520 + 30 * n, isNarrow: false })),
)

test.each(['offline-servers', 'leader-cut-off'])('the lanes of %s fill a large room, and stay within it', (id) => {
  openLab(latestScenario(id))
  const { groups, faults } = visibleLanes(appState())
  for (const room of largeRooms) {
    const { spacing, growth } = fitIn({ ...appState(), room })
    const { height } = layoutOf(groups, { faults, header: 0, spacing, scale: growth })
    expect(height).toBeLessThanOrEqual(room.height)
    expect(height).toBeGreaterThan(0.8 * room.height)
  }
  expect(fitIn({ ...appState(), room: { ...largeRooms.at(-1), height: 900 } }).growth).toBeGreaterThan(1)
})

test('a table of steps grows in a large room, and needs no scrolling then', () => {
  openLab(latestScenario('before-and-after-min-isr'))
  for (const room of largeRooms) {
    const { growth, stretch } = tableSizeOf(shown(), [0, 1], room)
    const layout = layOutSteps(shown(), { variants: [0, 1], width: room.width / growth, stretch })
    const height = growth * (layout.headingsHeight + layout.variants[0].height + layout.variants[1].height)
    expect(growth * (layout.namesWidth + layout.width)).toBeLessThanOrEqual(room.width)
    expect(height).toBeLessThanOrEqual(room.height)
    expect(height).toBeGreaterThan(0.7 * room.height)
  }
})

test.each([
  [[1400, -1], 0],
  [[-1, 1200], 1],
])('a low slide up to %o keeps the leader of variant %i, and nothing of the other', (shownUntil, told) => {
  openLab(latestScenario('short-fetch-timeout'))
  changeView({ shownUntil })
  const fit = fitIn({ ...appState(), room: { height: 260, isNarrow: false, isPresented: true } })
  const kinds = visibleLanes(appState()).groups.map((group, variant) =>
    lanesWithin(fit, group, variant).lanes.map(({ kind }) => kind),
  )
  expect(kinds[told]).toContain('state')
  expect(kinds[1 - told]).toEqual([])
})
