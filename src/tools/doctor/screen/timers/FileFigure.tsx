// A figure of Learn with the values of a file. Its state is only in memory, and a drag does not change the file.

import { useRef, useState } from 'react'
import { headlineText } from '../../../../analysis/answer/headline.ts'
import { contentsOf, nameOfRelease } from '../../../../analysis/learn/figures/figure.ts'
import { headlineOfFigure } from '../../../../analysis/learn/figures/headline.ts'
import { openedFigure, withFaultTimes, withValue } from '../../../../analysis/learn/figures/state.ts'
import { Computing } from '../../../../app/frame/Computing.tsx'
import { FigureChoices } from '../../../../app/learn/figure/FigureChoices.tsx'
import { FigureEdits } from '../../../../app/learn/figure/FigureEdits.tsx'
import { TimersFigure } from '../../../../app/learn/figure/TimersFigure.tsx'
import { useFigureRun } from '../../../../app/learn/figure/useFigureRun.ts'
import { resumeRuns, slowPictureRun, useRunsStopped } from '../../../../app/state/pictureRuns.ts'
import type { WayBack } from '../../../../app/state/wayBack.ts'
import { formatList } from '../../../../base/core/text/grammar.ts'
import type { TimerFigure } from '../../timerFigures.ts'
import '../../../../app/learn/figure/figureScreen.css'

const wayBack = (): WayBack => ({ page: 'check', label: 'Your configuration', loadedAt: performance.timeOrigin })

export default function FileFigure({ figure, unused }: TimerFigure) {
  const [state, edit] = useState(() => openedFigure(figure))
  const { edited, shown, error } = useFigureRun(state)
  const isStopped = useRunsStopped()
  const root = useRef<HTMLDivElement>(null)
  const contents = contentsOf(figure, state.kafka)
  const periods = shown?.run.variants[0].group.periods ?? []
  return (
    <div ref={root} aria-busy={!shown?.isCurrent}>
      <FigureChoices state={state} onChoose={edit} />
      <p className="all-timers-result" aria-live="polite">
        {error && `This figure could not be run: ${error}. Reload the page.`}
        {!error && shown && headlineText(headlineOfFigure(shown.run, periods, shown.state.situation))}{' '}
        {Object.keys(state.values).length > 0 && (
          <button type="button" className="link" onClick={() => edit({ ...state, values: {} })}>
            Reset to your file’s values
          </button>
        )}
        {isStopped && (
          <button type="button" className="link" onClick={resumeRuns}>
            Run it again
          </button>
        )}
      </p>
      {shown && (
        <TimersFigure
          figure={contents}
          wayBack={wayBack}
          scenario={shown.scenario}
          run={shown.run}
          measure={shown.state.situation.measure}
          usualUntil={shown.usual.until}
          timer={state.timer}
          onTimer={(timer) => edit((before) => ({ ...before, timer }))}
          onValue={(id, value) => shown.isEditable && edit((before) => withValue(before, id, value))}
          onFault={(index, times) => shown.isEditable && edit((before) => withFaultTimes(before, index, times))}
          onOpenFault={() => root.current?.querySelector<HTMLElement>('[aria-pressed=true]')?.focus()}
          caption={
            <p className="figure-system">
              {contents.system} {shown.state.situation.note} The figure simulates {nameOfRelease(state.kafka)} with your
              values
              {unused.length > 0 && ', except for '}
              {unused.map(({ keys, why }) => `${formatList(keys)} (${why})`).join(', ')}.
            </p>
          }
          below={<FigureEdits {...edited} state={state} usual={undefined} />}
        />
      )}
      <Computing run={slowPictureRun} />
    </div>
  )
}
