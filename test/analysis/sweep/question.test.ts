// How the question of a sweep is read, stored and edited.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { operators } from '../../../src/analysis/results/requirementTypes.ts'
import { formatAxis, formatValues, parseAxis, usualAxisOf } from '../../../src/analysis/sweep/axis.ts'
import { readQuestion } from '../../../src/analysis/sweep/question.ts'
import { likelyInputsOf } from '../../../src/analysis/sweep/suggest.ts'
import { parseRequirement } from '../../../src/analysis/trials/parseRequirement.ts'
import { formatRequirement } from '../../../src/analysis/trials/requirement.ts'
import { removeFault } from '../../../src/base/scenario/edit/edit.ts'
import { fromFile, toFile } from '../../../src/base/scenario/file.ts'
import { allPresets, presetOf } from '../../../src/base/scenario/findPreset.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { modelOf } from '../../support/run.ts'
import { crash, FETCH, pause, quorum } from './scenarios.ts'

const scenario = quorum({ faults: [pause(), crash] })
const said = (parsed, format) =>
  'value' in parsed ? format(parsed.value) : `${parsed.problem.what} ${parsed.problem.hint}`

test.each([
  ['latency=10..200', 'latency=10..200'],
  ['Latency = 0.5 to 2 s', 'latency=500..2000'],
  ['latency=600 to 3s', 'latency=600..3000'],
  ['latency=1,000-2,000', 'latency=1000..2000'],
  [FETCH, `${FETCH}=500..6000`],
  ['kafka=3.9.1, 4.4', 'kafka=3.9.1,4.4'],
  ['start', 'start=steady,elected'],
  ['latency=', 'The range of latency is empty.'],
  ['latency=5', 'needs a first and a last value'],
  ['latency=5..5', 'has only 1 value'],
  ['latency=9..5', 'is reversed. Put the smaller value first: 5..9.'],
  ['latency=0..2min', 'must be at most 60000 ms'],
  [`${FETCH}=0..25h`, 'must be at most 86400000 ms'],
  ['latncy=1..2', "'latncy' is not an input of this scenario. Did you mean latency?"],
  ['kafka=4.4..4.0', 'is reversed'],
  ['kafka=4.4', 'has only 1 value'],
  ['kafka=4.4,3.10', 'Kafka 3.10 is not known'],
])('the axis %s: %s', (text, expected) => expect(said(parseAxis(text, scenario, ''), formatAxis)).toContain(expected))

test.each([
  ['elections=0', 'elections = 0'],
  ['Leaderless ≤ 7s when fault 2', 'leaderless <= 7 s with fault 2'],
  ['margin>=1,500 with faults 2, 1', 'margin >= 1500 ms with faults 1 and 2'],
  ['elections == 0 with no fault', 'elections = 0 with no faults'],
  ['election=0', "'election' is not a measure of this lab. Use elections, leaderless"],
  ['elections', 'has no comparison'],
  ['elections != 1', 'has no comparison'],
  ['elections < 1 s', 'must be a number'],
  ['leaderless < -1', 'cannot be negative'],
  ['elections=0 with fault 3', 'does not name faults of this scenario, which has 2'],
])('the requirement %s: %s', (text, expected) =>
  expect(said(parseRequirement(text, scenario, ''), formatRequirement)).toContain(expected),
)

test('a requirement reads back as it is written', () =>
  fc.assert(
    fc.property(
      fc.constantFrom('elections', 'margin'),
      fc.constantFrom(...operators),
      fc.nat(),
      fc.option(fc.subarray([0, 1]), { nil: undefined }),
      (id, operator, limit, faults) => {
        const requirement = { ...parseRequirement(`${id}=0`, scenario, '').value, operator, limit, faults }
        expect(parseRequirement(formatRequirement(requirement), scenario, '')).toEqual({ value: requirement })
      },
    ),
  ))

test('any text is read or gets a sentence', () =>
  fc.assert(
    fc.property(
      fc.constantFrom('', 'latency=', 'kafka=', 'elections', 'margin<1 with '),
      fc.string(),
      (start, rest) => {
        for (const parse of [parseAxis, parseRequirement])
          expect(said(parse(start + rest, scenario, ''), () => 'read.')).toContain('.')
      },
    ),
  ))

test('the usual range of every input of every preset reads back', () => {
  for (const { scenario } of allPresets().filter((_, n) => n % 4 === 0))
    for (const input of likelyInputsOf(scenario)) {
      const axis = usualAxisOf(input, scenario)
      for (const text of [formatAxis(axis), `${input.id}=${formatValues(axis)}`])
        expect(said(parseAxis(text, scenario, ''), formatAxis)).toBe(formatAxis(axis))
    }
})

test('the presets ask valid questions', () => {
  const sweeps = allPresets().filter(({ scenario }) => scenario.vary)
  expect(sweeps).toHaveLength(7)
  for (const { scenario } of sweeps) expect(readQuestion(modelOf(scenario), scenario)).not.toHaveProperty('problems')
})

test('a link and a file hold the question, also one with a mistake', () => {
  for (const base of [scenario, presetOf('sweep-fetch-timeout').scenario]) {
    const asked = { ...base, vary: ['latency=9..1 & more'], requirements: ['margin >= 1 s with faults 1+2'] }
    expect(decode(encode(asked))).toEqual({ scenario: asked })
    expect(fromFile(toFile(asked))).toEqual({ scenario: asked })
  }
})

test('removing a fault renumbers the others, and removes what names it', () => {
  const vary = ['fault.1.length=1..9', 'fault.2.start=1..2']
  const requirements = ['elections = 1 with fault 1', 'leaderless <= 2 s with fault 2', 'margin > 2']
  expect(removeFault({ ...scenario, vary, requirements }, 0)).toMatchObject({
    vary: ['fault.1.start=1..2'],
    requirements: ['leaderless <= 2 s with fault 1', 'margin > 2'],
  })
})
