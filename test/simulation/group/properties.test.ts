// What holds for every group, protocol, seed and combination of faults.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { runToEnd } from '../../../src/base/core/engine/simulation.ts'
import { causeOf, fieldOf, kindOf, restFieldsOf, subjectOf, wordAt } from '../../../src/base/core/trace/trace.ts'
import { simulateGroup } from '../../../src/simulation/group/standalone/group.ts'
import { ACTIVITY, ASSIGNED, LOST, READING, REVOKED, STATE } from '../../../src/simulation/group/trace/events.ts'
import { sampledRuns } from '../../support/sample.ts'
import { eventsOf, type FaultEvent, groupWorld, type Setup, traceOf } from './worlds.ts'

const RUNS = { numRuns: sampledRuns(100) }
const UNTIL = 60_000

const between = (min: number, max: number) => fc.integer({ min, max })
/** Round values make events coincide. */
const time = fc.oneof(
  between(0, 6000),
  between(0, 12).map((n) => 500 * n),
)

/** The faults of the first consumer always end, so that one consumer lives. */
const faultIn = (consumers: number): fc.Arbitrary<FaultEvent> =>
  fc
    .tuple(
      fc.constantFrom(
        'crash',
        'close',
        'close without leaving',
        'start',
        'pause',
        'slow batch',
        'cut link',
        'slow link',
        'move coordinator',
      ),
      between(0, consumers - 1),
      time,
      fc.option(time),
      between(1, 2000),
    )
    .map(([kind, consumer, at, length, slower]) => {
      const mustEnd = consumer === 0 || kind === 'move coordinator' || kind === 'slow link'
      return [kind, consumer, at, at + (length ?? (mustEnd ? 1000 : Infinity)), slower]
    })

const releases = fc.constantFrom(
  ['0.9', 'eager'],
  ['0.10.1', 'eager'],
  ['2.3', 'eager'],
  ['3.9', 'eager'],
  ['3.2.1', 'eager'],
  ['2.4', 'cooperative'],
  ['3.1', 'cooperative'],
  ['4.0', 'cooperative'],
  ['4.0', 'consumer'],
  ['4.3', 'consumer'],
)

const setups: fc.Arbitrary<Setup> = fc.tuple(between(1, 5), releases).chain(([consumers, [kafka, protocol]]) =>
  fc.record({
    kafka: fc.constant(kafka),
    consumers: fc.constant(consumers),
    until: fc.constant(UNTIL),
    seed: fc.nat(),
    partitions: between(1, 9),
    latency: between(0, 20),
    recordEvery: between(400, 1000),
    timePerRecord: between(0, 10),
    isStatic: kafka.startsWith('0.') ? fc.constant(false) : fc.boolean(),
    commitsSync: fc.boolean(),
    hasListener: fc.boolean(),
    backlog: fc.constantFrom(0, 0, 100),
    faults: fc.array(faultIn(consumers), { maxLength: 8 }),
    config: fc.record({
      protocol: fc.constant(protocol),
      sessionTimeout: between(1500, 4000),
      heartbeatInterval: between(300, 600),
      maxPollInterval: between(1500, 4000),
      maxPollRecords: between(5, 50),
      autoCommitInterval: between(500, 3000),
      initialRebalanceDelay: between(0, 1000),
      commitTimeout: between(500, 8000),
    }),
  }),
)

const forAnyGroup = (check: (setup: Setup) => void): void => fc.assert(fc.property(setups, check), RUNS)

test('a partition has at most one owner in a generation', () =>
  forAnyGroup((setup) => {
    const trace = traceOf(setup)
    const held = new Map<number, number[]>()
    const owners = new Map<string, number>()
    for (const event of eventsOf(trace, ASSIGNED, REVOKED, LOST, ACTIVITY)) {
      const consumer = subjectOf(trace, event)
      const changed = restFieldsOf(trace, event)
      const before =
        kindOf(trace, event) === ACTIVITY && wordAt(trace, event, 'activity') === 'down'
          ? []
          : (held.get(consumer) ?? [])
      const isAssigned = kindOf(trace, event) === ASSIGNED
      const after = isAssigned ? [...before, ...changed] : before.filter((partition) => !changed.includes(partition))
      held.set(consumer, after)
      for (const partition of isAssigned ? after : []) {
        const key = `partition ${partition} in generation ${fieldOf(trace, event, 'generation')}`
        expect(owners.get(key) ?? consumer, key).toBe(consumer)
        owners.set(key, consumer)
      }
    }
  }))

test('a committed offset never passes what was processed', () =>
  forAnyGroup((setup) => {
    const simulation = simulateGroup(groupWorld(setup))
    const { committed, processed } = simulation.offsets
    const isAhead = (offset: number, partition: number): boolean => offset > (processed[partition] as number)
    while (!committed.some(isAhead) && !simulation.advance(1));
    expect(committed.findIndex(isAhead), `the partition at ${simulation.finish().trace.until} ms`).toBe(-1)
  }))

// An owner reads on from the committed offset, so by the property above no record below `processed` is left out.
test('every record is processed while a consumer lives, and each partition ends with one reader', () =>
  forAnyGroup((setup) => {
    const world = groupWorld(setup)
    const { trace, offsets } = runToEnd(simulateGroup(world))
    expect(Math.min(...offsets.processed)).toBeGreaterThanOrEqual(
      world.backlog + Math.floor(UNTIL / world.recordEvery) - 1,
    )
    const reading = new Map(
      eventsOf(trace, READING).map((event) => [subjectOf(trace, event), restFieldsOf(trace, event)]),
    )
    expect([...reading.values()].flat().sort((a, b) => a - b)).toEqual([...offsets.processed.keys()])
    expect(wordAt(trace, eventsOf(trace, STATE).at(-1) ?? 0, 'state')).toBe('Stable')
  }))

test('every event has an earlier cause, and a run in small steps has the same events', () =>
  forAnyGroup((setup) => {
    const short = { ...setup, until: 15_000 }
    const simulation = simulateGroup(groupWorld(short))
    while (!simulation.advance(7));
    const { trace } = simulation.finish()
    const events = [...Array(trace.eventCount).keys()]
    expect(events.filter((event) => causeOf(trace, event) < 0 || causeOf(trace, event) >= event)).toEqual([0])
    expect(trace.digest).toBe(traceOf(short).digest)
  }))

test('fast-forwarding changes no event and no offset', () =>
  fc.assert(
    fc.property(
      setups,
      fc.constantFrom(20, 50, 77, 100),
      fc.constantFrom(0, 0, 50, 400),
      (setup, recordEvery, farther) => {
        const outcome = (singlePolls: boolean) => {
          const { trace, offsets } = runToEnd(
            simulateGroup(
              groupWorld({ ...setup, recordEvery, latency: (setup.latency ?? 0) + farther, until: 15_000 }),
              { singlePolls },
            ),
          )
          return { digest: trace.digest, offsets }
        }
        expect(outcome(false)).toEqual(outcome(true))
      },
    ),
    RUNS,
  ))
