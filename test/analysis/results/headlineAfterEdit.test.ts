// The headline, its sentence and the title stay true after edits.

import { expect, test } from 'vitest'
import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { headlineOf } from '../../../src/analysis/answer/lead.ts'
import { writtenTextsOf } from '../../../src/analysis/results/explanations/lines.ts'
import { describeUnequalLengths } from '../../../src/analysis/results/notes/faultLengths.ts'
import { findUrgentNote, textsOf } from '../../../src/analysis/results/notes/note.ts'
import { notesOf } from '../../../src/analysis/results/notes/notes.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { shownTitle } from '../../../src/base/scenario/shownTitle.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { headFiguresIn } from '../../support/results.ts'
import { editedPreset } from '../../support/run.ts'
import scaleOut from './cases/scale-out.json'

function edited(link: string, values: object) {
  const { scenario, picture } = allPresets().find((each) => each.link === link)
  const set = (before, [id, value]) => inputOf(before, id).set(before, [...before.variants.keys()], value)
  return { ...runScenario(Object.entries(values).reduce(set, { ...scenario, preset: link })), question: picture }
}

test('a record that now fails gets a note below a headline that would be an all-clear', () => {
  const run = edited('twice', { 'request.timeout.ms': 10_000, 'delivery.timeout.ms': 30_000 })
  expect(textsOf([findUrgentNote(notesOf(run, [0, 1]))])[0]).toMatch(/the producer reports 1\srecord as failed/)
})

test('records that now fail are in the heads below any other headline', () => {
  const run = edited('frozen', { 'request.timeout.ms': 2000, 'delivery.timeout.ms': 3000 })
  for (const variant of [0, 1]) expect(headFiguresIn(run, variant).join()).toMatch(/\d+ records failed/)
})

test('the explanation names pre-vote also with 5 voters', () => {
  const run = edited('enough', { 'controller.quorum.fetch.timeout.ms': 2000, nodes: 5 })
  expect(writtenTextsOf(run, [0, 1]).join(' ')).toMatch(/pre-vote/i)
})

test('the title of a system has its size', () =>
  expect(shownTitle(edited('break-kraft', { nodes: 5 }).scenario)).toContain('a quorum of 5 controllers'))

test('equally long waits give way to the problem that only one variant has', () =>
  expect(headlineText(headlineOf(runScenario(parse(scaleOut)), [0, 1]))).toMatch(
    /^Other consumers stop for 79\ss .*never stop/,
  ))

test('a note says so if the user makes one of two compared faults longer', () => {
  const scenario = editedPreset('close-without-leaving', { 'fault.1.length': 60_000 })
  expect(describeUnequalLengths(scenario, [0, 1])).toMatch(/differ in the length of their faults: 60\ss and 10\ss/)
  expect(describeUnequalLengths(editedPreset('close-without-leaving', {}), [0, 1])).toBeUndefined()
  expect(shownTitle(scenario)).toBe('Consumer 2 either closes without leaving or closes')
})
