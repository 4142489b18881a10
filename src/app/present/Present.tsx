import { useEffect, useLayoutEffect, useState } from 'react'
import type { PresentedStep } from '../../base/scenario/declared/view.ts'
import { shownTitle } from '../../base/scenario/shownTitle.ts'
import type { SvgImage } from '../../drawing/image/svg.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { Notices } from '../frame/Notices.tsx'
import { listenForShortcuts } from '../frame/shortcuts.ts'
import { StateMachine } from '../machine/StateMachine.tsx'
import { openDialog, usePanels } from '../state/panels.ts'
import { endsRun, type StoredRun, useAppState } from '../state/state.ts'
import { useIsSweep } from '../state/sweepTab.ts'
import { showPicture } from '../state/view/view.ts'
import { AutomaticSteps } from './AutomaticSteps.tsx'
import type { SlideImages } from './ExportMenu.tsx'
import { stopPresenting, usePresenting } from './presenting.ts'
import { Slide } from './Slide.tsx'
import { beginSteps, presentStep } from './showStep.ts'
import { drawShownSlide, type SlideOptions } from './slideImage.ts'

/** The scenario on the whole screen, step by step. Without steps of its own, it tells the story of its run. */
export default function Present() {
  const run = useAppState((state) => state.run)
  const [stored] = useState(useAppState((state) => state.draft.scenario.steps))
  usePresenting()
  useEffect(() => listenForShortcuts(() => openDialog('help')), [])
  useEffect(() => (run ? undefined : stopPresenting()), [run])
  const isOutdated = useAppState((state) => endsRun(state.notice))
  if (!run) return null
  return (
    <>
      {isOutdated && <Notices />}
      {stored ? <StoredSteps run={run} steps={stored} /> : <AutomaticSteps run={run} />}
    </>
  )
}

function StoredSteps({ run, steps }: { readonly run: StoredRun; readonly steps: readonly PresentedStep[] }) {
  const [index, setIndex] = useState(() => Math.min(usePanels.getState().slide ?? 0, steps.length - 1))
  const isSweep = useIsSweep()
  useLayoutEffect(() => presentStep(steps[index]), [steps, index])
  useEffect(beginSteps, [])
  const drawShown = ({ text }: PresentedStep, options: SlideOptions): SvgImage =>
    drawShownSlide(
      ({ scenario }) => ({ caption: shownTitle(scenario, { marksEdits: false }), sentence: [text] }),
      options,
    )
  const images: SlideImages = {
    drawCurrent: (options) => drawShown(steps[index], options),
    async drawAll(options) {
      const slides: SvgImage[] = []
      for (const step of steps) {
        await new Promise<void>((resolve) => presentStep(step, resolve))
        slides.push(drawShown(step, options))
      }
      presentStep(steps[index])
      return slides
    },
  }
  return (
    <Slide
      {...{ run, index, images }}
      count={steps.length}
      onStep={setIndex}
      onTab={(tab) => showPicture(tab ?? 'timeline')}
      canPlay={!isSweep}
      aside={!isSweep && <StateMachine />}
    >
      <div>
        <h1 className="unseen">{shownTitle(run.scenario) || 'Untitled scenario'}</h1>
        <p className="present-text" role="status">
          {withNonBreakingSpaces(steps[index].text)}
        </p>
      </div>
    </Slide>
  )
}
