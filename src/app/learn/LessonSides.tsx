// The last picture of a lesson about a timeout: both of its sides, in which the learner drags the value into the range.

import { useEffect, useMemo, useRef, useState } from 'react'
import { readSweepQuestion } from '../../analysis/sweep/question.ts'
import { withBothSides } from '../../analysis/sweep/sides/sides.ts'
import type { SidesKey } from '../../analysis/sweep/sides/tradeOff.ts'
import { type Sweep, safeRangesOf, sweepOf } from '../../analysis/sweep/sweep.ts'
import { assert } from '../../base/core/assert.ts'
import { lowerFirst } from '../../base/core/text/grammar.ts'
import { readableValue } from '../../base/scenario/inputs/readableValue.ts'
import { chartsOf } from '../../drawing/chart/charts.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { fontScaleOf, palette } from '../controls/shapes.ts'
import { useLabPart } from '../controls/useLabPart.ts'
import { useHeight, useWidth } from '../controls/useSize.ts'
import { useScreenSize } from '../frame/screenSize.ts'
import { useExperiment } from '../frame/useExperiment.ts'
import { reportDrawn } from '../state/run.ts'
import type { StoredRun } from '../state/state.ts'
import { NowGrip } from '../sweep/NowGrips.tsx'
import { SweepChart } from '../sweep/SweepChart.tsx'
import '../sweep/sweep.css'

export default function LessonSides({
  run: { model, scenario },
  sides,
}: {
  readonly run: StoredRun
  readonly sides: SidesKey
}) {
  const box = useRef<HTMLDivElement>(null)
  const width = useWidth(box)
  const height = useHeight(box)
  const isDeclared = useLabPart(scenario.lab, 'tradeOffs') !== undefined
  const start = useMemo(() => {
    if (!isDeclared) return undefined
    const question = readSweepQuestion(model, withBothSides(scenario, sides))
    assert(!('problems' in question), 'the lesson’s timeout has no 2 sides')
    return (report: (sweep: Sweep) => void) => sweepOf(question, report)
  }, [isDeclared, model, scenario, sides])
  const { result: sweep, error } = useExperiment(start)
  useEffect(() => {
    if (sweep ?? error) reportDrawn()
  }, [sweep, error])
  return (
    <div className="sweep" aria-busy={!sweep?.isComplete && !error}>
      <div ref={box}>
        {sweep ? (
          <Choice {...{ sweep, width, height }} />
        ) : (
          <p>{error ? `The test failed: ${error}` : 'Testing values…'}</p>
        )}
      </div>
    </div>
  )
}

/** In pixels: what the title and the verdict take, and the least height of the charts. */
const [WORDS_HEIGHT, MIN_HEIGHT] = [140, 340]

/** `width` and `height` are those of the stage, in pixels at the usual font size. */
type ChoiceProps = { readonly sweep: Sweep; readonly width: number; readonly height: number }

function Choice({ sweep, width, height }: ChoiceProps) {
  const {
    scenario,
    axes: [{ input }],
  } = sweep.question
  const [at, setAt] = useState(Number(input.get(scenario, 0)))
  const scale = fontScaleOf(document.documentElement)
  const isNarrow = useScreenSize() === 'narrow'
  const chartsHeight = isNarrow ? MIN_HEIGHT : Math.max(height - WORDS_HEIGHT, MIN_HEIGHT)
  const options = { height: chartsHeight, hasGrips: true, scenario: input.set(scenario, [0], at) }
  const charts = chartsOf(sweep, { width, palette }, options)
  const isSafe = safeRangesOf(sweep).some(({ from, to }) => from <= at && at <= to)
  const verdict = `${readableValue(input, at)} ${isSafe ? 'is a good choice: it outlasts the delay, and keeps the limit.' : 'is outside the green range. Drag “now” into it.'}`
  return (
    <>
      <h2>Choose the {lowerFirst(input.label)}</h2>
      {charts.map((chart) => (
        <div key={chart.title}>
          <p className="sweep-heading">{chart.heading}</p>
          <SweepChart {...{ chart, width, scale }} onOpen={undefined}>
            {chart.curve && chart.plot && (
              <NowGrip
                curve={chart.curve}
                plot={chart.plot}
                {...{ scale, at }}
                name=""
                hasLabel
                onValue={(value) => setAt(Number(value))}
              />
            )}
          </SweepChart>
        </div>
      ))}
      <p role="status">{withNonBreakingSpaces(sweep.isComplete ? verdict : 'Testing values…')}</p>
    </>
  )
}
