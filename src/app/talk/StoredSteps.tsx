import { shownTitle } from '../../base/scenario/shownTitle.ts'
import { withoutSlides } from '../state/presentedState.ts'
import { appState } from '../state/state.ts'
import { addSlides } from './addSlides.ts'
import { openStoredSteps } from './openSlides.ts'
import { toAddressSlide } from './shownSlide.ts'
import { TalkPlayer } from './TalkPlayer.tsx'
import { useOpened } from './useOpened.ts'

const open = () => openStoredSteps(withoutSlides(appState()))

/** Presents the `steps` of a link or a file as a talk. */
export default function StoredSteps() {
  const slides = useOpened(open)
  if (!slides) return null
  const title = shownTitle(withoutSlides(appState()).draft.scenario, { marksEdits: false })
  function add(indexes: readonly number[]): void {
    const chosen = slides?.filter((_, index) => indexes.includes(index)) ?? []
    addSlides(chosen.filter((slide) => 'scenario' in slide).map(toAddressSlide), title)
  }
  return <TalkPlayer {...{ title, slides, add }} />
}
