// Which cause is chosen, and by which rule. Each rule has a scenario that needs it.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { findCause } from '../../src/analysis/causes/cause.ts'
import { causeRules } from '../../src/analysis/causes/causeRules.ts'
import { subjectsOf } from '../../src/analysis/causes/subject.ts'
import { perform, runScenario } from '../../src/analysis/results/runScenario.ts'
import { Tester } from '../../src/analysis/trials/tester.ts'
import { toPlainText } from '../../src/base/core/text/richText.ts'
import { parse } from '../../src/entry/library/index.ts'
import { withTable } from '../support/results.ts'

const runOf = (file) => runScenario(parse(file, { onWarning() {} }))
const caseRun = (name) => runOf(readFileSync(new URL(`cases/${name}.json`, import.meta.url)))

/** With a budget of this many trials. */
function findingOf(run, measure, trials = 200) {
  const subject = perform(subjectsOf(run, 0)).get(measure)
  const tester = new Tester(run.model, subject.length, subject.cost, trials * subject.cost)
  return perform(findCause(subject, tester, { scenario: subject.scenario, samples: [] }))
}

const examples = [
  ['the fault is a wrong configuration', 'wrong-address', 'slowest', 'fault.1.length'],
  ['the wait ends with the fault', 'majority-down', 'leaderless', 'fault.1.length'],
  ['a timer ends the wait', 'stalled-follower', 'outage', 'replica.lag.time.max.ms'],
  ['a suspect changes the result', 'killed-during-patching', 'outage', 'min.insync.replicas'],
  ['two timeouts act together', 'two-short-timeouts', 'elections', 'controller.quorum.'],
  ['a timeout expires', 'hang-blames-minimum-session', 'removals', 'max.poll.interval.ms'],
  ['the result follows the length of a fault', 'two-data-centers', 'outage', 'fault.1.length'],
  ['the network or the workload decides', 'distant-broker', 'slowest', 'latency'],
  ['a longer time lengthens the wait', 'lucky-first-broker', 'metadata', 'latency'],
  ['only the fault causes it', 'hang-blames-minimum-session', 'unread', 'fault.1.length'],
]

test('each rule has an example', () =>
  expect(examples.map(([rule]) => rule)).toEqual(causeRules.map(({ name }) => name)))

test.each(examples)('%s: %s', (rule, name, measure, input) => {
  const finding = findingOf(caseRun(name), measure)
  expect([finding.rule, finding.cause.inputs[0]]).toEqual([rule, expect.stringContaining(input)])
})

test('a search that runs out of budget does not blame the fault', () =>
  expect(findingOf(caseRun('backoff-blamed-for-outage'), 'leader', 2)).toMatchObject({
    cause: { kind: 'none', inputs: [] },
    isComplete: false,
  }))

test.each([
  ['node-with-broker-and-consumer', { outage: 'broker.session.timeout.ms', readGap: 'session.timeout.ms' }],
  ['burst-after-stall', { readGap: 'max.poll.', rebalances: 'max.poll.', outage: 'replica.lag.time.max.ms' }],
  ['frozen-broker-full-buffer', { outage: 'request.timeout.ms', blocked: 'buffer.memory' }],
  ['idle-drop-blames-metadata-age', { slowest: 'tcp_retries2' }],
  ['slow-coordinator-load', { readGap: 'loadTime' }],
  ['lagging-follower-then-leader', { outage: 'fault.' }],
  ['no-spare-consumer', { lagGrowth: 'nodes' }],
])('the causes of %s are %j', { timeout: 90_000 }, (name, causes) => {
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
])('a consumer with the fault %s has the same cause in both labs', { timeout: 90_000 }, (kind, end, input) => {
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
