// The headline, its sentence and the title stay true after edits.

import { expect, test } from 'vitest'
import { writtenTextsOf } from '../../../src/analysis/results/explanations/lines.ts'
import { headlineOf, headlineText, secondResultOf } from '../../../src/analysis/results/headline/headline.ts'
import { describeUnequalLengths } from '../../../src/analysis/results/notes/faultLengths.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { shownTitle } from '../../../src/base/scenario/shownTitle.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { editedPreset } from '../../support/run.ts'
import scaleOut from './cases/scale-out.json'

function edited(link: string, values: object) {
  const { scenario, picture } = allPresets().find((each) => each.link === link)
  const set = (before, [id, value]) => inputOf(before, id).set(before, [...before.variants.keys()], value)
  return { ...runScenario(Object.entries(values).reduce(set, { ...scenario, preset: link })), question: picture }
}

test.each([
  ['twice', 10_000, 30_000, /, but the record fails after 30\ss$/],
  [
    'frozen',
    2000,
    3000,
    /^(In both variants, w|W)rites stop .*fails to send \d+\srecords with a crash, and \d+ with a freeze/,
  ],
])('records that now fail enter the headline of %s', (link, request, delivery, expected) => {
  const run = edited(link, { 'request.timeout.ms': request, 'delivery.timeout.ms': delivery })
  expect(headlineText(headlineOf(run, [0, 1]))).toMatch(expected)
})

test('the explanation names pre-vote also with 5 voters', () => {
  const run = edited('enough', { 'controller.quorum.fetch.timeout.ms': 2000, nodes: 5 })
  expect(writtenTextsOf(run, [0, 1]).join(' ')).toMatch(/pre-vote/i)
})

test('the title of a system has its size', () =>
  expect(shownTitle(edited('break-kraft', { nodes: 5 }).scenario)).toContain('a quorum of 5 controllers'))

test('equally long waits are followed by the problem that only one variant has', () =>
  expect(secondResultOf(runScenario(parse(scaleOut)), [0, 1])).toMatch(/^Other consumers stop for 79\ss .*never stop/))

test('a note says so if the user makes one of two compared faults longer', () => {
  const scenario = editedPreset('close-without-leaving', { 'fault.1.length': 60_000 })
  expect(describeUnequalLengths(scenario, [0, 1])).toMatch(/differ in the length of their faults: 60\ss and 10\ss/)
  expect(describeUnequalLengths(editedPreset('close-without-leaving', {}), [0, 1])).toBeUndefined()
  expect(shownTitle(scenario)).toBe('Consumer 2 either closes without leaving or closes')
})
