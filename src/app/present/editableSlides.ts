// Turns the slides that Present makes into steps that the user can edit.

import type { AutomaticStep } from '../../analysis/present/automaticSteps.ts'
import { automaticStepsOf } from '../../analysis/present/automaticSteps.ts'
import { headlineOf, headlineText } from '../../analysis/results/headline/headline.ts'
import type { PresentedStep, View } from '../../base/scenario/declared/view.ts'
import { limits } from '../../base/scenario/limits.ts'
import { comparedIn } from '../state/results.ts'
import type { AppState, StoredRun } from '../state/state.ts'
import { stepValuesOf } from './stepValues.ts'

/** Returns a step for each slide of a run. A step shows the whole picture, with the cursor at the slide's moment. */
export function copyAutomaticSteps(run: StoredRun, state: AppState): PresentedStep[] {
  const { compared: chosenPair, tab } = state.view.chosen
  const compared = comparedIn(run, chosenPair)
  const values = stepValuesOf(state.draft.scenario)
  const slides = automaticStepsOf(run, { compared, tab }).slice(0, limits.presentedSteps)

  return slides.map((slide) => {
    const text = slide.kind === 'answer' ? `${headlineText(headlineOf(run, compared))}.` : writeText(slide)
    const view = {
      ...viewOfSlide(slide),
      ...(chosenPair?.[1] !== undefined && { compared: [chosenPair[0], chosenPair[1]] as const }),
    }
    return { text: text.slice(0, limits.stepLength), view, ...(values && { values }) }
  })
}

const writeText = ({ kind, caption, text }: AutomaticStep): string => (kind === 'event' ? `${caption}: ${text}` : text)

function viewOfSlide({ range, tab, playhead, variant, event }: AutomaticStep): View {
  return {
    from: Math.floor(range.from),
    to: Math.ceil(range.to),
    ...(tab && { tab }),
    ...(playhead !== undefined && { playhead: Math.floor(playhead) }),
    ...(variant !== undefined && { selected: [variant, event ?? 0] as const }),
  }
}
