// Starts and ends the presentation of the scenario, of a lesson or of a talk.

import { navigate } from './addressBar.ts'
import type { SlidesRoute } from './route.ts'
import { isPresenting, labRoute, shownRoute } from './shownRoute.ts'
import { setAppState } from './state.ts'

/** Call it in a click, because only then may the page fill the screen. Without that, it fills the window. */
export function startPresenting(): void {
  void Promise.allSettled([document.documentElement.requestFullscreen?.()]).then(() => {
    // The presentation can fail before the page fills the screen.
    if (document.fullscreenElement && !isPresenting()) void document.exitFullscreen()
  })
  const route = shownRoute()
  if (route.screen === 'learn') void navigate({ ...route, isPresented: true }, { entry: 'replaced' })
  else if (route.screen === 'talk') void navigate({ ...route, slide: 0 })
  else void navigate({ screen: 'slides', slide: 0, claim: labRoute().claim })
}

export function stopPresenting(): void {
  if (!isPresenting()) return
  const route = shownRoute()
  if (route.screen === 'learn') void navigate({ ...route, isPresented: false }, { entry: 'replaced' })
  else void navigate(route.screen === 'talk' ? { ...route, slide: undefined } : labRoute())
}

/** Ends a presentation that cannot show a slide, so that Back does not lead to one. */
export function cancelSlides(): void {
  if (document.fullscreenElement) void document.exitFullscreen()
  if (isPresenting()) void navigate(labRoute(), { entry: 'replaced' })
}

/** Returns the index of the slide that the address names. It can be beyond the last one. */
export function namedSlide(): number {
  const route = shownRoute()
  return ('slide' in route && route.slide) || 0
}

/** Says so if the address names a slide beyond the last of `count`. */
export function reportMissingSlide(count: number): void {
  const what = `There is no slide ${namedSlide() + 1}, so the last slide was opened instead.`
  if (namedSlide() >= count) setAppState({ notice: { kind: 'link', what, opened: true } })
}

/** Puts the slide that is shown into the address. */
export function changeSlide(slide: number): void {
  const route = shownRoute()
  if (route.screen === 'slides' || route.screen === 'talk') void navigate({ ...route, slide }, { entry: 'replaced' })
}

/** Puts the picture of the automatic slides into the address. */
export function changeSlidesTab(tab: NonNullable<SlidesRoute['tab']>): void {
  const route = shownRoute()
  if (route.screen === 'slides') void navigate({ ...route, tab }, { entry: 'replaced' })
}
