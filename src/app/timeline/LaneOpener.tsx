import { innerPageStart, MAX_INNER_LANES } from '../../core/lanes/innerLanes.ts'
import type { Lane } from '../../core/lanes/lane.ts'
import { useAppState } from '../state/state.ts'
import { pageInnerLanes, toggleLane } from '../state/view/openLane.ts'

/** What is pressed here is not pressed on the picture behind it, which does not listen through React. */
const stopPointerPropagation = (element: HTMLElement | null): void =>
  element?.addEventListener('pointerdown', (event) => event.stopPropagation())

/** Opens and closes a lane that stands for many; an open one shows so many at once, and the next ones are a press away. */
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

/** Larger numbers have no room for both ends. */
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
