import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { chartsOf } from '../../drawing/chart/charts.ts'
import { fontScaleOf, palette } from '../controls/shapes.ts'
import { navigateToScenario } from '../state/addressBar.ts'
import { reportDrawn } from '../state/run.ts'
import type { Run } from '../state/state.ts'
import { followScenario, useSweep } from '../state/sweep.ts'
import { SweepChart } from './SweepChart.tsx'
import { SweepTable } from './SweepTable.tsx'
import './sweep.css'

// They belong to the same script, so that all parts of the tab appear together.
export { SweepAnswer } from './SweepAnswer.tsx'
export { SweepForm } from './SweepForm.tsx'
export { SweepResult } from './SweepResult.tsx'

/** In pixels, until the charts are measured. */
const USUAL_WIDTH = 600

const openRun = (scenario: Scenario): void => void navigateToScenario(scenario)

/** The charts of the sweep, and their data as a table. */
export function SweepView({ run, isEmbedded }: { readonly run: Run; readonly isEmbedded?: boolean | undefined }) {
  const { sweep, isOutdated, problems } = useSweep()
  const box = useRef<HTMLDivElement>(null)
  const [room, setRoom] = useState(USUAL_WIDTH)
  const [scale, setScale] = useState(1)
  const width = room / scale
  const [showsTable, setShowsTable] = useState(false)
  useEffect(followScenario, [])
  useLayoutEffect(() => {
    const measure = (): void => {
      setRoom(box.current?.clientWidth || USUAL_WIDTH)
      setScale(fontScaleOf(document.documentElement))
    }
    const resized = new ResizeObserver(measure)
    if (box.current) resized.observe(box.current)
    measure()
    return () => resized.disconnect()
  }, [])
  const hasPicture = !isOutdated || problems.length > 0
  useEffect(() => {
    if (hasPicture) reportDrawn(run)
  }, [hasPicture, run])
  const charts = useMemo(() => (sweep ? chartsOf(sweep, { width, palette }) : []), [sweep, width])
  const onOpen = isEmbedded || isOutdated ? undefined : openRun
  return (
    <div className="sweep" aria-busy={problems.length === 0 && (isOutdated || !sweep?.isComplete)}>
      <div ref={box} className={isOutdated ? 'sweep-outdated' : undefined}>
        {charts.map((chart, n) => (
          <SweepChart key={n} chart={chart} width={width} scale={scale} onOpen={onOpen} />
        ))}
      </div>
      {sweep && !isOutdated && (
        <p className="quiet">
          {onOpen && 'Click a point to open its worst run. '}
          <button type="button" className="link" aria-expanded={showsTable} onClick={() => setShowsTable(!showsTable)}>
            {showsTable ? 'Hide the table' : 'Show as a table'}
          </button>
        </p>
      )}
      {sweep && !isOutdated && showsTable && <SweepTable sweep={sweep} onOpen={onOpen} />}
    </div>
  )
}
