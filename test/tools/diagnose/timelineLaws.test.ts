import fc from 'fast-check'
import { expect, test } from 'vitest'
import { diagnosisOf } from '../../../src/tools/diagnose/diagnosis.ts'
import { readLog } from '../../../src/tools/diagnose/readLog.ts'
import { formatClock, logTimelineOf } from '../../../src/tools/diagnose/timeline/timeline.ts'
import { sampledRuns } from '../../support/sample.ts'
import { expiries, format, others, records, start, textOf } from './timedLogs.ts'

const runs = { numRuns: sampledRuns(150) }
const sum = (numbers) => numbers.reduce((a, b) => a + b, 0)
const drawnIn = ({ timers, marks, bands }) => timers.length + marks.length + sum(bands.map(({ count }) => count))

test('each drawn time is the timestamp of a line, less a duration from that line', () =>
  fc.assert(
    fc.property(records, format, start, (all, name, from) => {
      const timeline = logTimelineOf(readLog(textOf(all, name, from)))
      const recordAt = (line) => all[name === 'trace' ? line / 4 - 1 : line - 1]
      const [{ line, at, to = at }] = timeline.lanes.flatMap(({ timers, marks, bands }) => [
        ...timers,
        ...marks,
        ...bands.map((band) => ({ line: band.line, at: band.from })),
      ])
      const zero = to - recordAt(line).after
      expect(formatClock(timeline, zero)).toContain(new Date(from).toISOString().slice(11, 19))
      for (const lane of timeline.lanes) {
        for (const timer of lane.timers) {
          const { after, length } = recordAt(timer.line)
          expect([timer.from, timer.to]).toEqual([zero + after - length, zero + after])
        }
        for (const mark of lane.marks)
          expect(recordAt(mark.line)).toMatchObject({ after: mark.at - zero, length: undefined })
        for (const band of lane.bands) {
          expect(recordAt(band.line)).toMatchObject({ after: band.from - zero, length: undefined })
          expect(all.map(({ after }) => after)).toContain(band.to - zero)
        }
        expect(drawnIn(lane)).toBe(lane.count)
      }
      expect(timeline.lanes.length).toBeLessThanOrEqual(8)
    }),
    runs,
  ))

const TIMES = ['from', 'to', 'at', 'firstAt', 'lastAt', 'createdAt']
const CLOCK = /(?:[A-Z][a-z]{2} \d+, |day -?\d+, |[\d/-]{8,10}[T ])?\d\d:\d\d:\d\d(?:[.,]\d+)?/g

/** The diagnosis with the times of its picture counted from the picture's start, and without times in its words. */
function withoutStart(text) {
  const log = readLog(text)
  const timeline = logTimelineOf(log)
  const json = JSON.stringify({ ...diagnosisOf(log), timeline }, (key, value) =>
    TIMES.includes(key) && typeof value === 'number' ? value - timeline.from : value,
  )
  return JSON.parse(json.replace(CLOCK, 'TIME'))
}

test('shifting all timestamps, also over midnight, a month and a year, shifts the picture and changes nothing else', () =>
  fc.assert(
    fc.property(records, format, start, start, (all, name, one, other) => {
      expect(withoutStart(textOf(all, name, other))).toEqual(withoutStart(textOf(all, name, one)))
    }),
    runs,
  ))

test('the lists are bounded, and the counts and the ends stay exact', () =>
  fc.assert(
    fc.property(fc.integer({ min: 300, max: 3000 }), fc.nat(100_000), fc.nat(), start, (count, gap, mix, from) => {
      const all = Array.from({ length: 2 * count }, (_, n) => ({
        after: n * gap + ((n * mix) % 7001),
        text: n % 2 ? expiries[1](120_000 + (n % 900)) : others[4]().replace('node 2', `node ${n}`),
        length: n % 2 ? 120_000 + (n % 900) : 0,
      }))
      const log = readLog(textOf(all, 'log4j', from))
      const timeline = logTimelineOf(log)
      expect(log.entries.length).toBeLessThanOrEqual(256)
      expect(sum(log.entries.map((entry) => entry.count))).toBe(2 * count)
      expect(timeline.lanes.flatMap((lane) => [lane.count, drawnIn(lane)])).toEqual(Array(4).fill(count))
      expect(timeline.lanes.map(({ lines }) => lines.last - lines.first)).toEqual([2 * count - 2, 2 * count - 2])
      expect([timeline.from - from, timeline.to - from]).toEqual([
        Math.min(...all.map(({ after, length }) => after - length)),
        Math.max(...all.map(({ after }) => after)),
      ])
      for (const { line, from: begin, to } of timeline.lanes.flatMap(({ timers }) => timers))
        expect([to - from, to - begin]).toEqual([all[line - 1].after, all[line - 1].length])
    }),
    { numRuns: sampledRuns(10) },
  ))
