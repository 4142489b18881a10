// The help of the selected timer in the lab. It takes the place of the column's tabs, and is a sheet on a phone.

import { useEffect, useRef } from 'react'
import { asHeading, variantName } from '../../analysis/results/headline/variantNames.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { shownTitle } from '../../base/scenario/shownTitle.ts'
import { linkIfItFits } from '../state/keptScreen.ts'
import type { SelectedTimer } from '../state/panels.ts'
import { appState, StoreContext, useAppState } from '../state/state.ts'
import { closeTimer } from '../state/view/selectedTimer.ts'
import { scenarioWithView } from '../state/view/storedView.ts'
import { drawnVariantsIn } from '../state/view/visibleLanes.ts'
import { currentWayBack, type WayBack } from '../state/wayBack.ts'
import { labGrips } from '../timeline/tools/timerGrips.ts'
import { TimerHelpPanel } from './TimerHelpPanel.tsx'
import './timerColumn.css'

type Props = {
  readonly timer: SelectedTimer
  /** The title of the tab that it covers. */
  readonly covered: string
}

/** The other panels are not updated during a drag, but the slider must follow it. */
export const TimerColumn = (props: Props) => (
  <StoreContext value={useAppState}>
    <Column {...props} />
  </StoreContext>
)

function Column({ timer, covered }: Props) {
  const { id, variant } = timer
  const scenario = useAppState((state) => state.draft.scenario)
  const root = useRef<HTMLDivElement>(null)
  const opener = useRef<HTMLElement>(undefined)
  useEffect(() => {
    opener.current = laneNameOf(timer)
    if (root.current) reveal(root.current, opener.current)
  }, [timer])
  useEffect(() => {
    const closeOnEscape = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape' || event.defaultPrevented || isHandledByOverlay(event)) return
      close(opener.current)
    }
    addEventListener('keydown', closeOnEscape)
    return () => removeEventListener('keydown', closeOnEscape)
  }, [])
  return (
    <div className="timer-column" ref={root} tabIndex={-1}>
      <div className="timer-column-top">
        <button type="button" className="link" title="Close (Esc)" onClick={() => close(opener.current)}>
          <span className="beside">‹ Back to {covered}</span>
          <span className="in-sheet">Close</span>
        </button>
        {scenario.variants.length > 1 && <span>{asHeading(variantName(scenario, variant))}</span>}
      </div>
      <TimerHelpPanel {...{ scenario, variant }} timer={id} grips={labGrips} wayBack={() => wayBackTo(timer)} />
    </div>
  )
}

/** The button with the name of the timer's lane in its variant. Each drawn variant has such a pressed button. */
function laneNameOf({ variant }: SelectedTimer): HTMLElement | undefined {
  const { run } = appState()
  const above = run ? drawnVariantsIn(run, appState()).filter((each) => each !== undefined && each < variant) : []
  return document.querySelectorAll<HTMLElement>('.timeline-opener[aria-pressed=true]')[above.length]
}

/** A dialog, a menu and the drawer close with Escape themselves. */
const isHandledByOverlay = ({ target }: KeyboardEvent): boolean =>
  document.querySelector('dialog[open]') !== null ||
  (target instanceof Element && target.closest('[popover], [role=dialog], [aria-expanded=true]') !== null)

function close(opener: HTMLElement | undefined): void {
  closeTimer()
  opener?.focus({ preventScroll: true })
}

/** The room in pixels between a lane's name and the sheet below it, which is enough for the lane. */
const LANE_ROOM = 48

/** Focuses the column. A sheet must not cover the lane that has opened it. */
function reveal(column: HTMLElement, opener: HTMLElement | undefined): void {
  column.focus({ preventScroll: true })
  for (const element of [column, column.parentElement]) element?.scrollTo?.(0, 0)
  if (!opener || !column.closest('.narrow')) return
  const hidden = opener.getBoundingClientRect().bottom + LANE_ROOM - column.getBoundingClientRect().top
  if (hidden > 0) scrollBy(0, hidden)
}

function wayBackTo({ id, variant }: SelectedTimer): WayBack {
  const scenario = scenarioWithView(appState())
  return {
    page: 'lab',
    label: shownTitle(scenario) || labOf(scenario).title,
    system: linkIfItFits(scenario),
    timer: { id, variant },
    earlier: currentWayBack(),
  }
}
