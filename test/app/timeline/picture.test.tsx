// The picture on its own: no lab is open in these tests, so the store has neither a scenario nor a run.

import { readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { act, fireEvent, render, within } from '@testing-library/react'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { Picture } from '../../../src/app/picture/Picture.tsx'
import { decode } from '../../../src/base/scenario/link/link.ts'
import { stubCanvas } from '../../support/canvas.ts'
import { latestScenario, withLanes } from '../../support/run.ts'

/** The files and packages that a file loads. An import of types loads nothing. */
function loadedBy(file: string, found = new Set<string>()): Set<string> {
  if (found.has(file)) return found
  found.add(file)
  if (!/^src\/.*\.tsx?$/.test(file)) return found
  const imports = /^(?:import|export) (?!type )(?:[^'=(]*? from )?'([^']+)'|import\('([^']+)'\)/gm
  for (const [, always, later] of readFileSync(file, 'utf8').matchAll(imports)) {
    const path = always ?? later
    loadedBy(path.startsWith('.') ? posix.join(file, '..', path) : path, found)
  }
  return found
}

test('the picture loads none of the page’s stores', () => {
  const isStore = (name: string) => name.startsWith('src/app/state/')
  expect([...loadedBy('src/app/picture/Picture.tsx')].filter(isStore)).toEqual([])
  expect([...loadedBy('src/app/timeline/RunPictures.tsx')].filter(isStore)).not.toEqual([])
})

const WIDTH = 1000

beforeEach(() => {
  stubCanvas()
  vi.useFakeTimers()
  vi.stubGlobal('matchMedia', () => Object.assign(new EventTarget(), { matches: false }))
  vi.spyOn(Element.prototype, 'clientWidth', 'get').mockReturnValue(WIDTH)
  // jsdom captures no pointer.
  Element.prototype.setPointerCapture = () => undefined
})

afterEach(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

const runOf = (id: string) => withLanes(runScenario(latestScenario(id)))
const frame = () => act(() => void vi.advanceTimersToNextFrame())

function mount(picture) {
  const { container, rerender } = render(picture)
  frame()
  const texts = (selector: string) => [...container.querySelectorAll(selector)].map((each) => each.textContent)
  return { ...within(container), container, rerender, texts, axis: () => texts('.timeline-tick:not([hidden])').join() }
}

function dragAlongAxis({ container }, from: number, to: number) {
  const axis = container.querySelector('.timeline-axis')
  fireEvent.pointerDown(axis, { button: 0, buttons: 1, clientX: from })
  fireEvent.pointerMove(axis, { buttons: 1, clientX: to })
  fireEvent.pointerUp(axis, { clientX: to })
  frame()
}

test('2 pictures have their own heads, legend and zoom', () => {
  const [offline, frozen] = ['offline-servers', 'killed-or-frozen'].map((id) => mount(<Picture run={runOf(id)} />))
  expect(offline.texts('.band:not(.line) .band-name')).toEqual(['Kafka 2.6', 'Kafka 4.4'])
  expect(frozen.texts('.band:not(.line) .band-name')).toEqual(['A crash', 'A freeze'])
  expect(offline.getByRole('list', { name: 'Legend' })).toHaveTextContent('the kernel')
  expect(frozen.getByRole('list', { name: 'Legend' })).not.toHaveTextContent('the kernel')
  expect(document.querySelector('.timeline-timer, .fault-bar')).toBeNull()

  const before = [offline.axis(), frozen.axis()]
  dragAlongAxis(frozen, 300, 500)
  expect([offline.axis() === before[0], frozen.axis() === before[1]]).toEqual([true, false])
  fireEvent.click(frozen.getByRole('button', { name: /^Show all/ }))
  fireEvent.click(offline.getByRole('button', { name: 'Zoom to 20 s' }))
  frame()
  expect([offline.axis() === before[0], frozen.axis() === before[1]]).toEqual([false, true])
})

test('a question chooses the timers', () => {
  const question = { measure: 'outage', timers: ['request'] }
  const { texts } = mount(<Picture run={runOf('killed-or-frozen')} question={question} choice={{ open: [1] }} />)
  expect(texts('[data-kind=timer] > span')).toEqual(['Request timeout'])
  expect(texts('.band.line .band-name')).toEqual(['A crash'])
})

test('a grip gets its value from the run, and tells only its own picture what it changes', () => {
  const run = runOf('killed-or-frozen')
  const [set, setOther] = [vi.fn(), vi.fn()]
  const has = (variant: number, key: string) => variant === 1 && key === 'request.timeout.ms'
  const picture = mount(<Picture run={run} grips={{ set, has }} />)
  const other = mount(<Picture run={runOf('offline-servers')} grips={{ set: setOther }} />)
  expect(other.getAllByRole('slider', { name: /tcp_syn_retries timer/ })[0]).toHaveAttribute(
    'aria-valuetext',
    '6 retries',
  )
  const grip = picture.getByRole('slider', { name: / timer, / })
  expect(grip).toHaveAttribute('aria-valuetext', '30 s')
  fireEvent.keyDown(grip, { key: 'ArrowLeft' })
  fireEvent.keyDown(grip, { key: 'Escape' })
  const [moved, restored] = set.mock.calls.map(([{ input, variants, value }]) => [input.id, variants, value])
  expect(moved).toEqual(['request.timeout.ms', [1], expect.toSatisfy((value) => value < 30_000)])
  expect(restored).toEqual(['request.timeout.ms', [1], 30_000])
  expect(setOther).not.toHaveBeenCalled()
})

test('the name of a nested timer is a button that says which one is selected', () => {
  const onTimer = vi.fn()
  const choice = { nested: ['request', 'delivery'] }
  const { container } = render(
    <Picture
      run={withLanes(runScenario(decode('c1.frozen.1').scenario))}
      choice={choice}
      selectedTimer="request"
      onTimer={onTimer}
    />,
  )
  const group = within(container.querySelectorAll('.timeline-group')[1])
  expect(group.getByRole('button', { pressed: true }).textContent).toBe('Request timeout')
  expect(container.querySelectorAll('.timeline-chosen')).toHaveLength(2)
  fireEvent.click(group.getByRole('button', { name: 'Delivery timeout' }))
  expect(onTimer.mock.calls).toEqual([['delivery', 1]])
})
