// Laws of the 2 sides of a timeout, for each declared timeout in generated systems.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { documents } from '../../src/analysis/documents/documents.ts'
import { lessons } from '../../src/analysis/learn/course.ts'
import { scenarioOfScene } from '../../src/analysis/learn/lesson.ts'
import { withTyped } from '../../src/analysis/learn/task.ts'
import { perform } from '../../src/analysis/results/runScenario.ts'
import { normalizeSpaces } from '../../src/analysis/results/text/transcript.ts'
import { cardOf } from '../../src/analysis/sweep/card.ts'
import { sweepToMarkdown } from '../../src/analysis/sweep/markdown.ts'
import { readSweepQuestion } from '../../src/analysis/sweep/question.ts'
import { roundedInward } from '../../src/analysis/sweep/rangeWords.ts'
import { scenarioOfRun } from '../../src/analysis/sweep/runs.ts'
import { delayBoundOf } from '../../src/analysis/sweep/sides/longestDelay.ts'
import { describeOtherSide, timeoutEditsOf } from '../../src/analysis/sweep/sides/otherSide.ts'
import { DELAY, FAILURE, readSides, withBothSides } from '../../src/analysis/sweep/sides/sides.ts'
import { bestCompromiseOf, rangesOfRequirement, safeRangesOf, sweepOf } from '../../src/analysis/sweep/sweep.ts'
import { passes } from '../../src/analysis/trials/check.ts'
import { ceilToStep } from '../../src/analysis/trials/round.ts'
import { statusOfTally } from '../../src/analysis/trials/tally.ts'
import { presetOf } from '../../src/base/scenario/findPreset.ts'
import { partOf } from '../../src/base/scenario/labs.ts'
import { decode, encode } from '../../src/base/scenario/link/link.ts'
import { withOnlyVariant } from '../../src/base/scenario/variantWorld.ts'
import { sweepToSvg } from '../../src/drawing/chart/cardImage.ts'
import { withOptions } from '../../src/entry/cli/scenarioOptions.ts'
import { sweep as sweepOfLibrary } from '../../src/entry/library/index.ts'
import { sampledInputs } from '../support/sample.ts'
import '../support/labParts.ts'

const SESSION = 'session.timeout.ms'
const edited = (link, ...set) => withOptions(decode(`c1.${link}`).scenario, { set }).scenario
const modelOf = ({ lab }) => partOf(lab, 'model')
const swept = (scenario, key) => perform(sweepOf(readSweepQuestion(modelOf(scenario), withBothSides(scenario, key))))

/** The example that gives the system, the timeout, a limit in seconds, and further edits. */
const timeouts = [
  ['my-crash.2', SESSION, 40],
  ['my-crash.2', 'group.consumer.session.timeout.ms', 70, 'group.protocol=consumer'],
  ['my-crash.2', 'max.poll.interval.ms', 200],
  ['cutoff.3', 'controller.quorum.fetch.timeout.ms', 15],
  ['offline.1', 'socket.connection.setup.timeout.ms', 20],
  ['offline.1', 'socket.connection.setup.timeout.ms', 20, 'producerClient=librdkafka'],
  ['offline.1', 'max.block.ms', 90],
  ['twice.3', 'request.timeout.ms', 30],
  ['twice.3', 'delivery.timeout.ms', 100],
  ['twice.3', 'max.block.ms', 90],
  ['twice.3', 'socket.timeout.ms', 30, 'producerClient=librdkafka'],
  ['twice.3', 'message.timeout.ms', 100, 'producerClient=librdkafka'],
  ['frozen.1', 'request.timeout.ms', 25],
  ['frozen.1', 'socket.timeout.ms', 30, 'producerClient=librdkafka'],
  ['frozen.1', 'delivery.timeout.ms', 100],
  ['frozen.1', 'broker.session.timeout.ms', 20],
  ['frozen.1', 'zookeeper.session.timeout.ms', 25, 'kafka=2.8'],
  ['frozen.1', 'replica.lag.time.max.ms', 45],
  ['broker-dies.3', SESSION, 40, 'consumers=2'],
  ['broker-dies.3', 'max.poll.interval.ms', 150, 'consumers=2', 'consumerClient=librdkafka'],
]

const systems = fc.record({
  latency: fc.integer({ min: 1, max: 40 }),
  seed: fc.integer({ min: 1, max: 1000 }),
  percent: fc.integer({ min: 60, max: 120 }),
})

test.each(sampledInputs(timeouts))(
  'in %s, the suggested %s passes both sides, and a run fails beyond each end',
  (link, timeout, limit, ...set) => {
    const [{ latency, seed, percent }] = fc
      .sample(systems, timeouts.length)
      .slice(timeouts.findIndex((each) => each[1] === timeout))
    const example = edited(link, `latency=${latency}`, ...set)
    const system = { ...withOnlyVariant(example, example.variants.length - 1), seed }
    const delay = (readSides(system, { timeout }).tradeOff.delay.length * percent) / 100
    const sweptWith = (ms) => swept(system, { timeout, delay, limit: ms, faultsAre: 'unused' })
    const asked = sweptWith(1000 * limit)
    // If a generated system cannot meet the limit, it must meet the nearest one that the answer names.
    const nearest = bestCompromiseOf(asked)
    const sweep = nearest ? sweptWith(ceilToStep(nearest.wait)) : asked
    const {
      question,
      variants: [{ values }],
      suggested,
    } = sweep
    const {
      model,
      requirements,
      axes: [{ input }],
    } = question
    const where = `${encode(question.scenario)}: ${cardOf(sweep).summary}`
    // If no limit works, each value must have a run that fails.
    const isImpossible = !nearest && safeRangesOf(sweep).length === 0
    if (isImpossible) expect(values.at(-1).tallies[FAILURE].worst.reading.atLeast, where).toBe(true)
    else {
      expect(suggested, where).toBeGreaterThan(0)
      const chosen = { ...input.set(system, [0], suggested), seed: seed + 5000 }
      for (const side of requirements)
        expect(perform(passes(model, side.situation(chosen), [side], 'full')), where).toBe(true)
    }

    const beyond = isImpossible
      ? values
      : safeRangesOf(sweep).flatMap(({ from, to }) => [
          values.findLast(({ at }) => at < from),
          values.find(({ at }) => at > to),
        ])
    for (const { at, tallies } of beyond.filter((value) => value && !value.rejection)) {
      const side = tallies.findIndex((tally) => statusOfTally(tally) === 'fails')
      const opened = decode(encode(scenarioOfRun(question, side, tallies[side].worst, [at]))).scenario
      expect(perform(passes(model, opened, [requirements[side]], 1)), `${where} at ${at}`).toBe(false)
    }
  },
)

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
  const bound = perform(delayBoundOf(modelOf(system), system, readSides(system, { timeout: SESSION }), 45_000))
  expect(bound).toMatchObject({ outlasted: 42_000, harmful: 43_000 })
})

test('in the chart of KIP-1236, elections end after the wait of a Fetch and a round trip, and repeats end later', () => {
  const { example, tradeOff } = documents.find(({ number }) => number === 'KIP-1236')
  const [near, far] = [100, 200].map((ms) =>
    swept(withOptions(presetOf(example).scenario, { set: [`latency=${ms}`] }).scenario, tradeOff.sides),
  )
  expect([near, far].map((sweep) => safeRangesOf(sweep)[0].from)).toEqual([710, 910])
  const repeatsEnd = (sweep) => rangesOfRequirement(sweep, DELAY + 1).at(-1).from
  expect(repeatsEnd(near)).toBeGreaterThan(1000)
  expect(repeatsEnd(far)).toBeGreaterThan(repeatsEnd(near))
  const options = { date: '2026-01-01', urlOf: () => undefined }
  const image = normalizeSpaces(sweepToSvg(near, options).text)
  expect(image).toMatch(/If it is too long.*proposed: 1 s.*If it is too short/s)
  expect(image.replace(/base64,[^)]*/g, '') + sweepToMarkdown(near, options)).not.toMatch(/Infinity|NaN|undefined/)
})

test('if no value meets both sides, the nearest limit does', () => {
  const system = edited('my-crash.2')
  const conflict = swept(system, { timeout: SESSION, limit: 12_000 })
  expect(normalizeSpaces(cardOf(conflict).summary)).toBe(
    'The nearest limit that works is 16 s, with a session timeout of 13 s.',
  )
  const limit = ceilToStep(bestCompromiseOf(conflict).wait)
  expect(safeRangesOf(swept(system, { timeout: SESSION, limit }))).toEqual([{ from: 13_000, to: 13_000 }])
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

test.each([
  ['my-crash.2', `${SESSION}=10000`, /^Cost: a pause of 7\.\d s now removes the consumer\.$/],
  ['my-crash.2', `${SESSION}=60000`, /^Gain: a pause of 57 s now removes no consumer\.$/],
  ['twice.3', 'request.timeout.ms=60000', /^Cost: if a connection is dropped silently, .* 6\d s \(was 3\d s\)\.$/],
])('in %s, %s has its other side', (link, set, sentence) => {
  const [edit] = timeoutEditsOf(edited(link, set), edited(link))
  expect(normalizeSpaces(perform(describeOtherSide(modelOf(edit.after), edit)))).toMatch(sentence)
})

test.each([1, 6, 7])('lesson %i ends with a range that the learner has to reach', (number) => {
  const { scene, sides } = lessons[number - 1].steps.at(-1)
  const sweep = swept(scenarioOfScene(scene), sides)
  const [{ ownPosition: at }] = sweep.variants
  expect(safeRangesOf(sweep).map(({ from, to }) => from <= at && at <= to)).toEqual([false])
  // The value that solves the task before it is in that range.
  const solved = withTyped(scenarioOfScene(scene), lessons[number - 1].steps.at(-2).task.solution).scenario
  const solution = sweep.question.axes[0].input.get(solved, 0)
  expect(safeRangesOf(sweep).map(({ from, to }) => from <= solution && solution <= to)).toEqual([true])
})

test('a file asks for both sides with its key, which names the timeouts that have them', () => {
  const file = { lab: 'groups', bothSides: { timeout: SESSION, limit: '30 s', delay: '10 s' } }
  expect(sweepOfLibrary(file)).toMatchObject({ safe: [{ from: 13_000, to: 27_000 }], suggested: 20_000 })
  expect(() => sweepOfLibrary({ ...file, bothSides: { timeout: 'linger.ms' } })).toThrow(
    /bothSides.timeout.*Use session.timeout.ms or max/s,
  )
})

test('a value inside the range gets the full test if its wait depends much on the timing', () => {
  const system = withOnlyVariant(edited('broker-dies.3'), 1)
  const sweep = swept(system, { timeout: 'request.timeout.ms', limit: 20_000, delay: 5000 })
  expect(safeRangesOf(sweep).filter(({ from, to }) => from <= 8000 && to >= 8000)).toEqual([])
  expect(sweep.suggested).toBeGreaterThan(11_000)
})

test('no limit is said to work if it fails in the rare timing that another value has shown', () => {
  const system = { ...withOnlyVariant(edited('frozen.1', 'latency=3'), 1), seed: 6 }
  const sweep = swept(system, { timeout: 'request.timeout.ms', limit: 25_000, delay: 6000, faultsAre: 'unused' })
  // In that timing, the producer keeps reconnecting to the frozen leader.
  expect(normalizeSpaces(cardOf(sweep).summary)).toBe(
    'In the worst run, writes stop for at least 145 s if the leader freezes.',
  )
})
