// A consumer or admin call: how long it blocks, how many attempts it makes, and what ends it. The durations follow from
// each release's client settings. The one-way latency is 1 ms, and a select returns 1 ms late.

import { describe, expect, test } from 'vitest'
import {
  type EventIndex,
  fieldOf,
  kindOf,
  ruleOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../src/base/core/trace/trace.ts'
import type { Config } from '../../../src/base/kafka/settings/types.ts'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { variant, world } from '../../../src/labs/client/presets/world.ts'
import type { ApiWorkload } from '../../../src/labs/shared/client/scenario/types.ts'
import { ATTEMPT, ATTEMPTED } from '../../../src/simulation/client/trace/callEvents.ts'
import { CLOSE, UNBLOCKED } from '../../../src/simulation/client/trace/events.ts'
import { traceOf } from '../../support/run.ts'

type Settings = NonNullable<Config['consumer']>

const mute: Fault = { at: 0, kind: 'mute', node: 0, answers: 'API versions', on: true }
const muteAtAll: Fault = { at: 0, kind: 'mute', node: 0, on: true }
const darkBroker: Fault = { at: 0, kind: 'black hole', node: 0, on: true }
const refusing: Fault = { at: 0, kind: 'refuse', node: 0, on: true }

function run(
  kafka: string,
  workload: ApiWorkload,
  faults: readonly Fault[],
  settings: Settings,
  nodes = 1,
  selectOvershootMs: 0 | 1 = 1,
): Trace {
  const scenario: Scenario = {
    v: 1,
    lab: 'requests',
    title: '',
    seed: 1,
    until: 400_000,
    world: world(nodes, 0, { faults, workload, selectOvershootMs }),
    variants: [{ ...variant(kafka, kafka), config: { [workload.kind]: settings } }],
  }
  return traceOf(scenario)
}

const eventsOf = (trace: Trace, kind: number): EventIndex[] =>
  Array.from({ length: trace.eventCount }, (_, event) => event).filter((event) => kindOf(trace, event) === kind)

/** The outcome, such as `60001 TimeoutException api-timed-out`, and the start time of each attempt. */
function ended(trace: Trace): [string, number[]] {
  const event = eventsOf(trace, UNBLOCKED)[0] ?? -1
  const attempts = eventsOf(trace, ATTEMPT).filter((each) => wordAt(trace, each, 'what') !== 'metadata')
  const how =
    event < 0 ? 'blocks' : `${timeOf(trace, event)} ${wordAt(trace, event, 'outcome')} ${ruleOf(trace, event)?.id}`
  return [how, attempts.map((each) => timeOf(trace, each))]
}

const consumer: ApiWorkload = { kind: 'consumer', known: false }
const admin: ApiWorkload = { kind: 'admin', known: true }

describe('partitionsFor() of a consumer', () => {
  // biome-ignore format: a case is one line.
  test.each<[string, string, ApiWorkload, Fault[], Settings, string, number[]]>([
    ['is answered by the first node', '3.9', consumer, [], {}, '6 response api-returns', [0]],
    ['blocks for request.timeout.ms in 0.9', '0.9', consumer, [mute], {}, '40001 TimeoutException api-timed-out-request', [0, 100, 200]],
    ['and in 1.1, where that is 305 s', '1.1', consumer, [mute], {}, '305001 TimeoutException api-timed-out-request', [0]],
    ['for default.api.timeout.ms since 2.0, request by request', '2.0', consumer, [mute], {}, '60001 TimeoutException api-timed-out', [0, 30_114]],
    ['and now', '3.9', consumer, [mute], {}, '60001 TimeoutException api-timed-out', [0, 30_114]],
    ['with any number of attempts in it', '3.9', consumer, [mute], { 'request.timeout.ms': 10_000, 'retry.backoff.max.ms': 100 }, '60001 TimeoutException api-timed-out', [0, 12_108, 24_216, 36_324, 48_432]],
    ['longer than the request where the setting is shorter than that (X8)', '3.9', consumer, [mute], { 'default.api.timeout.ms': 5000 }, '5001 TimeoutException api-timed-out', [0]],
    ['for its own timeout since KIP-266', '2.0', { ...consumer, timeout: 5000 }, [mute], {}, '5001 TimeoutException api-timed-out-given', [0]],
    ['which calls did not take before', '1.1', { ...consumer, timeout: 5000 }, [mute], {}, '305001 TimeoutException api-timed-out-request', [0]],
    ['tries again at once where nobody listens, backoff by backoff', '2.0', consumer, [refusing], { 'default.api.timeout.ms': 300 }, '300 TimeoutException api-timed-out', [0, 102, 204]],
  ])('%s', (_, kafka, workload, faults, settings, how, attempts) => {
    const [end, tries] = ended(run(kafka, workload, faults, settings))
    expect([end, tries.slice(0, attempts.length), tries.length]).toEqual([how, attempts, attempts.length])
  })

  test('a request for an unreachable node is never sent, and the next attempt goes to another', () => {
    const trace = run('2.0', { ...consumer }, [darkBroker, { ...darkBroker, node: 1, on: false }], {}, 2)
    const unsent = eventsOf(trace, ATTEMPTED).filter((event) => wordAt(trace, event, 'outcome') === 'unsent')
    const nodes = eventsOf(trace, ATTEMPT).map((event) => fieldOf(trace, event, 'node'))
    expect(nodes.length).toBe(unsent.length + 1)
    expect(ended(trace)[0]).toMatch(/ response api-returns$/)
  })
})

describe('listTopics() of an admin client', () => {
  // biome-ignore format: a case is one line.
  test.each<[string, string, ApiWorkload, Fault[], Settings, string, number[]]>([
    ['is answered once the client has its own metadata', '3.9', { ...admin, known: false }, [], {}, '12 response api-returns', [6]],
    ['has one timeout for call and request to 2.4', '2.4.0', admin, [mute], {}, '120001 TimeoutException api-timed-out-request', [0]],
    ['makes one attempt since 2.5, for nothing wakes the loop at request.timeout.ms', '2.7', admin, [mute], {}, '60001 TimeoutException api-timed-out', [0]],
    ['two, where something does', '2.7', admin, [mute], { 'metadata.max.age.ms': 10_000 }, '60001 TimeoutException api-timed-out', [0, 30_201]],
    ['no more than retries allow', '2.7', admin, [mute], { 'request.timeout.ms': 5000, 'metadata.max.age.ms': 1000, retries: 1 }, '10244 TimeoutException api-retries-exhausted', [0, 5142]],
    ['for its own timeout', '2.4.0', { ...admin, timeout: 3000 }, [mute], {}, '3001 TimeoutException api-timed-out-given', [0]],
    ['waits for the call’s end at a node that never becomes ready in 2.8', '2.8', admin, [muteAtAll], {}, '60001 TimeoutException api-timed-out', [0]],
    ['and leaves it after request.timeout.ms since KAFKA-12432', '3.1', admin, [muteAtAll], {}, '60001 TimeoutException api-timed-out', [0, 30_052]],
    ['finds no node to ask while its metadata is missing', '2.7', { ...admin, known: false }, [muteAtAll], {}, '60001 TimeoutException api-timed-out', []],
  ])('%s', (_, kafka, workload, faults, settings, how, attempts) => {
    expect(ended(run(kafka, workload, faults, settings))).toEqual([how, attempts])
  })

  test.each<[string, Settings, boolean]>([
    ['3.9', {}, false],
    ['3.9', { 'metadata.recovery.strategy': 'rebootstrap' }, true],
    ['4.4', {}, true],
    ['4.4', { 'metadata.recovery.strategy': 'none' }, false],
  ])('%s with %o starts 2 metadata attempts at once after a disconnect: %s', (kafka, strategy, overlaps) => {
    const settings = {
      'request.timeout.ms': 1000,
      'default.api.timeout.ms': 3500,
      'reconnect.backoff.max.ms': 50,
      ...strategy,
    }
    const trace = run(kafka, { ...admin, known: false }, [mute], settings)
    const times = eventsOf(trace, ATTEMPT).map((event) => timeOf(trace, event))
    expect(new Set(times).size < times.length).toBe(overlaps)
  })

  // Call.fail clears the deadline of the node, which is that of the metadata call.
  test.each([
    [0, 2],
    [1, 1],
  ])('if select() is %i ms late, it tries %i of 2 bootstrap servers that do not respond', (late, tried) => {
    const trace = run(
      '3.9',
      { ...admin, known: false },
      [muteAtAll, { ...muteAtAll, node: 1 }],
      { 'request.timeout.ms': 2000 },
      2,
      late,
    )
    expect(new Set(eventsOf(trace, ATTEMPT).map((event) => fieldOf(trace, event, 'node'))).size).toBe(tried)
  })

  test('it times out with the defaults of 4.4, although metadata calls pile up at a broker that refuses', () => {
    expect(ended(run('4.4', admin, [refusing], {}))[0]).toBe('60001 TimeoutException api-timed-out')
  })

  test('its loop closes the connection of a call whose time is over, and nobody polls it afterwards', () => {
    const trace = run('2.7', admin, [mute], {})
    expect(eventsOf(trace, CLOSE).map((event) => timeOf(trace, event))).toEqual([60_001])
    expect(timeOf(trace, trace.eventCount - 1)).toBe(60_001)
  })
})
