import { labs } from '../../labs/index.ts'
import { useAppState } from '../state/state.ts'
import { goToLab } from '../state/switchLab.ts'

/** The tabs that switch between labs. */
export function LabTabs() {
  const now = useAppState((state) => state.draft.scenario.lab)
  return (
    <nav className="labs" aria-label="Labs">
      {labs.map(({ name, title, about }) => (
        <button
          key={name}
          type="button"
          className="lab"
          aria-current={name === now ? 'page' : undefined}
          onClick={() => void goToLab(name)}
        >
          {title}
          <span className="about-lab">: {about}</span>
        </button>
      ))}
    </nav>
  )
}
