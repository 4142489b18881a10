// An edit cannot hide its result: the axis grows to hold it, or else Fit is offered.

import { beforeAll, expect, test, vi } from 'vitest'
import { chooseMainMeasure } from '../../src/analysis/results/mainMeasure.ts'
import { waitsIn } from '../../src/analysis/results/run.ts'
import { storyIn } from '../../src/analysis/results/story/story.ts'
import { leavesOutCycles } from '../../src/analysis/results/view.ts'
import { countedAt } from '../../src/analysis/results/waits/extent.ts'
import { partsOf } from '../../src/analysis/results/waits/wait.ts'
import { edit, endGesture } from '../../src/app/state/edits.ts'
import { comparedIn } from '../../src/app/state/results.ts'
import { runCurrentScenario } from '../../src/app/state/run.ts'
import { appState, initialAppState, setAppState } from '../../src/app/state/state.ts'
import { applyNamedInput } from '../../src/app/state/typing.ts'
import { fitOfferIn, fitResult } from '../../src/app/state/view/fitResult.ts'
import { applyView } from '../../src/app/state/view/storedView.ts'
import { setVisibleRange, showPicture, showsMinimap, visibleRange } from '../../src/app/state/view/view.ts'
import { joinRanges, lengthOf } from '../../src/base/core/range.ts'
import { addFault } from '../../src/base/scenario/edit/edit.ts'
import { presetOf } from '../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../src/base/scenario/inputs/inputs.ts'
import { labOf } from '../../src/base/scenario/labs.ts'
import { withWorld } from '../../src/base/scenario/scenario.ts'
import { conditionalLaws } from '../support/conditionalLaws.ts'
import { randomEditsOf, timedExamples } from '../support/editedExamples.ts'
import { currentScenario, openLab, pages, shown } from '../support/page.ts'
import { sampledInputs } from '../support/sample.ts'

beforeAll(() => {
  vi.stubGlobal('matchMedia', () => ({ matches: false }))
  openLab()
  return () => vi.unstubAllGlobals()
})

function open(scenario): void {
  setAppState(initialAppState)
  setAppState({ draft: { scenario: applyView(scenario), page: pages[scenario.lab], invalidInputs: {} } })
  runCurrentScenario()
}

function set(id: string, value: number, variants = [...currentScenario().variants.keys()]): void {
  applyNamedInput(inputOf(currentScenario(), id), variants, String(value), undefined)
  endGesture()
}

const axis = () => visibleRange(appState())

function instantsOfResult(run, variant: number): number[] {
  const id = chooseMainMeasure(run)
  const { severity = 'none', isEndless } = run.readings[variant][id] ?? {}
  const waits = (measure: string) => joinRanges(partsOf(waitsIn(run, variant), measure))
  if (severity === 'none') return []
  if (labOf(run.scenario).measures[id].unit === 'ms')
    return waits(id)
      .flatMap(({ from, to }) => [from, to])
      .slice(0, isEndless ? 1 : undefined)
  const first = countedAt(run, variant, id).slice(0, 1)
  const recovery = waits(id === 'elections' ? 'leaderless' : 'unread').find(({ to }) => to >= first[0])
  const isItsOwn = recovery && recovery.to < run.until && (id === 'elections' || recovery.from <= first[0])
  return isItsOwn ? [...first, recovery.to] : first
}

/** Returns whether there is a result. */
function expectResultInView(): boolean {
  const compared = comparedIn(shown(), appState().view.chosen.compared)
  const instants = compared.flatMap((n) => instantsOfResult(shown(), n))
  // Of many elections, the picture has those around a fault, and the overview has the first one.
  const isAroundFault =
    showsMinimap(appState()) &&
    leavesOutCycles(shown(), compared, axis()) &&
    shown().scenario.world.faults.some(({ at }) => axis().from <= at && at <= axis().to)
  if (!isAroundFault) expect(instants.filter((at) => at < axis().from || at > axis().to)).toEqual([])
  return instants.length > 0
}

/** Returns the times of the closest misses that Why tells. */
function expectMissesInView(): number[] {
  const compared = comparedIn(shown(), appState().view.chosen.compared)
  const steps = compared.flatMap((n) => storyIn(shown(), n).steps)
  const misses = steps.filter(({ role }) => role === 'miss').map(({ at }) => at)
  expect(misses.filter((at) => at < axis().from || at > axis().to)).toEqual([])
  return misses
}

conditionalLaws(
  'the axis holds the result of an edit',
  { cases: 30, minimums: { result: 15 } },
  (scenario, applies) => {
    const brief = scenario.world.faults.map((fault) => ({ ...fault, ...(fault.until && { until: fault.at + 500 }) }))
    open(withWorld(scenario, { faults: brief, latency: 2 }))
    edit((before) => ({ ...before, world: scenario.world }))
    if (expectResultInView()) applies('result')
  },
)

test.each(sampledInputs(timedExamples))('the axis of $id holds the result of each edit', (preset) => {
  open(preset.scenario)
  for (const [, { world, variants }] of randomEditsOf(preset, shown().until)) {
    edit((before) => ({ ...before, world, variants }))
    expectResultInView()
    expectMissesInView()
  }
})

test('the axis holds the closest miss of an edit that removes the problem', () => {
  open(presetOf('thousand-at-200').scenario)
  set('controller.quorum.fetch.timeout.ms', 5000)
  expect(expectMissesInView()).toEqual([3601, 3601])
})

test('the range of an example is no zoom, and the run shows that elections repeat', () => {
  open(presetOf('short-fetch-timeout').scenario)
  showPicture('timeline')
  set('controller.quorum.fetch.timeout.ms', 800, [0])
  set('latency', 300)
  expect(expectResultInView()).toBe(true)
  for (const { elections } of shown().readings) expect(elections.value).toBeGreaterThan(1)
})

test('a visit to Messages leaves the axis alone', () => {
  open(presetOf('killed-or-frozen').scenario)
  set('request.timeout.ms', 5000)
  const before = axis()
  showPicture('messages')
  showPicture('timeline')
  expect(axis()).toEqual(before)
})

const offersFit = (): boolean => fitOfferIn(appState()) !== undefined

test('a zoom stays, and Fit shows the result', () => {
  open(presetOf('killed-or-frozen').scenario)
  expect(offersFit()).toBe(false)
  setVisibleRange({ from: 1000, to: 37_000 })
  set('request.timeout.ms', 60_000)
  expect([axis(), offersFit()]).toEqual([{ from: 1000, to: 37_000 }, true])
  fitResult()
  expect([expectResultInView(), offersFit()]).toEqual([true, false])
})

test('a count that fills the axis needs no Fit', () => {
  open(presetOf('consumer-rolling-restart').scenario)
  expect(offersFit()).toBe(false)
})

test('Fit enlarges a result that an edit has made small', () => {
  open(presetOf('offline-servers').scenario)
  set('tcp_syn_retries', 2)
  expect(offersFit()).toBe(true)
  fitResult()
  expect(lengthOf(axis())).toBeLessThan(30_000)
})

test('the timeline of a system that the user has broken fits the result', () => {
  vi.stubGlobal('matchMedia', () => ({ matches: true }))
  open(presetOf('break-quorum').scenario)
  edit((before) => addFault(before, { kind: 'stop', node: 0, at: 5000, on: true }))
  showPicture('timeline')
  expect([expectResultInView(), offersFit()]).toEqual([true, false])
})
