// Sends the scenario to the worker after each valid edit and stores the latest result. Reports progress in data
// attributes of the root element.

import { createWorkerClient, type WorkerPort, type WorkerResponse } from '../../analysis/workers/client.ts'
import type { RunOutput, WorkerRequest } from '../../analysis/workers/messages.ts'
import { type Plan, planOf, planToTime } from '../../base/runs/plan.ts'
import { draftProblemsOf } from '../../base/scenario/draftProblems.ts'
import { setUntil } from '../../base/scenario/edit/edit.ts'
import { encode } from '../../base/scenario/link/link.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { type Gesture, isSameGesture } from '../../drawing/timeline/editGesture.ts'
import { lengthAfterEdit } from './longerRun.ts'
import { SlowRun } from './slowRun.ts'
import { appState, cannotRun, type Draft, endsRun, isDrag, isReview, type StoredRun, setAppState } from './state.ts'
import { withViewChanged } from './view/changeView.ts'
import { playIfLive } from './view/playback.ts'
import { extraTimersIn } from './view/question.ts'
import { questionFor } from './view/questionAfterRun.ts'
import { axisEnd, keptAxisEnd, visibleRange } from './view/view.ts'
import { isSameExample, keepsAxis, type RunReason, viewAfterRun } from './view/viewAfterRun.ts'
import type { ViewState } from './view/viewState.ts'
import { wasIn } from './view/was.ts'

let workerClient: ReturnType<typeof createWorkerClient> | undefined
let lastId = 0

type RunRequest = Pick<Draft, 'scenario' | 'page'> & {
  readonly id: number
  readonly edits: number
  readonly gesture: Gesture | undefined
  readonly openings: number
  readonly reason: RunReason
  /** The scenario before all of the user's edits. Its result is drawn as a dashed outline. */
  readonly was: Scenario | undefined
  /** After Undo or Redo, the view that the scenario had. */
  readonly restored: ViewState | undefined
}

/** The requests whose result is still wanted: the latest one, and earlier ones of its drag, so that the picture follows. */
let pending: readonly RunRequest[] = []

/** A cache of the run of `was`. `run` is undefined if it has crashed. */
let unedited: { readonly scenario: Scenario; readonly run: StoredRun | undefined } | undefined

/** The run before the last edit or gesture. */
let runBeforeGesture: StoredRun | undefined

const setRootData = (name: 'ready' | 'asked' | 'drawn', value: number): void => {
  document.documentElement.dataset[name] = String(value)
}

/** Stop keeps the scenario and the last run. It ends the worker, because a busy one may not read a message. */
export const slowLabRun: SlowRun = new SlowRun(() => {
  workerClient?.close()
  pending = []
  slowLabRun.end()
  setAppState({ notice: { kind: 'stopped' } })
  resolveFirstResult()
})

/** Starts the worker. Nothing runs until a run is requested. */
export function startWorker(open: typeof createWorkerClient = createWorkerClient): void {
  workerClient = open(receive)
}

export const releaseWorker = (): WorkerPort | undefined => workerClient?.release()

/** Counts the edit and sends the scenario to the worker, unless it cannot run. */
export function requestRun(reason: RunReason, restored?: ViewState): void {
  const { draft, edits } = appState()
  if (isReview({ draft })) dropRun()
  if (cannotRun({ draft })) return skipRun()
  setAppState({ edits: edits + 1 })
  setRootData('asked', edits + 1)
  send(reason, restored)
}

/** Runs the current scenario without counting an edit: at the start, or again after a crash or Stop. */
export const runCurrentScenario = (): void => (cannotRun(appState()) ? skipRun() : send('repeated'))

/** After an edit, the last valid run stays. A scenario that was opened with problems has none. */
function skipRun(): void {
  const { run, openings } = appState()
  if (run?.openings !== openings) dropRun()
  resolveFirstResult()
}

/** Makes the run last `until` ms, without a step of Undo. */
export function lengthenRun(until: number): void {
  const { draft } = appState()
  setAppState({ draft: { ...draft, scenario: setUntil(draft.scenario, until) } })
  requestRun('repeated')
}

/** For a scenario without a run in the lab, such as a review. The last run must not reappear under the next one. */
function dropRun(): void {
  pending = []
  slowLabRun.end()
  setAppState({ run: undefined, before: undefined })
}

function send(reason: RunReason, restored?: ViewState): void {
  if (isReview(appState())) return
  if (endsRun(appState().notice)) setAppState({ notice: undefined })
  const id = ++lastId
  const {
    draft: { scenario, page },
    gesture,
    edits,
    openings,
    run,
  } = appState()
  const continues = isSameGesture(gesture, pending[0]?.gesture) && openings === pending[0].openings
  const was = runnableWas()
  if (was && run?.scenario === was) unedited = { scenario: was, run }
  pending = [...(continues ? pending : []), { id, scenario, page, edits, gesture, openings, reason, restored, was }]
  const held =
    isDrag(gesture) && run ? (scenario.until === 'auto' ? Math.ceil(axisEnd(appState())) : run.until) : undefined
  const plan = planOf(page.model, scenario, { extend: held === undefined })
  const request: WorkerRequest = {
    kind: 'run',
    id,
    plan: held === undefined ? plan : { ...plan, until: held },
    toAxisEnd: planToAxisEnd(plan, reason, restored),
    was: was && was !== unedited?.scenario ? planOf(page.model, was) : undefined,
  }
  workerClient?.send(request, slowLabRun.begin())
}

/** A scenario can be opened with a configuration that Kafka rejects. It then has no earlier result. */
function runnableWas(): Scenario | undefined {
  const was = wasIn(appState())
  return was && draftProblemsOf(was).length === 0 ? was : undefined
}

/** An edit keeps the time axis, so a shorter run needs a second plan that lasts to its end. Undefined if the run is long enough. */
function planToAxisEnd(plan: Plan, reason: RunReason, restored: ViewState | undefined): WorkerRequest['toAxisEnd'] {
  const state = appState()
  const { scenario, page } = state.draft
  const last = reason !== 'opened' && !restored && state.run?.openings === state.openings ? state.run : undefined
  const getsNewAxis = last && !keepsAxis(state.view, last, scenario)
  const until = Math.ceil(Math.max(keptAxisEnd(restored ?? state.view), last ? visibleRange(state).to : 0))
  return getsNewAxis ? undefined : planToTime(page.model, scenario, plan, until)
}

function runOf({ outcome, variants, drawnUntil }: RunOutput, scenario: Scenario, request: RunRequest): StoredRun {
  const { page, edits, openings } = request
  return { ...outcome, variants, drawnUntil, model: page.model, scenario, edits, openings }
}

function receive(reply: WorkerResponse): void {
  resolveFirstResult()
  if (reply.id === lastId) slowLabRun.end()
  const request = pending.find(({ id }) => id === reply.id)
  if (!request) return
  pending = pending.filter(({ id }) => id >= reply.id)
  const { scenario, was, gesture, restored } = request
  if (reply.kind === 'crashed') return reportFailure(reply, scenario)
  const state = appState()
  const { notice, run: last } = state
  // The user can edit a scenario before its first result arrives. This result then counts as its first.
  const reason = last?.openings === request.openings ? request.reason : 'opened'
  if (was && was !== unedited?.scenario) unedited = { scenario: was, run: reply.was && runOf(reply.was, was, request) }
  const before = was && unedited?.run
  const result = runOf(reply, scenario, request)
  runBeforeGesture =
    reason === 'opened' || !last || !isSameExample(last, result) ? undefined : runBeforeEdit(last, scenario)
  const question = questionFor(result, runBeforeGesture, { ...request, reason })
  const run: StoredRun = { ...result, question }
  const mayGrow = reason === 'edited' && !state.view.fitted.hasOwnLength && scenario === state.draft.scenario
  const until = mayGrow && runBeforeGesture && lengthAfterEdit(run, runBeforeGesture)
  if (until) {
    // This is part of the edit, so it adds no step of Undo.
    setAppState({ draft: { ...state.draft, scenario: setUntil(scenario, until) } })
    return send('repeated')
  }
  const next = withViewChanged(state, viewAfterRun({ ...state, gesture }, run, reason, runBeforeGesture, restored))
  const extraTimers = state.gesture ? state.view.fitted.extraTimers : extraTimersIn(run, next.view.chosen.compared)
  setAppState({
    ...withViewChanged(next, { question, extraTimers }),
    run,
    before,
    ...(endsRun(notice) && { notice: undefined }),
  })
  if (reason === 'opened' && !restored) playIfLive()
}

/** The last run, or the one before the current gesture. */
function runBeforeEdit(last: StoredRun, scenario: Scenario): StoredRun | undefined {
  const continues =
    runBeforeGesture !== undefined && runBeforeGesture.scenario === appState().past.at(-1)?.draft.scenario
  return continues || last.scenario === scenario ? runBeforeGesture : last
}

function reportFailure(
  { message, at, isLoadError }: Extract<WorkerResponse, { kind: 'crashed' }>,
  scenario: Scenario,
): void {
  if (isLoadError) setAppState({ notice: { kind: 'load', reason: message, endsRun: true } })
  else setAppState({ notice: { kind: 'crash', message, at, link: encode(scenario) } })
}

let resolveFirstResult: () => void = () => undefined
/** Resolves when the first run finishes, fails, is stopped or cannot start. */
export const firstResult = new Promise<void>((resolve) => {
  resolveFirstResult = resolve
})

/** Records that the page has drawn a run, or a part of the course. */
export function reportDrawn(run?: StoredRun): void {
  if (document.documentElement.dataset.ready === undefined) setRootData('ready', 1)
  if (run && run.edits > 0) setRootData('drawn', run.edits)
}
