import fc from 'fast-check'
import { expect, test } from 'vitest'
import { foldRoutine } from '../../../src/base/core/routinePeriods.ts'
import { PeriodLog } from '../../../src/base/core/trace/periodLog.ts'
import { indexTimers } from '../../../src/drawing/cluster/timers.ts'
import { sampledRuns } from '../../support/sample.ts'

const timer = { timer: 'session', node: 'controller', waitsFor: 'a heartbeat' }
const indexOf = (periods) => indexTimers([{ id: 'session', hasResets: true, periods }])
const small = fc.integer({ min: 0, max: 3 })
const steps = fc.array(fc.tuple(small, small, fc.boolean()), { minLength: 80, maxLength: 120 })
const numRuns = sampledRuns(30)

test('folding changes no timer at any instant, even if periods overlap', () =>
  fc.assert(
    fc.property(steps, (all) => {
      let armedAt = 0
      const periods = all.map(([gap, used, isOther]) => {
        armedAt += gap
        const waitsFor = isOther ? 'metadata' : 'a response'
        return { ...timer, waitsFor, armedAt, deadline: armedAt + 1000, endedAt: armedAt + 2 * used, end: 'stopped' }
      })
      const folded = foldRoutine(periods)
      const runningAt = indexOf(folded)
      const textOf = (running) => running.map((each) => `${each.armedAt} ${each.deadline} ${each.waitsFor}`).join()
      expect(folded.length).toBeLessThan(10)
      for (let at = 0; at < armedAt + 10; at++)
        expect(textOf(runningAt(at))).toBe(textOf(periods.filter((each) => each.armedAt <= at && at < each.endedAt)))
    }),
    { numRuns },
  ))

test('a log has the deadline that its stopwatch had at each instant, even if starts are dated back', () =>
  fc.assert(
    fc.property(steps, (all) => {
      const deadlines = []
      const log = new PeriodLog(() => deadlines.length)
      const stopwatch = log.watch({ ...timer, usual: 6, longestPause: 5 })
      for (const [length, elapsed, isOther] of all) {
        const stops = isOther && elapsed === 0
        if (stops) stopwatch.stop()
        else stopwatch.start(1000, elapsed)
        deadlines.push(...Array(length).fill(stops ? [] : [deadlines.length - elapsed + 1000]))
      }
      const runningAt = indexOf(log.periodsUntil(deadlines.length))
      expect(deadlines.map((_, at) => runningAt(at).map(({ deadline }) => deadline))).toEqual(deadlines)
    }),
    { numRuns },
  ))

test('a very long stretch takes bounded memory, and its timer still runs', () => {
  let now = 0
  const log = new PeriodLog(() => now)
  const stopwatch = log.watch({ ...timer, usual: 20 })
  for (let n = 0; n < 100_000; now += 10 + (n++ % 3)) stopwatch.start(1000)
  const periods = log.periodsUntil(now)
  expect(periods[0].routine.times.numbers).toHaveLength(40_000)
  for (let at = 0; at < now; at += 9973) expect(indexOf(periods)(at)).toHaveLength(1)
})
