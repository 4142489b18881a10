// What holds for the answer to any comparison.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { answerComparison } from '../../../src/analysis/answer/compare.ts'
import { chooseDelayMs } from '../../../src/analysis/answer/delay.ts'
import { listSituations, scenarioOfRun } from '../../../src/analysis/answer/situations.ts'
import { rejectedClientOf } from '../../../src/analysis/results/notes/rejectedClient.ts'
import { amountOf } from '../../../src/analysis/results/outcomes/amount.ts'
import { perform, runScenario, runTrialsHere } from '../../../src/analysis/results/runScenario.ts'
import { keyOfTrial } from '../../../src/base/runs/knownTrials.ts'
import { configRejectionsOf } from '../../../src/base/scenario/configRejections.ts'
import { inputOf, inputsOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { parse } from '../../../src/base/scenario/parse/parse.ts'
import { modelOf } from '../../support/run.ts'
import { sampledRuns, sampledSlowInputs } from '../../support/sample.ts'
import { answerTo, blankOf, lineOf, ownAnswerTo, propose, withTableRuns } from './comparisons.ts'

const LABS = ['client', 'requests', 'quorum', 'groups', 'failover']
const FAR_FACTOR = 20

/** Each setting of a lab with a far lower and a far higher value, or with each other choice. */
function listFarChanges(lab) {
  const system = blankOf(lab)
  return inputsOf(system).flatMap((input) => {
    const from = input.get(system, 0)
    if (from === undefined || input.isShared || !input.keyIn?.(system, 0)) return []
    const { min = 0, max = 0 } = input.bounds ?? {}
    const far = [Math.max(min, Math.round(from / FAR_FACTOR)), Math.min(max, FAR_FACTOR * Math.max(from, 1))]
    const values = input.choices?.(system, 0).map(([value]) => value) ?? far
    return values.filter((to) => to !== from).map((to) => [input.id, { lab }, to])
  })
}

const isRejected = (scenario) =>
  'problems' in parse(scenario) || configRejectionsOf(scenario).length > 0 || Boolean(rejectedClientOf(scenario, 1))

function expectSidesInTable(answer) {
  for (const { column, gain, cost } of answer.verdicts) {
    for (const [side, mark] of [
      [gain, 'better'],
      [cost, 'worse'],
    ]) {
      const shownLines = answer.situations.filter(({ status }) => status === 'shown').flatMap(({ lines }) => lines)
      const hasMark = shownLines.some(({ cells, isFolded }) => !isFolded && cells[column].mark === mark)
      expect(side?.kind === 'measured').toBe(hasMark)
      if (!hasMark) continue
      const { cells, isFolded, name } = lineOf(answer, side.situation, side.measure)
      expect(answer.situations.find(({ id }) => id === side.situation).status).toBe('shown')
      expect([isFolded, cells[column].mark]).toEqual([false, mark])
      for (const text of [name, cells[0].text, cells[column].text]) expect(side.text).toContain(text)
    }
  }
}

test.each(sampledSlowInputs(LABS.flatMap(listFarChanges)))(
  '%s in %o with the value %s has a gain and a cost that are lines of its table or stated, or is rejected',
  (id, { lab }, value) => {
    const scenario = propose(blankOf(lab), id, value)
    if (isRejected(scenario)) return expect(isRejected(propose(blankOf(lab), id, undefined))).toBe(false)
    const answer = perform(answerComparison(withTableRuns(scenario)))
    expect(JSON.parse(JSON.stringify(answer))).toStrictEqual(answer)
    expectSidesInTable(answer)
    const [{ gain, cost, doubt }] = answer.verdicts
    // A system that cannot carry its load even without a fault is not tested.
    if (doubt) return expect(modelOf(scenario).unmetPremise?.(scenario, 1)).toBeDefined()
    for (const { kind } of [gain, cost]) expect(['measured', 'stated']).toContain(kind)
  },
)

const MAIN_TIMEOUTS = {
  client: ['socket.connection.setup.timeout.ms', 'request.timeout.ms', 'max.block.ms', 'reconnect.backoff.max.ms'],
  requests: ['request.timeout.ms', 'delivery.timeout.ms'],
  quorum: ['controller.quorum.fetch.timeout.ms', 'controller.quorum.election.timeout.ms'],
  groups: ['session.timeout.ms', 'max.poll.interval.ms', 'heartbeat.interval.ms', 'group.initial.rebalance.delay.ms'],
  failover: ['request.timeout.ms', 'broker.session.timeout.ms', 'replica.lag.time.max.ms'],
}

const comparison = fc
  .record({
    change: fc.constantFrom(...LABS.flatMap((lab) => MAIN_TIMEOUTS[lab].map((id) => [lab, id]))),
    factor: fc.constantFrom(0.3, 0.5, 2, 4),
    seed: fc.nat(1000),
  })
  .map(({ change: [lab, id], factor, seed }) => {
    const system = { ...blankOf(lab), seed }
    return propose(system, id, Math.round(factor * inputOf(system, id).get(system, 0)))
  })
  .filter((scenario) => !isRejected(scenario))

test('a situation of the catalog keeps its marks if the user enters it as their own', () => {
  let markCount = 0
  function check(scenario, pick) {
    const answer = answerTo(scenario)
    const marked = answer.situations.slice(1).filter(({ status }) => status === 'shown')
    if (marked.length === 0) return
    const { id, lines } = marked[pick % marked.length]
    const entered = listSituations(scenario, modelOf(scenario)).find((each) => each.id === id).scenario
    const own = ownAnswerTo(entered)
    // The user's own situation has Kafka's random order, and the catalog then keeps its row with the forced one.
    const isForced = modelOf(scenario).forcedChoiceIn?.(entered) !== undefined
    if (isForced) expect(own.situations.map((each) => each.id)).toContain(id)
    for (const { measure, cells } of lines) {
      const { mark, isLarge, note } = cells[1]
      if (mark === undefined || mark === 'undecided') continue
      markCount++
      const ownMark = lineOf(own, 'own', measure)?.cells[1].mark
      expect(ownMark, `${id} ${measure}`).not.toBe(mark === 'better' ? 'worse' : 'better')
      if (isLarge && !note && !isForced) expect(ownMark, `${id} ${measure}`).toBe(mark)
    }
  }
  fc.assert(fc.property(comparison, fc.nat(), check), { numRuns: sampledRuns(30), endOnFailure: true })
  expect(markCount).toBeGreaterThan(0)
})

test('the run that a cell draws has about its figure', () => {
  let drawnCount = 0
  function check(scenario) {
    const { measures } = labOf(scenario)
    for (const { id, lines } of answerTo(scenario).situations.slice(1)) {
      const { measure, cells } = lines.find(({ cells }) => cells[1].isLarge) ?? {}
      if (!cells) continue
      const drawn = runScenario(scenarioOfRun(modelOf(scenario), scenario, id, cells[1].run))
      for (const [variant, { text, note, median }] of cells.entries()) {
        if (note || !/^[\d.,]+( m?s)?$/.test(text) || median === undefined) continue
        drawnCount++
        const { value } = amountOf(measures[measure], drawn.readings[variant][measure])
        const allowed = Math.max(0.35 * median, measures[measure].unit === 'ms' ? 500 : 1)
        expect(Math.abs(value - median), `${id} ${measure}`).toBeLessThanOrEqual(allowed)
      }
    }
  }
  const cheap = comparison.filter(({ lab }) => lab !== 'failover')
  fc.assert(fc.property(cheap, check), { numRuns: Math.max(3, sampledRuns(15)), endOnFailure: true })
  expect(drawnCount).toBeGreaterThan(0)
})

test('a delay is between the two values of its timeout', () => {
  const milliseconds = fc.integer({ min: 10, max: 600_000 })
  fc.assert(
    fc.property(milliseconds, milliseconds, fc.double({ min: 1.2, max: 50, noNaN: true }), (usualMs, lowMs, factor) => {
      const highMs = Math.round(factor * lowMs)
      const delayMs = chooseDelayMs(usualMs, [lowMs, highMs])
      expect(delayMs).toBeGreaterThan(lowMs)
      expect(delayMs).toBeLessThan(highMs)
    }),
  )
})

test('an edit of the proposal needs no new run of today, except in a situation whose delay has changed', () => {
  // An edit can leave a situation open, which then gets further cases.
  const FIRST_CASES = 8
  function listTrialsOfToday(sessionMs) {
    const experiment = answerComparison(withTableRuns(propose(blankOf('groups'), 'session.timeout.ms', sessionMs)))
    const keys = []
    for (let step = experiment.next([]); !step.done; step = experiment.next(runTrialsHere(step.value)))
      keys.push(
        ...step.value
          .filter(
            ({ source, withTrace }) =>
              !withTrace && Number.parseInt(source, 10) <= FIRST_CASES && !source.includes('session.timeout.ms'),
          )
          .map(keyOfTrial),
      )
    return keys
  }
  const known = listTrialsOfToday(10_000)
  const added = (sessionMs) => listTrialsOfToday(sessionMs).filter((key) => !known.includes(key))
  expect(known.length).toBeGreaterThan(50)
  expect(added(12_000)).toEqual([])
  expect(new Set(added(90_000).map((key) => key.match(/"faults":\[\{[^}]*"kind":"([\w ]+)"/)[1]))).toEqual(
    new Set(['pause']),
  )
})
