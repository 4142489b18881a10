// Whether the fault menu is open, where, and for what.

import { create } from 'zustand'
import { suggestFaultStart } from '../../analysis/results/waits/faultStart.ts'
import { firstEventFrom } from '../../base/core/trace/trace.ts'
import { type FaultSite, listFaultSubjects } from '../../base/scenario/faultSubjects.ts'
import { isOwnSystem } from '../../base/scenario/findPreset.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Action } from '../../drawing/cluster/cluster.ts'
import { comparedIn } from './results.ts'
import { appState } from './state.ts'
import { cursorTime, showsStory } from './view/view.ts'

/** A box in the window, in pixels. */
export type MenuAnchor = Pick<DOMRect, 'left' | 'right' | 'top' | 'bottom'>

export type FaultMenuRequest = {
  readonly anchor: MenuAnchor
  /** The instant in ms at which a fault starts or is repaired. */
  readonly at: number
  /** The indexes of the faults to change. */
  readonly faults?: readonly number[]
  /** Where a new fault can be, and the id of the subject to offer first. */
  readonly site?: FaultSite | undefined
  readonly subject?: string
  /** The state of the node, link or message that was clicked, and the edits of its own. */
  readonly details?: string | undefined
  readonly actions?: readonly Action[] | undefined
}

export const useFaultMenu = create<{ readonly request?: FaultMenuRequest | undefined }>()(() => ({}))

export const openFaultMenu = (request: FaultMenuRequest): void => useFaultMenu.setState({ request })

export const closeFaultMenu = (): void => useFaultMenu.setState({ request: undefined })

/** The menu keeps this distance from the pointer, so that it does not cover the bar that was clicked. */
const POINTER_RADIUS = 10

/** The place of the pointer. After a key, it is that of the element that got the key, or else of the playhead. */
export function anchorOf(event?: Event): MenuAnchor {
  if (event instanceof MouseEvent && (event.detail > 0 || event.type === 'contextmenu')) {
    const { clientX: x, clientY: y } = event
    return { left: x, right: x, top: y - POINTER_RADIUS, bottom: y + POINTER_RADIUS }
  }
  const element = event?.target instanceof Element ? event.target : document.querySelector('.timeline-handle')
  return (element ?? document.body).getBoundingClientRect()
}

/** Opens the menu for a new fault of any subject, at the place of an event or below an element. */
export function askForFault(origin?: Event | Element, wish?: Pick<FaultMenuRequest, 'subject' | 'at'>): void {
  const subjects = listFaultSubjects(appState().draft.scenario).map(({ id }) => id)
  const anchor = origin instanceof Element ? origin.getBoundingClientRect() : anchorOf(origin)
  if (subjects.length > 0) openFaultMenu({ anchor, at: defaultStart(), site: { subjects }, ...wish })
}

/** Returns the start in ms that the menu offers: the playhead if the user has moved it, or else a time that matters. */
function defaultStart(): number {
  const state = appState()
  const { run, view } = state
  if (!run) return 0
  const hasMovedPlayhead = view.chosen.playhead !== undefined || !showsStory(state)
  if (hasMovedPlayhead) return instantAfterShown(cursorTime(state))
  const { scenario } = run
  const isFirstFault = isOwnSystem(scenario) && scenario.world.faults.length === 0
  const startOfFirst = isFirstFault ? labOf(scenario).ownSystem?.faultStartMs : undefined
  return startOfFirst ?? suggestFaultStart(run, comparedIn(run, view.chosen.compared))
}

/** An edit comes before the other events of its instant, and would undo those that the picture shows. So it is 1 ms later then. */
export function instantAfterShown(at: number): number {
  const hasEvents = appState().run?.traces.some((trace) => firstEventFrom(trace, at) < firstEventFrom(trace, at + 1))
  return at > 0 && at === cursorTime(appState()) && hasEvents ? at + 1 : at
}
