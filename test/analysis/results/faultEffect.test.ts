// Whether an edited fault had any effect.

import { describe, expect, test } from 'vitest'
import { sameEvents, wasFaultEncountered } from '../../../src/analysis/results/notes/faultEffect.ts'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import { clientScenario, fault } from '../../support/client/scenario.ts'
import { modelOf, traceOf } from '../../support/run.ts'

/** A producer that gets its metadata within milliseconds and is then idle. */
const runWith = (...faults: readonly Fault[]) => traceOf(clientScenario(1, 60_000, [['2.7']], { faults }))

describe('a fault is', () => {
  test.each<readonly [name: string, given: Fault, met: boolean]>([
    ['encountered if it drops a SYN', fault(1, 'black hole'), true],
    ['encountered if a SYN gets an RST', fault(1, 'refuse'), true],
    ['encountered if it only adds latency', fault(1, 'slow link', 0, 5_000), true],
    ['not encountered if the broker is no longer used', fault(1, 'black hole', 20_000, 30_000), false],
  ])('%s', (_, given, met) => {
    expect(wasFaultEncountered(modelOf({ lab: 'client' }).events, runWith(given), 0)).toBe(met)
  })

  test('undetermined if it does not start within the run', () => {
    expect(
      wasFaultEncountered(modelOf({ lab: 'client' }).events, runWith(fault(1, 'black hole', 70_000)), 0),
    ).toBeUndefined()
    expect(
      wasFaultEncountered(modelOf({ lab: 'client' }).events, runWith({ ...fault(1, 'black hole'), on: false }), 0),
    ).toBeUndefined()
  })
})

describe('two runs are', () => {
  test('equal if they differ only in a fault without effect', () => {
    expect(sameEvents(runWith(), runWith(fault(1, 'black hole', 20_000, 30_000)))).toBe(true)
  })

  test('equal to themselves', () => expect(sameEvents(runWith(), runWith())).toBe(true))

  test.each<readonly [name: string, given: Fault]>([
    ['a SYN is lost', fault(1, 'black hole', 0, 500)],
    ['a response arrives later', { ...fault(1, 'slow link', 0, 500), slower: 1 }],
  ])('different if %s', (_, given) => {
    expect(sameEvents(runWith(), runWith(given))).toBe(false)
  })
})
