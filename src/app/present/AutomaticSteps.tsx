import { useLayoutEffect, useMemo, useState } from 'react'
import { listClosingSlides, slideOfClaim, type VerdictSlide } from '../../analysis/documents/verdictSlide.ts'
import { type AutomaticStep, indexOfPlace } from '../../analysis/present/automaticSteps.ts'
import { slideOfStep } from '../../analysis/talk/runSlide.ts'
import { shownTitle } from '../../base/scenario/shownTitle.ts'
import type { AddressSlide } from '../../base/talk/talk.ts'
import { toVerdictSlide } from '../../drawing/image/slide/verdicts.ts'
import { findLeadingClaim } from '../documents/useOpenClaim.ts'
import { changeSlidesTab, namedSlide } from '../state/presentation.ts'
import { withoutSlides } from '../state/presentedState.ts'
import { comparedIn } from '../state/results.ts'
import { labRoute } from '../state/shownRoute.ts'
import { appState, isDrag, type StoredRun, useAppState } from '../state/state.ts'
import { addSlides } from '../talk/addSlides.ts'
import { findRunKeys, slideOfState, toAddressSlide } from '../talk/shownSlide.ts'
import type { SlideActions } from './ExportMenu.tsx'
import { Slide } from './Slide.tsx'
import { SlideWords, wordsOf } from './SlideWords.tsx'
import { beginAutomaticSteps, listAutomaticSteps, showAutomaticStep } from './showAutomaticStep.ts'
import { drawEachStep, drawStep, type SlideOptions } from './slideImage.ts'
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
  const [opening] = useState(listOpeningSlides)
  const [closing] = useState(() => listClosingSlides(run.scenario))
  const compared = useAppState((state) => comparedIn(run, state.view.chosen.compared))
  const steps = useMemo(() => listAutomaticSteps(run, compared, tab), [run, compared, tab])
  const slides = [...opening, ...steps, ...closing]

  const [first] = useState(() => slides[Math.min(namedSlide(), slides.length - 1)])
  const [place, setPlace] = useState<Place>(isList(first) ? steps[0] : first)
  const [verdicts, setVerdicts] = useState(isList(first) ? first : undefined)
  const stepIndex = indexOfPlace(steps, place)
  const index = verdicts ? slides.indexOf(verdicts) : opening.length + stepIndex

  const step = steps[stepIndex]
  const shown = useMemo(() => chooseShownStep(step, place), [step, place])
  const holdsAxis = useAppState((state) => isDrag(state.gesture)) && shown.kind !== 'live'
  useLayoutEffect(beginAutomaticSteps, [])
  useLayoutEffect(() => showAutomaticStep(shown, { holdsAxis }), [shown, holdsAxis])

  const goTo = (to: number): void => {
    const slide = slides[to]
    setVerdicts(isList(slide) ? slide : undefined)
    if (!isList(slide)) setPlace(slide)
  }
  const switchTo = (chosen: PictureTab): void => {
    setTab(chosen)
    changeSlidesTab(chosen ?? 'timeline')
    // Only Cluster can play a running system.
    setPlace({ ...step, kind: step.kind === 'live' ? 'situation' : step.kind, tab: chosen, isSwitched: true })
  }
  const drawLists = (lists: readonly VerdictSlide[], options: SlideOptions) =>
    lists.map((list) => toVerdictSlide(list, options))
  const actions: SlideActions = {
    title: shownTitle(run.scenario, { marksEdits: false }),
    drawCurrent: (options) => (verdicts ? toVerdictSlide(verdicts, options) : drawStep(step, options)),
    drawAll: async (options) => [
      ...drawLists(opening, options),
      ...drawEachStep(steps, options),
      ...drawLists(closing, options),
    ],
    addCurrent: () => addSlides([toTalkSlide(verdicts ?? shown)]),
    addAll: () => addSlides(slides.map(toTalkSlide)),
  }
  const kind = verdicts ? 'verdicts' : step.kind
  return (
    <Slide
      {...{ run, index, actions }}
      count={slides.length}
      onStep={goTo}
      onTab={switchTo}
      canPlay={kind === 'live'}
      isAnswer={kind === 'answer'}
      picture={verdicts && <Verdicts verdicts={verdicts.verdicts} />}
    >
      <SlideWords kind={kind} {...wordsOf(verdicts ?? step)} />
    </Slide>
  )
}

const isList = (slide: AutomaticStep | VerdictSlide): slide is VerdictSlide => 'verdicts' in slide

function listOpeningSlides(): VerdictSlide[] {
  const claim = findLeadingClaim()
  return claim ? [slideOfClaim(claim)] : []
}

function toTalkSlide(slide: AutomaticStep | VerdictSlide): AddressSlide {
  const state = appState()
  if (!isList(slide)) return toAddressSlide(slideOfStep(slide, state.draft.scenario, findRunKeys(state)))
  // A list is about the scenario as it was opened.
  const { kind, caption: label, text: sentence } = slide
  return toAddressSlide({ ...slideOfState(withoutSlides(state)), claim: labRoute().claim, kind, label, sentence })
}

/** Returns the step as it is drawn. */
function chooseShownStep(step: AutomaticStep, place: Place): AutomaticStep {
  // A running system plays on when it gets a fault.
  if (place.kind === 'live') return place
  return place.isSwitched ? { ...step, tab: place.tab } : step
}
