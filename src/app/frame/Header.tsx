import { lazy } from 'react'
import { formatCount } from '../../base/core/text/grammar.ts'
import { Icon } from '../controls/Icon.tsx'
import { Lazy } from '../controls/Lazy.tsx'
import { Menu } from '../controls/Menu.tsx'
import { menuDestinations } from '../sections/list.ts'
import { leaveScreen } from '../state/addressBar.ts'
import { goBackToLab } from '../state/goToReview.ts'
import { toggleTheme } from '../state/preferences.ts'
import { startPresenting } from '../state/presentation.ts'
import { hasScenario } from '../state/route.ts'
import { coveredRoute, useRoute } from '../state/shownRoute.ts'
import { isReview, useAppState } from '../state/state.ts'
import { AddToTalk, addShownScreen } from '../talk/AddToTalk.tsx'
import { Destinations } from './Destinations.tsx'
import { HeaderActionsSlot } from './HeaderActions.tsx'
import Share, { ShareNote } from './Share.tsx'
import { UndoButtons } from './UndoButtons.tsx'

const NewChoices = lazy(() => import('./NewChoices.tsx'))

/** The page header: name, main parts and actions. Undo and redo appear with the first edit. */
export function Header() {
  const hasHistory = useAppState(({ past, future }) => past.length + future.length > 0)
  const steps = useAppState(({ draft }) => draft.scenario.steps?.length ?? 0)
  const route = useRoute()
  const showsScenario = hasScenario(route)
  const hasScreen = route.screen === 'examples' || route.screen === 'check'
  const isLab = showsScenario && route.screen !== 'review'
  return (
    <header className="header">
      <button type="button" className="product" title="Back to the lab" onClick={() => void goBackToLab()}>
        Timeout Lab <span>for Apache Kafka</span>
      </button>
      <Destinations />
      <div className="actions">
        {hasScreen && <LeaveButton />}
        {showsScenario && hasHistory && <UndoButtons />}
        <Lazy>
          <Menu isLazy label="New" button="New">
            {(close) => <NewChoices close={close} />}
          </Menu>
        </Lazy>
        {isLab && <AddToTalk add={addShownScreen} />}
        {isLab && (
          <button type="button" className="open-present" onClick={startPresenting}>
            {steps > 0 ? `Present ${formatCount(steps, 'step')}` : 'Present'}
          </button>
        )}
        {showsScenario && <Share />}
        <HeaderActionsSlot />
        <Menu label="Menu" button={<Icon name="more" />} className="icon bare">
          {(close) => <MainMenu close={close} isLab={isLab} />}
        </Menu>
      </div>
      <ShareNote />
    </header>
  )
}

/** Does what Escape does in the examples and the check. */
function LeaveButton() {
  const isLearning = coveredRoute().screen === 'learn'
  const isReviewed = useAppState(isReview)
  const scenarioScreen = isReviewed ? 'the review' : 'the lab'
  return (
    <button type="button" className="leave-screen" onClick={leaveScreen}>
      Back to {isLearning ? 'Learn' : scenarioScreen}
    </button>
  )
}

/** The menu has what the header has no room for. */
const isHidden = (selector: string): boolean => !document.querySelector(`.header ${selector}`)?.clientWidth

function MainMenu({ close, isLab }: { readonly close: () => void; readonly isLab: boolean }) {
  const theme = useAppState((state) => state.theme)
  const item = (title: string, open: () => void) => (
    <button
      key={title}
      type="button"
      onClick={() => {
        close()
        open()
      }}
    >
      {title}
    </button>
  )
  return (
    <>
      {isLab && isHidden('.open-present') && item('Present', startPresenting)}
      {isLab && isHidden('.add-to-talk') && item('Add to talk', addShownScreen)}
      {(isLab ? menuDestinations : []).map(({ title, open }) => item(title, open))}
      {item(theme === 'dark' ? 'Light theme' : 'Dark theme', toggleTheme)}
    </>
  )
}
