import { navigateToCourse, navigateToScenario, navigateToScreen, navigateToTalk } from '../state/addressBar.ts'
import { readKeptScenario } from '../state/keptScreen.ts'
import { reportLoadError } from '../state/loadError.ts'
import { readWithLab } from '../state/loadPage.ts'
import { goToElement } from '../state/panels.ts'
import { setAppState } from '../state/state.ts'
import { selectTimer } from '../state/view/selectedTimer.ts'
import { useWayBack, type WayBack } from '../state/wayBack.ts'

/** Leads to the lesson, the talk, the review, the pasted text or the timer from which the scenario was opened. */
export function WayBackLink() {
  const way = useWayBack()
  if (!way) return null
  return (
    <nav className="way-back" aria-label="Way back">
      <button type="button" className="link" onClick={() => void follow(way).catch(reportLoadError)}>
        <span>‹ {way.label}</span>
      </button>
    </nav>
  )
}

async function follow(way: WayBack): Promise<void> {
  if (way.page === 'learn') return navigateToCourse(way.address)
  if (way.page === 'talk') return navigateToTalk(way.talk)
  if (way.page === 'check') return navigateToScreen('check')
  const read = await readWithLab(() => readKeptScenario(way.system))
  if ('problem' in read) return setAppState({ notice: { kind: 'link', what: read.problem } })
  await navigateToScenario(read.scenario, { wayBack: way.earlier })
  if (way.page === 'lab' && way.timer) selectTimer(way.timer.id, way.timer.variant)
  if (way.page === 'review' && way.opener) goToElement(way.opener, 'center')
}
