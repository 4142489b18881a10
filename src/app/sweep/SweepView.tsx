import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { viewOfQuestion } from '../../analysis/results/picture/pictureQuestion.ts'
import { CURVE_CAVEAT } from '../../analysis/sweep/curve.ts'
import { loadPart } from '../../base/scenario/labs.ts'
import { isComparable, writeWas } from '../../base/scenario/link/was.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { chartsOf } from '../../drawing/chart/charts.ts'
import { drawMeasureCurve } from '../../drawing/chart/measureCurve.ts'
import { choicesOfLabs } from '../choose/useShownChoice.ts'
import { AfterDrag } from '../controls/AfterDrag.tsx'
import { fontScaleOf, palette } from '../controls/shapes.ts'
import { reportDrawn } from '../state/run.ts'
import { appState, type StoredRun, useAppState } from '../state/state.ts'
import { finishedSweep, followScenario, useSweep } from '../state/sweep.ts'
import { useShowsSides } from '../state/sweepTab.ts'
import { baselineScenarioIn } from '../state/view/baseline.ts'
import { NowGrips } from './NowGrips.tsx'
import { openSweptRun } from './openRun.ts'
import { SweepChart } from './SweepChart.tsx'
import { SweepSentence } from './SweepSentence.tsx'
import { CurveTable, SweepTable } from './SweepTable.tsx'
import { SidesView } from './sides/SidesView.tsx'
import './sweep.css'

// They belong to the same script, so that all parts of the tab appear together.
export { SweepAnswer } from './SweepAnswer.tsx'
export { SweepResult } from './SweepResult.tsx'
export { SidesBand } from './sides/SidesBand.tsx'
export { SidesColumn } from './sides/SidesColumn.tsx'
export { SidesHeadline, SidesTitle } from './sides/SidesHeadline.tsx'

/** Loads the sentences of a lab's timeouts, and the list of all timeouts. */
export const loadTimeouts = (lab: Scenario['lab']): Promise<unknown> =>
  Promise.all([loadPart(lab, 'tradeOffs'), choicesOfLabs.load()])

/** In pixels, until the charts are measured. */
const USUAL_WIDTH = 600
/** A curve takes the height of the window that the rest of the page leaves, up to half its width. In pixels. */
const CURVE_HEIGHT = { rest: 470, least: 200 }

/** Opens the run of a curve's point as an edit of what is shown: with the same question, and the earlier values. */
function openPoint(scenario: Scenario): void {
  const { run, draft } = appState()
  const earlier = baselineScenarioIn(appState()) ?? draft.scenario
  const was = isComparable(earlier, scenario) && writeWas(earlier, scenario)
  openSweptRun({ ...scenario, view: { ...(run?.question && viewOfQuestion(run.question)), ...(was && { was }) } })
}

const sentence = (
  <AfterDrag>
    <SweepSentence />
  </AfterDrag>
)

type Props = { readonly run: StoredRun; readonly isEmbedded?: boolean | undefined }

/** The picture of the Sweep tab. The sweep runs while it is shown. */
export function SweepView({ run, isEmbedded = false }: Props) {
  const { isOutdated, problems } = useSweep()
  const isFinished = useSweep((state) => finishedSweep(state) !== undefined)
  const hasFirstCurve = useAppState((state) => state.hasFirstCurve)
  const showsSides = useShowsSides()
  const root = useRef<HTMLDivElement>(null)
  const hadFocus = useRef(false)
  useLayoutEffect(followScenario, [])
  const hasPicture = !isOutdated || problems.length > 0
  useEffect(() => {
    if (hasPicture) reportDrawn(run)
  }, [hasPicture, run])
  // biome-ignore lint/correctness/useExhaustiveDependencies: the choice that leads to the other view is removed with its own view.
  useLayoutEffect(() => {
    const isFocusLost = hadFocus.current && document.activeElement === document.body
    if (isFocusLost) root.current?.querySelector<HTMLElement>('select, button')?.focus()
  }, [showsSides])
  return (
    <div
      ref={root}
      className="sweep"
      aria-busy={problems.length === 0 && !isFinished}
      data-first-curve={hasFirstCurve || undefined}
      onFocusCapture={() => {
        hadFocus.current = true
      }}
    >
      {showsSides ? <SidesView isEmbedded={isEmbedded} /> : <Curves run={run} isEmbedded={isEmbedded} />}
    </div>
  )
}

/** The question, the charts of the sweep, and their data as a table. */
function Curves({ run, isEmbedded }: Props) {
  const { sweep, curve, isOutdated, awaitsOwnValue, problems } = useSweep()
  const edited = useAppState(({ draft }) => (awaitsOwnValue && !isOutdated ? draft.scenario : undefined))
  const box = useRef<HTMLDivElement>(null)
  const [room, setRoom] = useState(USUAL_WIDTH)
  const [windowHeight, setWindowHeight] = useState(innerHeight)
  const [scale, setScale] = useState(1)
  const width = room / scale
  const height = Math.max(CURVE_HEIGHT.least, Math.min(windowHeight / scale - CURVE_HEIGHT.rest, width / 2))
  const [showsTable, setShowsTable] = useState(false)
  useLayoutEffect(() => {
    const measure = (): void => {
      setRoom(box.current?.clientWidth || USUAL_WIDTH)
      setWindowHeight(innerHeight)
      setScale(fontScaleOf(document.documentElement))
    }
    const resized = new ResizeObserver(measure)
    if (box.current) resized.observe(box.current)
    measure()
    return () => resized.disconnect()
  }, [])
  const canEdit = !isEmbedded && !isOutdated
  const charts = useMemo(() => {
    if (curve) return [drawMeasureCurve(curve, { width, palette }, height, { hasGrips: canEdit })]
    return sweep ? chartsOf(sweep, { width, palette }, { height, hasGrips: canEdit, scenario: edited }) : []
  }, [sweep, curve, width, height, canEdit, edited])
  const onOpen = canEdit ? (curve ? openPoint : openSweptRun) : undefined
  const result = sweep ?? curve
  const failure = problems.find(({ path }) => path === '' || isEmbedded)
  return (
    <>
      {!isEmbedded ? sentence : curve && <b>{charts[0].title}</b>}
      {failure && !run.scenario.requirements && (
        <p className="complaint" role="alert">
          {failure.what} {failure.hint}
        </p>
      )}
      <div ref={box} className={isOutdated ? 'sweep-outdated' : undefined}>
        {charts.map((chart, n) => (
          <div key={n}>
            {chart.heading && <p className="sweep-heading">{chart.heading}</p>}
            <SweepChart {...{ chart, width, scale, onOpen }}>
              {chart.curve && chart.plot && canEdit && <NowGrips curve={chart.curve} plot={chart.plot} scale={scale} />}
            </SweepChart>
          </div>
        ))}
      </div>
      {!result && problems.length === 0 && <p className="quiet">Running the first value…</p>}
      {result && !isOutdated && (
        <p className="quiet">
          {curve ? `${CURVE_CAVEAT} ` : onOpen && 'Click a point to open its worst run. '}
          <button type="button" className="link" aria-expanded={showsTable} onClick={() => setShowsTable(!showsTable)}>
            {showsTable ? 'Hide the table' : 'Show as a table'}
          </button>
        </p>
      )}
      {showsTable && !isOutdated && sweep && <SweepTable sweep={sweep} onOpen={onOpen} />}
      {showsTable && !isOutdated && curve && <CurveTable curve={curve} onOpen={onOpen} />}
    </>
  )
}
