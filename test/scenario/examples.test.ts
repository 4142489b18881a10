// The examples that have a card. `npx vitest run test/scenario/examples -u` writes their results to cards.json.

import { expect, test } from 'vitest'
import { documents } from '../../src/analysis/documents/documents.ts'
import { comparedOf } from '../../src/analysis/results/measures.ts'
import { notesOf } from '../../src/analysis/results/notes.ts'
import { pairDifferencesOf } from '../../src/analysis/results/pairDifferences.ts'
import { runScenario } from '../../src/analysis/results/runScenario.ts'
import { cardResultOf } from '../../src/app/presets/card.ts'
import { allPresets, presetOf } from '../../src/base/scenario/findPreset.ts'
import { labs } from '../support/labs.ts'
import { analyzedPreset } from '../support/presetRuns.ts'
import { sampled } from '../support/sample.ts'

const ids = [...documents.map(({ example }) => example), ...labs.flatMap(({ presetGroups }) => presetGroups.examples)]

test('the cards have the results of their runs', () => {
  const lines = ids.map((id) => `"${id}":${JSON.stringify(cardResultOf(runScenario(presetOf(id).scenario)))}`)
  return expect(`{\n${lines.join(',\n')}\n}\n`).toMatchFileSnapshot('../../src/app/presets/cards.json')
})

test('each question has a card', () =>
  expect(ids).toEqual(expect.arrayContaining(allPresets().flatMap(({ id, place }) => (place ? id : [])))))

test.each(ids.filter((id) => !presetOf(id).place))('%s has 2 variants that differ in one thing', (id) => {
  const { scenario } = presetOf(id)
  expect(scenario.variants).toHaveLength(2)
  expect(pairDifferencesOf(scenario, 0, 1).map(({ text }) => text)).toHaveLength(1)
})

test.each(sampled(ids))('%s opens without a warning', (id) => {
  const run = analyzedPreset(presetOf(id).scenario)
  expect(notesOf(run, comparedOf(run)).filter(({ level }) => level === 'warning')).toEqual([])
})
