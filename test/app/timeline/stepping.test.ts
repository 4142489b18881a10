// Stepping visits each event once, in list order, at the event's time.

import { beforeEach, describe, expect, test } from 'vitest'
import { lineAt, lineOf, listEvents, noFilter } from '../../../src/app/events/eventList.ts'
import { explainCell } from '../../../src/app/state/explained.ts'
import { appState } from '../../../src/app/state/state.ts'
import { cursorTime, seek, selectEvent, selectedEvent } from '../../../src/app/state/view/view.ts'
import { stepBy } from '../../../src/app/timeline/cursor/stepping.ts'
import { isQuiet } from '../../../src/base/core/trace/eventKinds.ts'
import { type EventIndex, kindOf, subjectOf, timeOf } from '../../../src/base/core/trace/trace.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { CHOSEN, POLL } from '../../../src/simulation/client/trace/events.ts'
import { openLab, shown } from '../../support/page.ts'

beforeEach(() => {
  openLab()
})

/** The selected event and the related page state. */
function here() {
  const { variant, event } = selectedEvent(appState()) ?? { variant: -1, event: -1 }
  const trace = shown().traces[variant]
  if (trace === undefined) throw new Error('nothing is selected')
  const name = trace.subjects[subjectOf(trace, event)]?.name
  return { variant, event, at: timeOf(trace, event), kind: kindOf(trace, event), name, cursor: cursorTime(appState()) }
}

/** Steps until the selection stops changing. */
function walk(direction: 1 | -1, alongLane = false): ReturnType<typeof here>[] {
  const passed: ReturnType<typeof here>[] = []
  for (;;) {
    const before = here()
    stepBy(direction, alongLane)
    const now = here()
    if (now.variant === before.variant && now.event === before.event) return passed
    passed.push(now)
  }
}

const line = ({ variant, event }: { variant: number; event: EventIndex }) => `${variant}/${event}`

/** The lines of the list. */
function listed(): string[] {
  const events = listEvents(shown(), noFilter)
  return Array.from({ length: events.length }, (_, i) => line(lineOf(shown(), events, i)))
}

describe.each(['two-dead-of-three', 'starved'])('in the preset %s', (id) => {
  beforeEach(() => {
    openLab(presetOf(id)?.scenario)
    selectEvent(0, 0)
  })

  test('stepping forward visits each listed event once, in order', () => {
    expect([line({ variant: 0, event: 0 }), ...walk(1).map(line)]).toEqual(listed())
  })

  test('stepping back from the last event visits the same events', () => {
    walk(1)
    expect([line(here()), ...walk(-1).map(line)]).toEqual(listed().reverse())
  })

  test('the playhead is at the time of the selected event', () => {
    for (const { at, cursor } of walk(1)) expect(cursor).toBe(at)
  })

  test('a step stops at a choice of leastLoadedNode, but not at polls and random draws', () => {
    const kinds = walk(1).map(({ kind }) => kind)
    expect(kinds).toContain(CHOSEN)
    expect(kinds.some(isQuiet)).toBe(false)
  })
})

test('from an instant between two events, steps lead to the ones before and after it', () => {
  selectEvent(0, 0)
  seek(5_500)
  stepBy(1)
  expect(here().at).toBe(7_000)
  seek(5_500)
  stepBy(-1)
  expect(here().at).toBe(5_000)
})

test('with shift, steps keep to the variant and the broker of the selected event', () => {
  explainCell(appState().run, 1, 'metadata')
  const first = here()
  const along = [...walk(-1, true).reverse(), first, ...walk(1, true)]
  expect(along.length).toBeGreaterThan(8)
  expect(new Set(along.map(({ variant, name }) => `${variant} ${name}`))).toEqual(new Set([`1 ${first.name}`]))
  for (const { at, cursor } of along) expect(cursor).toBe(at)
})

test('with shift, from a poll they lead to the next poll', () => {
  const [trace] = shown().traces
  const poll = Array.from({ length: trace?.eventCount ?? 0 }, (_, event) => event).find(
    (event) => trace && kindOf(trace, event) === POLL,
  )
  selectEvent(0, poll ?? -1)
  stepBy(1, true)
  expect(here()).toMatchObject({ variant: 0, kind: POLL })
  expect(here().event).toBeGreaterThan(poll ?? 0)
})

test('the event list follows and never moves back', () => {
  selectEvent(0, 0)
  const events = listEvents(shown(), noFilter)
  const lines = walk(1).map(({ variant, event }) => lineAt(shown(), events, variant, event))
  expect(lines).toEqual([...lines].sort((a, b) => a - b))
})
