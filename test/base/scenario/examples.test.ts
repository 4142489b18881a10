// The examples of the gallery. `npx vitest run test/base/scenario/examples -u` writes their results to cards.json.

import { expect, test } from 'vitest'
import { comparedOf } from '../../../src/analysis/results/mainMeasure.ts'
import { notesOf } from '../../../src/analysis/results/notes/notes.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { cardResultOf } from '../../../src/app/presets/card.ts'
import cards from '../../../src/app/presets/cards.json'
import { layOutInputs, panelInputsOf } from '../../../src/app/scenario/inputs/layout.ts'
import { chooseExampleFields } from '../../../src/app/scenario/inputs/sliderFields.ts'
import { withCurrentWording } from '../../../src/base/scenario/currentWording.ts'
import { allPresets, presetOf, questionsOf } from '../../../src/base/scenario/findPreset.ts'
import { listVariantDifferences } from '../../../src/base/scenario/inputs/variantDifferences.ts'
import { labOf, partOf } from '../../../src/base/scenario/labs.ts'
import { decode, linkOfPreset } from '../../../src/base/scenario/link/link.ts'
import type { Preset } from '../../../src/base/scenario/preset.ts'
import { cardIds, galleryIds as ids } from '../../support/examples.ts'
import { labs } from '../../support/labs.ts'
import { testedPreset } from '../../support/presetRuns.ts'
import { sampled } from '../../support/sample.ts'

test('the cards have the results of their runs', () => {
  const lines = cardIds.map((id) => `"${id}":${JSON.stringify(cardResultOf(runScenario(presetOf(id).scenario)))}`)
  return expect(`{\n${lines.join(',\n')}\n}\n`).toMatchFileSnapshot('../../../src/app/presets/cards.json')
})

test('each card compares 2 different results', () => {
  for (const [id, { bars }] of Object.entries(cards))
    expect.soft(new Set(bars.map(({ value }) => value)).size, id).toBe(2)
})

test.each(cardIds)('the card of %s has the measure of its picture', (id) => {
  const { scenario, picture } = presetOf(id)
  // These examples send too few records to speak of the slowest one.
  const hasFewRecords = ['unanswered-request', 'retries-add-up'].includes(id)
  expect(cards[id].measure).toBe(hasFewRecords ? 'Record' : labOf(scenario).measures[picture.measure].column)
})

test('no 2 cards have the same fault, measure and variants', () => {
  const points = Object.values(cards).map(({ measure, bars }) => [measure, ...bars.map(({ name }) => name)].join())
  const faults = Object.keys(cards).map((id) => presetOf(id).scenario.world.faults[0]?.kind)
  expect(new Set(points.map((point, n) => `${point} ${faults[n]}`)).size).toBe(points.length)
})

test.each(labs)('$title has a full row of cards, and a question', (lab) => {
  expect(lab.presetGroups.examples).toHaveLength(4)
  expect(questionsOf(lab)).not.toEqual([])
})

test('each question is in the gallery, and no preset is there twice', () => {
  expect(allPresets().filter(({ id, place }) => place && !ids.includes(id))).toEqual([])
  expect(new Set(ids).size).toBe(ids.length)
})

test.each(ids)('the link of %s opens it', (id) =>
  expect(decode(linkOfPreset(presetOf(id)))).toEqual({ scenario: presetOf(id).scenario }),
)

test('a file with the former title of the producer to break gets the one that names its releases', () => {
  const former = { ...presetOf('break-producer').scenario, title: 'Break it yourself: a producer and 3 brokers' }
  expect(withCurrentWording(former).title).toBe('Break it yourself: a producer in Kafka 0.8.2 and 4.4')
})

function slidersOf({ scenario, compare = [0, 1] }: Preset) {
  const { rows } = layOutInputs(scenario)
  const inputs = panelInputsOf(
    scenario,
    rows.map(({ id }) => id),
  )
  const shown = rows.map(({ id, groups }) => ({ input: inputs.get(id), groups }))
  return chooseExampleFields(shown, scenario, compare)
}

test.each(ids)('the first slider of %s is a drawn timer, or else what it compares', (id) => {
  const { scenario, picture } = presetOf(id)
  const timers = (partOf(scenario.lab, 'model').timers?.(scenario, scenario.variants.length - 1) ?? []).filter(
    (timer) => picture.timers.includes(timer.id),
  )
  const [{ input, variants }] = slidersOf(presetOf(id))
  if (timers.length > 0) expect(timers.map((timer) => timer.input)).toContain(input.id)
  // It is split, or only one variant has its setting.
  else expect(variants.length < scenario.variants.length).toBe(scenario.variants.length > 1)
})

test.each(cardIds)('%s compares 2 variants that differ in one thing', (id) => {
  const { scenario, compare = [...scenario.variants.keys()] } = presetOf(id)
  expect(compare).toHaveLength(2)
  const differences = listVariantDifferences(scenario, compare).filter(({ hasOtherValue }) => hasOtherValue)
  expect(differences.map(({ id }) => id)).toHaveLength(1)
})

test.each(sampled(ids))('%s opens without a warning', (id) => {
  const run = testedPreset(presetOf(id).scenario)
  expect(notesOf(run, comparedOf(run)).filter(({ level }) => level === 'warning')).toEqual([])
})
