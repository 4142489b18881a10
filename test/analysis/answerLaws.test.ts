// Further runs must not contradict the causes, the ranges and the advice of an answer.

import { expect, test } from 'vitest'
import { inputOf } from '../../src/base/scenario/inputs/inputs.ts'
import { analyze, parse, run } from '../../src/entry/library/index.ts'
import { ordinaryScenario } from '../support/ordinaryScenarios.ts'
import { sampledRuns } from '../support/sample.ts'

const isWait = ({ unit, value, atLeast }) => unit === 'ms' && value >= 1000 && !atLeast

const withChange = (scenario, { set }) =>
  Object.entries(set).reduce((after, [id, value]) => inputOf(after, id).set(after, [0], value), scenario)

const includes = (large, small) => Object.entries(small.set).every(([id, value]) => large.set[id] === value)

test.each([...Array(sampledRuns(50)).keys()])('the answer to generated scenario %i agrees with further runs', (n) => {
  const scenario = parse(ordinaryScenario(1, n))
  const { measure: id, variants } = analyze(scenario)
  const [{ measures, changes }] = variants
  const main = measures[id]

  for (const { value, range, atLeast } of Object.values(measures))
    if (range && !atLeast) expect(range.min <= value && value <= range.max, 'a value is in its range').toBe(true)

  const same = Object.values(measures).filter((each) => isWait(each) && each.value === main.value && each.cause)
  expect(new Set(same.map(({ cause }) => cause.inputs[0])).size, 'one wait has one cause').toBeLessThanOrEqual(1)

  for (const large of changes)
    for (const small of changes.filter((each) => each !== large && includes(large, each)))
      expect(large.result, 'a larger change gains more').not.toBe(small.result)

  const harmsRecords = ['failed', 'lost', 'unwritten'].some((each) => measures[each]?.range?.max > 0)
  if (id === 'margin' || !isWait(main) || harmsRecords || changes.length === 0) return
  const after = run(withChange(scenario, changes[0])).variants[0].measures[id]
  expect(after.value, 'the first change does not lengthen the wait').toBeLessThanOrEqual(1.25 * main.range.max)
})
