// The app state. It holds only what cannot be derived. See results.ts and view.ts for derived values.

// biome-ignore lint/style/noRestrictedImports: the hook of the store needs a context, which is no component.
import { createContext, useContext } from 'react'
import { createStore, useStore } from 'zustand'
import type { CheckSource } from '../../analysis/export/compareCheck.ts'
import type { EventRef } from '../../analysis/results/result.ts'
import type { Run } from '../../analysis/results/run.ts'
import type { VariantOutput } from '../../analysis/workers/client.ts'
import type { Problem } from '../../base/core/problem.ts'
import type { Range } from '../../base/core/range.ts'
import { draftProblemsOf } from '../../base/scenario/draftProblems.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Gesture } from '../../drawing/timeline/editGesture.ts'
import type { LabPage } from '../labPage.ts'
import { initialView, type ViewState } from './view/viewState.ts'

/** Field text that is not a valid value. It is kept as typed, while the value from before remains in effect. */
export type InvalidInput = {
  readonly text: string
  readonly problem: Problem
  /** The edit that the text stands for in a scenario, if it is valid there. It is not kept over a reload. */
  retry?(scenario: Scenario): ((scenario: Scenario) => Scenario) | undefined
}

/** The scenario being edited, which is always well formed, its lab, and any invalid input by field path. */
export type Draft = {
  readonly scenario: Scenario
  readonly page: LabPage
  readonly invalidInputs: Readonly<Record<string, InvalidInput>>
}

/** `gesture` is the drag or the typing that has led from this step to the next one. */
export type UndoStep = { readonly draft: Draft; readonly view: ViewState; readonly gesture?: Gesture | undefined }

/** The last successful run, with the lanes of each variant. */
export type StoredRun = Run & {
  readonly variants: readonly VariantOutput[]
  /** The number of accepted edits when the run was requested. */
  readonly edits: number
  /** The number of scenarios that had been opened by then. */
  readonly openings: number
}

/** The checksum of the results that came with a link or file. It applies only to this very scenario object. */
export type ReceivedCheck = { readonly check: string; readonly source: CheckSource; readonly scenario: Scenario }

/** An error that is shown as a page-level notice. */
export type AppError =
  /** With `opened`, the link is intact, but some of its values had to be replaced. */
  | { readonly kind: 'link'; readonly what: string; readonly opened?: true }
  | { readonly kind: 'file'; readonly opened: boolean; readonly problems: readonly Problem[] }
  /** A script could not be loaded. With `endsRun`, it is one that the latest run needs. */
  | { readonly kind: 'load'; readonly reason: string; readonly endsRun?: true }
  | { readonly kind: 'stopped' }
  | { readonly kind: 'crash'; readonly message: string; readonly at: number; readonly link: string }

/** Whether a notice says that the latest run has ended without a result. */
export const endsRun = (notice: AppError | undefined): boolean =>
  notice?.kind === 'crash' || notice?.kind === 'stopped' || (notice?.kind === 'load' && notice.endsRun === true)

/**
 * Why a user's value is not carried over to a preset. `lacks`: it has no such input. `sets`: it needs its own value.
 * `conflicts`: it could not run with the value.
 */
export type RunObstacle = 'lacks' | 'sets' | 'conflicts'

/** What became of the user's values when a preset was opened. Each is a short text, such as `6 brokers`. */
export type Carried = {
  readonly kept: readonly string[]
  readonly left: readonly { readonly text: string; readonly obstacle: RunObstacle }[]
  readonly opened: Scenario
  /** The scenario of the preset, unless that is the one that was opened. */
  readonly original: Scenario | undefined
}

/** The space for the timeline. `height` is in pixels at the usual font size, without the headers. A narrow timeline has names above its lanes. */
export type Room = {
  readonly height: number
  /** A table of steps needs it, because the width decides how its headings wrap. */
  readonly width?: number
  readonly isNarrow: boolean
  readonly isPresented?: boolean
  /** The part of the height that the lanes leave to the state machines if they can. */
  readonly below?: number
}

export type { EventRef, Range }

export type AppState = {
  readonly draft: Draft
  readonly view: ViewState
  /** The scenario that each lab had when the user left it. */
  readonly lastScenarios: { readonly [lab: string]: Scenario | undefined }
  readonly past: readonly UndoStep[]
  readonly future: readonly UndoStep[]
  /** The redo steps that the latest edit discarded. They return if its gesture is canceled. */
  readonly discardedFuture: readonly UndoStep[]
  /** The drag or typing in progress. The edits of one gesture form one undo step. */
  readonly gesture: Gesture | undefined
  /** The number of accepted edits. */
  readonly edits: number
  /** The number of scenarios that were opened after the first. */
  readonly openings: number
  readonly run: StoredRun | undefined
  /** The run of the baseline, which is the scenario before all of the user's edits, with the same variants. Undefined if no value differs. */
  readonly baselineRun: StoredRun | undefined

  readonly notice: AppError | undefined
  readonly carried: Carried | undefined
  readonly received: ReceivedCheck | undefined
  /** A new version of the page that waits for the user's consent. */
  readonly update: ServiceWorker | undefined
  /** The space that the lanes have on the first screen. Undefined means no limit. */
  readonly room: Room | undefined
  /** The input and range of the curve in the Sweep tab, such as `linger.ms=0..100`. The page chooses it, so it is no edit. */
  readonly curveAxis: string | undefined
  /** Whether the Sweep tab has its first points. */
  readonly hasFirstCurve: boolean
  /** The sweep's settings while the tab compares too short and too long values of a timeout. An edit copies them into the draft. */
  readonly shownSides: Required<Pick<Scenario, 'vary' | 'bothSides'>> | undefined
  readonly playing: boolean
  /** During playback: the time of the cursor in ms, with its fraction. */
  readonly playedTo: number
  /** Real milliseconds per simulated second. Undefined means the automatic speed. */
  readonly pace: number | undefined
  readonly theme: 'light' | 'dark'
  /** Whether single-letter shortcuts are enabled. Speech input can trigger them by accident. */
  readonly letters: boolean
}

/** The state before a scenario is opened. Nothing reads the store until `openInitialUrl` has added the draft. */
export const initialAppState: Omit<AppState, 'draft'> = {
  view: initialView,
  lastScenarios: {},
  past: [],
  future: [],
  discardedFuture: [],
  gesture: undefined,
  edits: 0,
  openings: 0,
  run: undefined,
  baselineRun: undefined,

  notice: undefined,
  carried: undefined,
  received: undefined,
  update: undefined,
  room: undefined,
  curveAxis: undefined,
  hasFirstCurve: false,
  shownSides: undefined,
  playing: false,
  playedTo: 0,
  pace: undefined,
  theme: 'light',
  letters: true,
}

/** Whether a gesture drags a fault, a timer or a slider. The length of the run and the axis then hold still. */
export const isDrag = (gesture: Gesture | undefined): boolean => gesture?.kind === 'drag'

const store = createStore<AppState>()(() => initialAppState as AppState)

/** The state as it was before the current drag. A part of the page that reads it does not render until the drag ends. */
export const restingStore = createStore<AppState>()(store.getState)
store.subscribe(() => isDrag(store.getState().gesture) || restingStore.setState(store.getState(), true))

/** The store that `useAppState` reads. */
export const StoreContext = createContext(store)

function useSelected<Value>(select: (state: AppState) => Value): Value {
  return useStore(useContext(StoreContext), select)
}

/**
 * The store, as a React hook. Its actions are plain functions in edits.ts, run.ts, view.ts, addressBar.ts and the other
 * modules of this folder.
 */
export const useAppState = Object.assign(useSelected, store)

export const appState = useAppState.getState
export const setAppState = useAppState.setState

/** Resolves to the present state, or to the first later one, that meets a condition. */
export const stateWhere = (isMet: (state: AppState) => boolean): Promise<AppState> =>
  new Promise((resolve) => {
    const check = (state: AppState): void => {
      if (!isMet(state)) return
      stop()
      resolve(state)
    }
    const stop = store.subscribe(check)
    check(appState())
  })

export const cannotRun = ({ draft }: Pick<AppState, 'draft'>): boolean => draftProblemsOf(draft.scenario).length > 0

const NO_PROBLEMS: readonly Problem[] = []

/** Why the draft cannot run. An edit from one valid scenario to another causes no render. */
export const useDraftProblems = (): readonly Problem[] =>
  useAppState((state) => (cannotRun(state) ? draftProblemsOf(state.draft.scenario) : NO_PROBLEMS))

/** Whether the review takes the place of the lab. */
export const isReview = ({ view }: Pick<AppState, 'view'>): boolean => view.chosen.screen === 'review'
