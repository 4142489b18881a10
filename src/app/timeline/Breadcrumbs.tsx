import { formatPreciseDuration } from '../../core/text/duration.ts'
import type { TimelineHandle } from '../../timeline/Timeline.tsx'
import { useAppState } from '../state/state.ts'
import { zoomOutTo } from '../state/view/markedRange.ts'

/** The zoom history: the whole run, then each nested range that was zoomed into. */
export function Breadcrumbs({ picture }: { readonly picture: TimelineHandle }) {
  const zoomed = useAppState((state) => state.range !== undefined)
  const trail = useAppState((state) => state.trail)
  const here = useAppState((state) => (state.range === state.trail.at(-1) ? state.trail.length : -1))
  if (!zoomed) return undefined
  const goTo = (nth: number) => {
    zoomOutTo(nth)
    // The button may have been removed, so move the focus to the timeline.
    picture.focus()
  }
  const steps = [
    'whole run',
    ...trail.map(({ from, to }) => `${formatPreciseDuration(from)} to ${formatPreciseDuration(to)}`),
  ]
  return (
    <nav className="crumbs" aria-label="The way out of the zoom">
      <ol>
        {steps.map((text, nth) => (
          <li key={nth}>
            <button
              type="button"
              className="link"
              aria-current={nth === here ? 'location' : undefined}
              onClick={() => goTo(nth)}
            >
              {text}
            </button>
          </li>
        ))}
      </ol>
    </nav>
  )
}
