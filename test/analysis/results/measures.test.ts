// The measure that variants are compared on, their names, and the grammar of headlines.

import { assert, beforeAll, describe, expect, test } from 'vitest'
import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { headlineOf } from '../../../src/analysis/answer/lead.ts'
import { reportOf } from '../../../src/analysis/export/report.ts'
import { shortResultsOf } from '../../../src/analysis/results/headline/shortResults.ts'
import { formatVariants, variantNamesOf } from '../../../src/analysis/results/headline/variantNames.ts'
import { chooseCompared } from '../../../src/analysis/results/mainMeasure.ts'
import { formatStop } from '../../../src/analysis/results/text/instants.ts'
import { formatResultDuration } from '../../../src/base/core/text/duration.ts'
import { removeFault, setTitle, setWorld } from '../../../src/base/scenario/edit/edit.ts'
import { fromFile } from '../../../src/base/scenario/file.ts'
import { allPresets, keepsPremise } from '../../../src/base/scenario/findPreset.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { bandsLine, headlineTextsOf } from '../../support/results.ts'
import { runOf } from '../../support/run.ts'
import { sampledInputs } from '../../support/sample.ts'
import { transcript } from '../../support/transcript.ts'

const fromJson = (input: object): Scenario => {
  const read = fromFile(JSON.stringify(input))
  assert('scenario' in read, JSON.stringify(read))
  return read.scenario
}

const FETCH = 'controller.quorum.fetch.timeout.ms'

/** Only the second variant has an election. */
const pause = fromJson({
  lab: 'quorum',
  until: 6000,
  world: { latency: 40, faults: [{ kind: 'pause', node: 0, at: 2000, until: 2800 }] },
  variants: [{}, { [FETCH]: 700 }, { [FETCH]: 1500 }].map((config) => ({ kafka: '3.9', config })),
})

describe.each(sampledInputs(allPresets()))('$id', ({ scenario, compare }) => {
  let run: ReturnType<typeof runOf>
  beforeAll(() => {
    run = runOf(scenario)
  })

  test('reads only declared measures, and compares its own pair', () => {
    const declared = Object.keys(labOf(scenario).measures)
    for (const readings of run.readings) expect(declared).toEqual(expect.arrayContaining(Object.keys(readings)))
    if (compare) expect(chooseCompared(run)).toEqual(compare)
  })

  test('has no number next to a version', () =>
    expect(headlineText(headlineOf(run, chooseCompared(run)))).not.toMatch(/Kafka [\d.]+ \d/))

  test('keeps its results under another title', () => {
    const renamed = runOf(setTitle(scenario, 'For the review'))
    expect(renamed.readings).toEqual(run.readings)
    expect(bandsLine(renamed)).toBe(bandsLine(run))
  })
})

test('the title of a preset does not give its measure to another scenario', () => {
  for (const { title } of labOf(pause).presets)
    expect(bandsLine(runOf(setTitle(pause, title)))).toBe(bandsLine(runOf(pause)))
})

test('all variants are compared on the most serious measure, unless the user chooses another', () => {
  const figures = (scenario: Scenario) => shortResultsOf(runOf(scenario)).map(({ figure }) => figure)
  expect(figures(pause)).toEqual(['no elections', '1 election', 'no elections'])
  for (const figure of figures({ ...pause, measure: 'leaderless' })) expect(figure).toMatch(/\d ms/)
})

test('the variant whose outcome differs is compared by default, but does not replace a chosen one', () => {
  expect(chooseCompared(runOf(pause))).toEqual([0, 1])
  expect(headlineTextsOf(pause, [0, 2]).sentence).toBe(
    'With fetch timeout 2000 ms and with fetch timeout 1500 ms, the quorum holds no elections',
  )
})

test('default names state what differs, and the scenario keeps its stored names', () => {
  expect(variantNamesOf(pause)).toEqual(['fetch timeout 2000 ms', 'fetch timeout 700 ms', 'fetch timeout 1500 ms'])
  expect(decode(encode(pause)).scenario.variants.map(({ name }) => name)).toEqual(Array(3).fill('Kafka 3.9'))
})

test('equal names get numbers, and a long list of names becomes a count', () => {
  const twins = {
    ...pause,
    variants: [pause.variants[0], pause.variants[0]].map((each) => ({ ...each, name: 'Ours' })),
  }
  expect(formatVariants(twins, [0, 1])).toBe('Ours (1) and Ours (2)')
  expect(formatVariants(pause, [0, 2])).toBe('2 of 3 variants')
})

test('a report has each measure with its unit', () =>
  expect(reportOf(runOf(pause)).variants[1].measures).toMatchObject({
    elections: { value: 1, unit: 'count' },
    leaderless: { unit: 'ms' },
  }))

test.each([
  [6, '6 ms', '6 ms'],
  [3000, '3 s', '3000 ms'],
  [9156, '9.2 s', '9156 ms'],
  [9990, '10 s', '9990 ms'],
  [131_112, '131 s', '131 s'],
])('%i ms are %s, or %s where milliseconds matter', (ms, ...texts) =>
  expect([formatResultDuration(ms), formatResultDuration(ms, true)]).toEqual(texts),
)

test('a preset’s text is hidden when an edit removes its premise, and exports mark the edit', () => {
  const [preset] = allPresets()
  const healthy = removeFault(removeFault(preset.scenario, 0), 0)
  expect(keepsPremise(preset, setWorld(preset.scenario, { latency: 5 }))).toBe(true)
  expect(keepsPremise(preset, healthy)).toBe(false)
  expect(transcript(runOf(setWorld(preset.scenario, { latency: 5 })))).toContain(`${preset.title} (edited)`)
  expect(transcript(runOf(healthy))).toContain('The system runs without a fault')
})

test.each([
  [10_047, '10,047 ms'],
  [3_600_000, '1 h'],
  [85_802_345, '23 h 50 min 2 s'],
  [86_399_900, '24 h'],
])('a run that stops at %i ms stops at %s', (until, expected) =>
  expect(formatStop({ lab: 'quorum', until })).toBe(expected),
)
