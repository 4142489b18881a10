// Laws of a safe range that somebody quotes: for each timeout that can be chosen, with generated numbers.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { clientsOfChoice, timeoutChoices } from '../../../src/analysis/choose/choices.ts'
import { scenarioOfChoice } from '../../../src/analysis/choose/listedSystem.ts'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { readVerifyQuestion } from '../../../src/analysis/sweep/question.ts'
import { verifyReportOf } from '../../../src/analysis/sweep/report.ts'
import { scenarioOfRun } from '../../../src/analysis/sweep/runs.ts'
import { sidesAnswersOf } from '../../../src/analysis/sweep/sides/answer/answer.ts'
import { readSides } from '../../../src/analysis/sweep/sides/sides.ts'
import { bestCompromiseOf, sweepOf } from '../../../src/analysis/sweep/sweep.ts'
import { Cases } from '../../../src/analysis/trials/cases.ts'
import { CaseCheck, passes, runJobs } from '../../../src/analysis/trials/check.ts'
import { ceilToStep } from '../../../src/analysis/trials/round.ts'
import { statusOfTally } from '../../../src/analysis/trials/tally.ts'
import { verdictOf as librdkafkaVerdictOf } from '../../../src/base/kafka/librdkafka/verdict.ts'
import { librdkafkaVersions } from '../../../src/base/kafka/librdkafka/versions.ts'
import { verdictOf } from '../../../src/base/kafka/verdicts/verdict.ts'
import { recordRateOf } from '../../../src/base/scenario/declared/recordRate.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { partOf } from '../../../src/base/scenario/labs.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { withOnlyVariant } from '../../../src/base/scenario/variantWorld.ts'
import { withOptions } from '../../../src/entry/cli/scenarioOptions.ts'
import { isSampled, sampledSlowInputs } from '../../support/sample.ts'
import '../../support/labParts.ts'
import { sweptSides } from './scenarios.ts'

const SESSION = 'session.timeout.ms'
const UNUSED_SEEDS = 5000
/** Where chance decides an end of a range, it may fail in this share of so many independent runs. */
const [CHANCE_SHARE, CHANCE_RUNS] = [0.05, 200]

const modelOf = ({ lab }) => partOf(lab, 'model')

/** Each is its name, the timeout, a limit in ms that the numbers are generated around, and the system for a latency. */
const listedSystems = timeoutChoices().flatMap((choice) =>
  clientsOfChoice(choice).map((client) => {
    const system = scenarioOfChoice(choice, client)
    return [`the listed system with ${client}`, choice.key, system.bothSides.limit, () => system]
  }),
)

/** The example that gives the system, the timeout, a limit in seconds, and further edits. */
const usersSystems = [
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
].map(([link, timeout, limitSeconds, ...set]) => {
  const systemWith = (latency) => {
    const { scenario } = withOptions(decode(`c1.${link}`).scenario, { set: [`latency=${latency}`, ...set] })
    return withOnlyVariant(scenario, scenario.variants.length - 1)
  }
  return [[link, ...set].join(' '), timeout, 1000 * limitSeconds, systemWith]
})

const numbers = fc.record({
  latency: fc.integer({ min: 1, max: 40 }),
  seed: fc.integer({ min: 1, max: 1000 }),
  delayPercent: fc.integer({ min: 60, max: 120 }),
  limitPercent: fc.integer({ min: 70, max: 120 }),
})

const systems = [...listedSystems, ...usersSystems]
const generated = fc.sample(fc.noBias(numbers), systems.length)
const questions = systems.map((each, index) => [...each, generated[index]])

test.each(sampledSlowInputs(questions))(
  'in %s, a range of %s is safe to quote',
  (_, timeout, usualLimit, systemWith, given) => {
    const system = { ...systemWith(given.latency), seed: given.seed }
    const delay = (readSides(system, { timeout }).tradeOff.delay.length * given.delayPercent) / 100
    const sweptWith = (limit) => sweptSides(system, { timeout, delay, limit, faultsAre: 'unused' })
    const asked = sweptWith((usualLimit * given.limitPercent) / 100)
    // If a generated system cannot meet the limit, it must meet the nearest one that the answer names.
    const nearest = bestCompromiseOf(asked)
    const sweep = nearest ? sweptWith(ceilToStep(nearest.wait)) : asked
    const [{ variant, suggestion }] = sidesAnswersOf(sweep)
    const where = encode(sweep.question.scenario)
    expect(variant.sidesFindings.isFailureEndless, where).toBe(false)
    expect(suggestion, where).toBeDefined()
    expect(rejectionsOfLines(system, suggestion.applied), where).toEqual([])
    expect(variant.safe[0].from, where).toBeGreaterThan(delay)
    expectFailuresBeyondEnds(sweep, where)

    const [{ input }] = sweep.question.axes
    const unused = { ...sweep.question.scenario, seed: given.seed + UNUSED_SEEDS }
    const ends = variant.safe.flatMap(({ from, to }) => [from, to])
    for (const tested of withTenfoldRate(unused))
      for (const value of new Set([suggestion.at, ...ends])) {
        const isLowerEnd = variant.safe.some(({ from }) => from === value)
        const hasLongerQueue = tested !== unused && isLowerEnd && sweep.question.sides.timer.id === 'delivery'
        const chosen = input.set(tested, [0], hasLongerQueue ? value + longestQueueMsOf(tested) : value)
        const question = readVerifyQuestion(modelOf(chosen), chosen)
        const { status } = verifyReportOf(perform(sweepOf(question)))
        if (ends.includes(value) && status === 'fails')
          expect(failedShareOf(question), encode(chosen)).toBeLessThanOrEqual(CHANCE_SHARE)
        else expect(status, encode(chosen)).toBe('holds')
      }
  },
)

/** Returns the system, and a copy with ten times its record rate if it has one. A sample has only that copy. */
function withTenfoldRate(system) {
  const rate = inputOf(system, 'rate')
  if (!rate) return [system]
  const busier = rate.set(system, [0], 10 * recordRateOf(system.world.workload))
  return isSampled ? [busier] : [system, busier]
}

/**
 * A busier producer can have five requests in flight and a batch behind them, each for one round trip. That time counts
 * against the delivery timeout, so the answer names the rate for which its lower end holds.
 */
const longestQueueMsOf = ({ world }) => 6 * 2 * world.latency

/** The runs of `verify` crowd around the worst one, so the share is that of independent runs. */
function failedShareOf({ model, scenario, requirements }) {
  const shares = requirements.map((requirement) => {
    const check = new CaseCheck(new Cases(model, requirement.situation(scenario)), [requirement])
    perform(runJobs(check.first()))
    perform(runJobs(check.sample(CHANCE_RUNS, Infinity)))
    return check.tallyOf(0).failed / check.runs
  })
  return Math.max(...shares)
}

function rejectionsOfLines({ variants: [{ kafka, clients }] }, { owner, lines }) {
  expect(lines).not.toEqual([])
  const given = lines.map((line) => line.split('='))
  const client = { producer: 'producer', consumers: 'consumer' }[owner]
  if (clients?.[owner] === 'librdkafka')
    return librdkafkaVerdictOf({ client, version: librdkafkaVersions.at(-1), given }).rejections
  return verdictOf({ component: client ?? 'broker', kafka, given: Object.fromEntries(given) }).rejections
}

/** The values next to each safe range have a failing run, unless they are rejected or not longer than the delay. */
function expectFailuresBeyondEnds({ question, variants: [{ values, safe }] }, where) {
  const isOfLastValue = safe.at(-1).to === values.at(-1).at
  if (isOfLastValue) expect(values.at(-1).at, where).toBeGreaterThan(question.sides.limit)
  const beyond = safe.flatMap(({ from, to }) => [
    values.findLast(({ at }) => at < from),
    values.find(({ at }) => at > to),
  ])
  for (const { at, tallies } of beyond.filter(
    (value) => value && !value.rejection && value.at > question.sides.length,
  )) {
    const side = tallies.findIndex((tally) => statusOfTally(tally) === 'fails')
    const opened = decode(encode(scenarioOfRun(question, side, tallies[side].worst, [at]))).scenario
    expect(perform(passes(question.model, opened, [question.requirements[side]], 1)), `${where} at ${at}`).toBe(false)
  }
}
