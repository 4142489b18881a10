import { legendOf } from '../../analysis/results/legend.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { useAppState } from '../state/state.ts'
import { changeView } from '../state/view/changeView.ts'
import { foldedLaneCount, visibleLaneGroups } from '../state/view/visibleLanes.ts'

/** The row below the lanes: the colors that they use, and the way to the lanes that have no room. */
export function Legend() {
  const entries = legendOf(useAppState(visibleLaneGroups))
  const folded = useAppState(foldedLaneCount)
  const isUnfolded = useAppState((state) => state.view.fitted.isUnfolded)
  return (
    <div className="timelines-legend">
      {(folded > 0 || isUnfolded) && (
        <button
          type="button"
          className="link"
          aria-expanded={isUnfolded}
          onClick={() => changeView({ isUnfolded: !isUnfolded })}
        >
          {isUnfolded ? 'Fewer lanes' : formatCount(folded, 'more lane')}
        </button>
      )}
      <ul aria-label="Legend">
        {entries.map(([tone, meaning]) => (
          <li key={meaning}>
            <i data-tone={tone} />
            {meaning}
          </li>
        ))}
      </ul>
    </div>
  )
}
