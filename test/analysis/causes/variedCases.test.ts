// The tested cases vary what real Kafka varies: its backoffs have jitter, and its followers are not in step.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { Cases } from '../../../src/analysis/trials/cases.ts'
import { withOnlyVariant, worldOf } from '../../../src/base/scenario/variantWorld.ts'
import { fromLink, parse, run, sweep, verify } from '../../../src/entry/library/index.ts'
import { IDLE_LOG } from '../../support/quorum/idleLog.ts'
import { testedReportOf } from '../../support/results.ts'
import { modelOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

const answerTo = (file) => testedReportOf(parse(file))

const clientFiles = fc
  .record({ lab: fc.constantFrom('client', 'requests', 'failover'), seed: fc.nat(1000), at: fc.nat(5000) })
  .map(({ lab, seed, at }) => ({ lab, seed, world: { jitter: false, faults: [{ kind: 'pause', node: 0, at }] } }))

function jittersOf(scenario, pinned) {
  const cases = new Cases(modelOf(scenario), scenario, pinned)
  return [...cases.first(5), ...cases.starts(500, scenario.seed).slice(1)].map(
    (each) => worldOf(cases.shown(each), 0).jitter,
  )
}

test('the first case is the scenario as it is, and all others have jitter', () =>
  fc.assert(
    fc.property(clientFiles, (file) => {
      const [first, ...others] = jittersOf(parse(file))
      expect([first, ...new Set(others)]).toEqual([false, true])
    }),
  ))

test('jitter stays off where it is swept or compared', () =>
  fc.assert(
    fc.property(clientFiles, (file) => {
      const compared = parse({ ...file, variants: [{}, { world: { jitter: true } }] })
      expect(jittersOf(parse(file), ['jitter'])).not.toContain(true)
      expect(jittersOf(withOnlyVariant(withOnlyVariant(compared, 0), 0))).not.toContain(true)
    }),
  ))

const onlyBrokerStops = {
  lab: 'requests',
  until: '2 min',
  world: {
    nodes: 1,
    faults: [{ kind: 'stop', node: 0, at: '3 s', until: '80 s' }],
    workload: { partitions: 1, calls: [{ what: 'send' }, { what: 'send', at: '23 s' }] },
  },
  variants: [{ kafka: '4.4', config: { 'max.block.ms': 5000, 'request.timeout.ms': 5000 } }],
}

test('a run that succeeds only without jitter says that others fail, and links to one', () => {
  const { variants, caveats } = answerTo(onlyBrokerStops)
  expect(variants[0].measures.failed).toMatchObject({ value: 0, range: { median: 1 } })
  expect(caveats[0]).toMatch(/^In 4\d of 50 runs, the producer fails to send 1 record \(TimeoutException\)/)
  const failing = fromLink(variants[0].sometimes.link)
  expect(testedReportOf(failing).reason).toContain('rebootstrap')
  expect(run(failing).variants[0].measures.failed.value).toBe(1)
})

test('verify and a sweep find a failure that needs jitter', () => {
  const requirements = ['failed = 0']
  expect(verify(onlyBrokerStops, { requirements }).status).toBe('fails')
  expect(sweep(onlyBrokerStops, { requirements, vary: ['max.block.ms=4000..6000'] }).variants[0].safe).toEqual([])
})

test('a run that fails where most others succeed says so, and offers one', () => {
  const file = (seed) => ({
    lab: 'client',
    seed,
    until: '5 min',
    world: { nodes: 3, faults: [{ kind: 'black hole', node: 0 }] },
    variants: [{ kafka: '2.6' }],
  })
  const blockedIn = (input) => run(input).variants[0].measures.blocked.value
  const seed = [...Array(20).keys()].find((each) => blockedIn(file(each)) === 60_000)
  const { variants, caveats } = answerTo(file(seed))
  expect(caveats[0]).toMatch(/^In 1\d of 50 runs, /)
  expect(blockedIn(fromLink(variants[0].sometimes.usualLink))).toBeLessThan(1000)
})

const quorums = fc.record({
  kafka: fc.constantFrom('3.7', '3.9', '4.0', '4.4'),
  latency: fc.integer({ min: 1, max: 3 }),
  at: fc.integer({ min: 1, max: 5000 }),
  seed: fc.nat(1000),
})

test('on a fast network with an idle log, the range has a single election and a split vote, and no odds for them', () =>
  fc.assert(
    fc.property(quorums, ({ kafka, latency, at, seed }) => {
      const world = { latency, faults: [{ kind: 'stop', node: 0, at }] }
      const variants = [{ kafka, config: IDLE_LOG }]
      const { scenario: _, ...answer } = answerTo({ lab: 'quorum', seed, until: '20 s', world, variants })
      const { elections, leaderless } = answer.variants[0].measures
      expect([elections.range.min, elections.range.max > 1, leaderless.range.min < 2200]).toEqual([1, true, true])
      expect(JSON.stringify(answer)).not.toMatch(/\d+ of \d+ runs/)
    }),
    { numRuns: sampledRuns(12) },
  ))

// In test/golden/elections.real, no kill of a 3.9.1 leader ends with a single election, and some of 4.4.0 do.
test.each([
  ['3.9', 2],
  ['4.4', 1],
])('with the records that %s writes by default, the range starts at %i elections', (kafka, fewest) => {
  const world = { latency: 1, faults: [{ kind: 'stop', node: 0, at: 3000 }] }
  const [{ measures }] = answerTo({ lab: 'quorum', until: '20 s', world, variants: [{ kafka }] }).variants
  expect(measures.elections.range.min).toBe(fewest)
})

test('followers that are apart leave a healthy quorum its margin', () =>
  fc.assert(
    fc.property(quorums, fc.integer({ min: 1, max: 12 }), ({ kafka, latency }, offset) => {
      const [inStep, apart] = [0, offset].map((followerOffset) => {
        const world = { latency, workload: { followerOffset } }
        return run({ lab: 'quorum', until: '10 s', world, variants: [{ kafka }] }).variants[0].measures
      })
      expect(apart).toEqual(inStep)
    }),
    { numRuns: sampledRuns(30) },
  ))
