// Marking a range, zooming in and out of it, and playback within it.

import { act, fireEvent, render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { notableEvents } from '../../../src/analysis/results/story/notableEvents.ts'
import { Events } from '../../../src/app/events/Events.tsx'
import { listenForShortcuts, registerShortcuts } from '../../../src/app/frame/shortcuts.ts'
import { edit } from '../../../src/app/state/edits.ts'
import { appState } from '../../../src/app/state/state.ts'
import { changeView } from '../../../src/app/state/view/changeView.ts'
import { setMarkedRange, zoomIntoMarked, zoomOutTo } from '../../../src/app/state/view/markedRange.ts'
import { playOrPause, setPace } from '../../../src/app/state/view/playback.ts'
import { cursorTime, markedRange, seek, setVisibleRange, visibleRange } from '../../../src/app/state/view/view.ts'
import { Breadcrumbs } from '../../../src/app/timeline/Breadcrumbs.tsx'
import { followPlayhead } from '../../../src/app/timeline/cursor/followPlayhead.ts'
import { rangeShortcuts } from '../../../src/app/timeline/rangeShortcuts.ts'
import TimelineTools from '../../../src/app/timeline/tools/TimelineTools.tsx'
import { ViewOptions } from '../../../src/app/timeline/ViewOptions.tsx'
import { timeOf } from '../../../src/base/core/trace/trace.ts'
import { setUntil } from '../../../src/base/scenario/edit/edit.ts'
import { axisLayoutOf, axisOf } from '../../../src/drawing/timeline/axis/axis.ts'
import { layoutOf } from '../../../src/drawing/timeline/layout.ts'
import type { LayerHost, TimelineLayer } from '../../../src/drawing/timeline/overlay/layer.ts'
import type { TimelineHandle } from '../../../src/drawing/timeline/Timeline.tsx'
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
const layout = layoutOf([])

/** A fake timeline that accepts layers. `place` runs their per-frame update. */
function pictureOf(root: HTMLElement): TimelineHandle & { place: () => void } {
  const layers = new Set<TimelineLayer>()
  const under: LayerHost = {
    root,
    body: root,
    axis,
    layout: () => layout,
    groups: () => [],
    point: () => ({ x: 0, y: 0 }),
    toPlayhead: () => undefined,
    redraw: () => undefined,
  }
  return {
    axis,
    reveal: () => undefined,
    focus: vi.fn(),
    join: (make) => {
      const layer = make(under)
      layers.add(layer)
      return () => {
        layers.delete(layer)
        layer.leave()
      }
    },
    place: () => {
      for (const layer of layers) layer.place(axis(), layout)
    },
  }
}

function mount() {
  const root = document.body.appendChild(document.createElement('div'))
  const picture = pictureOf(root)
  const { unmount } = render(<TimelineTools run={shown()} timeline={picture} />)
  act(() => picture.place())
  afterEachTest.push(followPlayhead(picture), registerShortcuts(rangeShortcuts(picture)), () => {
    unmount()
    root.remove()
  })
  return { root, picture }
}

const afterEachTest: (() => void)[] = []
afterEach(() => {
  for (const end of afterEachTest.splice(0)) end()
})

const press = (key: string, more: KeyboardEventInit = {}) => fireEvent.keyDown(document.body, { key, ...more })
const brush = () => markedRange(appState())

test('the bracket keys set the ends at the cursor', () => {
  mount()
  act(() => seek(10_000))
  press('[')
  expect(brush()).toEqual({ from: 10_000, to: until() })
  act(() => seek(14_000))
  press(']')
  expect(brush()).toEqual({ from: 10_000, to: 14_000 })
  act(() => seek(9000))
  press(']')
  expect(brush()).toEqual({ from: 0, to: 9000 })
})

test('the bracket keys work with AltGr and Option', () => {
  mount()
  act(() => seek(10_000))
  press('[', { ctrlKey: true, altKey: true })
  act(() => seek(12_000))
  press(']', { altKey: true })
  expect(brush()).toEqual({ from: 10_000, to: 12_000 })
  press('[', { ctrlKey: true })
  expect(brush()).toEqual({ from: 10_000, to: 12_000 })
})

test('a range can be marked at both ends of the run', () => {
  mount()
  act(() => seek(until()))
  press('[')
  expect(brush()).toEqual({ from: until() - 1, to: until() })
  act(() => setMarkedRange(undefined))
  act(() => seek(0))
  press(']')
  expect(brush()).toEqual({ from: 0, to: 1 })
})

test('Enter zooms in and then steps, and Escape clears the range', () => {
  mount()
  act(() => setMarkedRange({ from: 10_000, to: 14_000 }))
  press('Enter')
  expect(appState().view.chosen.range).toEqual({ from: 10_000, to: 14_000 })
  const before = cursorTime(appState())
  press('Enter')
  expect(cursorTime(appState())).toBeGreaterThanOrEqual(before)
  expect(appState().view.chosen.selected).toBeDefined()
  press('Escape')
  expect(brush()).toBeUndefined()
  expect(appState().view.chosen.range.to - appState().view.chosen.range.from).toBe(4000)
})

test('the summary has the duration and the events of each variant', () => {
  const { root } = mount()
  act(() => setMarkedRange({ from: 900, to: 4100 }))
  const card = document.querySelector('.marked-card')
  expect(card).toHaveTextContent('3.2 s')
  expect(card).toHaveTextContent(/Kafka 2\.7: 4 events · 4 SYNs lost/)
  expect(root).not.toContainElement(card as HTMLElement)
})

test('arrow keys move the ends, which cannot cross', () => {
  const { picture } = mount()
  act(() => setMarkedRange({ from: 10_000, to: 14_000 }))
  act(() => picture.place())
  const end = screen.getByRole('slider', { name: 'End of the marked range' })
  expect(end).toHaveAttribute('aria-valuetext', '14 s')
  fireEvent.keyDown(end, { key: 'ArrowRight' })
  expect(brush()).toEqual({ from: 10_000, to: 14_600 })
  for (let i = 0; i < 3; i++) fireEvent.keyDown(end, { key: 'PageDown' })
  expect(brush()?.to).toBeGreaterThan(10_000)
  const start = screen.getByRole('slider', { name: 'Start of the marked range' })
  fireEvent.keyDown(start, { key: 'ArrowLeft' })
  expect(brush()?.from).toBe(9400)
})

test('the menu marks the middle of the view and clears the range', async () => {
  const user = userEvent.setup()
  mount()
  render(<ViewOptions run={shown()} close={() => undefined} />)
  await user.click(screen.getByRole('button', { name: 'More' }))
  const tool = screen.getByRole('button', { name: 'Mark a range' })
  await user.click(tool)
  expect(brush()).toEqual({ from: until() / 4, to: (until() * 3) / 4 })
  expect(tool).toHaveAccessibleName('Clear the marked range')
  await user.click(tool)
  expect(brush()).toBeUndefined()
})

test('the breadcrumbs lead back through the zoom history', async () => {
  const user = userEvent.setup()
  const picture = pictureOf(document.body)
  render(<Breadcrumbs run={shown()} onLeave={picture.focus} />)
  expect(screen.queryByRole('navigation')).toBeNull()
  const into = (from: number, to: number) =>
    act(() => {
      setMarkedRange({ from, to })
      zoomIntoMarked()
    })
  into(10_000, 14_000)
  into(11_000, 11_500)
  const steps = () => screen.getAllByRole('listitem').map(({ textContent }) => textContent)
  expect(steps()).toEqual(['Whole run (150 s)', '10 s to 14 s', '11 s to 11.5 s'])
  expect(screen.getByRole('listitem', { current: 'location' })).toHaveTextContent('11 s to 11.5 s')
  act(() => setVisibleRange({ from: 11_100, to: 11_300 }))
  expect(screen.getByRole('listitem', { current: 'location' })).toHaveTextContent('11.1 s to 11.3 s')
  await user.click(screen.getByRole('button', { name: '10 s to 14 s' }))
  expect(visibleRange(appState())).toEqual({ from: 10_000, to: 14_000 })
  expect(steps()).toEqual(['Whole run (150 s)', '10 s to 14 s'])
  expect(picture.focus).toHaveBeenCalled()
  await user.click(screen.getByRole('button', { name: 'Whole run (150 s)' }))
  expect(appState().view.chosen.range).toBeUndefined()
  expect(screen.queryByRole('navigation')).toBeNull()
})

test('a range outside the last one restarts the history', () => {
  act(() => {
    setMarkedRange({ from: 10_000, to: 14_000 })
    zoomIntoMarked()
    setMarkedRange({ from: 20_000, to: 21_000 })
    zoomIntoMarked()
  })
  expect(appState().view.fitted.trail).toEqual([{ from: 20_000, to: 21_000 }])
  act(() => zoomOutTo(0))
  expect(appState().view.fitted.trail).toEqual([])
})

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

test('the range is clipped to the run', () => {
  mount()
  act(() => setMarkedRange({ from: 100_000, to: 120_000 }))
  act(() => edit((scenario) => setUntil(scenario, 110_000)))
  expect(brush()).toEqual({ from: 100_000, to: 110_000 })
  act(() => edit((scenario) => setUntil(scenario, 50_000)))
  expect(brush()).toBeUndefined()
  expect(visibleRange(appState())).toEqual({ from: 0, to: 50_000 })
  act(() => edit((scenario) => setUntil(scenario, 150_000)))
  expect(brush()).toEqual({ from: 100_000, to: 120_000 })
})

test('the event list can be limited to the range', async () => {
  const user = userEvent.setup()
  render(<Events />)
  const count = () => Number(document.querySelector('[aria-setsize]')?.getAttribute('aria-setsize'))
  const all = count()
  expect(screen.queryByRole('checkbox')).toBeNull()
  act(() => setMarkedRange({ from: 900, to: 2100 }))
  await user.click(screen.getByRole('checkbox', { name: /marked range/ }))
  expect(count()).toBeLessThan(all)
  expect(count()).toBeGreaterThan(0)
  await user.click(screen.getByRole('button', { name: /^Clear/ }))
  expect(count()).toBe(all)
  await user.click(screen.getByRole('checkbox', { name: /marked range/ }))
  act(() => setMarkedRange(undefined))
  expect(count()).toBe(all)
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

test('playback loops within the range', () => {
  const frame = framesByHand()
  act(() => {
    setPace(1000)
    setMarkedRange({ from: 10_000, to: 10_100 })
    seek(50_000)
    playOrPause()
  })
  frame(0)
  expect(cursorTime(appState())).toBe(10_000)
  frame(60)
  expect(cursorTime(appState())).toBe(10_060)
  frame(60)
  expect(cursorTime(appState())).toBe(10_020)
  frame(1010)
  expect(cursorTime(appState())).toBe(10_030)
  expect(appState().playing).toBe(true)
})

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
  changeView({ trail: [{ from: 100, to: 200 }] })
  act(() => setVisibleRange({ from: 0, to: until() }))
  expect(appState().view.chosen.range).toBeUndefined()
  expect(appState().view.fitted.trail).toEqual([])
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
