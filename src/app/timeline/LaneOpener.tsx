import { innerPageStart, MAX_INNER_LANES } from '../../core/lanes/innerLanes.ts'
import type { Lane } from '../../core/lanes/lane.ts'
import { useAppState } from '../state/state.ts'
import { pageInnerLanes, toggleLane } from '../state/view/openLane.ts'

/** Keeps pointer presses from reaching the timeline, which uses native listeners rather than React's. */
const stopPointerPropagation = (element: HTMLElement | null): void =>
  element?.addEventListener('pointerdown', (event) => event.stopPropagation())

/** Expands or collapses a lane and pages through its inner lanes. */
export default function LaneOpener({ lane }: { readonly lane: Lane }) {
  const first = useAppState(({ opened }) => (opened?.lane === lane.id ? innerPageStart(lane, opened.first) : undefined))
  return (
    <div className="opener" ref={stopPointerPropagation}>
      <button
        type="button"
        aria-expanded={first !== undefined}
        aria-label={`The batches of ${lane.name}, one by one`}
        onClick={() => toggleLane(lane)}
      >
        {first === undefined ? '▸ one by one' : '▾'}
      </button>
      {first !== undefined && <Pager lane={lane} first={first} />}
    </div>
  )
}

/** From this number on, only the start of the page's range fits in the label. */
const SHORT_LABEL_FROM = 1000

function Pager({ lane, first }: { readonly lane: Lane; readonly first: number }) {
  const count = lane.inside?.names.length ?? 0
  const last = Math.min(first + MAX_INNER_LANES, count)
  const turn = (label: string, text: string, direction: 1 | -1, disabled: boolean) => (
    <button
      type="button"
      aria-label={label}
      title={label}
      disabled={disabled}
      onClick={() => pageInnerLanes(lane, direction)}
    >
      {text}
    </button>
  )
  return (
    <>
      {turn('Earlier batches', '‹', -1, first === 0)}
      <span title={`${first + 1} to ${last} of ${count}`}>
        {last < SHORT_LABEL_FROM ? `${first + 1}–${last}` : `${first + 1}…`}
      </span>
      {turn('Later batches', '›', 1, last === count)}
    </>
  )
}
