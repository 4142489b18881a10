// The way back from a scenario to the lesson, the talk, the review, the pasted text or the help of a timer that opened it.
//
// It belongs to one opening of a scenario. So it stays over all edits, goes when another scenario is opened, and comes
// back if the user undoes that. It is plain data, because the browser's history and a reload keep it. For example, step
// 10 of lesson 2 opens its run with `{ page: 'learn', label: 'Lesson 2, step 10', address: 'learn/record/10' }`.

import { create } from 'zustand'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { type AppState, appState, useAppState } from './state.ts'

export type WayBack = { readonly label: string } & (
  | { readonly page: 'learn'; readonly address: string }
  | { readonly page: 'talk'; readonly talk: string }
  /** A pasted text is only in memory. `loadedAt` is the `performance.timeOrigin` of the page that has it. */
  | { readonly page: 'check'; readonly loadedAt: number }
  | {
      readonly page: 'review'
      /** The link of the system, or the system if it is too long for one. */
      readonly system: string | Scenario
      /** The id of the element that opened the run. */
      readonly opener: string | undefined
      /** The way back that the review itself had. */
      readonly earlier: WayBack | undefined
    }
  /** Another scenario, perhaps with the help of one of its timers. */
  | {
      readonly page: 'lab'
      readonly system: string | Scenario
      readonly timer?: { readonly id: string; readonly variant: number }
      readonly earlier: WayBack | undefined
    }
)

/** The ways back, by the opening that they belong to. */
const useWaysBack = create<{ readonly [opening: number]: WayBack | undefined }>()(() => ({}))

const openingOf = ({ view }: AppState): number => view.fitted.opening

/** Gives a way back, or none, to the scenario that was just opened. */
export function setWayBack(way: WayBack | undefined): void {
  const isTextGone = way?.page === 'check' && way.loadedAt !== performance.timeOrigin
  useWaysBack.setState({ [openingOf(appState())]: isTextGone ? undefined : way })
}

export const currentWayBack = (): WayBack | undefined => useWaysBack.getState()[openingOf(appState())]

export function useWayBack(): WayBack | undefined {
  const opening = useAppState(openingOf)
  return useWaysBack((ways) => ways[opening])
}
