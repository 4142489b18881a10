// Buttons that lead to the panels: skip links for the keyboard, and the bar at the bottom of a phone.

import { goToElement, openDialog, showTab, usePanels } from '../state/panels.ts'
import { useIsSweep } from '../state/state.ts'

const skipTargets: readonly (readonly [name: string, go: () => void])[] = [
  ['the result', () => goToElement('result')],
  ['the inputs', () => goToElement('inputs', 'nearest')],
  ['the timeline', () => goToElement('timeline')],
  ['Why', () => showTab('why')],
  ['Events', () => showTab('events')],
  ['all settings', () => usePanels.setState({ allSettings: true })],
]

export function SkipLinks() {
  return (
    <nav aria-label="Skip links">
      {skipTargets.map(([name, go]) => (
        <button key={name} type="button" className="skip" onClick={go}>
          Skip to {name}
        </button>
      ))}
    </nav>
  )
}

export function PhoneBar() {
  const isSweep = useIsSweep()
  const openScenario = (): void => {
    document.querySelector('h1')?.scrollIntoView?.()
    openDialog('scenario')
  }
  return (
    <nav className="phone-bar" aria-label="Panels">
      <button type="button" onClick={() => showTab('why')}>
        {isSweep ? 'Safe range' : 'Why'}
      </button>
      <button type="button" onClick={openScenario}>
        Scenario
      </button>
      {!isSweep && (
        <button type="button" onClick={() => showTab('events')}>
          Events
        </button>
      )}
    </nav>
  )
}
