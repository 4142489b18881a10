// Which cause is chosen, and by which rule. Each rule has a scenario that needs it.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { findCause } from '../../../src/analysis/causes/cause.ts'
import { causeRules } from '../../../src/analysis/causes/causeRules.ts'
import { prepareBaseRun, subjectsOf } from '../../../src/analysis/causes/subject.ts'
import { perform, runScenario } from '../../../src/analysis/results/runScenario.ts'
import { Tester } from '../../../src/analysis/trials/tester.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { withTable } from '../../support/results.ts'

const runOf = (file) => runScenario(parse(file, { onWarning() {} }))
const caseRun = (name) => runOf(readFileSync(new URL(`cases/${name}.json`, import.meta.url)))

/** With a budget of this many trials. */
function findingOf(run, measure, trials = 200) {
  const subject = subjectsOf(run, perform(prepareBaseRun(run, 0))).get(measure)
  const tester = new Tester(run.model, subject.length, subject.cost, trials * subject.cost)
  return perform(findCause(subject, tester, { scenario: subject.scenario, samples: [] }))
}

const examples = [
  ['the fault is a wrong configuration', 'wrong-address', 'slowest', 'fault.1.length'],
  ['one timer keeps beating another', '../advice/reconnect-race', 'outage', 'reconnect.backoff.ms'],
  ['a raised backoff prolongs the wait', '../advice/late-brokers', 'metadata', 'reconnect.backoff.max.ms'],
  ['a wait exceeds its limit', 'overloaded-producer', 'failed', 'max.in.flight'],
  ['the wait ends with the fault', 'majority-down', 'leaderless', 'fault.1.length'],
  ['a timer ends the wait', 'stalled-follower', 'outage', 'replica.lag.time.max.ms'],
  ['a suspect changes the result', 'killed-during-patching', 'outage', 'min.insync.replicas'],
  ['two timeouts act together', 'two-short-timeouts', 'elections', 'controller.quorum.'],
  ['a timeout expires', 'hang-blames-minimum-session', 'removals', 'max.poll.interval.ms'],
  ['the result follows the length of a fault', 'two-data-centers', 'outage', 'fault.1.length'],
  ['the network or the workload decides', 'slow-coordinator-load', 'readGap', 'loadTime'],
  ['a longer timer lengthens the wait', 'two-request-timeouts', 'readGap', 'request.timeout.ms'],
  ['only the fault causes it', 'hang-blames-minimum-session', 'unread', 'fault.1.length'],
]

test('each rule has an example', () =>
  expect(examples.map(([rule]) => rule)).toEqual(causeRules.map(({ name }) => name)))

test.each(examples)('%s: %s', (rule, name, measure, input) => {
  const finding = findingOf(caseRun(name), measure)
  expect([finding.rule, finding.cause.inputs[0]]).toEqual([rule, expect.stringContaining(input)])
})

test('the latency is the cause of a slow record to a distant broker', () =>
  expect(findingOf(caseRun('distant-broker'), 'slowest').cause.inputs).toEqual(['latency']))

test('a search that runs out of budget does not blame the fault', () =>
  expect(findingOf(caseRun('hang-blames-minimum-session'), 'unread', 2)).toMatchObject({
    cause: { kind: 'none', inputs: [] },
    isComplete: false,
  }))

test('a wait that ends with the fault needs only 2 trials for that cause', () =>
  expect(findingOf(caseRun('backoff-blamed-for-outage'), 'leader', 2)).toMatchObject({
    cause: { kind: 'fault', inputs: ['fault.1.length'] },
    isComplete: true,
  }))

test.each([
  ['node-with-broker-and-consumer', { outage: 'broker.session.timeout.ms', readGap: 'session.timeout.ms' }],
  ['burst-after-stall', { readGap: 'max.poll.', rebalances: 'max.poll.', outage: 'replica.lag.time.max.ms' }],
  ['frozen-broker-full-buffer', { outage: 'request.timeout.ms', blocked: 'buffer.memory' }],
  ['idle-drop-blames-metadata-age', { slowest: 'tcp_retries2' }],
  ['slow-coordinator-load', { readGap: 'loadTime' }],
  ['lagging-follower-then-leader', { outage: 'fault.' }],
  ['no-spare-consumer', { lagGrowth: 'nodes' }],
])('the causes of %s are %j', (name, causes) => {
  const run = caseRun(name)
  for (const [id, input] of Object.entries(causes)) expect(findingOf(run, id).cause.inputs[0], id).toContain(input)
})

test.each([
  ['dead-bootstrap-server', 'producerId', 'request.timeout.ms'],
  ['scale-out-in-backlog', 'unread', 'max.poll.records'],
])('the cause of %s is that of the runs with the problem', (name, measure, input) => {
  const [[id, { cause, sentence }]] = Object.entries(withTable(caseRun(name)).analysis.answers[0].explanations)
  expect([id, cause.inputs[0]]).toEqual([measure, input])
  expect(toPlainText(sentence)).toMatch(/^In \d+ of \d+ runs: /)
})

const consumers = { partitions: 2, recordEvery: 500 }
test.each([
  ['crash', {}, 'session.timeout.ms'],
  ['pause', { until: 70_000 }, 'session.timeout.ms'],
  ['slow batch', { until: 400_000 }, 'max.poll.interval.ms'],
])('a consumer with the fault %s has the same cause in both labs', (kind, end, input) => {
  const fault = { kind, at: 10_000, ...end }
  const worlds = {
    groups: { nodes: 2, workload: consumers, faults: [{ ...fault, node: 0 }] },
    failover: {
      workload: { ...consumers, consumers: 2 },
      faults: [{ ...fault, kind: kind === 'pause' ? 'pause consumer' : kind, consumer: 1 }],
    },
  }
  for (const [lab, world] of Object.entries(worlds))
    expect(
      findingOf(runOf({ lab, until: 'auto', world }), lab === 'groups' ? 'unread' : 'readGap').cause.inputs[0],
      lab,
    ).toBe(input)
})

const explanationsOf = (run) => withTable(run).analysis.answers[0].explanations

test.each([
  [{ 'delivery.timeout.ms': 5000, 'request.timeout.ms': 4000 }, ['delivery.timeout.ms', 'broker.session.timeout.ms']],
  [
    { 'delivery.timeout.ms': 40_000, 'broker.session.timeout.ms': 60_000 },
    ['broker.session.timeout.ms', 'delivery.timeout.ms'],
  ],
])('with %j, a failure is decided by %j', (config, inputs) => {
  const run = runOf({
    lab: 'failover',
    until: 'auto',
    world: { faults: [{ kind: 'kill', node: 0, at: '5s' }] },
    variants: [{ config }],
  })
  expect(explanationsOf(run).failed.cause.inputs).toEqual(inputs)
})

test('a backlog comes before its limit, even if that is short', () =>
  expect(findingOf(caseRun('overloaded-producer'), 'failed').cause.inputs).toEqual([
    'max.in.flight.requests.per.connection',
    'delivery.timeout.ms',
  ]))

test('a short wait next to a long one has no cause', () => {
  const { readGap, outage, unread } = explanationsOf(caseRun('silent-broker'))
  expect([readGap.cause.inputs[0], outage.cause.inputs[0], unread]).toEqual([
    'request.timeout.ms',
    'request.timeout.ms',
    undefined,
  ])
})

test.each([
  ['idle-connection', 'slowest', undefined, /keeps this connection in use.*connections.max.idle.ms/],
  ['sequence-gap', 'outage', 'delivery.timeout.ms', /OUT_OF_ORDER_SEQUENCE_NUMBER/],
  ['quiet-topic-long-fetch', 'fetchTimeouts', 'fetch.max.wait.ms', /fetch.max.wait.ms=45000.*request.timeout.ms=30000/],
])('%s: %s is decided by %s', (name, measure, input, words) => {
  const { cause, sentence } = explanationsOf(runScenario({ ...caseRun(name).scenario, measure }))[measure]
  expect([cause.inputs[0], toPlainText(sentence)]).toEqual([input, expect.stringMatching(words)])
})
