import { useLayoutEffect, useMemo, useState } from 'react'
import type { VerdictSlide } from '../../analysis/documents/verdictSlide.ts'
import { verdictSlideOf } from '../../analysis/documents/verdictSlide.ts'
import { type AutomaticStep, automaticStepsOf, indexOfPlace } from '../../analysis/present/automaticSteps.ts'
import type { Compared } from '../../analysis/results/result.ts'
import { toVerdictSlide } from '../../drawing/image/slide/verdicts.ts'
import type { SvgImage } from '../../drawing/image/svg.ts'
import { changeSlides, firstSlideOf } from '../state/presentation.ts'
import { comparedIn } from '../state/results.ts'
import { appState, isDrag, type StoredRun, useAppState } from '../state/state.ts'
import { visibleRange } from '../state/view/view.ts'
import type { SlideImages } from './ExportMenu.tsx'
import { Slide } from './Slide.tsx'
import { findClaimSlide, SlideWords } from './SlideWords.tsx'
import { withSentMessages } from './sentMessages.ts'
import { beginAutomaticSteps, showAutomaticStep } from './showAutomaticStep.ts'
import { drawEachStep, drawStep } from './slideImage.ts'
import { Verdicts } from './Verdicts.tsx'
import type { PictureTab } from './ViewSwitch.tsx'

/**
 * The step that the presenter has gone to. The opening and the end have a view of their own. With `isSwitched`, the presenter
 * has chosen another one for this step.
 */
type Place = AutomaticStep & { readonly isSwitched?: true }

/** The steps of the current run. An edit lasts until the presentation ends, and the steps follow it. */
export function AutomaticSteps({ run }: { readonly run: StoredRun }) {
  const [tab, setTab] = useState(() => appState().view.chosen.tab)
  const [claimSlide] = useState(findClaimSlide)
  const [verdictSlide] = useState(() => verdictSlideOf(run.scenario))
  const compared = useAppState((state) => comparedIn(run, state.view.chosen.compared))
  const steps = useSteps(run, compared, tab)
  const firstStepIndex = claimSlide ? 1 : 0
  const count = firstStepIndex + steps.length + (verdictSlide ? 1 : 0)
  const findList = (slide: number): VerdictSlide | undefined => {
    if (slide < firstStepIndex) return claimSlide
    return slide >= firstStepIndex + steps.length ? verdictSlide : undefined
  }

  const [firstIndex] = useState(() => firstSlideOf(count))
  const [place, setPlace] = useState<Place>(steps[firstIndex - firstStepIndex] ?? steps[0])
  const [verdicts, setVerdicts] = useState(findList(firstIndex))
  const stepIndex = indexOfPlace(steps, place)
  const listIndex = verdicts === claimSlide ? 0 : count - 1
  const index = verdicts ? listIndex : firstStepIndex + stepIndex

  const step = steps[stepIndex]
  const shown = useMemo(() => chooseShownStep(step, place), [step, place])
  const holdsAxis = useAppState((state) => isDrag(state.gesture)) && shown.kind !== 'live'
  useLayoutEffect(beginAutomaticSteps, [])
  useLayoutEffect(() => showAutomaticStep(shown, { holdsAxis }), [shown, holdsAxis])

  const goTo = (to: number): void => {
    setVerdicts(findList(to))
    if (!findList(to)) setPlace(steps[to - firstStepIndex])
  }
  const switchTo = (chosen: PictureTab): void => {
    setTab(chosen)
    changeSlides({ tab: chosen ?? 'timeline' })
    // Only Cluster can play a running system.
    setPlace({ ...step, kind: step.kind === 'live' ? 'situation' : step.kind, tab: chosen, isSwitched: true })
  }
  const images: SlideImages = {
    drawCurrent: (options) => (verdicts ? toVerdictSlide(verdicts, options) : drawStep(step, options)),
    async drawAll(options) {
      const drawList = (list: VerdictSlide | undefined): SvgImage[] => (list ? [toVerdictSlide(list, options)] : [])
      return [...drawList(claimSlide), ...drawEachStep(steps, options), ...drawList(verdictSlide)]
    },
  }
  const kind = verdicts ? 'verdicts' : step.kind
  const { caption, text } = verdicts ?? step
  return (
    <Slide
      {...{ run, index, count, images }}
      onStep={goTo}
      onTab={switchTo}
      canPlay={kind === 'live'}
      isAnswer={kind === 'answer'}
      picture={verdicts && <Verdicts verdicts={verdicts.verdicts} />}
    >
      <SlideWords kind={kind} caption={caption} text={kind === 'answer' ? '' : text} />
    </Slide>
  )
}

function useSteps(run: StoredRun, compared: Compared, tab: AutomaticStep['tab']): readonly AutomaticStep[] {
  return useMemo(() => {
    const isKept = appState().view.fitted.preferredAxis && tab !== 'cluster'
    const range = isKept ? visibleRange(appState()) : undefined
    return withSentMessages(run, automaticStepsOf(run, { compared, tab, range }))
  }, [run, compared, tab])
}

/** Returns the step as it is drawn. */
function chooseShownStep(step: AutomaticStep, place: Place): AutomaticStep {
  // A running system plays on when it gets a fault.
  if (place.kind === 'live') return place
  return place.isSwitched ? { ...step, tab: place.tab } : step
}
