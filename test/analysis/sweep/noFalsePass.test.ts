// A pass is true only if a longer run would not take it back.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { perform, runScenario } from '../../../src/analysis/results/runScenario.ts'
import { Cases } from '../../../src/analysis/trials/cases.ts'
import { CaseCheck, runJobs } from '../../../src/analysis/trials/check.ts'
import { parseRequirement } from '../../../src/analysis/trials/parseRequirement.ts'
import { excessOf } from '../../../src/analysis/trials/requirement.ts'
import { statusOfTally } from '../../../src/analysis/trials/tally.ts'
import { withDetail } from '../../../src/base/scenario/detail.ts'
import { parse, run } from '../../../src/entry/library/index.ts'
import { failuresIn, reviewedVariantOf } from '../../../src/tools/review/failures.ts'
import { failureTestsOf } from '../../../src/tools/review/failureTest.ts'
import { readReview } from '../../../src/tools/review/question.ts'
import { expectLawWhereItApplies } from '../../support/applyingLaw.ts'
import { modelOf } from '../../support/run.ts'
import { command, verify } from '../../support/smallBudgetEntries.ts'

const LONGER = 5
/** An exact run of more records than this takes too long. */
const MOST_EXACT_RECORDS = 30_000

const fault = (kinds, nodes = 2) =>
  fc.record(
    {
      kind: fc.constantFrom(...kinds),
      node: fc.nat({ max: nodes - 1 }),
      at: fc.integer({ min: 1000, max: 20_000 }),
      length: fc.integer({ min: 500, max: 40_000 }),
    },
    { requiredKeys: ['kind', 'node', 'at'] },
  )

/** A batch holds 16 of these records, and a connection carries one batch in a round trip. `load` is the share of that. */
const busyClusters = fc
  .record({
    latency: fc.constantFrom(40, 100, 200),
    load: fc.constantFrom(0.3, 0.9, 1.05, 1.3, 2, 5),
    client: fc.constantFrom('java', 'librdkafka'),
    faults: fc.array(fault(['kill', 'pause']), { maxLength: 1 }),
  })
  .map(({ latency, load, client, faults }) => ({
    lab: 'failover',
    world: { latency, faults, workload: { rate: Math.round((load * 8000) / latency), recordSize: 1000 } },
    variants: [{ client }],
    requirements: ['failed = 0', 'outage <= 60 s', 'blocked <= 5 s'],
  }))

const brokenClusters = fc
  .record({
    kafka: fc.constantFrom('2.8', '3.9', '4.4'),
    minIsr: fc.constantFrom(1, 2, 3),
    consumers: fc.nat({ max: 1 }),
    faults: fc.array(fault(['kill', 'shut down', 'black hole', 'cut replication', 'cut link']), {
      minLength: 1,
      maxLength: 2,
    }),
  })
  .map(({ kafka, minIsr, consumers, faults }) => ({
    lab: 'failover',
    world: { faults, workload: { rate: 1, consumers } },
    variants: [{ kafka, config: { acks: 'all', 'min.insync.replicas': minIsr } }],
    requirements: ['failed <= 200', 'lost = 0', 'duplicates <= 5', 'outage <= 10 min'],
  }))

const quorums = fc
  .record({
    latency: fc.constantFrom(1, 50, 200),
    timeout: fc.constantFrom(400, 500, 700, 2000),
    faults: fc.array(fault(['pause', 'cut link', 'stop']), { maxLength: 2 }),
  })
  .map(({ latency, timeout, faults }) => ({
    lab: 'quorum',
    world: { latency, faults },
    variants: [{ config: { 'controller.quorum.fetch.timeout.ms': timeout } }],
    requirements: ['elections <= 100', 'leaderless <= 60 s'],
  }))

const groups = fc
  .record({
    timePerRecord: fc.constantFrom(1, 40, 60, 700),
    faults: fc.array(fault(['crash', 'pause']), { maxLength: 1 }),
  })
  .map(({ timePerRecord, faults }) => ({
    lab: 'groups',
    world: { faults, workload: { timePerRecord } },
    requirements: ['rebalances <= 20', 'lag <= 100000', 'unread <= 10 min'],
  }))

function verifyAndRepeat(file): boolean {
  const scenario = parse({ until: 'auto', ...file })
  const requirements = scenario.requirements.map((text) => parseRequirement(text, scenario, '').value)
  return expectPassesToLast(new CaseCheck(new Cases(modelOf(scenario), scenario), requirements), requirements)
}

function testsOfReview(system) {
  const failures = failuresIn(system, 0).toSorted((a, b) => a.faults.length - b.faults.length)
  return failureTestsOf(readReview(system), reviewedVariantOf(system, 0), failures)
}

function reviewAndRepeat([file, row]): boolean {
  const tests = testsOfReview(parse({ ...file, world: { ...file.world, faults: [] } }))
  const check = tests[row % tests.length]
  return expectPassesToLast(check, check.required)
}

/** A long run would be reduced by default, which is only an estimate. So it gets the detail that its trial had. */
function withDetailOfTrial(scenario) {
  if (scenario.lab !== 'failover') return scenario
  return withDetail(scenario, modelOf(scenario).reductionOf({ ...scenario, until: 'auto' }) ? 'reduced' : 'exact')
}

/** Tests the first cases, and repeats the worst run of each requirement that passes for longer. Returns whether any passed. */
function expectPassesToLast(check, requirements): boolean {
  perform(runJobs(check.first()))
  perform(runJobs(check.sample(3, Infinity)))
  const passed = requirements.filter((_, n) => statusOfTally(check.tallyOf(n)) === 'holds')
  for (const requirement of passed) {
    const tested = check.tallyOf(requirements.indexOf(requirement)).worst.scenario()
    const longer = withDetailOfTrial({ ...tested, until: LONGER * tested.until })
    const canBeExact = (longer.world.workload.rate * longer.until) / 1000 <= MOST_EXACT_RECORDS
    for (const repeated of canBeExact ? [longer, withDetail(longer, 'exact')] : [longer]) {
      const { value } = runScenario(repeated, { extend: false, triesExact: false }).readings[0][requirement.id]
      expect(
        excessOf(requirement, value),
        `${requirement.id} is ${value} after ${longer.until} ms`,
      ).toBeLessThanOrEqual(0)
    }
  }
  return passed.length > 0
}

test.each([
  ['busy and distant clusters', busyClusters],
  ['clusters with faults', brokenClusters],
  ['quorums', quorums],
  ['consumer groups', groups],
])('what passes in %s also holds in a run that is five times as long', (_, files) =>
  expectLawWhereItApplies(files, { runs: 40, minimum: 10 }, verifyAndRepeat),
)

test('what passes in a row of a review also holds in a run that is five times as long', () => {
  const rows = fc.tuple(fc.oneof(busyClusters, brokenClusters), fc.nat({ max: 20 }))
  return expectLawWhereItApplies(rows, { runs: 30, minimum: 10 }, reviewAndRepeat)
})

const OVERLOADED = { lab: 'failover', world: { latency: 40, workload: { rate: 1000, recordSize: 1000 } } }

test('a producer that sends more than its connection carries fails', async () => {
  expect((await verify({ ...OVERLOADED, requirements: ['failed = 0'] })).status).toBe('fails')
  expect(run({ ...OVERLOADED, until: 'auto' }).variants[0].measures.failed.value).toBeGreaterThan(0)
  const [normalOperation] = testsOfReview(parse(OVERLOADED))
  expect(perform(normalOperation.runFirst()).statusFor()).toBe('fails')
})

test('a wait that only a long timer ends is followed to its end, and so are its failed records', async () => {
  // In a rare race, the producer of Kafka 3.9 asks only the offline leader for metadata, for several minutes.
  const system = { lab: 'failover', world: { workload: { rate: 1 } }, variants: [{ kafka: '3.9' }] }
  const offline = testsOfReview(parse(system)).find(({ failure }) => failure.id === 'broker-drops-packets')
  perform(offline.runFirst())
  while (offline.statusFor() !== 'fails' && offline.runs < 400)
    perform(runJobs(offline.sample(offline.runs + 20, Infinity)))
  const { outage, failed } = offline.worst.get('outage').readings
  expect([offline.statusFor('failed'), offline.statusFor('outage')]).toEqual(['fails', 'holds'])
  expect(outage.value).toBeGreaterThan(140_000)
  expect([Boolean(outage.atLeast), failed.countedUntil]).toEqual([false, undefined])
})

const failoverWith = (faults, config, requirement) => ({
  lab: 'failover',
  until: 'auto',
  world: { workload: { rate: 1 }, faults },
  variants: [{ config }],
  requirements: [requirement],
})

test('a count that keeps growing misses any limit', async () => {
  const file = failoverWith([{ kind: 'kill', node: 1, at: 5000 }], { 'min.insync.replicas': 3 }, 'failed <= 100000')
  const { code, stdout } = await command('verify -', JSON.stringify(file))
  expect(code).toBe(1)
  expect(stdout).toContain('the producer reports more and more records as failed')
})

test('the preferred leader can return before it freezes, although the first run has no check by then', async () => {
  const faults = [
    { kind: 'shut down', node: 0, at: 5000, until: 15_000 },
    { kind: 'pause', node: 0, at: 215_000 },
  ]
  const file = failoverWith(faults, {}, 'outage <= 15 s')
  expect(run(file).variants[0].measures.outage.value).toBeLessThan(15_000)
  expect((await verify(file)).status).toBe('fails')
  expect((await verify(failoverWith(faults, { 'auto.leader.rebalance.enable': false }, 'outage <= 15 s'))).status).toBe(
    'holds',
  )
})

test.each([
  [500, 'fails'],
  [502, 'fails'],
  [503, 'holds'],
])(
  'with a fetch timeout of %d ms, a quorum without elections %s, because a new leader needs 502 ms',
  async (ms, status) => {
    const variants = [{ kafka: '4.2', config: { 'controller.quorum.fetch.timeout.ms': ms } }]
    expect((await verify({ lab: 'quorum', variants, requirements: ['elections = 0'] })).status).toBe(status)
  },
)

test('a count that recurs in a cluster that has settled misses any limit', async () => {
  const file = {
    lab: 'failover',
    world: { workload: { recordEvery: '5 s', consumers: 1 }, faults: [] },
    variants: [{ config: { consumer: { 'request.timeout.ms': 400 } } }],
    requirements: ['fetchTimeouts <= 5000', 'lost = 0'],
  }
  expect((await verify({ ...file, requirements: ['fetchTimeouts <= 5000'] })).status).toBe('fails')
})

test('an automatic run waits for the return of a leader whose link is slow for good', () => {
  const file = {
    lab: 'failover',
    world: {
      workload: { rate: 50, recordSize: 1000 },
      faults: [
        { kind: 'shut down', node: 0, at: '2 s', until: '20 s' },
        { kind: 'slow link', node: 0, at: '30 s', slower: 200 },
      ],
    },
    variants: [{ config: { producer: { 'max.in.flight.requests.per.connection': 1 } } }],
    requirements: ['failed = 0'],
  }
  expect(run({ ...file, until: 'auto' }).variants[0].measures.failed.value).toBeGreaterThan(0)
})

test('the records that pile up after a crash are no steady growth of the lag', async () => {
  const file = {
    lab: 'groups',
    world: {
      nodes: 2,
      workload: { partitions: 2, recordEvery: 200, timePerRecord: 102 },
      faults: [{ kind: 'crash', node: 1, at: '10 s' }],
    },
    variants: [{ config: {} }],
    requirements: ['lag <= 5000', 'rebalances <= 3', 'unread <= 50 s'],
  }
  expect((await verify({ ...file, requirements: ['lagGrowth <= 15'] })).status).toBe('holds')
  expect((await verify({ ...file, requirements: ['lagGrowth <= 10'] })).status).toBe('fails')
})
