import { expect, test } from 'vitest'
import { defineKindsFrom, FAULT } from '../../../src/base/core/trace/eventKinds.ts'
import { defineRulesFrom, LIMIT_REACHED } from '../../../src/base/core/trace/rules.ts'
import { buffersOf, eventsOfKind, fieldOf, wordAt } from '../../../src/base/core/trace/trace.ts'
import { presetScenario, run, runInputOf, traceOf } from '../../support/run.ts'

test('a number cannot belong to 2 rules or 2 event kinds', () => {
  expect(() => defineRulesFrom(LIMIT_REACHED)('other', 'world')).toThrow('the rules limit and other have the number 74')
  expect(() => defineKindsFrom(FAULT)('OTHER', {})).toThrow('the events FAULT and OTHER have the number 1')
})

test('fields are read by name, and a name that the event lacks is an error', () => {
  const trace = traceOf(presetScenario('consumer-crash'))
  const [event] = eventsOfKind(trace, FAULT)
  expect([fieldOf(trace, event, 'fault'), wordAt(trace, event, 'what')]).toEqual([0, 'crash'])
  expect(() => fieldOf(trace, event, 'deadline')).toThrow('the event FAULT has no field deadline')
})

test('the digest is the same if it is first read after another run, or in a transferred copy', () => {
  // Other tests share the run of a preset, and a transfer would empty it.
  const newTrace = (id) => run(runInputOf(presetScenario(id), 0)).trace
  const { digest } = newTrace('consumer-crash')
  const [kept, sent] = [newTrace('consumer-crash'), newTrace('consumer-crash')]
  newTrace('leader-pause')
  expect(kept.digest).toBe(digest)
  expect(structuredClone(sent, { transfer: buffersOf(sent) }).digest).toBe(digest)
})
