import { sameRange } from '../../core/range.ts'
import { formatDuration } from '../../core/text/duration.ts'
import { type Run, useAppState } from '../state/state.ts'
import { zoomOutTo } from '../state/view/markedRange.ts'
import { showsMinimap, visibleRange } from '../state/view/view.ts'
import { formatRange, isStepBased } from './cursor/instantText.ts'

type Props = {
  readonly run: Run
  /** Moves the focus after a click, because the click removes its button. */
  readonly onLeave: () => void
}

/** The zoom history: the whole run, each marked range that was zoomed into, and the visible range. */
export function Breadcrumbs({ run, onLeave }: Props) {
  const { scenario } = run
  const { until } = scenario
  const zoomed = useAppState((state) => !sameRange(visibleRange(state), { from: 0, to: until }))
  // The row stays with the minimap, which would otherwise move during a drag.
  const minimap = useAppState(showsMinimap)
  const trail = useAppState((state) => state.trail)
  const visible = useAppState((state) => formatRange(scenario, visibleRange(state)))
  if (!zoomed && !minimap) return undefined
  const whole = isStepBased(scenario) ? 'All steps' : `Whole run (${formatDuration(until)})`
  const outer = zoomed ? [whole, ...trail.map((range) => formatRange(scenario, range))] : []
  if (outer.at(-1) === visible) outer.pop()
  const goTo = (nth: number): void => {
    zoomOutTo(nth)
    onLeave()
  }
  return (
    <nav className="crumbs" aria-label="Zoom history">
      <ol>
        {outer.map((text, nth) => (
          <li key={nth}>
            <button type="button" className="link" onClick={() => goTo(nth)}>
              {text}
            </button>
          </li>
        ))}
        <li aria-current="location">{zoomed ? visible : whole}</li>
      </ol>
    </nav>
  )
}
