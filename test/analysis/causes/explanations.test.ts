// Scenario files whose cause is easy to get wrong. Each test states facts, and leaves the wording free.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { FROM_NEW } from '../../../src/base/scenario/findPreset.ts'
import { fromLink, parse, run } from '../../../src/entry/library/index.ts'
import { IDLE_LOG } from '../../support/quorum/idleLog.ts'
import { testedReportOf } from '../../support/results.ts'

const scenarioOf = (name: string) =>
  parse(readFileSync(new URL(`cases/${name}.json`, import.meta.url)), { onWarning() {} })
const FETCH = 'controller.quorum.fetch.timeout.ms'
const REQUEST = 'controller.quorum.request.timeout.ms'

test.each([
  [
    'majority-down',
    /restarts at 31 s.*needs 2 of the 3 controllers, and that many cannot work together again until 31 s/,
  ],
  ['backoff-blamed-for-outage', /is killed at 1 s and restarts at 61 s.*length of the fault/],
  ['timeout-blamed-for-pause', /freezes from 500 ms to 40 s.*length of the fault/],
])('the length of a fault decides: %s', (name, facts) => {
  const { reason, variants, chanceDecides } = testedReportOf(scenarioOf(name))
  expect(variants[0].cause).toMatchObject({ kind: 'fault', inputs: expect.arrayContaining(['fault.1.length']) })
  expect(reason).toMatch(facts)
  expect(reason).not.toMatch(/\.ms/)
  expect(chanceDecides).toBe(false)
})

test.each([
  [
    'request-timeout-below-long-poll',
    0,
    REQUEST,
    /waits 500 ms before it answers a Fetch.*adds 20 ms.*controller.quorum.request.timeout.ms=400/,
  ],
  [
    'election-timeout-below-round-trip',
    0,
    'controller.quorum.election.timeout.ms',
    /round trip of 300 ms.*election.timeout.ms=100/,
  ],
  [
    'pending-record-wrong-timeout',
    0,
    'request.timeout.ms',
    /stops waiting for a response after request.timeout.ms.*retries=0.*This happens only in a longer run/,
  ],
  [
    'min-isr-above-replicas',
    1,
    'min.insync.replicas',
    /removes all records that it does not know to be committed.*min.insync.replicas=4 asks for more than the 3 replicas/,
  ],
  [
    'fault-hides-slow-fetch',
    0,
    FETCH,
    /A Fetch without new records takes 1.1 s.*controller.quorum.fetch.timeout.ms=1000\. The result is about the same without a fault\.(?!.*freeze)/,
  ],
  ['heartbeat-phase', 0, 'heartbeat.interval.ms', /heartbeat.interval.ms=9000.*differ in \d+ of 100/],
])('a setting decides: %s', (name, variant, key, facts) => {
  const { reason, variants } = testedReportOf(scenarioOf(name))
  expect(variants[variant].cause.kind).toBe('setting')
  expect(variants[variant].cause.inputs[0]).toBe(key)
  expect(reason).toMatch(facts)
})

test('a lucky run with the world of an example stays, and a note has the other runs', () => {
  const { caveats, drawnRun } = testedReportOf(scenarioOf('lucky-first-broker'))
  expect(drawnRun).toBeUndefined()
  expect(caveats[0]).toMatch(/^In 6\d of 100 runs, send\(\) returns a failed .* with Kafka 2.6/)
})

test('a lucky first run of the user’s own gives way to one that shows what the releases differ in', () => {
  const { reason, chanceDecides, drawnRun } = testedReportOf({ ...scenarioOf('lucky-first-broker'), preset: FROM_NEW })
  expect([chanceDecides, drawnRun > 0]).toEqual([true, true])
  expect(reason).toMatch(/Kafka 2.6: .*tcp_syn_retries.*Kafka 2.7: .*setup.timeout.ms/)
})

test('pre-vote is not blamed for a time without a leader that chance decides', () => {
  const { reason, chanceDecides } = testedReportOf({
    ...scenarioOf('pre-vote-blamed-for-chance'),
    measure: 'leaderless',
  })
  expect(chanceDecides).toBe(true)
  expect(reason.match(/The difference in “No working leader” is due to chance/g)).toHaveLength(1)
  expect(reason).not.toMatch(/pre-vote|causes the difference/)
})

test('a difference that the table calls better is not due to chance, although the drawn run reverses it', () => {
  const { reason, chanceDecides } = testedReportOf(scenarioOf('one-dead-server'))
  expect(chanceDecides).toBe(true)
  expect(reason).toMatch(/Kafka 2.3: .*tcp_syn_retries.*Kafka 2.7: .*KIP-601/)
  expect(reason).not.toMatch(/due to chance|causes the difference/)
})

test('an error of the broker comes before the limit at which the record fails', () => {
  const { reason, variants } = testedReportOf(scenarioOf('not-enough-replicas'))
  expect(variants[0].cause).toEqual({ kind: 'fault', inputs: ['fault.1.length', 'delivery.timeout.ms'] })
  expect(reason).toMatch(
    /The broker rejects the record with NOT_ENOUGH_REPLICAS. The producer keeps trying until delivery.timeout.ms/,
  )
})

test('the spread is that of plain runs with 100 seeds in a row, all but the first with jitter', () => {
  const scenario = scenarioOf('lucky-first-broker')
  const { variants, chance } = testedReportOf(scenario)
  const values = Array.from(
    { length: 100 },
    (_, n) =>
      run({ ...scenario, seed: scenario.seed + n, world: { ...scenario.world, jitter: n > 0 } }).variants[1].measures
        .metadata.value,
  ).sort((a, b) => a - b)
  expect(variants[1].spread).toEqual({ runs: 100, min: values[0], median: values[50], max: values[99] })
  expect(chance).toMatch(/Kafka 2.6: 6 ms to over 150 s \(a failure in \d+ of 100 runs\)\. Kafka 2.7: 6 ms to 24 s/)
})

test('with the same first broker, the release decides', () => {
  const scenario = scenarioOf('one-dead-server')
  const { headline, reason, variants } = testedReportOf({ ...scenario, world: { ...scenario.world, firstBroker: 0 } })
  expect(headline).toBe('The record gets a TimeoutException with Kafka 2.3, but no records fail with Kafka 2.7')
  expect(variants.map(({ measures }) => Math.round(measures.blocked.value / 1000))).toEqual([60, 10])
  expect(reason).toMatch(/Kafka 2.7: .*setup.timeout.ms/)
  expect(reason).not.toMatch(/chance/i)
})

test.each([
  ['unrelated-setting-hides-pre-vote', /Kafka 4.4.*pre-vote prevents an election/i],
  ['changed-default-not-named', /Kafka 4.0: .*This release has the new default linger.ms=5/],
  ['rebalance-waits', /Dynamic: .*group.instance.id=none/],
])('the difference that explains the gap is named: %s', (name, facts) => {
  const { reason, chanceDecides } = testedReportOf(scenarioOf(name))
  expect(reason).toMatch(facts)
  expect(chanceDecides).toBe(false)
})

test('two timeouts that only help together are both named', () => {
  const config = { [FETCH]: 500, [REQUEST]: 500, ...IDLE_LOG }
  const { reason, variants } = testedReportOf(
    parse({ lab: 'quorum', until: 10_000, world: { latency: 10 }, variants: [{ kafka: '3.9.1', config }] }),
  )
  expect(variants[0].cause.inputs.slice(0, 2).sort()).toEqual([FETCH, REQUEST])
  expect(reason).toMatch(/fetch.timeout.ms=500 and .*request.timeout.ms=500/)
})

test('the range of a failure is stated', () => {
  const { variants } = testedReportOf(
    fromLink(
      '#c1.e.dead.1&title=My+records&until=90000&partitions=3&topicKnown=no&c1.count=3&faults=2&f1=black-hole,1,0-25000&f2=black-hole,1,0&variants=2&v1.kafka=4.4&v1.delivery.timeout.ms=55000&v1.faults=2-off&v2.kafka=4.4&v2.delivery.timeout.ms=55000&v2.faults=1-off&selected=1,214.301d56f9',
    ),
  )
  expect(variants[1].measures.slowest.range.max).toBeGreaterThan(64_000)
})

test('a large scenario says how much was tested', () => {
  const { chance, variants } = testedReportOf(
    parse({
      lab: 'quorum',
      until: 1_200_000,
      world: { latency: 10 },
      variants: [{ kafka: '3.9.1', config: { [REQUEST]: 400, ...IDLE_LOG } }],
    }),
  )
  expect(chance).toMatch(/only \d+ of \d+ planned runs/)
  expect(variants[0].spread.runs).toBeLessThan(50)
})

test('a plain run names no cause', () => {
  const report = run(scenarioOf('majority-down'))
  expect(report.reason).toBe(
    'Controller 1 is killed at 1 s and restarts at 31 s. The same happens to controller 2. The cause was not tested.',
  )
  expect(report).not.toHaveProperty('chanceDecides')
  expect(report.variants[0]).not.toHaveProperty('cause')
})

test('a setting that only moves a record into a fault is not its cause', () => {
  const { reason, variants } = testedReportOf(
    fromLink(
      'c1.e.dead.1&title=My+records&until=auto&partitions=3&topicKnown=no&c1.count=3&firstBroker=1&f1=lose-message,2,17&f1.message=answer&variants=2&v1.kafka=4.4&v2.kafka=2.8&from=0&to=283&playhead=103&selected=1,144&tab=cluster.305b4013',
    ),
  )
  expect(variants[0].cause.inputs).not.toContain('linger.ms')
  expect(reason).toMatch(/Kafka 2.8: .*before the fault begins/)
})

test('a fault after the end of the run is not part of the cause', () => {
  const early = [0, 1].map((node) => ({ kind: 'stop', node, at: 1000, until: 31_000 }))
  const causeWith = (faults) =>
    testedReportOf(parse({ lab: 'quorum', until: 50_000, world: { faults } })).variants[0].cause
  expect(causeWith([...early, { kind: 'pause', node: 2, at: 90_000, until: 95_000 }])).toEqual(causeWith(early))
})
