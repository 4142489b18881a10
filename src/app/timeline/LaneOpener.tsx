import { innerPageStart, MAX_INNER_LANES } from '../../base/core/lanes/innerLanes.ts'
import type { Lane } from '../../base/core/lanes/lane.ts'
import { useAppState } from '../state/state.ts'
import { pageInnerLanes, toggleLane } from '../state/view/openLane.ts'
import './laneOpener.css'

/** Keeps pointer presses from reaching the timeline, which uses native listeners rather than React's. */
export const stopPointerPropagation = (element: HTMLElement | null): void =>
  element?.addEventListener('pointerdown', (event) => event.stopPropagation())

/** Expands or collapses a lane and pages through its inner lanes. */
export default function LaneOpener({ lane }: { readonly lane: Lane }) {
  const first = useAppState(({ view: { chosen } }) =>
    chosen.opened?.lane === lane.id ? innerPageStart(lane, chosen.opened.first) : undefined,
  )
  return (
    <div className="opener" ref={stopPointerPropagation}>
      <button
        type="button"
        aria-expanded={first !== undefined}
        aria-label={`Batches of ${lane.name}`}
        onClick={() => toggleLane(lane)}
      >
        {first === undefined ? '▸ Batches' : '▾'}
      </button>
      {first !== undefined && <Pager lane={lane} first={first} />}
    </div>
  )
}

function Pager({ lane, first }: { readonly lane: Lane; readonly first: number }) {
  const count = lane.inside?.names.length ?? 0
  const last = Math.min(first + MAX_INNER_LANES, count)
  const page = `${first + 1} to ${last} of ${count}`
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
      <span role="status">{page}</span>
      {turn('Later batches', '›', 1, last === count)}
    </>
  )
}
