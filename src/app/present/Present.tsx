import { useEffect, useLayoutEffect, useState } from 'react'
import type { VerdictSlide } from '../../analysis/documents/verdictSlide.ts'
import { verdictSlideOf } from '../../analysis/documents/verdictSlide.ts'
import type { Snapshot } from '../../analysis/export/snapshot.ts'
import type { PresentedStep } from '../../base/scenario/declared/view.ts'
import { shownTitle } from '../../base/scenario/shownTitle.ts'
import { toVerdictSlide } from '../../drawing/image/slide/verdicts.ts'
import type { SvgImage } from '../../drawing/image/svg.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { Notices } from '../frame/Notices.tsx'
import { listenForShortcuts } from '../frame/shortcuts.ts'
import { SlideMachine } from '../machine/StateMachines.tsx'
import { openDialog } from '../state/panels.ts'
import { firstSlideOf } from '../state/presentation.ts'
import { appState, endsRun, type StoredRun, useAppState } from '../state/state.ts'
import { useIsSweep } from '../state/sweepTab.ts'
import { changeView } from '../state/view/changeView.ts'
import { showPicture } from '../state/view/view.ts'
import { AutomaticSteps } from './AutomaticSteps.tsx'
import type { SlideImages } from './ExportMenu.tsx'
import { slideOfStep } from './editableSlides.ts'
import { usePresenting } from './presenting.ts'
import { Slide } from './Slide.tsx'
import { findClaimSlide, SlideWords } from './SlideWords.tsx'
import { withSentMessages } from './sentMessages.ts'
import { showAutomaticStep } from './showAutomaticStep.ts'
import { beginSteps, presentStep } from './showStep.ts'
import { drawShownSlide, drawStep, type SlideOptions } from './slideImage.ts'
import { Verdicts } from './Verdicts.tsx'

/** The scenario on the whole screen, step by step. Without steps of its own, it tells the story of its run. */
export default function Present() {
  const run = useAppState((state) => state.run)
  const [stored] = useState(useAppState((state) => state.draft.scenario.steps))
  usePresenting()
  useEffect(() => listenForShortcuts(() => openDialog('help')), [])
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
  const [claimSlide] = useState(findClaimSlide)
  const firstStepIndex = claimSlide ? 1 : 0
  const count = firstStepIndex + steps.length
  const [index, setIndex] = useState(() => firstSlideOf(count))
  const step = steps[Math.max(index - firstStepIndex, 0)]
  const isSweep = useIsSweep()
  useLayoutEffect(beginSteps, [])
  useLayoutEffect(() => showStoredStep(step), [step])

  const verdicts = index < firstStepIndex ? claimSlide : verdictsOf(step, run)
  const images: SlideImages = {
    drawCurrent: (options) => (verdicts ? toVerdictSlide(verdicts, options) : drawShown(step, options)),
    async drawAll(options) {
      const slides = claimSlide ? [toVerdictSlide(claimSlide, options)] : []
      for (const each of steps) {
        await new Promise<void>((resolve) => showStoredStep(each, resolve))
        slides.push(drawShown(each, options))
      }
      showStoredStep(step)
      return slides
    },
  }
  const kind = verdicts ? 'verdicts' : step.kind
  const { caption = '', text } = verdicts ?? step
  return (
    <Slide
      {...{ run, index, count, images }}
      onStep={setIndex}
      onTab={(tab) => showPicture(tab ?? 'timeline')}
      canPlay={kind ? kind === 'live' : !isSweep}
      isAnswer={kind === 'answer'}
      picture={verdicts && <Verdicts verdicts={verdicts.verdicts} />}
      aside={!kind && <SlideMachine />}
    >
      {kind ? (
        <SlideWords {...{ kind, caption, text }} />
      ) : (
        <div>
          <h1 className="unseen">{shownTitle(run.scenario) || 'Untitled scenario'}</h1>
          <p className="present-text" role="status">
            {withNonBreakingSpaces(text)}
          </p>
        </div>
      )}
    </Slide>
  )
}

/** A copy of an automatic slide hides as much of the run as that slide did. */
function showStoredStep(step: PresentedStep, onShown?: () => void): void {
  presentStep(step, () => {
    const { run } = appState()
    const slide = run && slideOfStep(step, run)
    if (run && slide) {
      changeView({ showsAllFaults: true, realRun: false })
      showAutomaticStep(withSentMessages(run, [slide])[0], { holdsAxis: false })
    }
    onShown?.()
  })
}

function verdictsOf({ kind, text }: PresentedStep, { scenario }: StoredRun): VerdictSlide | undefined {
  const slide = kind === 'verdicts' ? verdictSlideOf(scenario) : undefined
  return slide && { ...slide, text }
}

function drawShown(step: PresentedStep, options: SlideOptions): SvgImage {
  const { run } = appState()
  const verdicts = run && verdictsOf(step, run)
  if (verdicts) return toVerdictSlide(verdicts, options)
  const slide = run && slideOfStep(step, run)
  if (slide && !(slide.kind === 'answer' && slide.text)) return drawStep(slide, options)
  const wordsOf = ({ scenario }: Snapshot) => ({
    caption: shownTitle(scenario, { marksEdits: false }),
    sentence: [step.text],
  })
  return drawShownSlide(wordsOf, options)
}
