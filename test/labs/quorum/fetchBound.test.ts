// The laws of the bound below which a healthy quorum holds elections.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { answersOnCommitIn, fetchBoundOf } from '../../../src/base/kafka/fetchBound.ts'
import { controllerReleases } from '../../../src/base/kafka/releases.ts'
import { run } from '../../../src/entry/library/index.ts'
import { behaviorOf } from '../../../src/labs/quorum/behavior/releases.ts'
import { fullReport } from '../../../src/tools/doctor/buildReport.ts'
import { expectLawWhereItApplies } from '../../support/applyingLaw.ts'
import { runDirectly } from '../../support/doctor.ts'
import { sampledRuns } from '../../support/sample.ts'

const FETCH = 'controller.quorum.fetch.timeout.ms'
const INTERVAL = 'metadata.max.idle.interval.ms'

const releases = controllerReleases.filter(({ draft }) => !draft).map(({ id }) => id)

const boundOf = ({ kafka, interval, latency }) =>
  fetchBoundOf({ idleInterval: interval, appendLinger: 25, answersOnCommit: answersOnCommitIn(kafka) }, 2 * latency)

/** `excess` is by how many ms the fetch timeout is above a bound. */
const quorums = fc.record({
  kafka: fc.constantFrom(...releases),
  interval: fc.constantFrom(500, 500, 500, 0, 200, 1000),
  latency: fc.integer({ min: 1, max: 400 }),
  voters: fc.constantFrom(3, 5),
  excess: fc.oneof(fc.constantFrom(0, 1), fc.integer({ min: -60, max: 400 })),
  seed: fc.integer({ min: 1, max: 1000 }),
})

function measure({ kafka, interval, latency, voters, seed }, timeout, start, faults = []) {
  const world = { nodes: voters, latency, workload: { start }, faults }
  const variants = [{ kafka, config: { [FETCH]: timeout, [INTERVAL]: interval } }]
  return run({ lab: 'quorum', seed, until: 15_000, world, variants }).variants[0].measures
}

test.each(releases)('the bound and the simulation agree on what ends a held Fetch in Kafka %s', (kafka) =>
  expect(answersOnCommitIn(kafka)).toBe(behaviorOf(kafka).earlyAnswer === 'records or mark'),
)

test('a steady quorum holds elections exactly if its timeout is not above the steady bound', () => {
  const law = fc.property(quorums, (quorum) => {
    const { elections, timeouts, margin } = measure(quorum, boundOf(quorum).steadyMs + quorum.excess, 'steady')
    if (quorum.excess <= 0) return void expect(elections.value).toBeGreaterThan(0)
    expect([elections.value, timeouts.value, margin.value]).toEqual([0, 0, quorum.excess])
  })
  fc.assert(law, { numRuns: sampledRuns(600) })
})

test('a follower of a new leader does not time out if its timeout is above the bound after an election', () => {
  const law = fc.property(quorums, (quorum) => {
    const { timeouts } = measure(quorum, boundOf(quorum).afterElectionMs + quorum.excess, 'elected')
    if (quorum.excess > 0) expect(timeouts.value).toBe(0)
    // Since Kafka 4.1, the response to UpdateRaftVoter can reset the timer during that wait.
    else if (!answersOnCommitIn(quorum.kafka)) expect(timeouts.value).toBeGreaterThan(0)
  })
  fc.assert(law, { numRuns: sampledRuns(600) })
})

test('what the check passes is stable in the lab, also after an election', () =>
  expectLawWhereItApplies(quorums, { runs: 100, minimum: 30 }, async (quorum) => {
    const { kafka, interval, latency } = quorum
    const timeout = boundOf(quorum).steadyMs + quorum.excess
    const text = `process.roles=controller\n${FETCH}=${timeout}\n${INTERVAL}=${interval}`
    const report = await fullReport(readInput(text, { kafka }), { assumed: { latency } }, runDirectly)
    if (report.sections[0].findings.some(({ severity }) => severity === 'broken')) return false
    for (const start of ['steady', 'elected']) {
      const { elections, timeouts } = measure(quorum, timeout, start)
      expect([elections.value, timeouts.value], start).toEqual([0, 0])
    }
    return true
  }))

test('a frozen leader writes its overdue record when it resumes, and a leader that has resigned writes none', () => {
  const recordTimes = (fault) =>
    run(
      { lab: 'quorum', until: 2000, world: { latency: 1, faults: [fault] }, variants: [{ kafka: '3.9' }] },
      { events: true },
    )
      .variants[0].events.filter(({ kind, component }) => kind === 'NO_OP' && component === 'n1')
      .map(({ at }) => at)
  expect(recordTimes({ kind: 'pause', node: 0, at: 600, until: 1200 })).toEqual([474, 1200, 1700])
  expect(recordTimes({ kind: 'resign', node: 0, at: 600 })).toEqual([474])
})
