// Presents a talk.

import { useEffect, useLayoutEffect, useState } from 'react'
import type { FigureState } from '../../analysis/learn/figures/state.ts'
import { linesOfText } from '../../base/talk/talk.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useDocumentTitle } from '../frame/useDocumentTitle.ts'
import { SlideMachine } from '../machine/StateMachines.tsx'
import type { SlideActions } from '../present/ExportMenu.tsx'
import { Slide } from '../present/Slide.tsx'
import { SlideWords } from '../present/SlideWords.tsx'
import { Verdicts } from '../present/Verdicts.tsx'
import { isComparison } from '../state/answer.ts'
import { reportLoadError } from '../state/loadError.ts'
import { namedSlide } from '../state/presentation.ts'
import { reportDrawn } from '../state/run.ts'
import { useRoute } from '../state/shownRoute.ts'
import { useAppState } from '../state/state.ts'
import { useIsSweep } from '../state/sweepTab.ts'
import { showPicture } from '../state/view/view.ts'
import { ComparisonTable } from './ComparisonTable.tsx'
import { FigurePicture, FigureWords } from './FigureSlide.tsx'
import { findList, type OpenedSlide } from './openSlides.ts'
import { drawSlide, drawSlides } from './slideImages.ts'
import { SlideStage } from './stage.ts'
import { captionOfStaged, wordsOfStaged } from './stagedWords.ts'
import './talk.css'

type Props = {
  readonly title: string
  /** There is at least one. */
  readonly slides: readonly OpenedSlide[]
  /** Adds the slides with these indexes to the user's own talk. That talk has no such function. */
  readonly add: ((indexes: readonly number[]) => void) | undefined
  readonly sharedAddress?: ((index: number) => string) | undefined
}

export function TalkPlayer({ title, slides: stored, add, sharedAddress }: Props) {
  // A figure has its values in itself, so an edit replaces its slide.
  const [slides, setSlides] = useState(stored)
  const [stage] = useState(() => new SlideStage())
  const [index, setIndex] = useState(() => Math.min(namedSlide(), slides.length - 1))
  const route = useRoute()
  // biome-ignore lint/correctness/useExhaustiveDependencies: the user can type another number into the address.
  useEffect(() => setIndex(Math.min(namedSlide(), slides.length - 1)), [route])
  const slide = slides[index]
  const list = 'scenario' in slide ? findList(slide) : undefined
  const runSlide = 'scenario' in slide && !list ? slide : undefined
  function showRunSlide(): void {
    if (runSlide) stage.show(runSlide).catch(reportLoadError)
  }
  useLayoutEffect(() => stage.begin(), [stage])
  useLayoutEffect(showRunSlide, [runSlide, stage])
  useDocumentTitle(title)

  const staged = stage.useStaged((each) => (each?.slide === runSlide ? each : undefined))
  const run = useAppState((state) => staged && state.run)
  const isSweep = useIsSweep()
  const actions: SlideActions = {
    title,
    drawCurrent: (options) => drawSlide(stage, slide, options),
    drawAll: (options) => drawSlides(stage, slides, options).finally(showRunSlide),
    addCurrent: add && (() => add([index])),
    addAll: add && (() => add([...slides.keys()])),
    sharedAddress: sharedAddress && (() => sharedAddress(index)),
  }
  const frame = { run, index, actions, count: slides.length, onStep: setIndex, onTab: showTab, canPlay: false }

  if ('heading' in slide)
    return (
      <Slide {...frame} picture={<Lines text={slide.text} />}>
        <SlideWords kind="text" sentence={slide.heading} />
      </Slide>
    )
  if ('figure' in slide) {
    const edit = (figure: FigureState): void => setSlides(slides.with(index, { ...slide, figure }))
    return (
      <Slide {...frame} picture={<FigurePicture key={index} state={slide.figure} onEdit={edit} />}>
        <FigureWords key={`words ${index}`} {...slide} />
      </Slide>
    )
  }
  if (list)
    return (
      <Slide {...frame} picture={<Verdicts verdicts={list.verdicts} />}>
        <SlideWords kind="verdicts" caption={slide.caption} label={list.caption} sentence={list.text} />
      </Slide>
    )

  const kind = staged?.step?.kind ?? slide.kind ?? 'view'
  const words = staged
    ? { ...wordsOfStaged(staged), caption: captionOfStaged(staged) }
    : { sentence: '', caption: slide.caption }
  const isAnswer = kind === 'answer' || kind === 'view'
  const table = run && isAnswer && isComparison(run) && <ComparisonTable run={run} />
  return (
    <Slide
      {...frame}
      canPlay={kind === 'live' || ((kind === 'step' || kind === 'view') && !isSweep)}
      isAnswer={isAnswer}
      aside={run && kind === 'step' ? <SlideMachine /> : table}
    >
      <SlideWords kind={kind} {...words} />
    </Slide>
  )
}

const showTab = (tab: 'messages' | 'cluster' | undefined): void => showPicture(tab ?? 'timeline')

function Lines({ text }: { readonly text: string }) {
  useEffect(() => reportDrawn(), [])
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the text scrolls in a low window, also with the keyboard
    <section className="talk-lines" aria-label="Text" tabIndex={0}>
      {linesOfText(text).map((line, index) => (
        <p key={index}>{withNonBreakingSpaces(line)}</p>
      ))}
    </section>
  )
}
