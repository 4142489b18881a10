// The last picture of a lesson about a timeout: the chart for choosing it, with the value that the learner set in the task.

import { useEffect, useMemo, useRef, useState } from 'react'
import { headlineText } from '../../analysis/answer/headline.ts'
import { ownPositionOf } from '../../analysis/sweep/axis.ts'
import { readSweepQuestion } from '../../analysis/sweep/question.ts'
import { type SidesAnswer, sidesAnswersOf } from '../../analysis/sweep/sides/answer/answer.ts'
import { withBothSides } from '../../analysis/sweep/sides/sides.ts'
import type { SidesKey } from '../../analysis/sweep/sides/tradeOff.ts'
import { type Sweep, sweepOf } from '../../analysis/sweep/sweep.ts'
import { assert } from '../../base/core/assert.ts'
import { readableDuration } from '../../base/scenario/inputs/readableValue.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { zoneOfAcceptedValue } from '../../drawing/chart/sides/content.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useLabPart } from '../controls/useLabPart.ts'
import { useHeight, useWidth } from '../controls/useSize.ts'
import { useScreenSize } from '../frame/screenSize.ts'
import { useExperiment } from '../frame/useExperiment.ts'
import { reportDrawn } from '../state/run.ts'
import type { StoredRun } from '../state/state.ts'
import { SidesChartView } from '../sweep/sides/SidesChartView.tsx'
import { type TaskValues, withTaskValues } from './useAttempt.ts'

type Props = { readonly run: StoredRun; readonly sides: SidesKey; readonly values: TaskValues }

export default function LessonSides({ run: { model, scenario }, sides, values }: Props) {
  const box = useRef<HTMLDivElement>(null)
  const width = useWidth(box)
  const height = useHeight(box)
  const isDeclared = useLabPart(scenario.lab, 'tradeOffs') !== undefined
  // The ranges do not depend on the learner's value, so a drag starts no new sweep.
  const [firstValues] = useState(values.valid)
  const start = useMemo(() => {
    if (!isDeclared) return undefined
    const question = readSweepQuestion(model, withBothSides(withTaskValues(scenario, firstValues), sides))
    assert(!('problems' in question), 'the lesson’s timeout has no 2 sides')
    return (report: (sweep: Sweep) => void) => sweepOf(question, report)
  }, [isDeclared, model, scenario, sides, firstValues])
  const { result: sweep, error } = useExperiment(start)
  useEffect(() => {
    if (sweep ?? error) reportDrawn()
  }, [sweep, error])
  return (
    <div className="sweep" aria-busy={!sweep?.isComplete && !error}>
      <div ref={box}>
        {sweep ? (
          <Choice {...{ sweep, scenario, values, width, height }} />
        ) : (
          <h2 className="lesson-range">{error ? `The test failed: ${error}` : 'Testing values…'}</h2>
        )}
      </div>
    </div>
  )
}

/** In pixels: what the texts around the chart take, and the least height of the chart. */
const WORDS_HEIGHT = 150
const MIN_HEIGHT = 360

type ChoiceProps = {
  readonly sweep: Sweep
  readonly scenario: Scenario
  readonly values: TaskValues
  /** The size of the stage, in pixels at the usual font size. */
  readonly width: number
  readonly height: number
}

function Choice({ sweep, scenario, values, width, height }: ChoiceProps) {
  const [answer] = useMemo(() => sidesAnswersOf(sweep), [sweep])
  const isNarrow = useScreenSize() === 'narrow'
  const [axis] = sweep.question.axes
  const ownValue = ownPositionOf(axis, withTaskValues(scenario, values.valid))
  const hasVerdict = sweep.isComplete && ownValue !== undefined
  return (
    <>
      <h2 className="lesson-range">
        {sweep.isComplete ? withNonBreakingSpaces(headlineText(answer.headline)) : 'Testing values…'}
      </h2>
      <p className="lesson-needs">{withNonBreakingSpaces(answer.needs.join(' '))}</p>
      <SidesChartView
        {...{ sweep, answer, width, ownValue }}
        height={isNarrow ? MIN_HEIGHT : Math.max(height - WORDS_HEIGHT, MIN_HEIGHT)}
        grip={{ onMove: (at) => values.type(scenario, axis.input.id, readableDuration(at)) }}
        onOpen={undefined}
      />
      <p className="lesson-verdict" role="status">
        {hasVerdict && withNonBreakingSpaces(judgeValue(answer, ownValue))}
      </p>
    </>
  )
}

function judgeValue({ zones }: SidesAnswer, valueMs: number): string {
  const value = readableDuration(valueMs)
  const zone = zoneOfAcceptedValue(zones, valueMs)
  if (zone?.kind === 'safe') return `${value} is in the safe range, so it is a good choice.`
  const reason = zone?.reason ?? ''
  return `${value} is not in the safe range. ${reason} Drag the value into the green zone.`
}
