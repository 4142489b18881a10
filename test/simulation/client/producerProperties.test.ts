// Properties that hold for every producer run.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { ms } from '../../../src/base/core/time.ts'
import {
  causeOf,
  type EventIndex,
  fieldAt,
  fieldOf,
  kindOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../src/base/core/trace/trace.ts'
import { POLL } from '../../../src/simulation/client/trace/events.ts'
import { ASKED, AWAITS, BATCH, CALLBACK, HELD, THREW } from '../../../src/simulation/client/trace/producerEvents.ts'
import { close, idealProducerTrace, leadersFrom, type ProducerOptions, send } from '../../support/client/producer.ts'
import { fault } from '../../support/client/scenario.ts'
import { sampledRuns } from '../../support/sample.ts'

const second = { 'request.timeout.ms': 1_000 }

describe('laws', () => {
  const call = fc.oneof(
    {
      weight: 6,
      arbitrary: fc.record({ at: fc.integer({ min: 0, max: 4_000 }), partition: fc.integer({ min: 0, max: 1 }) }),
    },
    {
      weight: 1,
      arbitrary: fc.record({ at: fc.integer({ min: 2_000, max: 4_000 }), closes: fc.constantFrom(0, 700) }),
    },
  )
  const anyOptions: fc.Arbitrary<ProducerOptions> = fc
    .record({
      kafka: fc.constantFrom('0.8.2', 'kip-19-draft', '0.9', '2.7', '3.6', '4.4'),
      calls: fc.array(call, { maxLength: 8 }),
      fault: fc.constantFrom('mute', 'black hole', 'refuse', 'pause', 'forget connections'),
      at: fc.integer({ min: 0, max: 2_000 }),
      linger: fc.constantFrom(0, 5, 300),
      service: fc.constantFrom(0, 20, 1_200),
      known: fc.boolean(),
    })
    .map(({ kafka, calls, fault: kind, at, linger, service, known }) => ({
      kafka,
      until: 12_000,
      brokers: 2,
      asksApiVersions: kafka > '1',
      ...(kafka !== '0.8.2' && { settings: second }),
      producer: { linger: ms(linger), retries: 3, deliveryTimeout: ms(4_000), maxBlock: ms(2_000) },
      faults: [fault(1, kind, at, at + 3_000)],
      world: { latency: 1, service, selectOvershootMs: 1 as const },
      partitions: 2,
      recordsPerBatch: 2,
      topicKnown: known,
      leaders: [leadersFrom(0, 1, 1, 2), leadersFrom(1_500, 2, 2, 1)],
      calls: calls
        .map((each) => ('closes' in each ? close(each.at, each.closes) : send(each.at, { partition: each.partition })))
        .sort((a, b) => a.at - b.at),
    }))

  const always = (law: (trace: Trace) => void) =>
    fc.assert(
      fc.property(anyOptions, (options) => law(idealProducerTrace(options))),
      { numRuns: sampledRuns(150) },
    )

  const eventsOf = (trace: Trace, kind: number): EventIndex[] =>
    Array.from({ length: trace.eventCount }, (_, event) => event).filter((event) => kindOf(trace, event) === kind)

  test('a record has one end, and none before it was sent', () =>
    always((trace) => {
      const asked = eventsOf(trace, ASKED).map((event) => fieldOf(trace, event, 'record'))
      const ends = [...eventsOf(trace, CALLBACK), ...eventsOf(trace, THREW)].map((event) =>
        fieldOf(trace, event, 'record'),
      )
      expect(new Set(ends).size).toBe(ends.length)
      for (const record of ends) expect(asked).toContain(record)
    }))

  test("a batch's states follow one another without a gap, and each event of one comes after its cause", () =>
    always((trace) => {
      const states = new Map<number, string>()
      for (const event of eventsOf(trace, BATCH)) {
        const batch = fieldOf(trace, event, 'batch')
        expect(wordAt(trace, event, 'from')).toBe(states.get(batch) ?? 'ABSENT')
        states.set(batch, wordAt(trace, event, 'to'))
        expect(causeOf(trace, event)).toBeLessThan(event)
      }
    }))

  test('whenever the Sender waits, the trace has the reason why the first batch of each partition is held', () =>
    always((trace) => {
      const queues = new Map<number, number[]>()
      const said = new Set<number>()
      for (let event = 0; event < trace.eventCount; event++) {
        const kind = kindOf(trace, event)
        const batch = fieldAt(trace, event, 0)
        if (kind === HELD) said.add(batch)
        if (kind === HELD) expect(ruleOf(trace, event).id).toMatch(/^held-/)
        if (kind === BATCH) {
          const to = wordAt(trace, event, 'to')
          const others = (queues.get(subjectOf(trace, event)) ?? []).filter((other) => other !== batch)
          if (to === 'OPEN') others.push(batch)
          if (to === 'RETRYING') others.unshift(batch)
          queues.set(subjectOf(trace, event), others)
          said.delete(batch)
        }
        if (kind === POLL && fieldOf(trace, event, 'callerWait') > 0)
          for (const [first] of queues.values()) if (first !== undefined) expect(said.has(first)).toBe(true)
      }
    }))

  test('a send() that waits for metadata has an event with its deadline', () =>
    always((trace) => {
      for (const event of eventsOf(trace, AWAITS))
        expect(fieldOf(trace, event, 'deadline')).toBe(timeOf(trace, event) + 2_000)
    }))
})
