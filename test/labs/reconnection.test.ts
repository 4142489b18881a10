// After a long cut, a node has closed its connection. A new one opens only when one of its SYNs gets through.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { runScenario } from '../../src/analysis/results/runScenario.ts'
import { FAULT } from '../../src/base/core/trace/eventKinds.ts'
import { eventsOfKind } from '../../src/base/core/trace/trace.ts'
import { parse, run, verify } from '../../src/entry/library/index.ts'
import { faultHadEffect } from '../../src/labs/quorum/events/faultEffect.ts'
import { expectLawWhereItApplies } from '../support/applyingLaw.ts'

const CUT_AT = 1000
/** An attempt of at most 30 s has its SYNs at most 11 s apart, or 15 s before Linux 6.5. A backoff follows it. */
const LONGEST_PAUSE_MS = 16_000

const cutOf = (node, length) => ({ kind: 'cut link', node, at: CUT_AT, until: CUT_AT + length })
const measuresOf = (scenario) => run(scenario).variants[0].measures
const quorumWithoutMajority = (length, rest = {}) => ({
  lab: 'quorum',
  until: length + 35_000,
  world: { faults: [cutOf(0, length), cutOf(1, length)] },
  ...rest,
})
const loneConsumer = (length, variant = {}, rest = {}) => ({
  lab: 'groups',
  until: length + 150_000,
  world: { nodes: 1, faults: [cutOf(0, length)] },
  variants: [variant],
  ...rest,
})
const fetchesAgainAt = (scenario) =>
  run(scenario, { events: true }).variants[0].events.find(({ kind }) => kind === 'FETCHES_AGAIN').at

test('after a cut of 55 s, controllers need seconds to connect again', () => {
  const delaysMs = [1, 2, 3, 4, 5, 6, 7, 8, 9].map(
    (seed) => measuresOf(quorumWithoutMajority(55_000, { seed })).leaderless.value - 55_000,
  )
  const medianMs = delaysMs.toSorted((a, b) => a - b)[4]
  expect(medianMs).toBeGreaterThan(2000)
  expect(medianMs).toBeLessThan(9000)
  expect(verify(quorumWithoutMajority(55_000, { requirements: ['leaderless <= 58 s'] })).status).toBe('fails')
})

test('a new leader does not count as working while its followers cannot connect to it', () => {
  for (let seed = 1; seed <= 9; seed++) {
    const [{ events, measures }] = run(quorumWithoutMajority(55_000, { seed }), { events: true }).variants
    const fetch = events.find(
      ({ at, text }) => at > CUT_AT + 55_000 && /^(controller \d) receives Fetch \d+ from (?!\1)/i.test(text),
    )
    expect(measures.leaderless.value, `seed ${seed}`).toBeGreaterThanOrEqual(fetch.at - CUT_AT - 4)
  }
})

test('a second cut has an effect, although it drops only SYNs', () => {
  const later = [0, 1].map((node) => ({ kind: 'cut link', node, at: 30_001, until: 50_000 }))
  const world = { faults: [cutOf(0, 29_000), cutOf(1, 29_000), ...later] }
  const [trace] = runScenario(parse({ lab: 'quorum', until: 70_000, world })).traces
  expect(eventsOfKind(trace, FAULT).map((event) => faultHadEffect(trace, event))).toEqual([true, true, true, true])
})

test.each(['3.7', '3.9', '4.4'])('a follower of Kafka %s keeps trying to connect until its fetch timeout', (kafka) => {
  const config = { 'controller.quorum.fetch.timeout.ms': 120_000 }
  const world = { nodes: 2, faults: [cutOf(1, 40_000)] }
  const { leaderless, elections } = measuresOf({ lab: 'quorum', until: 70_000, world, variants: [{ kafka, config }] })
  expect(elections.value).toBe(0)
  expect(leaderless.value).toBeLessThan(40_000 + LONGEST_PAUSE_MS)
})

test('a controller never sends on a new connection during a cut, and has a leader soon after its next SYN', () => {
  const inputs = fc.record({
    length: fc.integer({ min: 1000, max: 100_000 }),
    seed: fc.integer({ min: 1, max: 1000 }),
    kafka: fc.constantFrom('3.7', '3.9', '4.4'),
  })
  return expectLawWhereItApplies(inputs, { runs: 40, minimum: 30 }, ({ length, seed, kafka }) => {
    const scenario = quorumWithoutMajority(length, { seed, variants: [{ kafka }] })
    const [{ events, measures }] = run(scenario, { events: true }).variants
    const closes = events.filter(({ text }) => text.includes('closes its connection'))
    // Each of the 6 connections loses one request. No other one reaches the wire until the cut has ended.
    const closedPairs = closes.map(({ text }) => text.split(',')[0])
    expect(closedPairs).toEqual([...new Set(closedPairs)])
    expect(measures.leaderless.value).toBeLessThan(length + LONGEST_PAUSE_MS + 5000)
    return closes.length > 0
  })
})

// biome-ignore format: a case is one line.
test.each([
  ['without a setup timeout, Kafka 2.6 waits for the SYN after 67 s', { kafka: '2.6' }, 82_000, 30_000 + 50 + 67_000],
  ['a cut that ends 500 ms after the request timeout costs one SYN', { kafka: '4.4' }, 30_500, 30_000 + 50 + 1000],
  ['librdkafka closes after 60 s, and starts its second attempt 30 s later', { client: 'librdkafka' }, 82_000, 60_000 + 30_000],
])('a consumer: %s', (_, variant, length, synAfterMs) => {
  const twoRoundTripsMs = 4
  expect(fetchesAgainAt(loneConsumer(length, variant))).toBe(CUT_AT + synAfterMs + twoRoundTripsMs)
})

test('after a cut of 82 s, a consumer usually needs some more seconds to connect', () => {
  const delaysMs = [1, 2, 3, 4, 5, 6, 7, 8, 9].map(
    (seed) => fetchesAgainAt(loneConsumer(82_000, {}, { seed })) - CUT_AT - 82_000,
  )
  expect(delaysMs.toSorted((a, b) => a - b)[4]).toBeGreaterThan(2000)
  expect(Math.max(...delaysMs)).toBeLessThan(LONGEST_PAUSE_MS)
})
