// The parts of a cluster's state in words.

import { expect, test } from 'vitest'
import { eventsOfKind } from '../../../src/base/core/trace/trace.ts'
import { describeNode, formatTimeLeft, messageFields, timeLeft } from '../../../src/drawing/cluster/describe.ts'
import { SENT } from '../../../src/simulation/quorum/trace/events.ts'
import { presetScenario, traceOf } from '../../support/run.ts'

test('a timer without a deadline has no limit', () => {
  expect(timeLeft({ armedAt: 0, deadline: Infinity }, 5, true)).toBe('no limit')
})

test('more than 2 hours are rounded up to whole hours', () => {
  expect(formatTimeLeft(7_200_001)).toMatch(/^3\sh$/)
})

test.each([
  [1, 'Producer: 1 record'],
  [12, 'Producer: 12 records'],
])('a count of %i without a label is one of records', (count, text) => {
  const card = { sections: [{ rows: [{ kind: 'records', count }] }] }
  expect(describeNode({ node: { name: 'producer' }, card }, 0)).toBe(text)
})

test('a message lists the fields that its text does not say', () => {
  const trace = traceOf(presetScenario('leader-cut-off'))
  const [event] = eventsOfKind(trace, SENT)
  expect(messageFields(trace, { event })).toEqual(['epoch 1'])
  expect(messageFields(trace, { event, detail: 'epoch 1' })).toEqual([])
})
