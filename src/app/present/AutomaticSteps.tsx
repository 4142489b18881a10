import { useEffect, useLayoutEffect, useMemo, useState } from 'react'
import { type AutomaticStep, automaticStepsOf, indexOfPlace } from '../../analysis/present/automaticSteps.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { Answer } from '../results/Answer.tsx'
import { keepOverReload, keptValue } from '../state/reload.ts'
import { comparedIn } from '../state/results.ts'
import { appState, isDrag, type StoredRun, useAppState } from '../state/state.ts'
import { visibleRange } from '../state/view/view.ts'
import { inCloseUp } from './closeUp.ts'
import { Given } from './Given.tsx'
import { Slide } from './Slide.tsx'
import { beginAutomaticSteps, scrollToVariant, showAutomaticStep } from './showAutomaticStep.ts'

const KEPT_STEP = 'automatic step'

/** The steps of the current run. An edit lasts until the presentation ends, and the steps follow it. */
export function AutomaticSteps({ run }: { readonly run: StoredRun }) {
  const [tab] = useState(() => appState().view.chosen.tab)
  const [given] = useState(() => (tab === undefined ? appState().view.fitted.given : undefined))
  const compared = useAppState((state) => comparedIn(run, state.view.chosen.compared))
  const isDragging = useAppState((state) => isDrag(state.gesture))
  const steps = useMemo(() => {
    const isKept = appState().view.fitted.kept && tab !== 'cluster'
    if (isKept) return automaticStepsOf(run, { compared, tab, range: visibleRange(appState()) })
    return automaticStepsOf(run, { compared, tab }).map((step) => inCloseUp(step, given))
  }, [run, compared, tab, given])
  const [place, setPlace] = useState(steps[keptValue<number>(KEPT_STEP) ?? 0] ?? steps[0])
  const index = indexOfPlace(steps, place)
  useEffect(() => keepOverReload(KEPT_STEP, () => index), [index])
  const step = steps[index]
  // A running system plays on when it gets a fault.
  const shown = place.kind === 'live' ? place : step
  const holdsAxis = isDragging && shown.kind !== 'live'
  useLayoutEffect(beginAutomaticSteps, [])
  useLayoutEffect(() => showAutomaticStep(shown, { holdsAxis }), [shown, holdsAxis])
  useEffect(() => scrollToVariant(place.variant), [place])
  return (
    <Slide {...{ run, index }} count={steps.length} onStep={(to) => setPlace(steps[to])} canPlay={step.kind === 'live'}>
      <div className="present-words" data-kind={step.kind} aria-live={step.kind === 'live' ? 'off' : 'polite'}>
        <Words step={step} />
        {index === 0 && <Given {...{ run, compared }} />}
      </div>
    </Slide>
  )
}

function Words({ step: { kind, caption, text } }: { readonly step: AutomaticStep }) {
  if (kind === 'answer') return <Answer isEditable={false} />
  return (
    <>
      <p className="present-caption">{withNonBreakingSpaces(kind === 'live' ? text : caption)}</p>
      {kind === 'live' ? (
        <Answer isEditable={false} />
      ) : (
        <h1 className="present-text">{withNonBreakingSpaces(text)}</h1>
      )}
    </>
  )
}
