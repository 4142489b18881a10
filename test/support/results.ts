// Result helpers that work for any lab.

import { expect } from 'vitest'
import { findAdvice } from '../../src/analysis/advice/whatToSet.ts'
import { drawChoice } from '../../src/analysis/answer/drawChoice.ts'
import { chooseDrawnRun } from '../../src/analysis/answer/drawnRun.ts'
import { headlineText } from '../../src/analysis/answer/headline.ts'
import { headlineOf } from '../../src/analysis/answer/lead.ts'
import { sampleRun } from '../../src/analysis/causes/sampleRun.ts'
import { testSampledRun, testTable } from '../../src/analysis/causes/testTable.ts'
import { reasonOf } from '../../src/analysis/export/reason.ts'
import { reportOf } from '../../src/analysis/export/report.ts'
import { normalizeSpaces } from '../../src/analysis/export/transcript.ts'
import { withOnlyTable } from '../../src/analysis/results/analysis.ts'
import { headContentOf } from '../../src/analysis/results/headline/heads.ts'
import { shortResultsOf } from '../../src/analysis/results/headline/shortResults.ts'
import { chooseCompared, comparedOf } from '../../src/analysis/results/mainMeasure.ts'
import { measuresBySeverity } from '../../src/analysis/results/measures.ts'
import { textsOf } from '../../src/analysis/results/notes/note.ts'
import { notesOf } from '../../src/analysis/results/notes/notes.ts'
import type { Compared } from '../../src/analysis/results/result.ts'
import type { Run } from '../../src/analysis/results/run.ts'
import { perform, runScenario } from '../../src/analysis/results/runScenario.ts'
import { findCauseChain, findDecidingSetting } from '../../src/analysis/results/story/causeChain.ts'
import { describeBriefly } from '../../src/analysis/results/story/sentences.ts'
import { detailsOf } from '../../src/analysis/results/text/details.ts'
import { initialEvent } from '../../src/analysis/results/view.ts'
import { buildLanes } from '../../src/base/core/lanes/laneBuilder.ts'
import { toPlainText } from '../../src/base/core/text/richText.ts'
import type { EventIndex, Trace } from '../../src/base/core/trace/trace.ts'
import { limits } from '../../src/base/scenario/limits.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { reasonsIn } from './reasons.ts'
import { engineFor, modelOf, runOf } from './run.ts'

export const variantResult = (trace: Trace, scenario: Scenario, variant: number) =>
  modelOf(scenario).resultOf(trace, scenario, variant)

export const detailsText = (scenario: Scenario, variant = 0) =>
  detailsOf(runOf(scenario), variant).map(toPlainText).join(' ')

/** The run with its analysis, and with advice that lacks its tables. */
export function analyzed(run: Run, compared: Compared = comparedOf(run)) {
  const tested = perform(testTable(run, compared))
  return { ...run, analysis: tested.table, advice: perform(findAdvice(run, tested)) }
}

export const testedReason = (run: Run, compared = chooseCompared(run)) => reasonOf(withTable(run, compared), compared)

/** The run with its analysis, but without the advice. */
export function withTable(run: Run, compared: Compared = chooseCompared(run)): Run {
  return { ...run, analysis: perform(testTable(run, compared)).table }
}

/** The report of the library's `analyze` without the situations and the advice, which take most of the runs. */
export function testedReportOf(scenario: Scenario) {
  const ownRun = runScenario(scenario, { eventLimit: limits.eventsHeadless })
  const sampled = perform(sampleRun(ownRun))
  const tabled = { ...ownRun, analysis: withOnlyTable(sampled.tableRuns) }
  const run = drawChoice(tabled, perform(chooseDrawnRun(tabled, comparedOf(tabled))))
  return reportOf({ ...run, analysis: perform(testSampledRun(run, comparedOf(run), sampled)).table })
}

/** The notes about the other measures of the drawn run. */
export const otherResultsOf = (run: Run, compared: Compared): string[] =>
  textsOf(notesOf(run, compared).filter(({ id }) => id === 'harm' || id === 'loss'))

/** The headline of a scenario with its other results, and its reason, as plain text. */
export function headlineTextsOf(scenario: Scenario, compared?: Compared, eventLimit?: number) {
  const run = runScenario(scenario, { eventLimit })
  const pair = compared ?? chooseCompared(run)
  return {
    sentence: [headlineText(headlineOf(run, pair)), ...otherResultsOf(run, pair).map((text) => text.slice(0, -1))].join(
      '. ',
    ),
    get reason() {
      return testedReason(run, pair)
    },
  }
}

/** `headline | reason`. */
export const headlineLine = (...request: Parameters<typeof headlineTextsOf>) =>
  Object.values(headlineTextsOf(...request)).join(' | ')

/** The figures in the head of a variant. */
export const headFiguresIn = (run: Run, variant: number): string[] =>
  headContentOf(run, variant, {}).figures.map(({ words }) => normalizeSpaces(words.join('')))

/** `figure, outcome | figure, outcome`. */
export const bandsLine = (run: Run) =>
  shortResultsOf(run)
    .map(({ figure, outcome }) => [figure, outcome].filter(Boolean).join(', '))
    .join(' | ')

export const firstEventOf = (run: Run, compared: Compared = chooseCompared(run)) => initialEvent(run, compared)

/** Checks the headline, the words for reasons and the first event of each variant and each pair, on each measure. */
export function expectCompleteTexts(given: Run): void {
  const pairs = given.traces.flatMap((_, b): Compared[] => [
    [b],
    ...given.traces.slice(0, b).map((_, a): Compared => [a, b]),
  ])
  const broken =
    /undefined|NaN|Infinity|object|#|\bever\b(?! reads)|−| {2}| [,.]|(?<![\d.,])1 (records|writes|replicas|times)/
  for (const measure of [undefined, ...measuresBySeverity(given)]) {
    const run = { ...given, scenario: { ...given.scenario, measure } }
    expect(bandsLine(run)).not.toMatch(broken)
    for (const variant of measure === undefined ? [] : run.traces.keys())
      for (const { text } of reasonsIn(run, measure, variant))
        expect(text).not.toMatch(/undefined|NaN|Infinity|object|\bever\b/)
    for (const pair of pairs) {
      const headline = headlineOf(run, pair)
      expect(`${headlineText(headline)}.`).toMatch(/^\S.+[^. ]\.$/)
      expect(headlineText(headline)).not.toMatch(broken)
      expect(reasonOf(run, pair)).toMatch(/^\S.+[^. ]\.$/)
      const event = firstEventOf(run, pair)
      if (!event) continue
      expect(pair).toContain(event.variant)
      expect(sentence(run.traces[event.variant], event.event)).not.toBe('')
    }
  }
}

/** Builds the periods and the lane of state of a run synchronously. */
export const lanesOfRun = (trace: Trace, input: object) => buildLanes(engineFor(input).lanes(trace, input).builder)

export const sentence = (trace: Trace, event: EventIndex) => modelOf(trace).events.sentence(trace, event)

/** The event and its causes, the newest first, each with the sentence that Why shows for it. */
export function causesOf(trace: Trace, event: EventIndex) {
  const run = { model: modelOf(trace), traces: [trace] }
  return findCauseChain(run, 0, event).map((cause) => ({ event: cause, text: describeBriefly(run, 0, cause) }))
}

/** The setting that Why names for an event, as `key=value`. */
export function decidedBy(trace: Trace, event: EventIndex, scenario: Scenario, variant: number): string | undefined {
  const setting = findDecidingSetting({ model: modelOf(trace), scenario, traces: { [variant]: trace } }, variant, event)
  return setting && `${setting.key}=${setting.value}`
}
