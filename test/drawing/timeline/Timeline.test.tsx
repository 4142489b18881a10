// The mounted timeline: names, the playhead as a slider, pointer and wheel input, and when drawing counts as complete.

import { act, fireEvent, render, screen } from '@testing-library/react'
import { createRef } from 'react'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { TimelineViewState, ViewStateSource } from '../../../src/drawing/timeline/content.ts'
import { layoutOf, RIGHT_MARGIN } from '../../../src/drawing/timeline/layout.ts'
import { Timeline, type TimelineHandle, type TimelineProps } from '../../../src/drawing/timeline/Timeline.tsx'
import { type CanvasLog, stubCanvas } from '../../support/canvas.ts'
import { laneGroupOf } from '../../support/lanes.ts'

const RUN = 1000
/** Makes 1 pixel of the plot equal 1 ms. */
const WIDTH = layoutOf([]).left + RUN + RIGHT_MARGIN

const caller = laneGroupOf(['caller', 'waits', ['span', [0, 400, 'failed', 'blocked', 7]]])
const groups = [
  { name: 'Kafka 2.6', group: caller },
  {
    name: 'Kafka 2.7',

    group: laneGroupOf(['broker 1', 'healthy', ['span', [0, 10, 'healthy', 'READY', 3]]]),
  },
]

let canvas: CanvasLog
let still = false

beforeEach(() => {
  still = false
  canvas = stubCanvas()
  vi.spyOn(HTMLElement.prototype, 'clientWidth', 'get').mockReturnValue(WIDTH)
  vi.stubGlobal('matchMedia', (query: string) => ({ matches: still && query.includes('motion') }))
  vi.stubGlobal(
    'PointerEvent',
    class extends MouseEvent {
      pointerId = 1
      pointerType = 'mouse'
    },
  )
  HTMLElement.prototype.setPointerCapture = () => undefined
})

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

const frame = () => act(() => new Promise((resolve) => requestAnimationFrame(resolve)))

/** A minimal store. */
function storeOf(
  shown: Partial<TimelineViewState> = {},
): ViewStateSource & { set: (part: Partial<TimelineViewState>) => void } {
  let state: TimelineViewState = {
    view: { from: 0, to: RUN },
    axis: 'linear',
    cursor: 100,
    selected: undefined,
    ...shown,
  }
  const listeners = new Set<() => void>()
  return {
    get: () => state,
    set: (part) => {
      state = { ...state, ...part }
      for (const listener of listeners) listener()
    },
    subscribe: (listener) => {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
  }
}

async function mount(props: Partial<TimelineProps> = {}) {
  const live = storeOf()
  const heard = { onView: vi.fn(), onCursor: vi.fn(), onSelect: vi.fn(), onDrawn: vi.fn() }
  const all: TimelineProps = {
    groups,
    until: RUN,
    live,
    tooltip: (group, event) => ({ title: `variant ${group}`, lines: [`event ${event}`] }),
    spoken: (at) => `${at} ms, nothing happened`,
    ...heard,
    ...props,
  }
  const { rerender, unmount, container } = render(<Timeline {...all} />)
  await frame()
  const root = container.querySelector('.timeline') as HTMLElement
  const again = (changed: Partial<TimelineProps>) => rerender(<Timeline {...all} {...changed} />)
  return { live, root, again, unmount, ...heard }
}

/** The screen position of an instant, vertically centered in a lane. */
function pointAt(at: number, group = 0): { clientX: number; clientY: number; buttons: number } {
  const layout = layoutOf(groups.map((each) => each.group))
  const box = layout.groups[group]?.lanes[0]?.tracks[0]
  return { clientX: layout.left + at, clientY: (box?.top ?? 0) + 10, buttons: 1 }
}

function press(root: HTMLElement, from: { clientX: number; clientY: number }, to = from): void {
  fireEvent.pointerDown(root, { ...from, button: 0 })
  if (to !== from) fireEvent.pointerMove(root, to)
  fireEvent.pointerUp(root, to)
}

test('names every variant and every lane', async () => {
  await mount()
  expect(screen.getAllByRole('heading').map(({ textContent }) => textContent)).toEqual(['Kafka 2.6', 'Kafka 2.7'])
  expect(screen.getAllByRole('listitem').map(({ textContent }) => textContent)).toEqual([
    'callerwaits',
    'broker 1healthy',
  ])
})

test('the playhead is a slider with a spoken value', async () => {
  const { live } = await mount()
  const slider = screen.getByRole('slider', { name: 'Playhead' })
  expect(slider).toHaveAttribute('aria-valuetext', '100 ms, nothing happened')
  live.set({ cursor: 250 })
  await frame()
  expect(slider).toHaveAttribute('aria-valuenow', '250')
  expect(slider).toHaveAttribute('aria-valuemax', '1000')
})

test.each([
  ['ArrowRight', 104],
  ['ArrowLeft', 96],
  ['PageUp', 148],
])('%s moves the playhead, and the page can tell that it was meant for it', async (key, at) => {
  const { onCursor } = await mount()
  expect(fireEvent.keyDown(screen.getByRole('slider'), { key })).toBe(false)
  expect(onCursor).toHaveBeenCalledWith(at)
})

test('a key that is not the slider’s is left to the page', async () => {
  const { onCursor } = await mount()
  expect(fireEvent.keyDown(screen.getByRole('slider'), { key: '.' })).toBe(true)
  expect(onCursor).not.toHaveBeenCalled()
})

test('a run is drawn once, however the view moves', async () => {
  const { live, again, onDrawn } = await mount()
  live.set({ view: { from: 0, to: 500 } })
  await frame()
  expect(onDrawn).toHaveBeenCalledTimes(1)
  again({ groups: [...groups] })
  await frame()
  expect(onDrawn).toHaveBeenCalledTimes(2)
})

test('a click on a mark selects its event and keeps its tooltip until Escape', async () => {
  const { root, live, onSelect } = await mount()
  press(root, pointAt(50))
  expect(onSelect).toHaveBeenCalledWith(0, 7)
  live.set({ selected: { group: 0, event: 7 } })
  await frame()
  expect(screen.getByRole('tooltip')).toHaveTextContent('variant 0event 7')
  fireEvent.keyDown(root, { key: 'Escape' })
  await frame()
  expect(screen.queryByRole('tooltip')).toBeNull()
})

test('a click on the background moves the playhead', async () => {
  const { root, onCursor, onSelect } = await mount()
  press(root, pointAt(700))
  expect(onCursor).toHaveBeenCalledWith(700)
  expect(onSelect).not.toHaveBeenCalled()
})

test('a pinned tooltip links to the Why panel', async () => {
  const onWhy = vi.fn()
  const { root, onSelect, live } = await mount({ onWhy })
  press(root, pointAt(50))
  live.set({ selected: { group: 0, event: 7 } })
  await frame()
  const why = screen.getByRole('button', { name: 'Why?' })
  press(why, pointAt(50))
  fireEvent.click(why)
  expect(onWhy).toHaveBeenCalledOnce()
  expect(onSelect).toHaveBeenCalledOnce()
})

test('hovering shows the tooltip at once', async () => {
  const { root } = await mount()
  fireEvent.pointerMove(root, pointAt(50))
  await frame()
  expect(screen.getByRole('tooltip')).toHaveTextContent('event 7')
})

test('a drag on the background pans and selects nothing', async () => {
  const store = storeOf({ view: { from: 0, to: 500 } })
  const { root, onView, onCursor } = await mount({ live: store })
  press(root, pointAt(700), pointAt(600))
  expect(onView.mock.lastCall?.[0].from).toBeCloseTo(50, 6)
  expect(onCursor).not.toHaveBeenCalled()
})

test('the first frame paints once, and hovering, playing and scrolling do not paint again', async () => {
  const { root, live, again } = await mount()
  again({})
  live.set({ cursor: 300 })
  fireEvent.pointerMove(root, pointAt(50))
  fireEvent.scroll(document)
  await frame()
  expect(canvas.paints).toBe(1)
  live.set({ view: { from: 0, to: 500 } })
  await frame()
  expect(canvas.paints).toBe(2)
})

test('printing draws the lanes that are outside the window', async () => {
  const lanes = Array.from({ length: 100 }, (_, i) => caller.lanes.map((lane) => ({ ...lane, id: `${i}` }))).flat()
  await mount({ groups: [{ name: 'Tall', group: { lanes } }] })
  expect(canvas.texts.length).toBeLessThan(50)
  fireEvent(window, new Event('beforeprint'))
  expect(canvas.texts).toHaveLength(100)
})

test('a press on a header does not move the playhead', async () => {
  const { onCursor } = await mount()
  press(screen.getByText('Kafka 2.7'), pointAt(700))
  expect(onCursor).not.toHaveBeenCalled()
})

test('the playhead can be dragged', async () => {
  const { root, onCursor, onView } = await mount()
  const cursor = root.querySelector('.timeline-handle') as HTMLElement
  fireEvent.pointerDown(cursor, { ...pointAt(100), button: 0 })
  fireEvent.pointerMove(root, pointAt(300))
  fireEvent.pointerUp(root, pointAt(300))
  expect(onCursor).toHaveBeenLastCalledWith(300)
  expect(onView).not.toHaveBeenCalled()
})

/** Mounts the timeline with a layer that handles every press and records its calls. */
async function mountWithLayer(props: Partial<TimelineProps> = {}) {
  const told: string[] = []
  const ref = createRef<TimelineHandle>()
  const mounted = await mount({ ...props, ref })
  const leave = ref.current?.join(() => ({
    grab: () => ({
      cursor: 'move',
      move: ({ x }) => told.push(`at ${x}`),
      end: () => told.push('end'),
      cancel: () => told.push('cancel'),
    }),
    place: () => undefined,
    leave: () => told.push('left'),
  }))
  return { told, ref, leave, ...mounted }
}

test.each<readonly [name: string, act: (root: HTMLElement) => void, told: string[]]>([
  ['a drag goes to what took the press', (root) => press(root, pointAt(100), pointAt(300)), ['at 300', 'end']],
  ['a press that does not move is no drag', (root) => press(root, pointAt(50)), ['cancel']],
  [
    'Escape ends a drag, and what the pointer does then is nothing',
    (root) => {
      fireEvent.pointerDown(root, { ...pointAt(100), button: 0 })
      fireEvent.pointerMove(root, pointAt(200))
      fireEvent.keyDown(root, { key: 'Escape' })
      fireEvent.pointerMove(root, pointAt(300))
      fireEvent.pointerUp(root, pointAt(300))
    },
    ['at 200', 'cancel'],
  ],
  [
    'undo in the middle of a drag takes back the drag, and nothing before it',
    (root) => {
      fireEvent.pointerDown(root, { ...pointAt(100), button: 0 })
      fireEvent.pointerMove(root, pointAt(200))
      expect(fireEvent.keyDown(root, { key: 'z', ctrlKey: true })).toBe(false)
      fireEvent.pointerMove(root, pointAt(300))
      fireEvent.pointerUp(root, pointAt(300))
    },
    ['at 200', 'cancel'],
  ],
  [
    'a drag that the page takes over is taken back',
    (root) => {
      fireEvent.pointerDown(root, { ...pointAt(100), button: 0 })
      fireEvent.pointerMove(root, pointAt(200))
      fireEvent.pointerCancel(root, pointAt(200))
    },
    ['at 200', 'cancel'],
  ],
])('%s', async (_, act, expected) => {
  const { root, told, onView, leave } = await mountWithLayer()
  act(root)
  expect(told).toEqual(expected)
  expect(onView).not.toHaveBeenCalled()
  leave?.()
  press(root, pointAt(100), pointAt(300))
  expect(told).toEqual([...expected, 'left'])
  expect(onView).toHaveBeenCalled()
})

test('while something is dragged, a new run does not change the axis', async () => {
  const folded = groups.map((each) => ({
    ...each,
    group: laneGroupOf(['caller', 'waits', ['dot', [0, 0, 'failed', 'x', 1], [999, 999, 'failed', 'y', 2]]]),
  }))
  const { root, ref, again } = await mountWithLayer({ live: storeOf({ axis: 'elastic' }) })
  const x = () => Math.round(ref.current?.axis().x(300) ?? 0)
  const before = x()
  fireEvent.pointerDown(root, { ...pointAt(100), button: 0 })
  again({ groups: folded })
  await frame()
  expect(x()).toBe(before)
  fireEvent.pointerUp(root, pointAt(100))
  expect(x()).not.toBe(before)
})

test.each<readonly [name: string, wheel: WheelEventInit, prevented: boolean]>([
  ['a plain wheel scrolls the page', { deltaY: 100 }, false],
  ['ctrl and wheel zoom', { deltaY: -100, ctrlKey: true }, true],
  ['shift and wheel pan', { deltaY: 100, shiftKey: true }, true],
  ['a sideways wheel pans', { deltaX: 100, deltaY: 3 }, true],
])('%s', async (_, wheel, prevented) => {
  const { root, onView } = await mount({ live: storeOf({ view: { from: 0, to: 500 } }) })
  expect(fireEvent.wheel(root, { ...wheel, ...pointAt(500) })).toBe(!prevented)
  expect(onView).toHaveBeenCalledTimes(prevented ? 1 : 0)
})

test('reduced motion switches the axis in one frame', async () => {
  still = true
  const { live } = await mount()
  const frames = vi.spyOn(window, 'requestAnimationFrame')
  live.set({ axis: 'elastic' })
  await frame()
  await frame()
  expect(frames.mock.calls.length).toBeLessThanOrEqual(3)
})

test('an unmounted timeline has no listeners', async () => {
  const { live, unmount, onDrawn } = await mount()
  unmount()
  live.set({ cursor: 3 })
  await frame()
  expect(onDrawn).toHaveBeenCalledTimes(1)
})

test('of several marks that lead to one event, the one that was pressed is outlined', async () => {
  const group = laneGroupOf(
    ['batch 0', '', ['span', [0, 400, 'failed', 'in flight', 7]]],
    ['broker 1', '', ['span', [0, 400, 'setting', 'READY', 7]]],
  )
  const { root, live } = await mount({ groups: [{ name: 'Kafka 3.9', group }] })
  const layout = layoutOf([group])
  const box = layout.groups[0]?.lanes[1]?.tracks[0]
  press(root, { clientX: layout.left + 100, clientY: (box?.top ?? 0) + 10, buttons: 1 })
  live.set({ selected: { group: 0, event: 7 } })
  await frame()
  const outline = root.querySelector('.timeline-selected') as HTMLElement
  expect(outline.style.transform).toContain(`${(box?.top ?? 0) - 2}px`)
})

test('a lane’s tool is next to its name', async () => {
  await mount({ tool: (lane) => lane.id === 'caller' && <button type="button">open {lane.name}</button> })
  expect(screen.getAllByRole('button').map(({ textContent }) => textContent)).toEqual(['open caller'])
})
