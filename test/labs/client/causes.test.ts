// The chain of causes, what decided a wait, and which timers were running.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { EventIndex, Trace } from '../../../src/base/core/trace/trace.ts'
import * as kind from '../../../src/simulation/client/trace/events.ts'
import { anyClientScenario } from '../../support/client/anyScenario.ts'
import { dark, eventOf } from '../../support/client/events.ts'
import { runningTimers } from '../../support/client/lanes.ts'
import { clientScenario } from '../../support/client/scenario.ts'
import { causesOf, sentence } from '../../support/results.ts'
import { presetScenario, run, runInputsOf, traceOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

test('a shuffle names the first node', () => {
  const trace = traceOf(clientScenario(3, 50, [['2.6']]))
  expect(sentence(trace, eventOf(trace, kind.DRAW, 'shuffle'))).toMatch(
    /^The shuffled list of brokers starts with broker \d\.$/,
  )
})

describe('running timers', () => {
  test('during an attempt of 2.7, earliest deadline first', () => {
    expect(runningTimers(dark('2.7', 11_000), 5_500)).toEqual([
      'retransmission, broker 1: 1500',
      'setup, broker 1: 4500',
      'max-block: 54500',
      'syn-retries, broker 1: 125500',
      'idle, broker 1: 534500',
    ])
  })

  test('after a failed attempt: both backoffs', () => {
    expect(runningTimers(dark('2.7', 11_000), 10_050)).toEqual([
      'reconnect-backoff, broker 1: 47',
      'retry-backoff: 97',
      'max-block: 49950',
    ])
  })

  test('a timeout is overdue until the next poll', () => {
    expect(runningTimers(presetScenario('dead-leader'), 20_000, 2)[0]).toBe('setup, broker 1: -10000')
  })

  test('a request in flight, and the age of metadata once it is there', () => {
    const healthy = clientScenario(1, 100, [['3.9']])
    expect(runningTimers(healthy, 5)).toContain('request, broker 1: 29999')
    expect(runningTimers(healthy, 50)).toEqual(['metadata-age: 299956', 'idle, broker 1: 539956'])
  })
})

/** The problems in an event's sentence or chain of causes. */
function faultsOf(trace: Trace, event: EventIndex): string[] {
  const causes = causesOf(trace, event)
  const texts = [sentence(trace, event), ...causes.map(({ text }) => text)]
  const problems = texts.filter((text) => text.length < 8 || /undefined|NaN|Infinity|\bever\b(?! find)/.test(text))
  if (causes[0].event !== event) problems.push(`Event ${event} has a later cause.`)
  return problems
}

test('every event of every run has a sentence, and a chain that only goes back', () => {
  fc.assert(
    fc.property(anyClientScenario, (scenario) => {
      for (const input of runInputsOf(scenario, 600)) {
        const { trace } = run(input)
        const events = Array.from({ length: trace.eventCount }, (_, event) => event)
        expect(events.flatMap((event) => faultsOf(trace, event))).toEqual([])
      }
    }),
    { numRuns: sampledRuns(25) },
  )
})
