// The charts of the Sweep tab, with the sentence that asks for them.

import { type RefObject, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { viewOfQuestion } from '../../analysis/results/picture/pictureQuestion.ts'
import { summarizeCurve } from '../../analysis/sweep/outcomes/summary.ts'
import { isComparable, writeBaselineText } from '../../base/scenario/link/was.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { chartsOf } from '../../drawing/chart/charts.ts'
import { drawMeasureCurve } from '../../drawing/chart/measureCurve.ts'
import { AfterDrag } from '../controls/AfterDrag.tsx'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { fontScaleOf, palette } from '../controls/shapes.ts'
import { appState, type StoredRun, useAppState } from '../state/state.ts'
import { useSweep } from '../state/sweep.ts'
import { baselineScenarioIn } from '../state/view/baseline.ts'
import { BothSidesLink } from './BothSidesLink.tsx'
import { NowGrips } from './NowGrips.tsx'
import { openSweptRun } from './openRun.ts'
import { SweepChart } from './SweepChart.tsx'
import { SweepSentence } from './SweepSentence.tsx'
import { CurveTable, SweepTable } from './SweepTable.tsx'
import { useRoomBelow } from './useRoomBelow.ts'

/** The width of a chart until its container is measured. */
const USUAL_WIDTH_PX = 600
/** The height that the axis, the legend and the sentence below a curve need. Its plot takes what is left of the window. */
const AROUND_PLOT_PX = 160
const MIN_CURVE_HEIGHT_PX = 160

type Props = { readonly run: StoredRun; readonly isEmbedded: boolean }

/** React skips these elements during a drag, because they stay the same objects. */
const [plainSentence, sentenceWithOptions] = [false, true].map((hasOptions) => (
  <AfterDrag key="sentence">
    <SweepSentence hasOptions={hasOptions} />
  </AfterDrag>
))

/** The question, the charts of a curve or a sweep, and their data as a table. */
export function Curves({ run, isEmbedded }: Props) {
  const { sweep, curve, isOutdated, awaitsOwnValue, problems } = useSweep()
  // If only the user's value of the varied input has changed, the charts stay, and show that value from the edited scenario.
  const editedScenario = useAppState(({ draft }) => (awaitsOwnValue && !isOutdated ? draft.scenario : undefined))
  const container = useRef<HTMLDivElement>(null)
  const { width, height, scale } = useChartSize(container)
  const [showsTable, setShowsTable] = useState(false)
  const [isMoreOpen, setIsMoreOpen] = useState(false)
  const hasOptions = isMoreOpen || isEmbedded || run.scenario.requirements !== undefined

  const canEdit = !isEmbedded && !isOutdated
  const charts = useMemo(() => {
    if (curve) return [drawMeasureCurve(curve, { width, palette }, height, { hasGrips: canEdit })]
    if (sweep) return chartsOf(sweep, { width, palette }, { height, hasGrips: canEdit, scenario: editedScenario })
    return []
  }, [sweep, curve, width, height, canEdit, editedScenario])

  const openRun = curve ? openPointOfCurve : openSweptRun
  const onOpen = canEdit ? openRun : undefined
  const hasResult = sweep !== undefined || curve !== undefined
  // The sentence shows a problem beside the field that its `path` names. So this shows only a problem without a field,
  // or any problem of an embedded view, which has no sentence.
  const problem = problems.find(({ path }) => path === '' || isEmbedded)
  const showsCurrentTable = showsTable && hasOptions && !isOutdated
  return (
    <>
      {!isEmbedded && (hasOptions ? sentenceWithOptions : plainSentence)}
      {isEmbedded && curve && <b>{charts[0].title}</b>}
      {problem && !run.scenario.requirements && (
        <p className="complaint" role="alert">
          {problem.what} {problem.hint}
        </p>
      )}
      <div ref={container} className={isOutdated ? 'sweep-outdated' : undefined}>
        {charts.map((chart, index) => (
          <div key={index}>
            {chart.heading && <p className="sweep-heading">{chart.heading}</p>}
            <SweepChart chart={chart} width={width} scale={scale} onOpen={onOpen}>
              {canEdit && chart.curve && chart.plot && <NowGrips curve={chart.curve} plot={chart.plot} scale={scale} />}
            </SweepChart>
          </div>
        ))}
      </div>
      {!hasResult && problems.length === 0 && <p className="quiet">Running the first value…</p>}
      <div className="sweep-footer">
        {curve && !isOutdated && <b>{withNonBreakingSpaces(summarizeCurve(curve))}</b>}
        {sweep && canEdit && <span className="quiet">Click a point to open its worst run.</span>}
        {curve && !isEmbedded && (
          <BothSidesLink
            scenario={curve.question.scenario}
            timeout={curve.question.axis.input.id}
            variant={curve.question.scenario.variants.length - 1}
            label="Choose a timeout"
            onOpen={openSweptRun}
          />
        )}
        {hasOptions && hasResult && !isOutdated && (
          <button type="button" className="link" aria-expanded={showsTable} onClick={() => setShowsTable(!showsTable)}>
            {showsTable ? 'Hide the table' : 'Show as a table'}
          </button>
        )}
        {!isEmbedded && !run.scenario.requirements && (
          <button type="button" className="link" aria-expanded={isMoreOpen} onClick={() => setIsMoreOpen(!isMoreOpen)}>
            More options
          </button>
        )}
      </div>
      {showsCurrentTable && sweep && <SweepTable sweep={sweep} onOpen={onOpen} />}
      {showsCurrentTable && curve && <CurveTable curve={curve} onOpen={onOpen} />}
    </>
  )
}

/** A chart is drawn with this width and height, and then enlarged by `scale` if the user has a larger font. */
type ChartSize = { readonly width: number; readonly height: number; readonly scale: number }

/** Returns the size of a chart that fills the width of the container. It is usually at most half as high as it is wide. */
function useChartSize(container: RefObject<HTMLDivElement | null>): ChartSize {
  const [containerWidth, setContainerWidth] = useState(USUAL_WIDTH_PX)
  const room = useRoomBelow(container, undefined)

  const [scale, setScale] = useState(1)
  useLayoutEffect(() => {
    const measure = (): void => {
      setContainerWidth(container.current?.clientWidth || USUAL_WIDTH_PX)

      setScale(fontScaleOf(document.documentElement))
    }
    const observer = new ResizeObserver(measure)
    if (container.current) observer.observe(container.current)
    measure()
    return () => observer.disconnect()
  }, [container])

  const width = containerWidth / scale
  const freeHeight = room - AROUND_PLOT_PX
  const height = Math.max(MIN_CURVE_HEIGHT_PX, Math.min(freeHeight, width / 2))
  return { width, height, scale }
}

/** Opens the run of a curve's point as an edit of what is shown. Its picture keeps the measure, and has the same baseline. */
function openPointOfCurve(scenario: Scenario): void {
  const { run, draft } = appState()
  const baselineScenario = baselineScenarioIn(appState()) ?? draft.scenario
  // A view stores its baseline as a text in `was`.
  const was = isComparable(baselineScenario, scenario) ? writeBaselineText(baselineScenario, scenario) : undefined
  const view = run?.question ? viewOfQuestion(run.question) : {}
  openSweptRun({ ...scenario, view: was ? { ...view, was } : view })
}
