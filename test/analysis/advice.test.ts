// Advice is run before it is offered.

import { expect, test } from 'vitest'
import { describeVerdict, verifyAdvice } from '../../src/analysis/verify.ts'
import { reportOf } from '../../src/export/report.ts'
import { suggestedTimeoutsFor, timeoutAdviceFor, withTimeouts } from '../../src/labs/quorum/scenario/advice.ts'
import { parse } from '../../src/library/index.ts'
import { transcript } from '../../src/results/transcript.ts'
import { perform, runScenario } from '../../src/runs/runScenario.ts'
import type { Scenario } from '../../src/scenario/scenario.ts'
import { analyzed } from '../support/results.ts'
import { presetScenario } from '../support/run.ts'

const links = [
  [0, 1, 40],
  [0, 2, 80],
  [1, 2, 120],
].flatMap(([a, b, latency]) => [
  { from: a, to: b, latency },
  { from: b, to: a, latency },
])

/** 3 controllers that are 40, 80 and 120 ms apart. */
const controllers = (faults: object[], config = {}) =>
  parse({ lab: 'quorum', until: 'auto', world: { workload: { links }, faults }, variants: [{ kafka: '4.4', config }] })

const pause = { kind: 'pause', node: 0, at: 2000, until: 2800 }

function verdictOn(scenario: Scenario, fetchTimeout: number, requestTimeout: number) {
  const changed = withTimeouts(scenario, 0, { fetchTimeout, requestTimeout })
  return perform(verifyAdvice(runScenario(scenario), 0, [changed]))[0]
}

test('timeouts that do not survive the pause of the scenario are rejected', () => {
  expect(verdictOn(controllers([pause]), 1700, 700).worse).toMatch(/fetch timeout|election/)
})

test('timeouts that only fail with another leader are rejected', () => {
  expect(verdictOn(controllers([]), 1700, 700).worse).toMatch(/^With n[23] as the leader/)
})

test('a longer fetch timeout is allowed, and its trade-off has a number', () => {
  const scenario = controllers([pause])
  const [{ fetchTimeout, requestTimeout }] = suggestedTimeoutsFor(scenario, 0)
  const verdict = verdictOn(scenario, fetchTimeout, requestTimeout)
  expect(verdict).toMatchObject({ worse: undefined, cases: 21 })
  expect(describeVerdict(verdict)).toMatch(
    /Trade-off: if the leader stops, the quorum has no leader for \d+ ms instead of \d+ ms/,
  )
})

test('the same timeout is rejected if the leader of the scenario stops', () => {
  expect(verdictOn(controllers([{ kind: 'stop', node: 0, at: 2000 }]), 3000, 2000).worse).toMatch(/no leader for/)
})

test('the checks cover every leader, and their margin accounts for the request timeout', () => {
  const config = { 'controller.quorum.fetch.timeout.ms': 1700, 'controller.quorum.request.timeout.ms': 700 }
  const checks = timeoutAdviceFor(controllers([pause], config), 0)
  expect(checks.find(({ rule }) => rule === 'request')).toMatchObject({
    holds: false,
    description: expect.stringMatching(/^With n2 as the leader: An idle Fetch takes 740 ms/),
  })
  expect(
    checks.filter(({ rule }) => rule === 'I1').map(({ description }) => /margin of (\d+) ms/.exec(description)[1]),
  ).toEqual(['120', '40'])
})

test('the remedy is the smallest round value that avoids the result', () => {
  const scenario = parse({
    lab: 'quorum',
    until: 10_000,
    world: { latency: 10 },
    variants: [{ kafka: '3.9.1', config: { 'controller.quorum.request.timeout.ms': 400 } }],
  })
  const [remedy] = reportOf(analyzed(runScenario(scenario))).variants[0].changes
  expect(remedy).toMatchObject({
    change: 'Request timeout 600 ms',
    result: 'no elections',
    advice: expect.stringMatching(/^\d+ cases tested/),
  })
})

test('no change that gives up a guarantee is listed', () => {
  const { variants } = reportOf(analyzed(runScenario(presetScenario('min-isr-is-not-enough'))))
  expect(JSON.stringify(variants.map(({ changes }) => changes))).not.toMatch(
    /unclean.leader.election.enable=true|acks=[01]/,
  )
})

test('a shorter time that only sends the record before the fault starts is neither the cause nor advice', () => {
  const scenario = parse({
    lab: 'requests',
    until: '25 s',
    world: {
      service: 10,
      faults: [{ kind: 'black hole', node: 0, at: 5025 }],
      jitter: true,
      nodes: 1,
      workload: { topicKnown: false, calls: [0, 5000].map((at) => ({ what: 'send', at })) },
    },
    variants: [
      { kafka: '3.7.1', config: { 'linger.ms': 20, 'request.timeout.ms': 10_000, 'delivery.timeout.ms': 15_000 } },
    ],
  })
  const text = transcript(analyzed(runScenario(scenario)))
  expect(text).toContain('delivery.timeout.ms=15000 ends the wait')
  expect(text).not.toContain('This avoids it')
})

test('with jitter, a halved setting is confirmed although larger changes of others gain more', () => {
  const faults = [0, 1, 2].map((node) => ({ kind: 'refuse', node, until: '40 s' }))
  const config = { 'reconnect.backoff.ms': '1 s', 'reconnect.backoff.max.ms': '30 s' }
  const scenario = parse({
    lab: 'client',
    until: 'auto',
    world: { jitter: true, faults },
    variants: [{ kafka: '3.9', config }],
  })
  expect(transcript(analyzed(runScenario(scenario)))).toContain('Cause (setting): reconnect.backoff.max.ms')
})
