import { formatRange, isStepBased } from '../../analysis/results/text/instantText.ts'
import { sameRange } from '../../base/core/range.ts'
import { formatDuration } from '../../base/core/text/duration.ts'
import { type StoredRun, useAppState } from '../state/state.ts'
import { axisEnd, setVisibleRange, showsMinimap, visibleRange } from '../state/view/view.ts'

type Props = {
  readonly run: StoredRun
  /** Moves the focus after a click, because the click removes its button. */
  readonly onLeave: () => void
}

/** The visible range, and the way back to the whole run. */
export function Breadcrumbs({ run, onLeave }: Props) {
  const { scenario, until } = run
  const zoomed = useAppState((state) => !sameRange(visibleRange(state), { from: 0, to: axisEnd(state) }))
  // The row stays with the minimap, which would otherwise move during a drag.
  const minimap = useAppState(showsMinimap)
  const isInitial = useAppState(
    ({ view: { chosen, fitted } }) => chosen.range !== undefined && chosen.range === fitted.opens,
  )
  const visible = useAppState((state) => formatRange(scenario, visibleRange(state)))
  if (!zoomed && !minimap) return undefined
  const whole = isStepBased(scenario) ? 'All steps' : `Whole run (${formatDuration(until)})`
  // The automatic initial range needs only the way out. The axis shows where it is.
  const zoomOutLabel = isInitial ? `Show all ${formatDuration(until)}` : whole
  const zoomOut = (): void => {
    setVisibleRange(undefined)
    onLeave()
  }
  return (
    <nav className="crumbs" aria-label="Zoom history">
      <ol>
        {zoomed && (
          <li>
            <button type="button" className="link" onClick={zoomOut}>
              {zoomOutLabel}
            </button>
          </li>
        )}
        {!isInitial && <li aria-current="location">{zoomed ? visible : whole}</li>}
      </ol>
    </nav>
  )
}
