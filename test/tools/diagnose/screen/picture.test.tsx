// Laws of the picture of a log, over generated timelines from a second to 2 days.

import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { zoomedView } from '../../../../src/tools/diagnose/screen/clockAxis.ts'
import { LogPicture } from '../../../../src/tools/diagnose/screen/LogPicture.tsx'
import { entriesOf, layoutOf } from '../../../../src/tools/diagnose/screen/layout.ts'
import { formatClock } from '../../../../src/tools/diagnose/timeline/timeline.ts'
import '../../../support/propertySeed.ts'
import { sampledRuns } from '../../../support/sample.ts'
import { timelines } from './timelines.ts'

/** The plots of a phone, a tablet and a desktop. */
const WIDTHS = [340, 450, 780]
const forAll = (law, runs = 200) =>
  fc.assert(fc.property(timelines, fc.constantFrom(...WIDTHS), law), { numRuns: sampledRuns(runs) })
const overlap = (a, b) => a.left < b.right && b.left < a.right

test('each entry is drawn at its time, and all timers have one scale', () =>
  forAll((timeline, width) => {
    const { axis, rows, ticks } = layoutOf(timeline, width)
    expect(rows.map(({ lane }) => lane)).toEqual(timeline.lanes)
    const scales = []
    for (const { lane, shapes } of rows) {
      expect(shapes.map(({ entry }) => entry)).toEqual(entriesOf(lane))
      expect(shapes).toHaveLength(lane.timers.length + lane.marks.length + lane.bands.length)
      for (const { entry, left, right } of shapes) {
        expect([left, right]).toEqual([axis.x(entry.from), axis.x(entry.to)])
        expect(left >= 0 && left <= right && right <= width).toBe(true)
        if (entry.kind === 'timer') scales.push((right - left) / (entry.to - entry.from))
      }
    }
    for (const scale of scales) expect(scale / scales[0]).toBeCloseTo(1, 3)
    expect(ticks.length).toBeGreaterThan(0)
    for (const { at, x, text } of ticks) expect([x, text]).toEqual([axis.x(at), formatClock(timeline, at)])
  }))

test('a label stays in the plot, and covers no other label, mark or expiry', () =>
  forAll((timeline, width) => {
    const { rows, ticks, folds, start } = layoutOf(timeline, width)
    for (const line of [ticks, folds])
      for (const label of line) expect(line.filter((other) => overlap(label, other))).toEqual([label])
    const captions = rows.flatMap(({ caption }) => caption ?? [])
    for (const { left, right } of [...ticks, ...folds, ...captions, ...(start ? [start] : [])])
      expect(left >= 0 && right <= width).toBe(true)
    for (const { caption, shapes } of rows.filter(({ caption }) => caption)) {
      const covered = shapes.filter(({ left, right }) => overlap(caption, { left: left - 4, right: right + 4 }))
      const isOnItsBar = ({ entry, right }) => entry.kind === 'timer' && right > caption.right
      expect(covered.every(isOnItsBar)).toBe(true)
    }
  }))

test('the dashed line is at the start of a timer, and each timer can be seen at a fifth of the width', () =>
  forAll((timeline, width) => {
    const timers = timeline.lanes.flatMap(entriesOf).filter(({ kind }) => kind === 'timer')
    expect(layoutOf(timeline, width).start?.at).toBe(
      timers.length ? Math.min(...timers.map(({ from }) => from)) : undefined,
    )
    for (const chosen of timers.slice(0, 3)) {
      const { axis, start } = layoutOf(timeline, width, { chosen, view: zoomedView(chosen) })
      expect(start.x).toBe(axis.x(chosen.from))
      if (chosen.to - chosen.from >= 1000) expect(axis.x(chosen.to) - start.x).toBeGreaterThan(width / 5)
    }
  }))

test('a lone timer of 5 s is wide enough to read, 6 hours after the line before', () => {
  const lane = { name: 'Name', lines: { first: 1, last: 1 }, count: 1, caption: '', timers: [], marks: [], bands: [] }
  const end = 21_600_000
  const lanes = [
    { ...lane, id: 'a', marks: [{ line: 1, at: 0 }] },
    { ...lane, id: 'b', timers: [{ line: 2, from: end - 5000, to: end }] },
  ]
  const { rows, folds } = layoutOf({ from: 0, to: end, lanes, omitted: 0 }, 780)
  expect(rows[1].shapes[0].right - rows[1].shapes[0].left).toBeGreaterThan(200)
  expect(folds).toHaveLength(1)
})

test('a click finds the line of what is drawn there, and the keys reach each line', () =>
  fc.assert(
    fc.property(timelines, (timeline) => {
      cleanup()
      let found = 0
      render(<LogPicture timeline={timeline} onFind={(line) => (found = line)} />)
      screen.getAllByRole('slider').forEach((row, index) => {
        const entries = entriesOf(timeline.lanes[index])
        const drawn = [...row.querySelectorAll('[data-kind]')]
        expect(drawn).toHaveLength(entries.length)
        const ends = drawn.map(({ style }) => 16 * (Number.parseFloat(style.left) + Number.parseFloat(style.width)))
        entries.forEach(({ line }, n) => {
          fireEvent.keyDown(row, { key: n === 0 ? 'Home' : 'ArrowRight' })
          expect(found).toBe(line)
          expect(row.getAttribute('aria-valuetext')).toMatch(new RegExp(`^Line ${line}\\b`))
        })
        drawn.forEach((shape, n) => {
          fireEvent.click(shape, { clientX: ends[n] })
          const there = entries.filter((_, other) => Math.abs(ends[other] - ends[n]) < 1)
          expect(there.map(({ line }) => line)).toContain(found)
        })
      })
    }),
    { numRuns: sampledRuns(8) },
  ))
