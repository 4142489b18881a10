// Examples of both sides of a timeout, and the questions that once had a wrong range. chosenRanges.test.ts has the laws.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { choiceWithKey } from '../../../src/analysis/choose/choices.ts'
import { scenarioOfChoice } from '../../../src/analysis/choose/listedSystem.ts'
import { documents } from '../../../src/analysis/documents/documents.ts'
import { normalizeSpaces } from '../../../src/analysis/export/transcript.ts'
import { lessons } from '../../../src/analysis/learn/course.ts'
import { scenarioOfScene } from '../../../src/analysis/learn/lesson.ts'
import { withTyped } from '../../../src/analysis/learn/task.ts'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { sweepToMarkdown } from '../../../src/analysis/sweep/markdown.ts'
import { readSweepQuestion } from '../../../src/analysis/sweep/question.ts'
import { roundedInward } from '../../../src/analysis/sweep/rangeWords.ts'
import { scenarioOfRun } from '../../../src/analysis/sweep/runs.ts'
import { sidesAnswersOf } from '../../../src/analysis/sweep/sides/answer/answer.ts'
import { findDelayBound } from '../../../src/analysis/sweep/sides/longestDelay.ts'
import { DELAY, FAILURE, inFailure, readSides, withBothSides } from '../../../src/analysis/sweep/sides/sides.ts'
import { describeTestedSystem } from '../../../src/analysis/sweep/sides/system.ts'
import { rangesOfRequirement, safeRangesOf, sweepOf } from '../../../src/analysis/sweep/sweep.ts'
import { Cases } from '../../../src/analysis/trials/cases.ts'
import { countedTallyOf, type RunLedger, withRun } from '../../../src/analysis/trials/rareRace.ts'
import { tallyOf } from '../../../src/analysis/trials/tally.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { partOf } from '../../../src/base/scenario/labs.ts'
import { decode } from '../../../src/base/scenario/link/link.ts'
import { withOnlyVariant } from '../../../src/base/scenario/variantWorld.ts'
import { sweepToSvg } from '../../../src/drawing/chart/cardImage.ts'
import { withOptions } from '../../../src/entry/cli/scenarioOptions.ts'
import { parse, sweep as sweepOfLibrary, verify } from '../../../src/entry/library/index.ts'
import { sampledInputs } from '../../support/sample.ts'
import { SMALL_BUDGET } from '../../support/smallBudget.ts'
import * as smallBudget from '../../support/smallBudgetEntries.ts'
import { wholeRunTest } from '../../support/wholeRuns.ts'
import '../../support/labParts.ts'
import { sweptSides } from './scenarios.ts'

const SESSION = 'session.timeout.ms'
const REQUEST = 'request.timeout.ms'
const LAG = 'replica.lag.time.max.ms'
const edited = (link, ...set) => withOptions(decode(`c1.${link}`).scenario, { set }).scenario
const modelOf = ({ lab }) => partOf(lab, 'model')

test('a range is worded in values that lie inside it', () => {
  const axis = { from: 0, to: Infinity, input: { bounds: { unit: 'ms' } } }
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 1e6 }), fc.nat(1e6), (from, length) => {
      const round = roundedInward(axis, { from, to: from + length })
      return from <= round.from && round.from <= round.to && round.to <= from + length
    }),
  )
})

test('a pause is tested just before a heartbeat, which leaves 42 s of a session of 45 s', () => {
  const system = edited('my-crash.2')
  const bound = perform(findDelayBound(modelOf(system), system, readSides(system, { timeout: SESSION }), 45_000))
  expect(bound).toMatchObject({ outlasted: 42_000, harmful: 43_000 })
})

test('with the idle log of KIP-1236, elections end after the wait of a Fetch and a round trip, and repeats end later', () => {
  const { tradeOff } = documents.find(({ number }) => number === 'KIP-1236')
  const [near, far] = [100, 200].map((ms) =>
    sweptSides(
      withOptions(presetOf('short-fetch-timeout').scenario, { set: [`latency=${ms}`] }).scenario,
      tradeOff.sides,
    ),
  )
  expect([near, far].map((sweep) => safeRangesOf(sweep)[0].from)).toEqual([710, 910])
  const repeatsEnd = (sweep) => rangesOfRequirement(sweep, DELAY + 1).at(-1).from
  expect(repeatsEnd(near)).toBeGreaterThan(1000)
  expect(repeatsEnd(far)).toBeGreaterThan(repeatsEnd(near))
  const options = { date: '2026-01-01', urlOf: () => undefined }
  const image = normalizeSpaces(sweepToSvg(near, options).text)
  expect(image).toMatch(/Too short.*Proposed: 1 s/s)
  expect(image.replace(/base64,[^)]*/g, '') + sweepToMarkdown(near, options)).not.toMatch(/Infinity|NaN|undefined/)
})

test.each([
  [edited('my-crash.2'), SESSION, 'failure'],
  [edited('my-crash.2'), 'max.poll.interval.ms', 'unused'],
  [edited('twice.3'), 'request.timeout.ms', 'delay'],
  [edited('follower.1'), 'replica.lag.time.max.ms', 'failure'],
  [edited('frozen.1'), 'delivery.timeout.ms', 'delay'],
])('the own faults have their side %#', (scenario, timeout, side) => {
  expect(readSides(scenario, { timeout }).faultsAre).toBe(side)
})

test.each(sampledInputs([1, 7, 8]))('lesson %i ends with a range that the learner has to reach', (number) => {
  const { scene, sides } = lessons[number - 1].steps.at(-2)
  const sweep = sweptSides(scenarioOfScene(scene), sides)
  const [{ ownPosition: at }] = sweep.variants
  expect(safeRangesOf(sweep).map(({ from, to }) => from <= at && at <= to)).toEqual([false])
  // The value that solves the task before it is in that range.
  const solved = withTyped(scenarioOfScene(scene), lessons[number - 1].steps.at(-3).task.solution).scenario
  const solution = sweep.question.axes[0].input.get(solved, 0)
  expect(safeRangesOf(sweep).map(({ from, to }) => from <= solution && solution <= to)).toEqual([true])
})

test('a file asks for both sides with its key, which names the timeouts that have them', () => {
  const file = { lab: 'groups', bothSides: { timeout: SESSION, limit: '30 s', delay: '10 s' } }
  expect(smallBudget.sweep(file)).toMatchObject({ safe: [{ from: 13_000, to: 27_000 }], suggested: 20_000 })
  expect(() => sweepOfLibrary({ ...file, bothSides: { timeout: 'linger.ms' } })).toThrow(
    /bothSides.timeout.*Use session.timeout.ms or max/s,
  )
})

test.each([
  [{ kind: 'admin' }, 8400, 'a Java admin client'],
  [{ kind: 'admin', known: true }, 16_500, 'a Java admin client'],
  [{ kind: 'consumer', calls: [{ at: 0, what: 'poll' }] }, 16_500, 'a Java consumer'],
])('the setup timeout of %j has a range', (workload, to, client) => {
  const key = { timeout: 'socket.connection.setup.timeout.ms', delay: 2000, limit: 20_000 }
  const { question, variants } = sweptSides(parse({ lab: 'requests', world: { workload } }), key)
  expect(variants[0].safe).toEqual([{ from: 2500, to }])
  expect(describeTestedSystem(question.scenario, question.sides)).toContain(client)
})

describe('the worst moment of a stall', () => {
  const stalled = (lagTime) => ({
    lab: 'failover',
    until: 'auto',
    world: { faults: [{ kind: 'cut replication', node: 1, at: '5 s' }] },
    variants: [{ config: { acks: 'all', 'min.insync.replicas': 2, [LAG]: lagTime } }],
  })

  test('fails a lag time of 13.5 s with a limit of 20 s', () => {
    const [{ requirements }] = verify(stalled(13_500), { requirements: ['outage <= 20 s'] }).variants
    expect(requirements[0].status).toBe('fails')
    expect(requirements[0].max).toBeGreaterThan(20_000)
  })

  wholeRunTest('is in the curve, which rises with 1.5 times the lag time', () => {
    const { variants } = sweptSides(parse(stalled(30_000)), { timeout: LAG, limit: 20_000, delay: 6000 })
    // The follower last caught up shortly before its stall of 6 s, so 6.1 s is too short in a few runs.
    expect(variants[0].safe).toEqual([{ from: 6200, to: 13_000 }])
    // Writes stop with the next record, and the follower last fetched the one before. Each is 200 ms away at most.
    for (const { at, tallies } of variants[0].values) expect(tallies[FAILURE].most).toBeGreaterThan(1.5 * at - 400)
  })
})

test('the start times of a consumer’s crash cover its heartbeat interval', () => {
  const system = withOnlyVariant(edited('broker-dies.3', 'consumers=2', 'heartbeat.interval.ms=7000'), 0)
  const crashed = inFailure(system, readSides(system, { timeout: SESSION }))
  expect(new Cases(modelOf(system), crashed).period).toBe(7000)
})

describe('the race in which the producer keeps reconnecting to a frozen leader', () => {
  const system = { ...withOnlyVariant(edited('frozen.1', 'latency=3'), 1), seed: 106 }
  const sides = { timeout: REQUEST, limit: 25_000, delay: 6000, faultsAre: 'unused' }

  test('does not decide the range, but fails a plain requirement', () => {
    const sweep = sweptSides(system, sides)
    const [{ safe, sidesFindings }] = sweep.variants
    expect(safe.some(({ from, to }) => from <= 7000 && 15_000 <= to)).toBe(true)
    const { at, run } = sidesFindings.rareRace
    expect(run.reading.value).toBeGreaterThan(sides.limit)

    const raced = scenarioOfRun(sweep.question, FAILURE, run, [at])
    const { vary, bothSides, ...plain } = { ...raced, until: 'auto' }
    expect(verify(plain, { requirements: ['outage <= 25 s'] }).status).toBe('fails')
    const { status, variants } = verify({ ...plain, bothSides: { ...sides, faultsAre: 'failure' } })
    expect(status).toBe('holds')
    expect(variants[0].remarks.join()).toContain('In rare cases')
  })

  test('counts if many seeds have it', () => {
    const requirement = { operator: '<=', limit: 10, measure: { unit: 'ms' }, ignoresRareRace: true }
    const failedRunsOf = (racedSeeds) => {
      let ledger: RunLedger | undefined
      for (let seed = 0; seed < 50; seed++) {
        const reading = seed < racedSeeds ? { value: 100, isRaced: true } : { value: 5 }
        ledger = withRun(requirement, ledger, tallyOf(requirement, { seed, reading }, false, true))
      }
      return countedTallyOf(ledger).failed
    }
    expect([1, 5, 6].map(failedRunsOf)).toEqual([0, 0, 6])
  })
})

test('a request timeout below the pause fails, although a slow producer does not notice it in time', () => {
  const file = { lab: 'failover', variants: [{ config: { [REQUEST]: 4900 } }] }
  const [{ requirements }] = verify({ ...file, bothSides: { timeout: REQUEST, delay: '5 s' } }).variants
  expect(requirements).toMatchObject([{ status: 'fails' }])
})

wholeRunTest('a frozen leader gives librdkafka two safe ranges of its socket timeout', () => {
  const { safe } = sweepOfLibrary({
    lab: 'failover',
    until: '90 s',
    world: { workload: { rate: '2/s' }, faults: [{ kind: 'pause', node: 0, at: '5 s' }] },
    variants: [{ kafka: '2.8', client: 'librdkafka', config: { producer: { 'socket.timeout.ms': 10_000 } } }],
    bothSides: { timeout: 'socket.timeout.ms', limit: '25 s', delay: '5 s' },
  })
  expect([6000, 8000, 10_000].map((at) => safe.some(({ from, to }) => from <= at && at <= to))).toEqual([
    true,
    false,
    true,
  ])
})

test('few retries are no risk if the only broker restarts, because no other broker can lead', () => {
  const { status } = verify({
    lab: 'failover',
    world: {
      nodes: 1,
      workload: { replicas: 1, combinedNodes: true, rate: '1/s' },
      faults: [{ kind: 'kill', node: 0, at: '5 s', length: '1 s' }],
    },
    variants: [{ kafka: '3.5', config: { producer: { retries: 4, [REQUEST]: 4000, 'delivery.timeout.ms': 25_000 } } }],
    bothSides: { timeout: 'delivery.timeout.ms', limit: '30 s' },
  })
  expect(status).toBe('holds')
})

test.each([
  ['one consumer', { lab: 'groups', world: { nodes: 1 } }, 'max.poll.interval.ms', 50_000],
  ['one voter', { lab: 'quorum', world: { nodes: 1 } }, 'controller.quorum.fetch.timeout.ms', 500],
  ['two voters', { lab: 'quorum', world: { nodes: 2 } }, 'controller.quorum.fetch.timeout.ms', 500],
  [
    'one broker that never returns',
    { lab: 'requests', until: 'auto', world: { nodes: 1, faults: [{ kind: 'black hole', node: 0, at: 0 }] } },
    REQUEST,
    5000,
  ],
])('with %s, the failure never ends, and the delay alone decides', (_, file, timeout, delay) => {
  const { question, variants } = sweptSides(parse(file), { timeout, delay, limit: 20_000 }, SMALL_BUDGET)
  const [{ safe, sidesFindings, ownPosition }] = variants
  expect(sidesFindings.isFailureEndless).toBe(true)
  expect(safe).toMatchObject([{ to: question.axes[0].to }])
  expect(safe[0].from).toBeGreaterThan(delay)
  expect(sidesFindings.suggested.at / safe[0].from).toBeGreaterThanOrEqual(1.25)
  // The user's own value stays if it has that margin.
  expect(sidesFindings.suggested.at).toBeLessThanOrEqual(Math.max(ownPosition, 2 * safe[0].from))
})

wholeRunTest.each(
  sampledInputs([
    ['broker.session.timeout.ms', 25_000, 12_000, 'request'],
    ['broker.session.timeout.ms', 60_000, 12_000, undefined],
    [SESSION, 30_000, 8000, 'poll'],
    ['socket.connection.setup.timeout.ms', 15_000, 2000, 'request'],
  ]),
)(
  'with %s and a limit of %i ms, a related failure is reported if it misses that limit',
  (timeout, limit, delay, timer) => {
    const sweep = sweptSides(scenarioOfChoice(choiceWithKey(timeout)), { timeout, limit, delay }, SMALL_BUDGET)
    const { relatedFailure } = sweep.variants[0].sidesFindings
    expect(relatedFailure?.timer.id).toBe(timer)
    if (timer) expect(relatedFailure.run.reading.value).toBeGreaterThan(limit)
  },
)

wholeRunTest('each protocol has its own range and lines, and the ranges are reported before the findings', () => {
  const scenario = withBothSides(presetOf('consumer-crash').scenario, { timeout: SESSION, limit: 30_000, delay: 8000 })
  const reports = []
  const sweep = perform(
    sweepOf({ ...readSweepQuestion(modelOf(scenario), scenario), budget: SMALL_BUDGET }, (each) => reports.push(each)),
  )
  expect(sidesAnswersOf(sweep).map(({ variant, suggestion }) => [variant.safe, suggestion.applied.lines])).toEqual([
    [[{ from: 11_000, to: 27_000 }], ['session.timeout.ms=20000']],
    [
      [{ from: 13_000, to: 25_000 }],
      ['group.consumer.session.timeout.ms=20000', 'group.consumer.min.session.timeout.ms=20000'],
    ],
  ])
  const last = reports.at(-1)
  expect([safeRangesOf(last), last.suggested]).toEqual([safeRangesOf(sweep), 20_000])
  expect(last.variants[0].sidesFindings).toBeUndefined()
})

test('a follower’s stall is a delay that the request timeout must outlast', () => {
  const file = (timeout) => ({
    lab: 'failover',
    world: { faults: [{ kind: 'cut replication', node: 1, at: '5 s', length: '20 s' }] },
    variants: [{ config: { 'enable.idempotence': false, acks: 'all', [REQUEST]: timeout } }],
    bothSides: { timeout: REQUEST },
  })
  expect([8000, 19_000, 30_000].map((timeout) => verify(file(timeout)).status)).toEqual(['fails', 'fails', 'holds'])
})

describe('the key bothSides', () => {
  const bothSides = { timeout: SESSION, limit: '30 s', delay: '10 s' }
  const problemsOf = (file) => readSweepQuestion(modelOf(file), parse(file)).problems

  test.each([
    [10_000, ['holds', 'fails', 'holds']],
    [20_000, ['holds', 'holds', 'holds']],
    [45_000, ['fails', 'holds', 'holds']],
  ])('is verified with a session of %i ms, next to the requirements', (session, statuses) => {
    const file = { lab: 'groups', bothSides, variants: [{ config: { [SESSION]: session } }] }
    const [{ requirements }] = smallBudget.verify(file, { requirements: ['rebalances <= 5'] }).variants
    expect(requirements.map(({ status }) => status)).toEqual(statuses)
  })

  test('is named by a sweep that leaves it out', () => {
    const question = { vary: ['heartbeat.interval.ms=3000..3001'], requirements: ['rebalances <= 5'] }
    const [{ remarks }] = smallBudget.sweep({ lab: 'groups', bothSides }, question).variants
    expect(remarks.at(-1)).toContain('does not test bothSides')
  })

  test.each(['SESSION.TIMEOUT.MS', 'session_timeout_ms', 'sessionTimeoutMs'])('takes the spelling %s', (timeout) => {
    for (const vary of [[], [SESSION], [timeout]]) {
      const scenario = parse({ lab: 'groups', vary, bothSides: { timeout } })
      expect(readSweepQuestion(modelOf(scenario), scenario).sides.timer.input).toBe(SESSION)
    }
  })

  test('needs its timeout', () => {
    for (const vary of [[], [SESSION]])
      expect(problemsOf({ lab: 'groups', vary, bothSides: { limit: '30 s' } })).toMatchObject([
        { path: 'bothSides.timeout', what: 'The timeout is missing.' },
      ])
  })

  test.each([
    ['quorum', 'controller.quorum.fetch.timeout.ms', '7 s', /^Use at most 600\ss\.$/],
    ['failover', REQUEST, '24 h', /^Use at most 1800\ss\.$/],
  ])('is refused in the lab %s with a delay of 6 h', (lab, timeout, limit, hint) => {
    const problems = problemsOf({ lab, bothSides: { timeout, limit, delay: '6 h' } })
    expect(problems.map(({ path }) => path)).toEqual(['bothSides.delay'])
    expect(problems[0].hint).toMatch(hint)
  })
})
