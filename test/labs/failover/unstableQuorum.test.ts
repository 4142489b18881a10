// A failover is not tested if its controllers would keep holding elections.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { controllerReleases } from '../../../src/base/kafka/releases.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { partOf } from '../../../src/base/scenario/labs.ts'
import { fromLink, parse, run } from '../../../src/entry/library/index.ts'
import { model } from '../../../src/labs/failover/model.ts'
import { convert } from '../../../src/labs/quorum/convert.ts'
import { sampledRuns } from '../../support/sample.ts'
import { command, review, verify } from '../../support/smallBudgetEntries.ts'
import { smallSystem } from '../../support/smallSystem.ts'

const FETCH = 'controller.quorum.fetch.timeout.ms'

const failover = (timeout, { kafka = '4.4', latency = 1, ...workload } = {}) =>
  parse({
    lab: 'failover',
    world: { latency, workload: { rate: 1, ...workload }, faults: [{ kind: 'kill', node: 0, at: 2000 }] },
    variants: [{ kafka, config: { [FETCH]: timeout } }],
  })
const system = smallSystem(['broker-crashes'], { variants: [{ kafka: '4.4', config: { [FETCH]: 400 } }] })

test('a failover is untested if its quorum holds elections in the quorum lab, and is tested above the bound after an election', () => {
  const clusters = fc.record({
    kafka: fc.constantFrom(...controllerReleases.map(({ id }) => id)),
    latency: fc.oneof(fc.nat(20), fc.nat(900)),
    controllers: fc.constantFrom(1, 3, 3, 5),
  })
  const margins = fc.oneof(fc.integer({ min: -2, max: 2 }), fc.integer({ min: -400, max: 1500 }))
  fc.assert(
    fc.property(clusters, margins, (cluster, margin) => {
      const scenario = failover(Math.max(500, 2 * cluster.latency) + margin, cluster)
      const { elections } = run({ ...convert(scenario), until: 20_000 }).variants[0].measures
      const isUntested = model.unmetPremise(scenario, 0) !== undefined
      if (elections.value > 0) expect(isUntested).toBe(true)

      const roundTrip = 2 * cluster.latency
      const idleBound = 500 + roundTrip
      const bound = cluster.kafka >= '4.1' ? Math.max(roundTrip, Math.min(525, idleBound)) : idleBound
      const shortestTimeout = Math.min(scenario.variants[0].config.cluster[FETCH], 2000)
      expect(isUntested).toBe(cluster.controllers > 1 && shortestTimeout <= bound)
    }),
    { numRuns: sampledRuns(200) },
  )
})

test('a release that the quorum lab lacks has the same bound', () => {
  const isUntested = (latency) => model.unmetPremise(failover(5000, { kafka: '3.3', latency }), 0) !== undefined
  expect([1, 700, 800].map(isUntested)).toEqual([false, false, true])
})

test('no result holds or fails', () => {
  expect(run(failover(400)).headline).toBe('Not tested: the KRaft quorum cannot keep a leader')
  for (const requirement of ['outage <= 60 s', 'outage <= 1 s'])
    expect(verify(failover(500), { requirements: [requirement] }).status).toBe('not tested')
  const { headline, failures } = review(system)
  expect(headline).toBe('The system was not tested, because the KRaft quorum cannot keep a leader')
  expect(failures.map(({ status }) => status)).toEqual(['not tested', 'not tested'])
})

test('ZooKeeper has no such bound, and an older KRaft release has it', () => {
  expect(model.unmetPremise(failover(undefined, { kafka: '2.8', latency: 900 }), 0)).toBeUndefined()
  expect(model.unmetPremise(failover(400, { kafka: '3.5' }), 0)).toBeDefined()
  expect(convert(failover(400, { kafka: '3.5' })).variants[0].kafka).toBe('3.7')
})

test.each([
  ['run -', failover(400), 0],
  ['verify - --require failed=0', failover(400), 2],
  ['sweep - --require failed=0 --vary acks=1,all', failover(400), 2],
  [`sweep - --require failed=0 --vary ${FETCH}=400..600`, failover(600), 0],
  ['review -', system, 2],
])('%s links to the quorum with these values', async (line, scenario, exitCode) => {
  const { code, stdout } = await command(line, JSON.stringify(scenario))
  const quorum = stdout
    .match(/#c1\S+/g)
    .map((link) => fromLink(link))
    .find(({ lab }) => lab === 'quorum')
  expect([code, quorum.variants[0].config]).toEqual([exitCode, { controller: { [FETCH]: 400 } }])
})

test('no remedy leads to a quorum below the bound', () => {
  const proposedFor = (scenario) =>
    partOf(scenario.lab, 'model')
      .remedies(scenario, (id) => Number(inputOf(scenario, id)?.get(scenario, 0)))
      .flatMap(({ options, range = [] }) => [...options, ...range])
  fc.assert(
    fc.property(
      fc.constantFrom(400, 1000, 2000, 9000),
      fc.nat(1000),
      fc.constantFrom(1, 3),
      (timeout, latency, controllers) => {
        const scenario = failover(timeout, { latency, controllers })
        // A single controller has no followers, and so no bound, until a remedy adds more.
        for (const values of [scenario, convert(scenario)].flatMap(proposedFor))
          if ((FETCH in values && controllers > 1) || 'controllers' in values)
            expect(values[FETCH] ?? timeout).toBeGreaterThan(Math.max(525, 2 * latency))
      },
    ),
    { numRuns: 1 + sampledRuns(200), examples: [[400, 750, 1]] },
  )
})
