// Compares the wording of a lab's results and events with its files in `texts`.

import { expect } from 'vitest'
import { headlineText } from '../../src/analysis/answer/headline.ts'
import { headlineOf } from '../../src/analysis/answer/lead.ts'
import { normalizeSpaces } from '../../src/analysis/export/transcript.ts'
import { comparedOf } from '../../src/analysis/results/mainMeasure.ts'
import { notableEvents } from '../../src/analysis/results/story/notableEvents.ts'
import { tableTextOf } from '../../src/analysis/results/text/tableText.ts'
import { toPlainText } from '../../src/base/core/text/richText.ts'
import { declarationOf, ruleOf } from '../../src/base/core/trace/trace.ts'
import { allPresets } from '../../src/base/scenario/findPreset.ts'
import { testedPreset } from '../support/presetRuns.ts'
import { transcript } from '../support/transcript.ts'

const presetsOf = (lab: string) => allPresets().filter(({ scenario }) => scenario.lab === lab)
const expectLines = (lines: string[], file: string) =>
  expect(`${normalizeSpaces(lines.join('\n'))}\n`).toMatchFileSnapshot(`texts/${file}.txt`)

export async function expectAnswerTexts(name: string) {
  const lines = presetsOf(name).flatMap(({ id, scenario }) => {
    const run = testedPreset(scenario)
    expect(transcript(run), id).not.toMatch(/undefined|NaN|Infinity|\[object/)
    for (const { sentence, decidingInputs } of run.analysis.answers.flatMap(({ explanations }) =>
      Object.values(explanations),
    )) {
      for (const { key = '' } of decidingInputs)
        expect(toPlainText(sentence), id).toContain(key.replace(/^consumer\./, ''))
    }
    return [
      id,
      `  ${headlineText(headlineOf(run, comparedOf(run)))}`,
      ...tableTextOf(run).map((row) => `  ${row.map(toPlainText).join(' | ')}`),
    ]
  })
  await expectLines(lines, `${name}.answers`)
}

export async function expectEventTexts(name: string) {
  const lines = new Map<string, string>()
  for (const { model, traces } of presetsOf(name).map(({ scenario }) => testedPreset(scenario)))
    for (const trace of traces)
      for (const event of notableEvents(trace)) {
        const key = `${declarationOf(trace, event).name} (${ruleOf(trace, event).id})`
        if (!lines.has(key)) lines.set(key, `${key}: ${model.events.sentence(trace, event)}`)
      }
  await expectLines([...lines.values()].sort(), `${name}.events`)
}
