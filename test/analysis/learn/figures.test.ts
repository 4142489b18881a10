// The laws of the figures with which Learn opens, for each situation and release.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { parseFigureAddress } from '../../../src/analysis/learn/figures/address.ts'
import { contentsOf, releasesOf, scenarioOfFigure } from '../../../src/analysis/learn/figures/figure.ts'
import { figures } from '../../../src/analysis/learn/figures/figures.ts'
import { headlineOfFigure } from '../../../src/analysis/learn/figures/headline.ts'
import { editedFigure } from '../../../src/analysis/learn/figures/state.ts'
import { hasAmount } from '../../../src/analysis/results/headline/readingWords.ts'
import { formatMeasureAmount } from '../../../src/analysis/results/measures.ts'
import { timelineLanesOf } from '../../../src/analysis/results/picture/timelineLanes.ts'
import { termOf } from '../../../src/base/core/timers.ts'
import { configRejectionsOf } from '../../../src/base/scenario/configRejections.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { pictureIn } from '../../support/pictureLaws.ts'
import { sampledInputs, sampledRuns } from '../../support/sample.ts'

describe.each(figures)('$id', (figure) => {
  const cases = figure.situations.flatMap((situation) =>
    releasesOf(figure, situation).map(({ kafka }) => [situation.id, kafka, situation] as const),
  )

  test.each(sampledInputs(cases))('%s in Kafka %s', (_, kafka, situation) => {
    const { timers, keys } = contentsOf(figure, kafka)
    const scenario = scenarioOfFigure(figure, situation, kafka)
    expect(configRejectionsOf(scenario)).toEqual([])
    const { run, all } = pictureIn(scenario, { question: { measure: situation.measure, timers: [] } })
    expect('settledAt' in run.progress[0] || run.readings[0][situation.measure].isEndless, 'it settles').toBe(true)
    expectHeadline(run, all, situation)

    const { groups } = timelineLanesOf(run, all, { open: [0], nested: timers })
    const lanes = groups[0].lanes.filter(({ timer }) => timer)
    expect(lanes.map(({ timer }) => timer.id).sort()).toEqual([...timers].sort())
    for (const { name, tracks, captions } of lanes)
      expect(
        tracks.some(({ from }) => from.length > 0) || captions?.length > 0,
        `${name} is drawn, or says why not`,
      ).toBe(true)

    for (const { id, input, absence } of run.model.timers(scenario, 0))
      if (timers.includes(id) && input && !absence) expect(Object.keys(keys)).toContain(input)
  })

  test('the headline is right after an edit', () =>
    fc.assert(
      fc.property(
        fc.constantFrom(...cases),
        fc.constantFrom(...Object.keys(figure.keys)),
        fc.constantFrom(0.2, 0.5, 1.5),
        ([, kafka, situation], key, factor) => {
          const usual = scenarioOfFigure(figure, situation, kafka)
          const value = Math.ceil(factor * Number(inputOf(usual, key)?.get(usual, 0) ?? 0))
          const { scenario } = editedFigure({ figure, situation, kafka, timer: '', values: { [key]: value } })
          const { run, all } = pictureIn(scenario)
          expectHeadline(run, all, situation)
        },
      ),
      { numRuns: sampledRuns(10) },
    ))
})

/** It has the figure of the run, and names only a timer that has expired. */
function expectHeadline(run, [group], situation): void {
  const text = headlineText(headlineOfFigure(run, group.periods, situation))
  const reading = run.readings[0][situation.measure]
  if (hasAmount(run.scenario, reading) && reading.severity !== 'none')
    expect(text).toContain(formatMeasureAmount(run, situation.measure, 0))
  const named = run.model.timers(run.scenario, 0).filter((timer) => text.includes(` ${termOf(timer)}`))
  const expired = group.periods.filter(({ end }) => end === 'expired').map(({ timer }) => timer)
  expect(named.length === 0 || named.some(({ id }) => expired.includes(id)), text).toBe(true)
}

test.each([
  ['producer/offline/0.8.2', 'The record fails after 927 s, when the kernel timeout expires'],
  ['producer/offline/0.9', 'The record fails after 30 s, when the request timeout expires'],
  ['producer/offline/4.4', 'The record fails after 120 s, when the delivery timeout expires'],
  ['producer/offline/4.4?delivery.timeout.ms=45000', 'The record fails after 45 s, when the delivery timeout expires'],
  ['producer/offline-at-start/4.4', 'The record fails after 60 s, when max.block.ms expires'],
  ['producer/freezes/0.8.2', 'The record waits forever'],
  ['producer/offline/librdkafka', 'The record fails after 300 s, when the message timeout expires'],
  ['producer/offline-at-start/librdkafka', 'The record fails after 300 s, when the message timeout expires'],
  [
    'producer/offline/librdkafka?message.timeout.ms=45000',
    'The record fails after 45 s, when the message timeout expires',
  ],
  ['consumer/crashes/4.4', 'Reading stops for 47 s. Most of that is the session timeout'],
])('%s: %s', (address, expected) => {
  const { state } = parseFigureAddress(`learn/${address}`)
  const { run, all } = pictureIn(editedFigure(state).scenario)
  expect(headlineText(headlineOfFigure(run, all[0].periods, state.situation))).toBe(expected)
})
