// The route of the page. Only `navigate` in addressBar.ts changes it.

import { create } from 'zustand'
import type { LabRoute, Route } from './route.ts'
import { type AppState, appState, useAppState } from './state.ts'

/** The last route of each screen that the user has visited, in the order of the visits. The last one is shown. */
export const useVisits = create<{ readonly visits: readonly Route[] }>()(() => ({ visits: [{ screen: 'lab' }] }))

const ROUTES = { review: { screen: 'review' }, choose: { screen: 'choose' } } as const

/** A visit to the scenario shows the screen that is stored with its view. Only a review cannot be presented. */
function resolve(visited: Route, { view: { chosen } }: AppState): Route {
  if (chosen.screen === 'lab') return visited
  const showsScenario = visited.screen === 'lab' || (visited.screen === 'slides' && chosen.screen === 'review')
  return showsScenario ? ROUTES[chosen.screen] : visited
}

const lastVisitIn = ({ visits }: { readonly visits: readonly Route[] }): Route => visits[visits.length - 1]

export const shownRoute = (): Route => resolve(lastVisitIn(useVisits.getState()), appState())

export function useRoute(): Route {
  const visited = useVisits(lastVisitIn)
  return useAppState((state) => resolve(visited, state))
}

const isLab = (route: Route): route is LabRoute => route.screen === 'lab'

/** Returns the route of the lab, also while another screen is shown. */
export const labRoute = (): LabRoute => useVisits.getState().visits.find(isLab) ?? { screen: 'lab' }

export const useLabRoute = (): LabRoute => useVisits(({ visits }) => visits.find(isLab)) ?? { screen: 'lab' }

/** Returns the lab or the lesson that the examples or the check have taken the place of. */
export const coveredRoute = (): Route =>
  useVisits.getState().visits.findLast(({ screen }) => screen === 'lab' || screen === 'learn') ?? { screen: 'lab' }

function presents(route: Route): boolean {
  if (route.screen === 'learn') return route.isPresented === true
  return route.screen === 'talk' ? route.slide !== undefined : route.screen === 'slides'
}

/** Whether a scenario, a lesson or a talk fills the screen. */
export const isPresenting = (): boolean => presents(lastVisitIn(useVisits.getState()))

export const useIsPresenting = (): boolean => useVisits((state) => presents(lastVisitIn(state)))

export function visit(route: Route): void {
  useVisits.setState(({ visits }) => ({ visits: [...visits.filter(({ screen }) => screen !== route.screen), route] }))
}
