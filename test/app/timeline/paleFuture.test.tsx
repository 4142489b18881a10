// During playback, what has not happened yet is pale.

import { act, fireEvent, render, screen } from '@testing-library/react'
import fc from 'fast-check'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { listenForShortcuts } from '../../../src/app/frame/shortcuts.ts'
import { Why } from '../../../src/app/results/Why.tsx'
import { edit } from '../../../src/app/state/edits.ts'
import { appState } from '../../../src/app/state/state.ts'
import { undo } from '../../../src/app/state/undo.ts'
import { paleAfterIn } from '../../../src/app/state/view/hiddenFuture.ts'
import { playOrPause, setPace } from '../../../src/app/state/view/playback.ts'
import { cursorTime, seek, selectEvent, showPicture, showsStory } from '../../../src/app/state/view/view.ts'
import { Toolbar } from '../../../src/app/timeline/Toolbar.tsx'
import { setWorld } from '../../../src/base/scenario/edit/edit.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { openLab, shown } from '../../support/page.ts'
import { sampledRuns } from '../../support/sample.ts'

let stopListening: () => void
let frames: FrameRequestCallback[] = []
let now = 0

beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', (callback: FrameRequestCallback) => frames.push(callback))
  stopListening = listenForShortcuts(() => undefined)
})

afterEach(() => {
  stopListening()
  vi.unstubAllGlobals()
})

/** Lets real time pass. In these tests, playback runs in real time. */
function wait(ms: number): void {
  for (const step of [0, ms]) {
    now += step
    for (const callback of frames.splice(0)) callback(now)
  }
}

function open(preset: string): void {
  frames = []
  const { view: _, ...scenario } = presetOf(preset).scenario
  openLab(scenario)
  setPace(1000)
}

const pressEscape = () => fireEvent.keyDown(document.body, { key: 'Escape' })

const ACTIONS = ['play', 'play', 'wait', 'wait', 'seek', 'escape', 'edit', 'undo', 'select', 'tab'] as const
const actions = fc.array(fc.tuple(fc.constantFrom(...ACTIONS), fc.integer({ min: 0, max: 110 })), {
  minLength: 8,
  maxLength: 20,
})

test.each([false, true])(
  'the rest is pale from Play until the end, Esc or an edit (reduced motion: %s)',
  (isReduced) => {
    vi.stubGlobal('matchMedia', (query: string) => ({ matches: isReduced && query.includes('reduced-motion') }))
    const law = fc.property(actions, (sequence) => {
      open('offline-servers')
      let isPale = false
      for (const [action, percent] of sequence) {
        const { playing, past } = appState()
        const ms = Math.round((shown().until * percent) / 100)
        if (action === 'play') playOrPause()
        if (action === 'wait') wait(ms / 2)
        if (action === 'seek') seek(ms)
        if (action === 'escape') pressEscape()
        if (action === 'edit') edit((scenario) => setWorld(scenario, { latency: scenario.world.latency + 1 }))
        if (action === 'undo') undo()
        if (action === 'select') selectEvent(0, 1)
        if (action === 'tab') showPicture((['timeline', 'messages', 'cluster'] as const)[percent % 3])

        const hasEnded = action === 'wait' && playing && !appState().playing
        const isEdit = action === 'edit' || (action === 'undo' && past.length > 0)
        if (action === 'play' && !playing) isPale = true
        if (hasEnded || isEdit || action === 'escape' || action === 'select') isPale = false
        const cursor = cursorTime(appState())
        expect(paleAfterIn(appState()), action).toBe(isPale && cursor < shown().until ? cursor : Infinity)
        if (isPale || hasEnded) expect(showsStory(appState()), action).toBe(true)
        if (action === 'escape') expect(appState().playing).toBe(false)
      }
    })
    fc.assert(law, { numRuns: sampledRuns(400) })
  },
)

const paleSteps = (): string[] =>
  [...document.querySelectorAll('.why li.later .time')].map(({ textContent }) => textContent)

test('Why keeps its steps during playback, and the later ones are pale', () => {
  open('offline-servers')
  render(
    <>
      <Toolbar />
      <Why />
    </>,
  )
  const story = document.querySelector('.stories').textContent
  act(playOrPause)
  act(() => wait(15_000))
  act(playOrPause)
  expect(document.querySelector('.stories').textContent).toBe(story)
  const seconds = paleSteps().map((time) => Number.parseFloat(time))
  expect(Math.min(...seconds)).toBeGreaterThan(15)
  expect(seconds).toContain(254)
  fireEvent.click(screen.getByRole('button', { name: 'Show the whole run' }))
  expect(paleSteps()).toEqual([])
})

test('a system to break hides its future in Cluster, and is pale in another tab only while it plays', () => {
  open('break-producer')
  showPicture('cluster')
  seek(0)
  playOrPause()
  wait(2000)
  pressEscape()
  expect([appState().playing, paleAfterIn(appState())]).toEqual([true, Infinity])
  showPicture('timeline')
  expect(paleAfterIn(appState())).toBe(2000)
  showPicture('cluster')
  playOrPause()
  showPicture('timeline')
  expect(paleAfterIn(appState())).toBe(Infinity)
})
