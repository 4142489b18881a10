// Properties that hold for every quorum and seed.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { seededRandomSource } from '../../../src/base/core/engine/randomSource.ts'
import { kinds } from '../../../src/base/core/trace/eventKinds.ts'
import {
  armedByOf,
  causeOf,
  type EventIndex,
  fieldOf,
  kindOf,
  restFieldsOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOf,
} from '../../../src/base/core/trace/trace.ts'
import { word } from '../../../src/base/core/trace/words.ts'
import type { QuorumWorld } from '../../../src/simulation/quorum/input/world.ts'
import { simulateQuorum } from '../../../src/simulation/quorum/quorum.ts'
import * as kind from '../../../src/simulation/quorum/trace/events.ts'
import { anyQuorumWorld, configOf, cut, worldOfEra } from '../../support/quorum/worlds.ts'
import { run } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

const RUNS = { numRuns: sampledRuns(100) }

const traceOf = (quorum: QuorumWorld, seed = 1): Trace => run({ quorum, seed }).trace

/** Checks a property on every event of every run. `law` returns the violation, or undefined if there is none. */
const everyEvent = (law: (trace: Trace, event: EventIndex) => string | undefined): void =>
  fc.assert(
    fc.property(anyQuorumWorld, fc.integer({ min: 1, max: 1_000 }), (world, seed) => {
      const trace = traceOf(world, seed)
      for (let event = 0; event < trace.eventCount; event++) {
        const wrong = law(trace, event)
        if (wrong !== undefined) throw new Error(`event ${event}, ${kinds[kindOf(trace, event)]?.name}: ${wrong}`)
      }
    }),
    RUNS,
  )

test('every event of a node has a cause and a rule', () => {
  everyEvent((trace, event) => {
    if (subjectOf(trace, event) === 0) return undefined
    if (causeOf(trace, event) < 0) return 'has no cause'
    return ruleOf(trace, event).id === 'none' ? 'has no rule' : undefined
  })
})

test('an epoch has one leader at most', () => {
  fc.assert(
    fc.property(anyQuorumWorld, fc.integer({ min: 1, max: 1_000 }), (world, seed) => {
      const trace = traceOf(world, seed)
      const leaders = new Map<number, number>()
      for (let event = 0; event < trace.eventCount; event++) {
        if (kindOf(trace, event) !== kind.ROLE || fieldOf(trace, event, 'to') !== word('Leader')) continue
        const epoch = fieldOf(trace, event, 'epoch')
        expect(leaders.get(epoch) ?? subjectOf(trace, event)).toBe(subjectOf(trace, event))
        leaders.set(epoch, subjectOf(trace, event))
      }
    }),
    RUNS,
  )
})

test('the epoch of a node never decreases', () => {
  fc.assert(
    fc.property(anyQuorumWorld, (world) => {
      const trace = traceOf(world)
      const epochs = new Map<number, number>()
      for (let event = 0; event < trace.eventCount; event++) {
        if (kindOf(trace, event) !== kind.ROLE) continue
        const epoch = fieldOf(trace, event, 'epoch')
        expect(epoch).toBeGreaterThanOrEqual(epochs.get(subjectOf(trace, event)) ?? 0)
        epochs.set(subjectOf(trace, event), epoch)
      }
    }),
    RUNS,
  )
})

test('a message arrives at the time in its SENT event', () => {
  everyEvent((trace, event) => {
    if (kindOf(trace, event) !== kind.ARRIVED) return undefined
    const sent = causeOf(trace, event)
    if (kindOf(trace, sent) !== kind.SENT) return 'was not sent'
    if (fieldOf(trace, sent, 'message') !== fieldOf(trace, event, 'message')) return 'was sent as something else'
    if (fieldOf(trace, sent, 'nth') !== fieldOf(trace, event, 'nth')) return 'has another number'
    return fieldOf(trace, sent, 'arrivesAt') === timeOf(trace, event) ? undefined : 'should arrive at another instant'
  })
})

test('a margin is the previous deadline minus the time of the successful response', () => {
  fc.assert(
    fc.property(anyQuorumWorld, (world) => {
      const trace = traceOf(world)
      const deadlines = new Map<number, number>()
      for (let event = 0; event < trace.eventCount; event++) {
        const node = subjectOf(trace, event)
        if (kindOf(trace, event) === kind.ROLE) deadlines.delete(node)
        if (kindOf(trace, event) !== kind.FETCH_TIMER) continue
        const before = deadlines.get(node)
        const left = before === undefined ? Number.NEGATIVE_INFINITY : Math.max(0, before - timeOf(trace, event))
        expect(fieldOf(trace, event, 'left')).toBe(left)
        deadlines.set(node, fieldOf(trace, event, 'deadline'))
      }
    }),
    RUNS,
  )
})

test('a timer that fires was armed by an event whose deadline has come', () => {
  const timers = [kind.FETCH_TIMER, kind.ELECTION_TIMER, kind.BACKOFF, kind.QUORUM_TIMER, kind.TICK]
  everyEvent((trace, event) => {
    const armedBy = armedByOf(trace, event)
    // A WAIT event refers to a timer that has not fired yet.
    if (armedBy < 0 || !timers.includes(kindOf(trace, armedBy)) || kindOf(trace, event) === kind.WAIT) return undefined
    if (subjectOf(trace, armedBy) !== subjectOf(trace, event)) return 'was armed elsewhere'
    return fieldOf(trace, armedBy, 'deadline') > timeOf(trace, event)
      ? `comes before the deadline of event ${armedBy}`
      : undefined
  })
})

test('a completed Fetch refers to the event at which it started to wait', () => {
  everyEvent((trace, event) => {
    if (kindOf(trace, event) !== kind.UNPARKED) return undefined
    const parked = armedByOf(trace, event)
    if (kindOf(trace, parked) !== kind.PARKED) return 'was not parked'
    if (fieldOf(trace, parked, 'from') !== fieldOf(trace, event, 'from')) return 'was parked by another'
    return fieldOf(trace, parked, 'nth') === fieldOf(trace, event, 'nth') ? undefined : 'was parked as another'
  })
})

test('BeginQuorumEpoch is due only for voters other than the leader', () => {
  everyEvent((trace, event) => {
    if (kindOf(trace, event) !== kind.TICK) return undefined
    const { node } = trace.subjects[subjectOf(trace, event)] ?? {}
    return restFieldsOf(trace, event).includes(node as number) ? 'tells the leader' : undefined
  })
})

test('a busy loop of a day skips the polls that change nothing', () => {
  const { advance, finish } = simulateQuorum(
    worldOfEra('kraft-4.2', 86_400_000, {
      voters: [1],
      observers: [2],
      start: 'elected',
      config: configOf({ Q: 2_147_483_647 }),
      cuts: [cut(2, 1, 0)],
    }),
    seededRandomSource(1, true),
  )
  expect(advance(1_000)).toBe(true)
  const { trace } = finish()
  expect([trace.ended, trace.until]).toEqual(['until', 86_400_000])
  const events = Array.from({ length: trace.eventCount }, (_, event) => kindOf(trace, event))
  expect(events.filter((what) => what === kind.SPIN)).toHaveLength(1)
})
