// The searches for advice, on made-up readings. Nothing is simulated: a function says what each trial has measured.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { findValue, keepsHealthy, outlastsPause } from '../../../src/analysis/advice/findValue.ts'
import { findAvoidingOption } from '../../../src/analysis/advice/problems/avoid.ts'
import { findReducingOption } from '../../../src/analysis/advice/problems/reduce.ts'
import { findSoonerError } from '../../../src/analysis/advice/problems/soonerError.ts'
import { runToday } from '../../../src/analysis/advice/problems/today.ts'
import { toTriedChange } from '../../../src/analysis/advice/remedies/triedChange.ts'
import { Probes } from '../../../src/analysis/advice/requirements/probes.ts'
import { stepsOf, ValueSearch } from '../../../src/analysis/advice/requirements/valueSearch.ts'
import { judgeOneCase } from '../../../src/analysis/results/outcomes/judge.ts'
import { Cases } from '../../../src/analysis/trials/cases.ts'
import { parseRequirement } from '../../../src/analysis/trials/parseRequirement.ts'
import { inputOf, variableInputsOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { modelOf } from '../../support/run.ts'

const REQUEST = 'request.timeout.ms'
const DELIVERY = 'delivery.timeout.ms'

const system = parse({
  lab: 'failover',
  until: 'auto',
  world: { faults: [{ kind: 'pause', node: 0, at: 10_000, until: 50_000 }] },
  variants: [{ kafka: '3.9' }],
})
const model = modelOf(system)

const wait = (value, rest = {}) => ({ value, event: -1, severity: value > 0 ? 'problem' : 'none', ...rest })
const count = (value, severity = 'failure') => ({
  value,
  event: -1,
  noun: 'record',
  severity: value > 0 ? severity : 'none',
})

/** Runs an experiment with the readings that `measure` makes up from a trial's settings, its first fault and its seed. */
function performOn(experiment, measure) {
  const resultOf = ({ source }) => {
    const scenario = JSON.parse(source.slice(source.indexOf(' ')))
    const [fault] = scenario.world.faults
    const trial = {
      get: (id) => inputOf(scenario, id).get(scenario, 0),
      faultMs: fault ? fault.until - fault.at : 0,
      seed: Number.parseInt(source, 10),
    }
    const readings = { outage: wait(0), failed: count(0), duplicates: count(0), ...measure(trial) }
    return { events: 20_000, measured: { readings, until: 100_000, isSettled: true, isCutShort: false } }
  }
  let step = experiment.next([])
  while (!step.done) step = experiment.next(step.value.map(resultOf))
  return step.value
}

const optionsOf = (id, values) =>
  values.map((value) => toTriedChange(system, model, variableInputsOf(system), { [id]: value }))

/** Returns the value that a search finds among some values of a setting. */
function search(find, remedy, id, values, measure) {
  const today = performOn(runToday(model, system), measure)
  const found = performOn(
    find(today, { options: [], ...remedy }, () => optionsOf(id, values), 'outage'),
    measure,
  )
  return found?.settings[0].to
}

const reduce = (measure) =>
  search(findReducingOption, { reduces: ['outage'] }, REQUEST, [29_000, 20_000, 10_000], measure)
const outageOf = ({ get, faultMs }) => ({ outage: wait(Math.min(faultMs, get(REQUEST))) })

test('the first option that passes all tests is the result, and no later one is tried', () => {
  const law = fc.property(fc.array(fc.tuple(fc.boolean(), fc.boolean())), (options) => {
    const tried = new Set()
    const passesTest = (index) =>
      function* (option) {
        yield []
        tried.add(option)
        return option[index]
      }
    const first = options.findIndex(([a, b]) => a && b)
    expect(performOn(findValue(options, [passesTest(0), passesTest(1)]), () => ({}))).toBe(options[first])
    expect(tried.size).toBe(first < 0 ? options.length : first + 1)
  })
  fc.assert(law)
})

test('a value must gain what the table would mark', () => expect(reduce(outageOf)).toBe(20_000))

test('the search and the review agree with the table on each pair of waits', () => {
  const law = fc.property(fc.integer({ min: 20_000, max: 40_000 }), (changedMs) => {
    const measure = ({ get, faultMs }) => ({ outage: wait(faultMs && (get(REQUEST) < 30_000 ? changedMs : 35_000)) })
    const mark = judgeOneCase(system, 'outage', [{ outage: wait(35_000) }, { outage: wait(changedMs) }])
    expect(reduce(measure) !== undefined).toBe(mark === 'better')
    expect(mark === 'better').toBe(1.1 * changedMs < 35_000)
  })
  fc.assert(law, { numRuns: 8, examples: [[31_000], [33_000]] })
})

// biome-ignore format: a case is one line.
test.each([
  ['fails a record in one run', (trial) => ({ failed: count(trial.get(REQUEST) < 30_000 && trial.faultMs && trial.seed === 3 ? 1 : 0) })],
  ['harms a healthy system', (trial) => ({ duplicates: count(trial.get(REQUEST) < 30_000 && !trial.faultMs ? 2 : 0, 'problem') })],
  ['only makes the wait fail sooner', (trial) => ({ outage: { ...outageOf(trial).outage, fails: trial.get(REQUEST) < 30_000 } })],
  ['helps only a few runs', (trial) => (trial.seed % 4 === 0 ? {} : { outage: wait(trial.faultMs && 30_000) })],
  ['does not help if the fault lasts longer', (trial) => (trial.faultMs > 40_000 ? { outage: wait(30_000) } : {})],
])('a value that %s is not offered', (_, measure) =>
  expect(reduce((trial) => ({ ...outageOf(trial), ...measure(trial) }))).toBeUndefined(),
)

test('a value that avoids a problem has a margin', () => {
  const measure = ({ get, faultMs }) => ({ failed: count(get(DELIVERY) < 4 * faultMs ? 5 : 0) })
  expect(search(findAvoidingOption, { avoids: ['failed'] }, DELIVERY, [180_000, 300_000, 600_000], measure)).toBe(
    300_000,
  )
})

test('a wait that cannot succeed gets an error in half the time or less', () => {
  const measure = ({ get, faultMs }) => (faultMs ? { outage: wait(get(DELIVERY), { fails: true }) } : {})
  expect(search(findSoonerError, { endsSooner: ['outage'] }, DELIVERY, [90_000, 60_000, 45_000], measure)).toBe(60_000)
})

test('the guards reject a timeout that an ordinary pause or a healthy system exceeds', () => {
  const measure = ({ get, faultMs }) => ({
    duplicates: count(get(REQUEST) < Math.max(faultMs, 800) ? 1 : 0, 'problem'),
  })
  const shortestFirst = optionsOf(REQUEST, [500, 2000, 5000])
  const find = (guard) => performOn(findValue(shortestFirst, [guard]), measure).settings[0].to
  expect([keepsHealthy(model, system), outlastsPause(model, system, 3000, REQUEST)].map(find)).toEqual([2000, 5000])
})

test('a search for requirements changes only the setting that matters, and no more than its margin needs', () => {
  const required = [parseRequirement('outage <= 20 s', system, '').value]
  const probes = new Probes(model, [{ required, casesOf: (each) => new Cases(model, each) }])
  probes.add(0, { seed: 1, delay: 0, arrangement: 0 })
  const values = new ValueSearch(system, probes)
  performOn(values.run(probes.needs), outageOf)
  expect(stepsOf(values.chosen).map(({ id, to }) => [id, to])).toEqual([[REQUEST, 15_000]])
})
