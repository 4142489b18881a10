// The view belongs to its scenario, and a link gives its recipient the sender's picture.

import { beforeAll, expect, test, vi } from 'vitest'
import { applyChange, edit, endGesture, resetEdits } from '../../src/app/state/edits.ts'
import { comparedIn } from '../../src/app/state/results.ts'
import { runCurrentScenario } from '../../src/app/state/run.ts'
import { appState, initialAppState, setAppState } from '../../src/app/state/state.ts'
import { applyNamedInput } from '../../src/app/state/typing.ts'
import { redo, replaceScenario, undo } from '../../src/app/state/undo.ts'
import { baselineScenarioIn } from '../../src/app/state/view/baseline.ts'
import { changeView } from '../../src/app/state/view/changeView.ts'
import { applyView, linkOf, readStoredView } from '../../src/app/state/view/storedView.ts'
import { selectedEvent, shownMachine, visibleRange } from '../../src/app/state/view/view.ts'
import { visibleLaneGroups, visibleLanes } from '../../src/app/state/view/visibleLanes.ts'
import { copyVariant, setWorld, updateFault } from '../../src/base/scenario/edit/edit.ts'
import { sourcePresetOf } from '../../src/base/scenario/findPreset.ts'
import { changedValuesOf } from '../../src/base/scenario/inputs/changedValues.ts'
import { inputOf, setInput } from '../../src/base/scenario/inputs/inputs.ts'
import { decode, encode, withChecksum } from '../../src/base/scenario/link/link.ts'
import { nextGesture } from '../../src/drawing/timeline/editGesture.ts'
import { writeLabel } from '../support/lanes.ts'
import { currentScenario, openLab, pages, shown } from '../support/page.ts'
import { sampledInputs } from '../support/sample.ts'

beforeAll(() => {
  vi.stubGlobal('matchMedia', () => ({ matches: false }))
  openLab()
  return () => vi.unstubAllGlobals()
})

/** Opens a link in a new store. */
function open(link: string): void {
  const { scenario, problem } = decode(link)
  expect(problem).toBeUndefined()
  setAppState(initialAppState)
  setAppState({ draft: { scenario: applyView(scenario), page: pages[scenario.lab], invalidInputs: {} } })
  runCurrentScenario()
}

function set(id: string, value: number, gesture?): void {
  applyNamedInput(inputOf(currentScenario(), id), [...currentScenario().variants.keys()], String(value), gesture)
  endGesture()
}

const digestsOf = (run) => run?.traces.map(({ digest }) => digest)

/** What is on the screen. */
function picture() {
  const state = appState()
  const range = visibleRange(state)
  const marksOf = ({ id, name, about, labels, tracks, before }) => ({
    id,
    name,
    about,
    before,
    marks: tracks.flatMap(({ from, to, tone, label }) =>
      [...from].flatMap((at, i) =>
        at < range.to ? `${at}-${Math.min(to[i], range.to)} ${tone[i]} ${writeLabel(labels[label[i]])}` : [],
      ),
    ),
  })
  const was = baselineScenarioIn(state)
  return {
    range,
    runs: [state.run, state.baselineRun].map(digestsOf),
    // Whether the table may still replace the question is not on the screen.
    question: [{ ...shown().question, isOpen: undefined }, state.view.fitted.extraTimers],
    compared: comparedIn(shown(), state.view.chosen.compared),
    why: [selectedEvent(state), ...shown().traces.map((_, variant) => shownMachine(shown(), state, variant).title)],
    changes: was && changedValuesOf(currentScenario(), was).map(({ reset: _, ...change }) => change),
    lanes: [visibleLanes(state).faults ?? [], ...visibleLaneGroups(state).map(({ lanes }) => lanes)]
      .flat()
      .map(marksOf),
  }
}

function editAtRandom(random: () => number): void {
  const scenario = currentScenario()
  const pick = (items) => items[Math.floor(random() * items.length)]
  const { faults } = scenario.world
  const kind = random()
  if (kind < 0.1) return undo()
  if (kind < 0.2 && scenario.variants.length < 3) return edit((before) => copyVariant(before, 0))
  if (kind < 0.4 && faults[0]?.until)
    return edit((before) =>
      updateFault(before, 0, { until: faults[0].at + Math.ceil(random() * (faults[0].until - faults[0].at)) }),
    )
  const input = pick(
    sourcePresetOf(scenario)
      .inputs.map((id) => inputOf(scenario, id))
      .filter((each) => each?.bounds),
  )
  const value = Number(input.get(scenario, scenario.variants.length - 1)) || 1
  set(input.id, Math.ceil(value * pick([0.1, 0.3, 0.5, 2])), pick([nextGesture(), undefined]))
  if (appState().notice) undo()
}

const examples = [
  'offline.1',
  'frozen.1',
  'no-response.1',
  'twice.3',
  'cutoff.3',
  'short-fetch.1',
  'slow-poll.1',
  'restart.2',
  'broker-dies.3',
  'my-crash.2',
]

test.each(
  sampledInputs(examples).flatMap((name, n) => [
    [name, 2 * n + 1],
    [name, 2 * n + 2],
  ]),
)('after random edits of %s with seed %i, the link gives the same picture', (name, seed) => {
  let last = seed * 7919
  const random = () => {
    last = (last * 48_271) % 0x7fff_ffff
    return last / 0x7fff_ffff
  }
  open(`c1.${name}`)
  // An even seed starts from an old link with a change, so that "was" is no preset.
  if (seed % 2 === 0) open(encode({ ...setWorld(currentScenario(), { latency: 3 }), preset: name.split('.')[0] }))
  expect(appState().baselineRun).toBeUndefined()
  for (let round = 0; round < 2; round++) {
    editAtRandom(random)
    editAtRandom(random)
    const [sent, link] = [picture(), linkOf(appState())]
    open(link)
    expect(picture(), link).toEqual(sent)
    expect(linkOf(appState())).toBe(link)
  }
})

test.each(examples)('each slider of %s makes 1 change', (name) => {
  const { scenario } = decode(`c1.${name}`)
  for (const input of sourcePresetOf(scenario).inputs.map((id) => inputOf(scenario, id))) {
    if (!input?.bounds) continue
    const last = scenario.variants.length - 1
    // A count above its total would also add brokers.
    const value = Math.min(2 * input.get(scenario, last) || 1, input.total ?? Infinity)
    const edited = applyChange(scenario, () => setInput(scenario, input, [last], value))
    expect
      .soft(
        changedValuesOf(edited, scenario)
          .map(({ id }) => id)
          .join(' '),
        input.id,
      )
      .toMatch(/^\S+$/)
  }
})

test('a link’s question and the fourth timer hold during a drag, and the example’s own question returns after it', () => {
  open(withChecksum('c1.e.frozen.1&question=outage,request'))
  const { question } = shown()
  expect([question.timers, appState().view.fitted.extraTimers]).toEqual([['request'], ['broker-session']])
  applyNamedInput(inputOf(currentScenario(), 'latency'), [0], '2', nextGesture())
  expect([shown().question, appState().view.fitted.extraTimers]).toEqual([question, ['broker-session']])
  expect(linkOf(appState())).toContain('question=outage,request&')
  endGesture()
  expect(shown().question.timers).toContain('broker-session')
  expect(appState().view.fitted.extraTimers).toBeUndefined()
})

test('undoing the opening of a scenario restores the whole view, and stops playback', () => {
  open('c1.offline.1')
  const [first, view] = [picture(), appState().view]
  const { scenario } = decode('c1.break-send.1')
  replaceScenario(scenario, pages[scenario.lab])
  expect(appState()).toMatchObject({ playing: true, view: { chosen: { tab: 'cluster' } } })
  undo()
  expect([appState().playing, appState().view, picture()]).toEqual([false, view, first])
  redo()
  expect(appState()).toMatchObject({ playing: false, view: { chosen: { tab: 'cluster' } } })
})

test('undoing an edit keeps the tab and the zoom', () => {
  open('c1.offline.1')
  set('latency', 9)
  const chosen = { tab: 'cluster', range: { from: 1000, to: 2000 } }
  changeView(chosen)
  undo()
  expect(appState().view.chosen).toMatchObject({ ...chosen, baselineScenario: undefined })
})

test('all edits compare with the scenario before the first, and Reset returns to its short link', () => {
  open('c1.frozen.1')
  const [first, run] = [picture(), shown()]
  for (const timeout of [20_000, 10_000]) set('request.timeout.ms', timeout)
  expect(appState().baselineRun).toBe(run)
  expect(picture().changes).toMatchObject([{ was: expect.stringMatching(/^30\ss$/) }])
  expect(linkOf(appState())).toMatch(/&range=\d+,\d+&was=frozen\.1\.\w{8}$/)
  open(linkOf(appState()))
  const edited = picture()
  resetEdits()
  expect([linkOf(appState()), picture()]).toEqual(['c1.frozen.1', first])
  undo()
  expect(picture()).toEqual(edited)
})

test('the lane of state and the fault fill the axis that stays, and the run keeps its own length', () => {
  open('c1.offline.1')
  const range = visibleRange(appState())
  set('tcp_syn_retries', 4)
  expect(visibleRange(appState())).toEqual(range)
  const run = shown()
  expect(run.until).toBeLessThan(range.to)
  const states = visibleLaneGroups(appState()).map(({ lanes }) => lanes.find(({ id }) => id === 'state'))
  for (const { tracks } of [visibleLanes(appState()).faults, ...states])
    expect(Math.max(...tracks.flatMap(({ to }) => [...to]))).toBe(range.to)
  open(encode(currentScenario()))
  expect([digestsOf(shown()), shown().readings]).toEqual([digestsOf(run), run.readings])
})

test.each([
  'gone.9',
  'frozen.1',
  'latency:x',
  'lab:quorum',
  'workload:quorum',
  'workload:',
  'variants:1',
  'nodes:',
  '__proto__:1',
  ':',
  'x'.repeat(3000),
])('a link opens without a "was" that cannot be used (%#)', (was) => {
  open(withChecksum(`c1.e.offline.1&latency=9&question=gone,gone&was=${was}`))
  expect([shown().scenario.world.latency, appState().baselineRun, appState().notice]).toEqual([9, undefined, undefined])
})

test.each([
  [{}, false],
  [{ allLanes: true }, true],
  [{ allMessages: true }, true],
  [{ opened: ['partition 0', 0] }, true],
  [{ allLanes: true, eachNode: false }, false],
])('the view %j shows each node: %s', (view, expected) =>
  expect(readStoredView({ ...currentScenario(), view }, 0).chosen.eachNode).toBe(expected),
)
