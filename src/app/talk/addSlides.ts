// Adds slides to the user's own talk, and says what has become of them.

import { type ShownStep, slideOfLessonStep } from '../../analysis/talk/lessonSlide.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { MAX_SLIDES, type TalkSlide } from '../../base/talk/talk.ts'
import { findLeadingClaim } from '../documents/useOpenClaim.ts'
import { setShareStatus } from '../state/shareStatus.ts'
import { labRoute } from '../state/shownRoute.ts'
import { appState, cannotRun } from '../state/state.ts'
import { fitsLink } from '../state/view/storedView.ts'
import { setOwnTalk, useOwnTalk } from './ownTalk.ts'
import { slideOfState, toAddressSlide, toTalkSlide } from './shownSlide.ts'

/** Adds all slides at the end, or none. Returns whether it has. A talk without a title and slides takes `title`. */
export function addSlides(slides: readonly TalkSlide[], title = ''): boolean {
  const own = useOwnTalk.getState()
  const obstacle = findObstacle(own.slides.length, slides)
  const [first, last] = [own.slides.length + 1, own.slides.length + slides.length]
  const confirmation = first === last ? `Added as slide ${last}.` : `Added as slides ${first} to ${last}.`
  setShareStatus({ text: obstacle ?? confirmation, isOfTalk: true })
  if (obstacle) return false
  const isNew = own.title === '' && own.slides.length === 0
  setOwnTalk({ title: isNew ? title : own.title, slides: [...own.slides, ...slides] })
  return true
}

function findObstacle(count: number, added: readonly TalkSlide[]): string | undefined {
  const excess = count + added.length - MAX_SLIDES
  if (excess > 0)
    return `Nothing was added, because a talk can have ${MAX_SLIDES} slides. Delete ${formatCount(excess, 'slide')} first.`
  const isTooLarge = added.some((slide) => 'address' in slide && !fitsLink(slide.address))
  return isTooLarge
    ? 'Nothing was added, because the scenario is too long for a link. Remove some of its faults or variants.'
    : undefined
}

export function addShownScenario(): void {
  if (cannotRun(appState()))
    return setShareStatus({ text: 'Nothing was added, because the scenario cannot run. Correct it first.' })
  const claim = findLeadingClaim()
  const ofClaim = claim && { claim: labRoute().claim, label: claim.source, sentence: claim.text }
  addSlides([toAddressSlide({ ...slideOfState(appState()), ...ofClaim })])
}

export const addLessonStep = (shown: ShownStep): void => void addSlides([toTalkSlide(slideOfLessonStep(shown))])
