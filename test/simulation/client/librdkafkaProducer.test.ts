// The producer of librdkafka: laws over generated faults and settings, and single rules.

import { describe, expect, test } from 'vitest'
import { arrayOf } from '../../../src/base/core/arrays.ts'
import { scaleToInt, uniform } from '../../../src/base/core/random.ts'
import { causeOf, eventsOfKind, hasRule, ruleOf, type Trace, wordAt } from '../../../src/base/core/trace/trace.ts'
import { parse, run } from '../../../src/entry/library/index.ts'
import { errorOf } from '../../../src/labs/shared/client/results/batchError.ts'
import {
  recordIndexOf,
  recordLifetimeOf,
  recordOutcomeOf,
} from '../../../src/labs/shared/client/results/recordIndex.ts'
import { BLOCKED, CLOSE } from '../../../src/simulation/client/trace/events.ts'
import { AWAITS, AWAITS_MEMORY, BATCH, PARTITIONS, THREW } from '../../../src/simulation/client/trace/producerEvents.ts'
import { BATCH_EXPIRED } from '../../../src/simulation/client/trace/producerRules.ts'
import { SEED } from '../../support/propertySeed.ts'
import { traceOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

const clients = { producer: 'librdkafka' }
const scenarioOf = (lab: string, until: number, world: object, config: object) =>
  parse({ lab, until, world, variants: [{ kafka: '4.3', clients, config }] }, { onWarning() {} })

const sends = (count: number, every: number) => ({ what: 'send', at: 0, count, every })
const requests = (faults: object[], config: object, workload: object = {}): Trace =>
  traceOf(
    scenarioOf(
      'requests',
      60_000,
      { faults, workload: { partitions: 1, calls: [sends(20, 500)], ...workload } },
      config,
    ),
  )

const outcomesOf = (trace: Trace) => arrayOf(recordIndexOf(trace).count, (record) => recordOutcomeOf(trace, record))

function generated(number: number) {
  let draws = 0
  const choose = <Option>(...options: Option[]): Option =>
    options[scaleToInt(uniform(SEED, 'librdkafka producer', `case ${number}`, draws++), options.length)]
  const faults = arrayOf(choose(1, 2), () => {
    const at = choose(0, 1200, 4000)
    const kind = choose('black hole', 'mute', 'refuse', 'pause', 'no leader', 'take over', 'answer error', 'no topic')
    return { kind, node: choose(0, 0, 1), at, until: at + choose(3000, 9000, 40_000) }
  })
  const timeout = choose(2500, 5000, 12_000)
  const config = {
    'message.timeout.ms': timeout,
    'socket.timeout.ms': choose(2000, 60_000),
    'linger.ms': choose(0, 5, 2000),
    'queue.buffering.max.messages': choose(5, 100_000),
    ...choose<object>({}, { 'enable.idempotence': true }, { retries: 0 }, { acks: 1, retries: 2 }),
  }
  const isNew = choose(false, true)
  const workload = { partitions: choose(1, 3), topicKnown: !isNew, newProducer: isNew }
  return { timeout, trace: requests(faults, config, { ...workload, calls: [sends(40, choose(3, 130, 500))] }) }
}

/** The scan of the queue, the 100 ms of a request for a record that has just expired, and the scan of the requests. */
const SCANS_MS = 1000 + 100 + 1000 + 10

describe.each(arrayOf(sampledRuns(200), (number) => number))('generated case %i', (number) => {
  test('each record ends on its own, and no call blocks', () => {
    const { trace, timeout } = generated(number)
    expect(eventsOfKind(trace, AWAITS, AWAITS_MEMORY, BLOCKED)).toEqual([])
    outcomesOf(trace).forEach((outcome, record) => {
      const { from, to } = recordLifetimeOf(trace, record)
      expect(to - from, `record ${record}`).toBeLessThanOrEqual(timeout + SCANS_MS)
      const { ended } = recordIndexOf(trace)
      if (eventsOfKind(trace, THREW).includes(ended[record])) expect(to).toBe(from)
      expect(outcome).not.toMatch(/Exception/)
    })
    const expired = eventsOfKind(trace, BATCH).filter((event) => hasRule(trace, event, BATCH_EXPIRED))
    for (const [record, event] of recordIndexOf(trace).ended.entries()) {
      const { from, to } = recordLifetimeOf(trace, record)
      if (expired.includes(causeOf(trace, event))) expect(to - from).toBeGreaterThanOrEqual(timeout)
    }
    // NOT_LEADER_OR_FOLLOWER uses no retry, so it fails no record.
    const failed = eventsOfKind(trace, BATCH).filter((event) => wordAt(trace, event, 'to') === 'FAILED')
    expect(failed.map((event) => errorOf(trace, event))).not.toContain('NOT_LEADER_OR_FOLLOWER')
  })
})

test('a moved leader fails no record with retries=0', () => {
  const trace = requests([{ kind: 'take over', node: 1, at: 1200 }], { retries: 0 })
  expect(new Set(outcomesOf(trace))).toEqual(new Set(['ok']))
})

test('a request ends with its oldest record', () => {
  const trace = requests([{ kind: 'mute', node: 0, at: 1200 }], { 'message.timeout.ms': 5000 })
  expect(eventsOfKind(trace, CLOSE).map((event) => ruleOf(trace, event).id)).toContain('produce-expired')
})

test('only the records that are older than the timeout fail', () => {
  const trace = requests([{ kind: 'no leader', node: 0, at: 0, until: 8000 }], { 'message.timeout.ms': 5000 })
  const failed = outcomesOf(trace).filter((outcome) => outcome === '_MSG_TIMED_OUT')
  expect(Math.abs(failed.length - 7)).toBeLessThanOrEqual(2)
})

test.each([
  [{ 'queue.buffering.max.messages': 4 }, {}],
  [{ 'queue.buffering.max.kbytes': 4 }, { recordSize: 1024 }],
])('a full queue fails a call at once: %j', (config, workload) => {
  const trace = requests([{ kind: 'no leader', node: 0, at: 0, until: 20_000 }], config, workload)
  expect(outcomesOf(trace)).toEqual([...Array(4).fill('ok'), ...Array(16).fill('_QUEUE_FULL')])
})

test('a missing topic fails its records after 30 s, and then each call', () => {
  const trace = requests([{ kind: 'no topic', node: 0, at: 0 }], {}, { topicKnown: false, calls: [sends(2, 40_000)] })
  expect(outcomesOf(trace)).toEqual(['UNKNOWN_TOPIC_OR_PARTITION', '_UNKNOWN_TOPIC'])
  expect(recordLifetimeOf(trace, 0).to).toBeCloseTo(30_500, -3.1)
})

test('a call for the partitions of a missing topic ends with the first response', () => {
  const trace = requests([{ kind: 'no topic', node: 0, at: 0 }], {}, { calls: [{ what: 'partitionsFor', at: 0 }] })
  const outcomes = eventsOfKind(trace, PARTITIONS).map((event) => wordAt(trace, event, 'outcome'))
  expect(outcomes).toEqual(['UNKNOWN_TOPIC_OR_PARTITION'])
})

test('close() purges what its timeout leaves', () => {
  const calls = [sends(1, 0), { what: 'close', at: 1000, timeout: 2000 }]
  expect(outcomesOf(requests([{ kind: 'no leader', node: 0, at: 0 }], {}, { calls }))).toEqual(['_PURGE_QUEUE'])
})

test('an idempotent producer writes a large backlog once, although its response is lost', () => {
  const faults = [
    { kind: 'kill', node: 0, at: 2000 },
    { kind: 'cut replication', node: 1, at: 3000, until: 30_000 },
  ]
  const world = { faults, workload: { partitions: 1, recordEvery: 100 } }
  const config = { 'enable.idempotence': true, 'request.timeout.ms': 2000 }
  const { measures } = run(scenarioOf('failover', 60_000, world, config)).variants[0]
  expect([measures.duplicates.value, measures.failed.value, measures.lost.value]).toEqual([0, 0, 0])
})

test('a queue that is rejected for twice as long takes about twice the events, and is then written once', () => {
  const [short, long] = [20_000, 40_000].map((until) =>
    requests([{ kind: 'answer error', node: 0, at: 0, until }], {}, { calls: [sends(until / 50, 50)] }),
  )
  expect(long.eventCount).toBeLessThan(2.3 * short.eventCount)
  expect(new Set(outcomesOf(long))).toEqual(new Set(['ok']))
  expect(new Set(recordIndexOf(long).copies)).toEqual(new Set([1]))
})

test.each([false, true])('a silent bootstrap server hardly delays the first record (it needs an ID: %s)', (isNew) => {
  const world = { workload: { kind: 'send', newProducer: isNew }, faults: [{ kind: 'black hole', node: 0, at: 0 }] }
  const { measures } = run(scenarioOf('client', 20_000, world, { 'enable.idempotence': isNew })).variants[0]
  expect((measures.producerId ?? measures.metadata).value).toBeLessThan(1000)
})
