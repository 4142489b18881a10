import { afterEach, expect, test } from 'vitest'
import { liveStripOf } from '../../../src/app/live/liveStrip.ts'
import { initialAppState, setAppState } from '../../../src/app/state/state.ts'
import { firstRevision } from '../../support/firstPreset.ts'
import { runOf, withLanes } from '../../support/run.ts'

afterEach(() => setAppState(initialAppState, true))

const { scenario } = firstRevision
const faults = [
  { at: 1000, until: 3000, kind: 'black hole', node: 0, on: true },
  { at: 5000, until: 7000, kind: 'black hole', node: 1, on: true },
]
const runWith = (changes: object) =>
  withLanes(runOf({ ...scenario, until: 10_000, world: { ...scenario.world, faults }, ...changes }))
const run = runWith({})

/** Returns the start and the end of each phase, for each row of the fault lane. */
function faultTimesIn(strip, range: { from: number; to: number }): number[][] {
  const { rows } = strip.layer({ body: document.createElement('div') })
  return rows.get(strip.faults).map((row) => row(range).flatMap(({ from, to }) => [from, to]))
}

test.each([
  ['each fault is in its own row', 0, 10_000, undefined, false, [1000, 3000], [5000, 7000]],
  ['faults are cut to the visible range', 2000, 6000, undefined, false, [2000, 3000], [5000, 6000]],
  ['faults end where the furthest variant has come', 0, 10_000, [1500, 2500], false, [1000, 2500], []],
  ['a range in the hidden future is empty', 5000, 10_000, [1500, 2500], false, [], []],
  ['faults with grips are left out', 0, 10_000, undefined, true, [], []],
])('%s', (_, from, to, shownUntil, hasGrips, firstRow, secondRow) => {
  const { view } = initialAppState
  setAppState({ run, view: { ...view, fitted: { ...view.fitted, shownUntil } } })
  expect(faultTimesIn(liveStripOf(run, [0, 1], hasGrips), { from, to })).toEqual([firstRow, secondRow])
})

test('a run without faults has one empty row for them, and no placeholder', () => {
  const healthy = runWith({ world: { ...scenario.world, faults: [] } })
  setAppState({ run: healthy })
  const strip = liveStripOf(healthy, [0], false)
  expect(strip.faults).not.toHaveProperty('placeholder')
  expect(faultTimesIn(strip, { from: 0, to: 10_000 })).toEqual([[]])
})

const laneNamesIn = ({ groups }): string[][] => groups.map(({ group }) => group.lanes.map(({ name }) => name))

test('a single variant has a lane that is named after its activity', () => {
  const strip = liveStripOf(run, [1], false)
  expect(laneNamesIn(strip)).toEqual([[], [strip.groups[1].group.lanes[0].id]])
})

test('a fault that only one variant has is in a lane above that variant', () => {
  const [older, newer] = scenario.variants
  const differing = runWith({ variants: [older, { ...newer, world: { faults: [[1, false]] } }] })
  expect(laneNamesIn(liveStripOf(differing, [0, 1], false))).toEqual([
    ['Faults', 'Kafka 2.6, an offline broker (broker 2)'],
    ['Kafka 2.7, no further fault'],
  ])
})
