// The minimap, playback, and the keys that move the visible range.

import { act, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { notableEvents } from '../../../src/analysis/results/story/notableEvents.ts'
import { listenForShortcuts } from '../../../src/app/frame/shortcuts.ts'
import { edit } from '../../../src/app/state/edits.ts'
import { appState } from '../../../src/app/state/state.ts'
import { changeView } from '../../../src/app/state/view/changeView.ts'
import { playOrPause, setPace } from '../../../src/app/state/view/playback.ts'
import { cursorTime, seek, setVisibleRange, visibleRange } from '../../../src/app/state/view/view.ts'
import { followPlayhead } from '../../../src/app/timeline/cursor/followPlayhead.ts'
import { liveView } from '../../../src/app/timeline/liveView.ts'
import { Minimap } from '../../../src/app/timeline/tools/Minimap.tsx'
import { timeOf } from '../../../src/base/core/trace/trace.ts'
import { setUntil } from '../../../src/base/scenario/edit/edit.ts'
import { axisLayoutOf, axisOf } from '../../../src/drawing/timeline/axis/axis.ts'
import { openLab, shown } from '../../support/page.ts'

let endKeys: () => void

class Nothing {
  observe() {}
  disconnect() {}
}

beforeEach(() => {
  vi.stubGlobal('ResizeObserver', Nothing)
  vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(null)
  openLab()
  endKeys = listenForShortcuts(() => undefined)
})

afterEach(() => {
  endKeys()
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

const until = () => shown().scenario.until
const axis = () => axisOf(axisLayoutOf([], until()), visibleRange(appState()), 1000)

function mount() {
  const picture = { axis, reveal: () => undefined, focus: vi.fn() }
  const { unmount } = render(<Minimap run={shown()} live={liveView} />)
  afterEachTest.push(followPlayhead(picture), unmount)
  return { picture }
}

const afterEachTest: (() => void)[] = []
afterEach(() => {
  for (const end of afterEachTest.splice(0)) end()
})

const press = (key: string, more: KeyboardEventInit = {}) => fireEvent.keyDown(document.body, { key, ...more })

test('keys pan and zoom the minimap', () => {
  mount()
  act(() => changeView({ minimap: true }))
  const minimap = screen.getByRole('scrollbar', { name: /Minimap/ })
  fireEvent.keyDown(minimap, { key: '+' })
  expect(visibleRange(appState())).toEqual({ from: 25_000, to: 125_000 })
  fireEvent.keyDown(minimap, { key: 'ArrowRight' })
  expect(visibleRange(appState())).toEqual({ from: 35_000, to: 135_000 })
  fireEvent.keyDown(minimap, { key: 'PageUp' })
  expect(visibleRange(appState())).toEqual({ from: 0, to: 100_000 })
  fireEvent.keyDown(minimap, { key: 'Home' })
  expect(appState().view.chosen.range).toBeUndefined()
})

/** Fakes animation frames. The returned function runs the next frame, `length` ms after the previous one. */
function framesByHand(): (length: number) => void {
  let next: FrameRequestCallback | undefined
  let now = 0
  vi.stubGlobal('requestAnimationFrame', (callback: FrameRequestCallback) => {
    next = callback
    return 1
  })
  return (length) => {
    now += length
    const callback = next
    next = undefined
    act(() => callback?.(now))
  }
}

test('playback continues from a moved cursor and stops at the end', () => {
  const frame = framesByHand()
  act(() => {
    setPace(1000)
    seek(0)
    playOrPause()
  })
  frame(0)
  frame(40)
  act(() => seek(until() - 10))
  frame(5)
  expect(cursorTime(appState())).toBe(until() - 5)
  frame(100)
  expect(cursorTime(appState())).toBe(until())
  expect(appState().playing).toBe(false)
})

test('slow playback keeps fractions of a millisecond', () => {
  const frame = framesByHand()
  act(() => {
    setPace(10_000)
    seek(0)
    playOrPause()
  })
  frame(0)
  for (let i = 0; i < 100; i++) frame(3)
  expect(cursorTime(appState())).toBe(30)
})

test('with reduced motion, playback jumps between events', () => {
  vi.stubGlobal('matchMedia', (query: string) => ({ matches: query.includes('reduced-motion') }))
  const frame = framesByHand()
  act(() => {
    setPace(1000)
    seek(1500)
    playOrPause()
  })
  frame(0)
  const seen = new Set<number>()
  for (let i = 0; i < 100; i++) {
    frame(50)
    seen.add(cursorTime(appState()))
  }
  const events = new Set([1500, ...lossesUntil(6500)])
  expect([...seen].every((at) => events.has(at))).toBe(true)
  expect(seen.size).toBeGreaterThan(2)
})

/** The event times of all variants up to `at`. */
function lossesUntil(at: number): number[] {
  const times = shown().traces.flatMap((trace) => Array.from(notableEvents(trace), (event) => timeOf(trace, event)))
  return times.filter((instant) => instant <= at)
}

test('showing the whole run clears the zoom', () => {
  act(() => setVisibleRange({ from: 100, to: 200 }))
  act(() => setVisibleRange({ from: 0, to: until() }))
  expect(appState().view.chosen.range).toBeUndefined()
})

test('a step pans to its event, but an edit or a drag does not', () => {
  mount()
  act(() => setVisibleRange({ from: 500, to: 1100 }))
  act(() => seek(1050))
  press('.')
  press('.')
  const at = cursorTime(appState())
  expect(at).toBeGreaterThan(1100)
  const { from, to } = visibleRange(appState())
  expect((from + to) / 2).toBeCloseTo(at, 0)
  act(() => setVisibleRange({ from: 500, to: 1100 }))
  fireEvent.pointerDown(document.body)
  act(() => seek(50_000))
  expect(visibleRange(appState())).toEqual({ from: 500, to: 1100 })
  fireEvent.pointerUp(document.body)
  act(() => edit((scenario) => setUntil(scenario, 140_000)))
  expect(visibleRange(appState())).toEqual({ from: 500, to: 1100 })
})
