import { labSummaries } from '../../base/scenario/labs.ts'
import { Icon } from '../controls/Icon.tsx'
import { Menu } from '../controls/Menu.tsx'
import { navigateToCourse } from '../state/addressBar.ts'
import { openDialog, usePanels } from '../state/panels.ts'
import { isReview, useAppState } from '../state/state.ts'
import { goToLab, goToReview } from '../state/switchLab.ts'

/** The main parts of the page: the course, the labs, the review, and the configuration check. */
export function Destinations() {
  const isLearning = usePanels(({ learn }) => learn !== undefined)
  const isReviewing = useAppState(isReview) && !isLearning
  const current = useAppState(({ draft }) => (isLearning || isReviewing ? undefined : draft.scenario.lab))
  const title = labSummaries().find(({ name }) => name === current)?.title
  return (
    <nav className="destinations" aria-label="Main">
      <button
        type="button"
        className="open-learn"
        aria-current={isLearning ? 'page' : undefined}
        onClick={() => navigateToCourse('learn')}
      >
        Learn
      </button>
      <Menu
        label={title ? `Labs: ${title}` : 'Labs'}
        className={title ? 'current' : ''}
        align="start"
        button={
          <>
            <span>
              <span className={title && 'labs-prefix'}>{title ? 'Labs: ' : 'Labs'}</span>
              {title}
            </span>
            <Icon name="down" />
          </>
        }
      >
        {(close) =>
          labSummaries().map((lab) => (
            <button
              key={lab.name}
              type="button"
              aria-current={lab.name === current ? 'page' : undefined}
              onClick={() => {
                close()
                void goToLab(lab.name)
              }}
            >
              {lab.title}
            </button>
          ))
        }
      </Menu>
      <button
        type="button"
        className="open-review"
        aria-label="Review a system"
        aria-current={isReviewing ? 'page' : undefined}
        onClick={() => void goToReview()}
      >
        <span>
          Review<span className="review-suffix"> a system</span>
        </span>
      </button>
      <button type="button" className="open-check" aria-haspopup="dialog" onClick={() => openDialog('doctor')}>
        Check a config or error
      </button>
    </nav>
  )
}
