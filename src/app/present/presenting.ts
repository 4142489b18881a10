// A lesson, a scenario and a talk can be presented to an audience. This has what they share: the large text, and the keys
// that go from step to step.

import { useEffect, useLayoutEffect, useRef } from 'react'
import { stopPresenting } from '../state/presentation.ts'
import { isPresenting, useIsPresenting } from '../state/shownRoute.ts'
import './present.css'

type StepMoves = { next(): void; back(): void }

const ARROW_KEYS = ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown']

/** Matches the elements that use the arrow keys themselves: fields, and the timers and faults that can be moved. */
const ARROW_KEY_USERS = 'input, select, textarea, .timeline-timer, .fault-label'

/** Returns whether the page is being presented, and enlarges it meanwhile. Leaving the full screen ends the presentation. */
export function usePresenting(): boolean {
  const isOn = useIsPresenting()
  useLayoutEffect(() => {
    if (!isOn) return undefined
    const onFullscreenChange = (): void => {
      if (!document.fullscreenElement) stopPresenting()
    }
    document.documentElement.classList.add('presenting')
    document.addEventListener('fullscreenchange', onFullscreenChange)
    return () => {
      document.documentElement.classList.remove('presenting')
      document.removeEventListener('fullscreenchange', onFullscreenChange)
      // The component can also go away while the presentation goes on.
      const hasEnded = !isPresenting()
      if (hasEnded && document.fullscreenElement) leaveFullscreen()
    }
  }, [isOn])
  return isOn
}

/**
 * Leaves the full screen, and hides the event of that exit. The event comes late, and would otherwise end a presentation
 * that the user has entered with Forward meanwhile.
 */
function leaveFullscreen(): void {
  document.addEventListener('fullscreenchange', (event) => event.stopImmediatePropagation(), { once: true })
  void document.exitFullscreen()
}

/** Lets the keyboard go to the next step and back, unless a dialog or a menu is open. */
export function useStepKeys(moves: StepMoves): void {
  const latestMoves = useRef(moves)
  latestMoves.current = moves
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.altKey || event.ctrlKey || event.metaKey) return
      if (document.querySelector('dialog[open], .dropdown-panel')) return
      const action = findKeyAction(event, latestMoves.current)
      if (!action) return
      event.preventDefault()
      event.stopPropagation()
      action()
    }
    addEventListener('keydown', onKeyDown, { capture: true })
    return () => removeEventListener('keydown', onKeyDown, { capture: true })
  }, [])
}

/** Returns what a key does. Left and Right always work, and the others only during a presentation. */
function findKeyAction({ key, target }: KeyboardEvent, { next, back }: StepMoves): (() => void) | undefined {
  const targetUsesArrows = target instanceof Element && target.matches(ARROW_KEY_USERS)
  if (targetUsesArrows && ARROW_KEYS.includes(key)) return undefined
  if (key === 'ArrowRight') return next
  if (key === 'ArrowLeft') return back

  if (!isPresenting()) return undefined
  // A presenter's remote control sends Page Down and Page Up.
  if (key === 'PageDown' || key === 'ArrowDown') return next
  if (key === 'PageUp' || key === 'ArrowUp') return back
  return key === 'Escape' ? stopPresenting : undefined
}
