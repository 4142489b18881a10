// The slide with a figure of timers. Its grips and the slider of the selected timer change its values.

import { useRef } from 'react'
import { headlineText } from '../../analysis/answer/headline.ts'
import { contentsOf } from '../../analysis/learn/figures/figure.ts'
import { headlineOfFigure } from '../../analysis/learn/figures/headline.ts'
import { type FigureState, withFaultTimes, withValue } from '../../analysis/learn/figures/state.ts'
import { TimersFigure } from '../learn/figure/TimersFigure.tsx'
import { useFigureRun } from '../learn/figure/useFigureRun.ts'
import { SlideWords } from '../present/SlideWords.tsx'
import { reportDrawn } from '../state/run.ts'
import type { FigureSlide } from './openSlides.ts'

export function FigureWords({ figure, caption }: FigureSlide) {
  const { shown, error } = useFigureRun(figure)
  const headline = shown && headlineOfFigure(shown.run, shown.run.variants[0].group.periods ?? [], figure.situation)
  const sentence = headline ? headlineText(headline) : ''
  return (
    <SlideWords
      kind="figure"
      caption={caption}
      sentence={error ? `This figure could not be run: ${error}.` : sentence}
    />
  )
}

export function FigurePicture({ state, onEdit }: { readonly state: FigureState; onEdit(state: FigureState): void }) {
  const { shown } = useFigureRun(state)
  // A gesture can make several edits before the next render.
  const latest = useRef(state)
  latest.current = state
  function edit(next: FigureState): void {
    latest.current = next
    onEdit(next)
  }
  return (
    <div className="talk-figure">
      {shown && (
        <TimersFigure
          figure={contentsOf(state.figure, state.kafka)}
          scenario={shown.scenario}
          run={shown.run}
          measure={state.situation.measure}
          usualUntil={shown.usual.until}
          timer={state.timer}
          onTimer={(timer) => edit({ ...latest.current, timer })}
          onValue={(id, value) => edit(withValue(latest.current, id, value))}
          onFault={(index, times) => edit(withFaultTimes(latest.current, index, times))}
          onDrawn={reportDrawn}
        />
      )}
    </div>
  )
}
