// Draws the slides of a talk as images.

import { headlineText } from '../../analysis/answer/headline.ts'
import type { Snapshot } from '../../analysis/export/snapshot.ts'
import { editedFigure } from '../../analysis/learn/figures/state.ts'
import type { RunSlide } from '../../analysis/talk/runSlide.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { linesOfText } from '../../base/talk/talk.ts'
import { figureImageOf } from '../../drawing/image/figure.ts'
import { toTextSlide } from '../../drawing/image/slide/text.ts'
import { toVerdictSlide } from '../../drawing/image/slide/verdicts.ts'
import { answerWordsOf, type SlideWords } from '../../drawing/image/slide/words.ts'
import type { SvgImage } from '../../drawing/image/svg.ts'
import { drawShownSlide, type SlideOptions } from '../present/slideImage.ts'
import { documentOptions } from '../share/snapshot.ts'
import { useAnalysis } from '../state/analysis.ts'
import { isComparison } from '../state/answer.ts'
import { orderRuns } from '../state/pictureRuns.ts'
import { useVisits } from '../state/shownRoute.ts'
import { appState, type StoredRun } from '../state/state.ts'
import { finishedSweep, useSweep } from '../state/sweep.ts'
import { type FigureSlide, findList, type OpenedSlide } from './openSlides.ts'
import { SlideStage, type StagedSlide } from './stage.ts'
import { captionOfStaged, wordsOfStaged } from './stagedWords.ts'

/** A sweep can take minutes, so an export does not run it. The headline of its scenario would be about something else. */
export const SWEEP_NOTE = 'This slide is a chart of many runs. Open it to see the chart.'

export const isSweep = ({ view }: RunSlide): boolean => view?.tab === 'sweep'

/** Gives `use` a stage of its own, while no talk is being presented. It ends early if the user goes to another screen. */
export async function withStage<Result>(use: (stage: SlideStage) => Promise<Result>): Promise<Result> {
  const stage = new SlideStage()
  const end = stage.begin()
  const unsubscribe = useVisits.subscribe(end)
  try {
    return await use(stage)
  } finally {
    unsubscribe()
    end()
  }
}

/** Shows a slide, and waits for the table if it is a comparison. Rejects if its run fails, or if another slide comes first. */
export async function showCompletely(stage: SlideStage, slide: RunSlide): Promise<StagedSlide> {
  if (stage.useStaged.getState()?.slide !== slide) await stage.show(slide)
  if (isComparison(appState().run)) await whenTested()
  const staged = stage.useStaged.getState()
  if (staged?.slide !== slide) throw new Error('A slide was stopped before its run had ended.')
  return staged
}

function whenTested(): Promise<void> {
  return new Promise((resolve) => {
    function check(): void {
      if (useAnalysis.getState().isTesting) return
      unsubscribe()
      resolve()
    }
    const unsubscribe = useAnalysis.subscribe(check)
    check()
  })
}

export async function drawSlides(
  stage: SlideStage,
  slides: readonly OpenedSlide[],
  options: SlideOptions,
): Promise<SvgImage[]> {
  const images: SvgImage[] = []
  for (const slide of slides) images.push(await drawSlide(stage, slide, options))
  return images
}

export async function drawSlide(stage: SlideStage, slide: OpenedSlide, options: SlideOptions): Promise<SvgImage> {
  if ('heading' in slide) return toTextSlide(slide.heading, linesOfText(slide.text), options)
  if ('figure' in slide) return drawFigure(slide, options)
  const list = findList(slide)
  if (list) return toVerdictSlide({ ...list, text: slide.caption || list.text }, options)
  const isSweepOnScreen = stage.useStaged.getState()?.slide === slide && finishedSweep(useSweep.getState())
  if (isSweep(slide) && !isSweepOnScreen)
    return toTextSlide(slide.caption || slide.label || 'A sweep', [SWEEP_NOTE], options)
  const staged = await showCompletely(stage, slide)
  return drawShownSlide((snapshot) => wordsOfImage(staged, snapshot), options)
}

/** An image has two lines of words. So with a caption, the product's sentence takes the place of the small line. */
function wordsOfImage(staged: StagedSlide, snapshot: Snapshot): SlideWords {
  const words = productWordsOf(staged, snapshot)
  const caption = captionOfStaged(staged)
  return caption ? { ...words, caption: headlineText(words), sentence: [caption] } : words
}

export function productWordsOf(staged: StagedSlide, snapshot: Snapshot): SlideWords {
  const answer = answerWordsOf({ ...snapshot, claim: undefined })
  const { label = answer.caption, sentence } = wordsOfStaged(staged)
  return {
    caption: label,
    sentence: sentence === undefined ? answer.sentence : [sentence],
    namesTime: staged.step?.kind === 'machine',
  }
}

export const runFigure = ({ figure }: FigureSlide): Promise<StoredRun> => runForPicture(editedFigure(figure).scenario)

export function runForPicture(scenario: Scenario): Promise<StoredRun> {
  return new Promise((resolve, reject) =>
    orderRuns({
      picture: {},
      requests: [{ scenario }],
      report: (result) => ('error' in result ? reject(new Error(result.error)) : resolve(result.runs[0])),
    }),
  )
}

async function drawFigure(slide: FigureSlide, { theme }: SlideOptions): Promise<SvgImage> {
  const run = await runFigure(slide)
  const titled = slide.caption ? { ...run, scenario: { ...run.scenario, title: slide.caption } } : run
  return figureImageOf(titled, slide.figure, { url: undefined, date: documentOptions().date, theme: theme ?? 'light' })
}
