import { labSummaries } from '../../base/scenario/labs.ts'
import { navigateToCourse } from '../state/addressBar.ts'
import { usePanels } from '../state/panels.ts'
import { useAppState } from '../state/state.ts'
import { goToLab } from '../state/switchLab.ts'
import { useHasLabTabs } from './screenSize.ts'

/** The tabs for the course and the labs. In a narrow window, the labs are in a drop-down list. */
export function LabTabs() {
  const isLearning = usePanels(({ learn }) => learn !== undefined)
  const now = useAppState(({ draft }) => (isLearning ? '' : draft.scenario.lab))
  const hasTabs = useHasLabTabs()
  return (
    <>
      <nav className="tabs" aria-label="Labs">
        <button type="button" aria-current={isLearning ? 'page' : undefined} onClick={() => navigateToCourse('learn')}>
          Learn
        </button>
        {(hasTabs ? labSummaries() : []).map(({ name, title }) => (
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
      {!hasTabs && (
        <select
          className="lab-select"
          aria-label="Lab"
          value={now}
          onChange={({ target }) => void goToLab(target.value)}
        >
          {isLearning && <option value="">Labs</option>}
          {labSummaries().map(({ name, title }) => (
            <option key={name} value={name}>
              {title}
            </option>
          ))}
        </select>
      )}
    </>
  )
}
