// Further runs must not contradict the causes, the ranges and the advice of an answer.

import { expect } from 'vitest'
import { inputOf, releaseInput } from '../../../src/base/scenario/inputs/inputs.ts'
import { decode } from '../../../src/base/scenario/link/link.ts'
import { run } from '../../../src/entry/library/index.ts'
import { inputIdOf } from '../../../src/tools/doctor/librdkafka/inputIds.ts'
import { analyzeWithoutTables, ownCostOf, ownGainOf } from '../../support/advice.ts'
import { conditionalLaws } from '../../support/conditionalLaws.ts'
import { runOf } from '../../support/run.ts'

const isWait = ({ unit, value, atLeast }) => unit === 'ms' && value >= 1000 && !atLeast

/** A change names a setting of librdkafka by its own key, which is not always the id of its input. */
const findInput = (scenario, id) =>
  id === releaseInput.id ? releaseInput : (inputOf(scenario, id) ?? inputOf(scenario, inputIdOf(id)))

const withChange = (scenario, variant, { set }) =>
  Object.entries(set).reduce((after, [id, value]) => findInput(after, id).set(after, [variant], value), scenario)

const includes = (large, small) => Object.entries(small.set).every(([id, value]) => large.set[id] === value)

const tableOf = ({ table }) => ({ comparison: decode(table).scenario })
const ownGainIn = (change) => ownGainOf(tableOf(change))

const minimums = { range: 15, cause: 15, 'several changes': 2, 'first change': 3 }

conditionalLaws('the answer agrees with further runs', { cases: 40, minimums }, checkAnswer)

// Two measures of the same wait are rare outside of Connections.
conditionalLaws('one wait has one cause', { cases: 10, lab: 'client', minimums: { 'one cause': 1 } }, checkAnswer)

function checkAnswer(scenario, applies) {
  const answer = analyzeWithoutTables(scenario)
  for (const variant of answer.variants.keys()) checkVariant(scenario, answer, variant, applies)
}

function checkVariant(scenario, { measure: id, variants }, variant, applies) {
  const { measures, changes } = variants[variant]
  const main = measures[id]

  for (const { value, range, atLeast } of Object.values(measures))
    if (range && !atLeast) {
      applies('range')
      expect(range.min <= value && value <= range.max, 'a value is in its range').toBe(true)
    }

  if (!main) return
  if (main.cause) applies('cause')

  const same = Object.values(measures).filter((each) => isWait(each) && each.value === main.value && each.cause)
  if (same.length > 1) applies('one cause')
  expect(new Set(same.map(({ cause }) => cause.inputs[0])).size, 'one wait has one cause').toBeLessThanOrEqual(1)

  if (changes.length > 1) applies('several changes')
  for (const large of changes)
    for (const small of changes.filter((each) => each !== large && includes(large, each)))
      expect(ownGainIn(large), 'a larger change gains more').not.toBe(ownGainIn(small))

  const harmsRecords = ['failed', 'lost', 'unwritten'].some((each) => measures[each]?.range?.max > 0)
  if (id === 'margin' || !isWait(main) || harmsRecords || changes.length === 0) return
  applies('first change')
  const changed = withChange(scenario, variant, changes[0])
  const after = run(changed).variants[variant].measures
  if (after[id].value <= 1.25 * main.range.max) return
  // A call that now succeeds may take longer than its failure did.
  const [failedBefore, failsAfter] = [scenario, changed].map((each) => runOf(each).readings[variant][id].fails)
  if (failedBefore && !failsAfter) return
  const avoided = ['removals', 'elections', 'rebalances', 'expired'].filter(
    (each) => after[each]?.value < measures[each]?.value,
  )
  expect(avoided, 'the first change lengthens the wait only to avoid a disruption').not.toEqual([])
  expect(ownCostOf(tableOf(changes[0])), 'the longer wait is a cost').toContain('→')
}
