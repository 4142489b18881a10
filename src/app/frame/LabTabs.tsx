import { labs } from '../../labs/index.ts'
import { useAppState } from '../state/state.ts'
import { goToLab } from '../state/switchLab.ts'
import { useScreenSize } from './screenSize.ts'

/** The tabs that switch between labs. A phone has a drop-down list instead. */
export function LabTabs() {
  const now = useAppState((state) => state.draft.scenario.lab)
  if (useScreenSize() === 'narrow')
    return (
      <select className="lab-select" aria-label="Lab" value={now} onChange={({ target }) => void goToLab(target.value)}>
        {labs.map(({ name, title }) => (
          <option key={name} value={name}>
            {title}
          </option>
        ))}
      </select>
    )
  return (
    <nav className="tabs" aria-label="Labs">
      {labs.map(({ name, title }) => (
        <button
          key={name}
          type="button"
          aria-current={name === now ? 'page' : undefined}
          onClick={() => void goToLab(name)}
        >
          {title}
        </button>
      ))}
    </nav>
  )
}
