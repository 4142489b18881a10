// Draws the slide that the store shows as an image.

import type { Snapshot } from '../../analysis/export/snapshot.ts'
import type { AutomaticStep } from '../../analysis/present/automaticSteps.ts'
import { toSlide } from '../../drawing/image/slide/slide.ts'
import { answerWordsOf, type SlideWords } from '../../drawing/image/slide/words.ts'
import type { SvgImage, SvgOptions } from '../../drawing/image/svg.ts'
import { currentSnapshot } from '../share/snapshot.ts'
import { sweepImage } from '../share/sweepEntries.ts'
import { appState } from '../state/state.ts'
import { finishedSweep, useSweep } from '../state/sweep.ts'
import { restoreView } from '../state/view/changeView.ts'
import { showAutomaticStep } from './showAutomaticStep.ts'

export type SlideOptions = Pick<SvgOptions, 'theme'>

/** Draws the picture that is shown. `wordsOf` returns the words above it. A sweep has its own image. */
export function drawShownSlide(wordsOf: (snapshot: Snapshot) => SlideWords, options: SlideOptions): SvgImage {
  const hasSweep = appState().view.chosen.tab === 'sweep' && finishedSweep(useSweep.getState()) !== undefined
  if (hasSweep) return sweepImage(options.theme)
  const snapshot = { ...currentSnapshot(), claim: undefined, shownUntil: appState().view.fitted.shownUntil }
  return toSlide(snapshot, wordsOf(snapshot), options)
}

/** Draws an automatic step that is shown. */
export const drawStep = (step: AutomaticStep, options: SlideOptions): SvgImage =>
  drawShownSlide((snapshot) => wordsOfStep(step, snapshot), options)

/** Shows and draws each step, and brings the view back before the page is painted again. */
export function drawEachStep(steps: readonly AutomaticStep[], options: SlideOptions): SvgImage[] {
  const { view } = appState()
  try {
    return steps.map((step) => {
      showAutomaticStep(step, { holdsAxis: false })
      return drawStep(step, options)
    })
  } finally {
    restoreView(view)
  }
}

function wordsOfStep({ kind, caption, text }: AutomaticStep, snapshot: Snapshot): SlideWords {
  if (kind === 'answer') return answerWordsOf(snapshot)
  if (kind === 'live') return { ...answerWordsOf(snapshot), caption: text }
  return { caption, sentence: [text], namesTime: kind === 'machine' }
}
