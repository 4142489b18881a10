import { type KeyboardEvent, useLayoutEffect, useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import { removeFaults } from '../../base/scenario/edit/faultGroups.ts'
import type { Action } from '../../drawing/cluster/cluster.ts'
import { moveFocus } from '../controls/Menu.tsx'
import { edit, type ScenarioEdit } from '../state/edits.ts'
import { closeFaultMenu, type FaultMenuRequest, type MenuAnchor, useFaultMenu } from '../state/faultMenu.ts'
import { useAppState } from '../state/state.ts'
import { seek } from '../state/view/view.ts'
import { ChangeFault } from './ChangeFault.tsx'
import { NewFault } from './NewFault.tsx'
import '../controls/menu.css'
import './faultMenu.css'

/** The least distance from the edge of the window, in pixels. */
const MARGIN = 8

/** The menu that adds, changes, repairs and removes faults. */
export function FaultMenu() {
  const { request } = useFaultMenu()
  // All that is outside of a modal dialog is inert.
  const parent = request && ([...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body)
  return request && parent && createPortal(<Panel request={request} />, parent, JSON.stringify(request.anchor))
}

function Panel({ request }: { readonly request: FaultMenuRequest }) {
  const { anchor, at, faults, site, details, actions = [] } = request
  const panel = useRef<HTMLDivElement>(null)
  const [opener] = useState(document.activeElement)
  useLayoutEffect(() => (panel.current ? showAt(panel.current, anchor) : undefined), [anchor])

  const finish = (change?: ScenarioEdit): void => {
    if (opener instanceof HTMLElement || opener instanceof SVGElement) opener.focus({ preventScroll: true })
    closeFaultMenu()
    if (change) edit(change)
  }
  const act = ({ apply, showsAt = at }: Action): void => {
    seek(showsAt)
    finish(apply)
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const isDelete = ['Delete', 'Backspace'].includes(event.key) && !(event.target instanceof HTMLInputElement)
    if (event.key === 'Escape') finish()
    else if (faults && isDelete) finish((scenario) => removeFaults(scenario, faults))
    else if (event.key === 'ArrowDown' && event.target === panel.current) panel.current.querySelector('button')?.focus()
    else if (!moveFocus(event, panel.current)) return
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <div
      className="dropdown-panel fault-menu"
      role="dialog"
      aria-label={faults || site ? 'Fault' : 'Details'}
      popover="manual"
      tabIndex={-1}
      ref={panel}
      onKeyDown={onKeyDown}
    >
      {details && <p>{details}</p>}
      {actions.map((action) => (
        <button key={action.label} type="button" onClick={() => act(action)}>
          {action.label}
        </button>
      ))}
      {faults && <ChangeFault {...{ faults, at, finish }} />}
      {site && <NewFault {...{ request, site, finish }} />}
    </div>
  )
}

/** Shows the panel until the user turns to something else. Returns a function that stops listening. */
function showAt(panel: HTMLElement, { left, top, bottom }: MenuAnchor): () => void {
  const place = (): void => {
    const { offsetWidth: width, offsetHeight: height } = panel
    const lowest = innerHeight - height - MARGIN
    panel.style.left = `${Math.max(Math.min(left, innerWidth - width - MARGIN), MARGIN)}px`
    panel.style.top = `${bottom > lowest && top - height >= MARGIN ? top - height : Math.max(Math.min(bottom, lowest), MARGIN)}px`
  }
  panel.showPopover()
  place()
  panel.focus({ preventScroll: true })
  const resized = new ResizeObserver(place)
  resized.observe(panel)
  const listeners = new AbortController()
  const closeIfOutside = ({ target }: Event): void => {
    if (panel.contains(target as Node)) return
    // A field applies its text when it loses the focus.
    panel.querySelector<HTMLElement>(':focus')?.blur()
    closeFaultMenu()
  }
  for (const type of ['pointerdown', 'focusin'])
    addEventListener(type, closeIfOutside, { capture: true, signal: listeners.signal })
  // After an undo or another scenario, the indexes of the faults can be others.
  const stop = useAppState.subscribe((now, before) => {
    const [is, was] = [now, before].map(({ draft }) => draft.scenario.world.faults.length)
    if (is !== was || now.openings !== before.openings || now.past.length < before.past.length) closeFaultMenu()
  })
  return () => {
    resized.disconnect()
    listeners.abort()
    stop()
  }
}
