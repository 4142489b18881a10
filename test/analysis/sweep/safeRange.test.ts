// The ranges that a sweep finds, and what it says about them.

import { readFileSync } from 'node:fs'
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { summaryOfSweep } from '../../../src/analysis/sweep/answer.ts'
import { sweepReportOf } from '../../../src/analysis/sweep/report.ts'
import { assumptionsOf } from '../../../src/analysis/sweep/scope.ts'
import { withSuggestions } from '../../../src/analysis/sweep/suggest.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { sweepToSvg } from '../../../src/drawing/chart/cardImage.ts'
import { chartsOf } from '../../../src/drawing/chart/charts.ts'
import { palettes } from '../../../src/drawing/svg/palette.ts'
import { fromLink, parse, run, sweep, verify } from '../../../src/entry/library/index.ts'
import { runOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'
import { SMALL_BUDGET } from '../../support/smallBudget.ts'
import * as smallBudget from '../../support/smallBudgetEntries.ts'
import { wholeRunTest } from '../../support/wholeRuns.ts'
import { crash, FETCH, pause, quorum, swept } from './scenarios.ts'

const report = (...question: Parameters<typeof swept>) => sweepReportOf(swept(...question))

describe('a leader pause of 800 ms at 40 ms latency', () => {
  test('needs a fetch timeout of 1381 ms, and 1380 ms fails at 2 of 580 start times', () => {
    const { safe, headline, tested, variants } = report(quorum(), [`${FETCH}=600..3000`], ['elections=0'])
    expect(safe).toEqual([{ from: 1381, to: 3000 }])
    expect(headline).toMatch(/^Keep the fetch timeout at 1\.4\ss or more/)
    expect(variants[0].margin).toBe(619)
    expect(variants[0].remarks[0]).toContain('At 1380 ms, elections = 0 fails for 2 of 580 start times of the faults.')
    expect(tested).toMatch(/100 random seeds.*each millisecond of a window of 580 ms.*not a proof/)
  })

  test('marks a value that fails and the suggested one in its chart', () => {
    const result = swept(quorum({ faults: [pause(1500)] }), [`${FETCH}=1000..4000`], ['elections=0'], SMALL_BUDGET)
    expect(summaryOfSweep(result)).toContain('Your value, 2000 ms, is not safe.')
    expect(sweepToSvg(result, { date: '2026-01-01', urlOf: () => undefined }).text).toMatch(
      />suggested: [\d.]+\ss<.*>now 2\ss</s,
    )
  })

  test('does not flatten a line that rises far above its limit', () => {
    const stopped = quorum({ faults: [{ kind: 'stop', node: 0, at: 2000 }] })
    const result = swept(stopped, [`${FETCH}=1000..30000`], ['leaderless<=3s'], SMALL_BUDGET)
    const [{ shapes }] = chartsOf(result, { width: 600, palette: palettes.light })
    const line = String(shapes.find(({ key }) => key === 'line 0').attributes.d)
    const heights = [...line.matchAll(/ ([\d.]+)/g)].map(([, y]) => Number(y))
    expect(heights.length).toBeGreaterThan(3)
    expect(heights.filter((y) => y === Math.min(...heights))).toHaveLength(1)
  })

  test('has the same bound if it starts at 0 s', () =>
    expect(report(quorum({ faults: [pause(800, 0)] }), [`${FETCH}=1200..1500`], ['elections=0']).safe[0].from).toBe(
      1381,
    ))

  wholeRunTest('needs more if a link is slow throughout', () => {
    const faults = [pause(), { kind: 'slow link', node: 1, at: 0, slower: 200 }]
    expect(report(quorum({ faults }), [`${FETCH}=1500..2000`], ['elections=0']).safe[0].from).toBe(1781)
  })

  wholeRunTest('is tested with each voter as the leader if the links differ', () => {
    const links = [
      { from: 1, to: 2, latency: 120 },
      { from: 2, to: 1, latency: 120 },
    ]
    const { safe, variants } = report(
      quorum({ workload: { kind: 'quorum', links } }),
      [`${FETCH}=1300..1700`],
      ['elections=0'],
    )
    expect(safe[0].from).toBe(1541)
    expect(variants[0].remarks[0]).toMatch(/with controller [23] as the leader/)
  })
})

describe('several requirements', () => {
  const scenario = quorum({ faults: [pause(), crash] })

  test('have a range that is narrower than the grid', () => {
    const { safe } = report(
      scenario,
      [`${FETCH}=600..6000`],
      ['elections = 0 with fault 1', 'margin < 810 with no faults'],
    )
    expect(safe).toEqual([{ from: 1381, to: 1389 }])
  })

  test('name the pair that conflicts', () => {
    const requirements = ['elections = 0 with fault 1', 'busyLoop = 0 with fault 1', 'margin < 500 with no faults']
    const { safe, variants } = report(scenario, [`${FETCH}=700..2000`], requirements)
    expect(safe).toEqual([])
    expect(variants[0].conflicts).toEqual([['elections = 0 with fault 1', 'margin < 500 ms with no faults']])
    expect(variants[0].remarks[0]).toMatch(
      /requirements together\. elections .* from 1381 ms\. margin .* up to 1079 ms/,
    )
  })

  test('for all cases include the faults that another one names', () => {
    const { holds, variants } = verify(scenario, { requirements: ['elections = 0', 'leaderless < 60 s with fault 2'] })
    expect(holds).toBe(false)
    expect(fromLink(variants[0].requirements[0].worst).world.faults.map(({ on }) => on)).toEqual([false, true])
  })
})

test('a result that is not monotonic has several ranges', () => {
  const faults = [{ kind: 'refuse', node: 0, at: 0, until: 3000 }]
  const scenario = {
    lab: 'client',
    until: 'auto',
    world: { nodes: 1, faults },
    variants: [{ kafka: '0.10' }],
  }
  const { safe } = sweep(scenario, { vary: ['reconnect.backoff.ms=900..3400'], requirements: ['metadata <= 3.5 s'] })
  expect(safe.length).toBeGreaterThan(1)
  const waitWith = (ms) =>
    run({
      ...scenario,
      variants: [{ kafka: '0.10', config: { 'reconnect.backoff.ms': ms } }],
    }).variants[0].measures.metadata.value
  expect(waitWith(safe[0].to)).toBeLessThanOrEqual(3500)
  expect(waitWith(Number(safe[0].to) + 1)).toBeGreaterThan(3500)
})

test('a release can be an axis', () => {
  const scenario = quorum({ faults: [{ kind: 'cut link', node: 2, at: 2000, until: 7000 }] })
  const { safe } = report(scenario, ['kafka=3.9.1,4.0,4.4'], ['elections=0'])
  expect(safe.map(({ from }) => from)).toEqual(['4.0', '4.4'])
})

test('variants that differ only in the varied input count once, and the others have their own range', () => {
  const variants = [
    { kafka: '3.9.1' },
    { kafka: '3.9.1', config: { [FETCH]: 900 } },
    { kafka: '3.9.1', world: { latency: 100 } },
  ]
  const found = report(quorum({ faults: [] }, { variants }), [`${FETCH}=500..1000`], ['elections=0'])
  expect(found.variants.map(({ safe }) => safe[0].from)).toEqual([581, 701])
  expect(found.safe).toEqual([{ from: 701, to: 1000 }])
})

test('a value that Kafka rejects is not safe, and has its reason', () => {
  const { safe, variants } = smallBudget.sweep('sweep-delivery-timeout', {
    vary: ['delivery.timeout.ms=5s..20s'],
    requirements: ['failed = 0 with no faults'],
  })
  expect(safe).toEqual([{ from: 10_005, to: 20_000 }])
  expect(variants[0].points[0]).toMatchObject({ verdict: 'rejected', rejection: expect.stringContaining('linger.ms') })
})

test('a wait that does not end fails a limit that the run has not reached', () => {
  const scenario = quorum({ faults: [0, 1].map((node) => ({ kind: 'stop', node, at: 2000 })) })
  expect(verify(scenario, { requirements: ['leaderless <= 1 h'] }).holds).toBe(false)
})

test('an input without an effect gets a sentence', () =>
  expect(
    summaryOfSweep(
      swept(quorum({ faults: [] }), ['controller.quorum.election.backoff.max.ms=100..900'], ['elections=0']),
    ),
  ).toContain('had no effect'))

test.each([
  ['sweep-kip-1236', 0, 249],
  ['sweep-setup-timeout', 955, 4892],
  ['sweep-max-poll-records', 50, 300],
  ['sweep-kafka-1555', 2, 2],
])('the preset %s is safe from %i to %i', (id, from, to) => {
  const { scenario } = presetOf(id)
  expect(sweep(id, { vary: scenario.vary.slice(0, 1) }).safe).toEqual([{ from, to }])
})

test.each([
  ['a pause', quorum(), 'elections = 0'],
  ['a crash', quorum({ faults: [{ ...crash, on: true }] }), 'leaderless <= '],
])('without a question, %s gets a fitting one', (_, scenario, requirement) => {
  const { vary, requirements, safe } = smallBudget.sweep(scenario)
  expect(vary).toEqual([`${FETCH}=500..6000`])
  expect(requirements[0]).toContain(requirement)
  expect(safe).not.toEqual([])
})

describe('for any small quorum', () => {
  const cases = fc.record({
    kafka: fc.constantFrom('3.7', '3.9.1', '4.0', '4.4'),
    latency: fc.integer({ min: 1, max: 60 }),
    length: fc.integer({ min: 100, max: 1200 }),
    at: fc.integer({ min: 0, max: 3000 }),
    below: fc.integer({ min: 1, max: 3 }),
  })

  test('the safe range equals that of brute force, and each point equals the run that it opens', () =>
    fc.assert(
      fc.property(cases, ({ kafka, latency, length, at, below }) => {
        const scenario = quorum({ latency, faults: [pause(length, at)] }, { until: 15_000, variants: [{ kafka }] })
        const period = 500 + 2 * latency
        const values = [0, 1, 2, 3, 4].map((n) => period + length - below + n)
        const { safe, variants } = report(scenario, [`${FETCH}=${values[0]}..${values[4]}`], ['timeouts = 0'])

        const [timeout, start] = [FETCH, 'fault.1.start'].map((id) => inputOf(scenario, id))
        const alwaysHolds = (value) =>
          [...Array(period).keys()].every(
            (delay) =>
              runOf(start.set(timeout.set(scenario, [0], value), [0], at + delay)).readings[0].timeouts.value === 0,
          )
        expect(values.filter((value) => safe.some(({ from, to }) => from <= value && value <= to))).toEqual(
          values.filter(alwaysHolds),
        )

        for (const { values, requirements } of variants[0].points) {
          const opened = fromLink(requirements[0].worst)
          expect(timeout.get(opened, 0)).toBe(values[FETCH])
          expect(run(opened).variants[0].measures.timeouts.value).toBe(requirements[0].max)
        }
      }),
      { numRuns: sampledRuns(5) },
    ))
})

test.each([
  ['sweep-setup-timeout', 'socket.connection.setup.timeout.ms=6000..6003', 'metadata <= 1 s'],
  ['sweep-delivery-timeout', 'delivery.timeout.ms=20000..20003', 'slowest <= 1 s'],
  ['sweep-max-poll-records', 'max.poll.records=400..403', 'duplicates = 0'],
  ['sweep-kafka-1555', 'acks', 'lost = 0'],
])('each point of %s equals the run that it opens', (id, vary, requirement) => {
  const { points } = smallBudget.sweep(id, { vary: [vary], requirements: [requirement] }).variants[0]
  const ran = points.filter(({ verdict }) => verdict !== 'rejected').map(({ requirements }) => requirements[0])
  expect(ran.length).toBeGreaterThan(2)
  for (const { worst, max } of ran)
    expect(run(fromLink(worst)).variants[0].measures[requirement.split(' ')[0]].value).toBe(max)
})

wholeRunTest('with Fetch cycles that drift apart, the bound does not depend on the start that was typed', () => {
  const links = [
    [0, 2, 80],
    [1, 2, 120],
  ].flatMap(([a, b, latency]) => [
    { from: a, to: b, latency },
    { from: b, to: a, latency },
  ])
  const boundAt = (at) => {
    const scenario = quorum(
      { faults: [pause(800, at)], workload: { kind: 'quorum', links } },
      { variants: [{ kafka: '4.4' }] },
    )
    return report(scenario, [`${FETCH}=1400..1500`], ['elections=0']).safe[0].from
  }
  // With pre-vote, both followers must time out: the pause, 500 ms and the shorter of their round trips.
  expect([2000, 5300].map(boundAt)).toEqual([1461, 1461])
})

test.each([
  [{ lab: 'client', variants: [{}, { world: { jitter: true } }] }, 'metadata < 1 s', 'Jitter is off'],
  [{ lab: 'client' }, 'leader < 1 s', 'leader does not apply'],
  [{ lab: 'replication', world: { workload: { schedule: 'm B; p' } } }, 'lost = 0', 'is skipped'],
  [
    { lab: 'groups', variants: [{ config: { 'session.timeout.ms': 5000 } }] },
    'removals = 0',
    'group.min.session.timeout.ms=6000 rejects',
  ],
])('%j with %s says: %s', (scenario, requirement, caveat) =>
  expect(JSON.stringify(smallBudget.verify(scenario, { requirements: [requirement] }).variants[0])).toContain(caveat),
)

test('an input that matters only with other seeds is not said to have no effect', () => {
  const faults = [0, 1].map((node) => ({ kind: 'black hole', node }))
  const scenario = parse({ lab: 'client', world: { faults } })
  expect(
    summaryOfSweep(swept(scenario, ['socket.connection.setup.timeout.ms=1s..5s'], ['metadata < 1 min'])),
  ).not.toContain('no effect')
})

test('the assumptions name the defaults in which the releases differ', () => {
  const scenario = parse({ lab: 'requests', variants: [{ kafka: '2.8' }, { kafka: '4.4', config: { retries: 5 } }] })
  const [old, recent] = assumptionsOf(swept(scenario, ['linger.ms=1..2'], ['failed = 0'], SMALL_BUDGET)).slice(-2)
  expect(old).toMatch(/: defaults \(.*acks=1/)
  expect(recent).toMatch(/: retries=5, otherwise defaults \(.*acks=all/)
  expect(recent).not.toMatch(/\(.*(linger\.ms|retries)=/)
})

test('a renamed setting that a variant sets is not listed among its defaults', () => {
  const variants = [{ kafka: '0.8.1' }, { kafka: '4.4', config: { acks: '1' } }]
  const scenario = parse({ lab: 'replication', world: { workload: { schedule: 'p; f B' } }, variants })
  const recent = assumptionsOf(swept(scenario, ['min.insync.replicas=1..2'], ['lost = 0'])).at(-1)
  expect(recent).toMatch(/: acks=1, otherwise defaults \((?!.*acks)/)
})

const fromFile = (name, question) =>
  sweep(parse(readFileSync(new URL(`${name}.json`, import.meta.url), 'utf8')), question)

test('a range also holds for a fault after the first UpdateRaftVoter, and leads with a round value', () => {
  const { safe, suggested, headline } = fromFile('pause-between-voter-updates', {
    requirements: ['elections = 0 with fault 1'],
  })
  expect([safe[0].from, suggested]).toEqual([2702, 4000])
  expect(headline).toMatch(/^Keep the fetch timeout at 2\.8\ss or more/)
})

test('a slow election in a few runs leaves no safe value, and the answer has the limit of each requirement', () => {
  const report = fromFile('pause-between-voter-updates')
  expect(report.safe).toEqual([])
  expect(JSON.stringify(report)).toMatch(/holds from 2702 ms.*holds up to 2593 ms/)
})

test('luck creates no second range, and values that fail rarely have their rate', () => {
  const {
    safe,
    variants: [{ rare }],
  } = fromFile('backoff-island')
  expect(safe).toEqual([{ from: 100, to: 2990 }])
  expect(rare).toMatchObject([{ from: 2991 }])
  expect(rare[0].failed / rare[0].runs).toSatisfy((rate) => rate > 0 && rate < 0.1)
})

test('a new sweep starts with the setting and the measure of the answer', () => {
  const scenario = parse({ lab: 'failover', world: { faults: [{ kind: 'black hole', node: 0, at: 5000 }] } })
  const { vary, requirements } = withSuggestions(runOf(scenario))
  expect([vary[0].split('=')[0], requirements[0].split(' ')[0]]).toEqual(['request.timeout.ms', 'outage'])
})
