// The summary of a time range in a run.

import { expect, test } from 'vitest'
import { notableEvents } from '../../../src/analysis/results/story/notableEvents.ts'
import { summarizeRange } from '../../../src/analysis/results/text/rangeSummary.ts'
import { isQuiet } from '../../../src/base/core/trace/eventKinds.ts'
import { kindOf, timeOf } from '../../../src/base/core/trace/trace.ts'
import { clientScenario, fault } from '../../support/client/scenario.ts'
import { modelOf, presetScenario, traceOf } from '../../support/run.ts'

const dead = presetScenario('two-dead-of-three')
const kernelBound = traceOf(dead, 0)
const setupBound = traceOf(dead, 1)

test.each([
  ['SYNs that were lost', setupBound, 900, 2100, '2 events · 2 SYNs lost'],
  ['no events between 2 SYNs', setupBound, 8000, 9000, 'no events'],
  ['a setup timeout when it is detected', setupBound, 10_047, 10_047, /^\d+ events · 1 setup timeout$/],
  ['a kernel timeout', kernelBound, 130_000, 131_099, /1 kernel timeout/],
  ['the outcome of the call', kernelBound, 60_000, 60_000, /TimeoutException/],
  ['a connection that became ready', kernelBound, 131_100, 131_200, /1 connection ready/],
])('a summary names %s', (_, trace, from, to, said) => {
  expect(summarizeRange(modelOf(trace).events, trace, { from, to })).toMatch(said)
})

test('a summary has at most 3 kinds of events', () => {
  const all = summarizeRange(modelOf(setupBound).events, setupBound, { from: 0, to: dead.until })
  expect(all.split(' · ')).toHaveLength(4)
  expect(all).toMatch(/^\d+ events · 2 faults started · 14 SYNs lost · 2 setup timeouts$/)
})

test('refused connections are counted', () => {
  const refused = traceOf(clientScenario(1, 300, [['2.7']], { faults: [fault(1, 'refuse')] }))
  expect(summarizeRange(modelOf(refused).events, refused, { from: 0, to: 300 })).toMatch(/ · \d+ connections refused/)
})

test('a connection of a client without the READY state is counted', () => {
  const old = traceOf(clientScenario(1, 300, [['0.9']]))
  expect(summarizeRange(modelOf(old).events, old, { from: 0, to: 300 })).toMatch(/ · \d+ connections? ready/)
})

test('both ends of the range are included', () => {
  const first = notableEvents(setupBound).find((event) => timeOf(setupBound, event) > 100) ?? 0
  const at = timeOf(setupBound, first)
  expect(summarizeRange(modelOf(setupBound).events, setupBound, { from: at - 1, to: at })).toBe(
    summarizeRange(modelOf(setupBound).events, setupBound, { from: at, to: at + 1 }),
  )
})

test('polls and random draws are not counted', () => {
  const events = [...notableEvents(setupBound)]
  expect(events.some((event) => isQuiet(kindOf(setupBound, event)))).toBe(false)
  const quiet = Array.from({ length: setupBound.eventCount }, (_, event) => event).filter((event) =>
    isQuiet(kindOf(setupBound, event)),
  )
  expect(events.length + quiet.length).toBe(setupBound.eventCount)
})
