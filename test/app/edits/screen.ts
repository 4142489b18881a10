// Reads what the page says about its run, with the functions that its components call.

import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { headlineOf } from '../../../src/analysis/answer/lead.ts'
import { explanationLinesOf, formatExplanationLine } from '../../../src/analysis/results/explanations/lines.ts'
import { asHeading, variantName } from '../../../src/analysis/results/headline/variantNames.ts'
import { isMethod } from '../../../src/analysis/results/notes/note.ts'
import { notesOf } from '../../../src/analysis/results/notes/notes.ts'
import { whyOf } from '../../../src/analysis/results/story/why.ts'
import { comparedIn } from '../../../src/app/state/results.ts'
import { appState } from '../../../src/app/state/state.ts'
import { baselineScenarioIn } from '../../../src/app/state/view/baseline.ts'
import { visibleRange } from '../../../src/app/state/view/view.ts'
import { visibleLanes } from '../../../src/app/state/view/visibleLanes.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { shownTitle } from '../../../src/base/scenario/shownTitle.ts'

export function readScreen() {
  const state = appState()
  const { run, baselineRun, draft, view } = state
  const compared = comparedIn(run, view.chosen.compared)
  return {
    run,
    was: baselineRun,
    compared,
    title: shownTitle(draft.scenario, { marksEdits: !baselineScenarioIn(state) }),
    headline: headlineText(headlineOf({ ...run, was: baselineRun }, compared)),
    explanations: explanationLinesOf(run, compared),
    notes: notesOf({ ...run, was: baselineRun }, compared).filter((note) => !isMethod(note)),
    why: whyOf(run, compared, compared[0]),
    groups: visibleLanes(state).groups,
    range: visibleRange(state),
  }
}

export type Screen = ReturnType<typeof readScreen>

function formatStep({ time, text, repeats, omitted }): string {
  const remarks = [repeats, omitted > 0 && `after ${omitted} other ${omitted === 1 ? 'step' : 'steps'}`]
    .filter(Boolean)
    .map((remark) => ` (${remark})`)
  return `    ${time.padStart(8)}  ${text}${remarks.join('')}`
}

function formatExplanation(line): string {
  return `Explains: ${toPlainText(formatExplanationLine(line))}`
}

/** Returns the screen as text, below a heading that names the edit. */
export function formatScreen(heading: string, { run, title, headline, explanations, notes, why }: Screen): string {
  const lines = [
    `## ${heading}`,
    `Title:    ${title}`,
    `Headline: ${headline}`,
    ...explanations.map(formatExplanation),
    ...notes.map(({ text }) => `Note:     ${toPlainText(text)}`),
  ]
  if (why.beginning.length > 0) lines.push('  Both', ...why.beginning.map(formatStep))
  for (const { variant, steps, remark } of why.stories) {
    lines.push(`  ${asHeading(variantName(run.scenario, variant))}`, ...steps.map(formatStep))
    if (remark) lines.push(`              ${remark}`)
  }
  return `${lines.join('\n').replace(/[\u00a0\u202f]/g, ' ')}\n`
}

export const headlineWordsOf = (run, compared) => headlineOf(run, compared).sentence
