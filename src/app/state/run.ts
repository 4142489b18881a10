// Sends the scenario to the worker after each valid edit and stores the latest result. Reports progress in data
// attributes of the root element.

import { createWorkerClient, type WorkerResponse } from '../../analysis/workers/client.ts'
import { planOf } from '../../base/runs/plan.ts'
import { configRejectionsOf } from '../../base/scenario/configRejections.ts'
import { setUntil } from '../../base/scenario/edit/edit.ts'
import { encode } from '../../base/scenario/link/link.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { type Gesture, isSameGesture } from '../../drawing/timeline/editGesture.ts'
import { lengthAfterEdit } from './longerRun.ts'
import type { Draft } from './state.ts'
import { appState, isDrag, isReview, type Run, setAppState } from './state.ts'
import { withViewChanged } from './view/changeView.ts'
import { playIfLive } from './view/playback.ts'
import { axisEnd } from './view/view.ts'
import { isSameExample, type RunReason, viewAfterRun } from './view/viewAfterRun.ts'
import type { ViewState } from './view/viewState.ts'

let workerClient: ReturnType<typeof createWorkerClient> | undefined
let lastId = 0

type RunRequest = Pick<Draft, 'scenario' | 'page'> & {
  readonly id: number
  readonly edits: number
  readonly gesture: Gesture | undefined
  readonly openings: number
  readonly reason: RunReason
  /** After Undo or Redo, the view that the scenario had. */
  readonly restored: ViewState | undefined
}

/** The requests whose result is still wanted: the latest one, and earlier ones of its drag, so that the picture follows. */
let pending: readonly RunRequest[] = []

const setRootData = (name: 'ready' | 'asked' | 'drawn', value: number): void => {
  document.documentElement.dataset[name] = String(value)
}

/** Starts the worker. Nothing runs until a run is requested. */
export function startWorker(open: typeof createWorkerClient = createWorkerClient): void {
  workerClient = open(receive)
}

/**
 * Counts the edit and sends the scenario to the worker. If it is invalid, reports the problems and keeps the last good
 * run.
 */
export function requestRun(reason: RunReason, restored?: ViewState): void {
  const { draft, edits, notice } = appState()
  if (isReview({ draft })) dropRun()
  const problems = configRejectionsOf(draft.scenario)
  if (problems.length > 0) return setAppState({ notice: { kind: 'refused', problems } })
  setAppState({ edits: edits + 1, ...(notice?.kind === 'refused' && { notice: undefined }) })
  setRootData('asked', edits + 1)
  send(reason, restored)
}

/** Runs the current scenario without counting an edit: at the start, or again after a crash. */
export const runCurrentScenario = (): void => send('repeated')

/** A review has only runs of its own. The lab's last run must not reappear under the next scenario. */
function dropRun(): void {
  pending = []
  setAppState({ run: undefined, before: undefined })
}

function send(reason: RunReason, restored?: ViewState): void {
  if (isReview(appState())) return
  const id = ++lastId
  const {
    draft: { scenario, page },
    gesture,
    edits,
    openings,
    run,
  } = appState()
  const continues = isSameGesture(gesture, pending[0]?.gesture) && openings === pending[0].openings
  pending = [...(continues ? pending : []), { id, scenario, page, edits, gesture, openings, reason, restored }]
  const held =
    isDrag(gesture) && run ? (scenario.until === 'auto' ? Math.ceil(axisEnd(appState())) : run.until) : undefined
  const plan = planOf(page.model, scenario, { extend: held === undefined })
  workerClient?.send({ kind: 'run', id, plan: held === undefined ? plan : { ...plan, until: held } })
}

function receive(reply: WorkerResponse): void {
  resolveFirstResult()

  const request = pending.find(({ id }) => id === reply.id)
  if (!request) return
  pending = pending.filter(({ id }) => id >= reply.id)
  const { scenario, page, edits, openings } = request
  if (reply.kind === 'crashed') return reportCrash(reply.message, reply.at, scenario)
  const result = { ...reply.outcome, model: page.model, scenario, edits, openings }
  const { variants } = reply
  const state = appState()
  const { notice, run: last } = state
  // An edit can overtake the first run of a scenario. The view on the page is then still not the one of `last`.
  const reason = last?.openings === openings ? request.reason : 'opened'
  const before = reason === 'opened' || !last || !isSameExample(last, result) ? undefined : baselineRun(last, scenario)
  const isComparable = before?.variants.length === variants.length
  const run: Run = { ...result, variants, ...(isComparable && { unedited: before.unedited ?? before.readings }) }
  const until =
    reason === 'edited' &&
    before &&
    !state.view.fitted.hasOwnLength &&
    scenario === state.draft.scenario &&
    lengthAfterEdit(run, before)
  if (until) {
    // This is part of the edit, so it adds no step of Undo.
    setAppState({ draft: { ...state.draft, scenario: setUntil(scenario, until) } })
    return send('repeated')
  }
  const view = viewAfterRun({ ...state, gesture: request.gesture }, run, reason, before, request.restored)
  setAppState({
    ...withViewChanged(state, view),
    run,
    before: reason === 'undone' && !view.kept ? undefined : before,
    ...(notice?.kind === 'crash' && { notice: undefined }),
  })
  if (reason === 'opened' && !request.restored) playIfLive()
}

/**
 * The run to compare with: the previous one, or the one before the current gesture. Undefined once all edits are
 * undone.
 */
function baselineRun(last: Run | undefined, scenario: Scenario): Run | undefined {
  const { before, past } = appState()
  if (past.length === 0) return undefined
  const continues = before !== undefined && before.scenario === past.at(-1)?.draft.scenario
  return continues || last?.scenario === scenario ? before : last
}

function reportCrash(message: string, at: number, scenario: Scenario): void {
  setAppState({ notice: { kind: 'crash', message, at, link: encode(scenario) } })
}

let resolveFirstResult: () => void = () => undefined
/** Resolves when the first run finishes or fails. */
export const firstResult = new Promise<void>((resolve) => {
  resolveFirstResult = resolve
})

/** Records that the page has drawn a run, or a part of the course. */
export function reportDrawn(run?: Run): void {
  if (document.documentElement.dataset.ready === undefined) setRootData('ready', 1)
  if (run && run.edits > 0) setRootData('drawn', run.edits)
}
