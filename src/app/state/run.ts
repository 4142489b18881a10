// Sends the scenario to the worker after each valid edit, and stores the latest result. It also reports its progress in
// data attributes of the root element, which the browser tests wait for.
//
// If the user opens an example with a timeout of 30 s, and drags it first to 20 s and then to 10 s, the baseline is the
// run with 30 s. It is drawn as a dashed outline, and the picture keeps its measure and its time axis if it can. The run
// with 20 s leaves nothing behind.

import { OWN, scenarioOfRun } from '../../analysis/answer/situations.ts'
import { ownRunOf } from '../../analysis/results/outcomes/tableRuns.ts'
import { delayOfCase } from '../../analysis/trials/sharedCases.ts'
import { createWorkerClient, type WorkerPort, type WorkerResponse } from '../../analysis/workers/client.ts'
import type { RunOutput, WorkerRequest } from '../../analysis/workers/messages.ts'
import { asCaseOf } from '../../base/runs/caseLength.ts'
import { compilePlan, type Plan, planToTime } from '../../base/runs/plan.ts'
import { draftProblemsOf } from '../../base/scenario/draftProblems.ts'
import { setUntil } from '../../base/scenario/edit/edit.ts'
import { encode } from '../../base/scenario/link/link.ts'
import { differsInValues } from '../../base/scenario/link/was.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { type Gesture, isSameGesture } from '../../drawing/timeline/editGesture.ts'
import { lengthAfterEdit } from './longerRun.ts'
import { SlowRun } from './slowRun.ts'
import {
  type AppState,
  appState,
  cannotRun,
  type Draft,
  endsRun,
  isDrag,
  isReview,
  type StoredRun,
  setAppState,
} from './state.ts'
import { baselineScenarioIn } from './view/baseline.ts'
import { withViewChanged } from './view/changeView.ts'
import { isLiveRun } from './view/hiddenFuture.ts'
import { playIfLive } from './view/playback.ts'
import { extraTimersIn } from './view/question.ts'
import { questionFor } from './view/questionAfterRun.ts'
import { isAxisHeld, preferredAxisIn } from './view/rangeAfterEdit.ts'
import { drawnIndexOf, isDrawnIn, type Redraw, stateAfterRedraw, withCase } from './view/redraw.ts'
import { axisEnd, isZoomed, keptAxisEnd, visibleRange } from './view/view.ts'
import { isSameExample, keepsAxis, type RunReason, viewAfterRun } from './view/viewAfterRun.ts'
import type { ViewState } from './view/viewState.ts'

type RunRequest = Pick<Draft, 'scenario' | 'page'> & {
  readonly id: number
  /** These three are the store's values at the time of the request. */
  readonly edits: number
  readonly gesture: Gesture | undefined
  readonly openings: number
  readonly reason: RunReason
  /** The scenario before all of the user's edits. Its result is drawn as a dashed outline. */
  readonly baselineScenario: Scenario | undefined
  /** After Undo or Redo, the view that the scenario had. */
  readonly restored: ViewState | undefined
  /** The case of the table that is drawn in place of the scenario's own run. The worker runs both. */
  readonly otherCase?: (Pick<Redraw, 'index' | 'situation'> & { readonly scenario: Scenario }) | undefined
  /** Present if the page has the scenario's own run already, and `scenario` is only another case to draw. */
  readonly redraw?: Redraw
}

/** What is remembered between a request and its reply. No component reads it, so it is not in the store. */
type RunTracker = {
  client: ReturnType<typeof createWorkerClient> | undefined
  lastRequestId: number
  /** The requests whose result is still wanted: the latest one, and earlier ones of its drag, so that the picture follows. */
  pending: readonly RunRequest[]
  /** The last baseline that was run, so that further edits do not run it again. `run` is undefined if it has crashed. */
  baseline: { readonly scenario: Scenario; readonly run: StoredRun | undefined } | undefined
}

const tracker: RunTracker = {
  client: undefined,
  lastRequestId: 0,
  pending: [],
  baseline: undefined,
}

/** The reply to a request whose run has not crashed. */
type RunReply = Exclude<WorkerResponse, { kind: 'crashed' }>

const setRootData = (name: 'ready' | 'asked' | 'drawn', value: number): void => {
  document.documentElement.dataset[name] = String(value)
}

/** Stop keeps the scenario and the last run. It ends the worker, because a busy one may not read a message. */
export const slowLabRun: SlowRun = new SlowRun(() => {
  tracker.client?.close()
  tracker.pending = []
  slowLabRun.end()
  setAppState({ notice: { kind: 'stopped' } })
  resolveFirstResult()
})

/** Starts the worker. Nothing runs until a run is requested. */
export function startWorker(open: typeof createWorkerClient = createWorkerClient): void {
  tracker.client = open(receive)
}

export const releaseWorker = (): WorkerPort | undefined => tracker.client?.release()

/** Counts the edit and sends the scenario to the worker, unless it cannot run. */
export function requestRun(reason: RunReason, restored?: ViewState): void {
  const { draft, edits } = appState()
  if (isReview(appState())) dropRun()
  if (cannotRun({ draft })) return skipRun()
  setAppState({ edits: edits + 1 })
  setRootData('asked', edits + 1)
  if (reason === 'edited') startFromOpened()
  send(reason, restored)
}

/** Remembers the picture before the first edit, and takes back the length that an earlier edit has given the run. */
function startFromOpened(): void {
  const state = appState()
  const { run, draft, view, openings, gesture } = state
  if (run?.openings !== openings) return
  const openedRun = view.fitted.openedRun ?? ownRunOf(run)
  const next = withViewChanged(state, { openedRun, preferredAxis: preferredAxisIn(state, run) })
  const keepsLength = view.fitted.hasOwnLength || isDrag(gesture) || isLiveRun(run) || !isSameExample(openedRun, draft)
  const { until } = openedRun.scenario
  // A new title or step changes no result. The end of a drag runs the same scenario again.
  const lastScenario = ownRunOf(run).scenario
  const hasSameValues = lastScenario !== draft.scenario && !differsInValues(lastScenario, draft.scenario)
  if (keepsLength || hasSameValues || until === draft.scenario.until) setAppState({ view: next.view })
  else setAppState({ view: next.view, draft: { ...draft, scenario: setUntil(draft.scenario, until) } })
}

/** Runs the current scenario without counting an edit: at the start, or again after a crash or Stop. */
export function runCurrentScenario(): void {
  if (cannotRun(appState())) skipRun()
  else send('repeated')
}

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
  tracker.pending = []
  slowLabRun.end()
  setAppState({ run: undefined, baselineRun: undefined })
}

function send(reason: RunReason, restored?: ViewState): void {
  if (isReview(appState())) return
  if (endsRun(appState().notice)) setAppState({ notice: undefined })
  const { draft, gesture, edits, openings, run: drawnRun } = appState()
  const run = drawnRun && ownRunOf(drawnRun)
  const { scenario, page } = draft

  const baselineScenario = findRunnableBaseline()
  if (baselineScenario && run?.scenario === baselineScenario) tracker.baseline = { scenario: baselineScenario, run }
  const id = ++tracker.lastRequestId
  const otherCase = findOtherCase(reason)
  addPendingRequest({ id, scenario, page, edits, gesture, openings, reason, restored, baselineScenario, otherCase })

  function planRun(toRun: Scenario, lastRun: StoredRun | undefined): Pick<WorkerRequest, 'plan' | 'toAxisEnd'> {
    const heldLengthMs = findLengthDuringDrag(lastRun)
    const plan = compilePlan(page.model, toRun, { extend: heldLengthMs === undefined })
    return {
      plan: heldLengthMs === undefined ? plan : { ...plan, until: heldLengthMs },
      toAxisEnd: planToAxisEnd(toRun, plan, reason, restored),
    }
  }
  const request: WorkerRequest = {
    kind: 'run',
    id,
    ...planRun(scenario, run),
    otherCase: otherCase && {
      delay: otherCase.situation ? undefined : delayOfCase(page.model, scenario, otherCase.index),
      ...planRun(otherCase.scenario, drawnRun),
    },
    was: isNewBaseline(baselineScenario) ? compilePlan(page.model, baselineScenario) : undefined,
  }
  tracker.client?.send(request, slowLabRun.begin())
}

/** Returns the case to draw with the next run: one that the user has chosen, or the one that a drag has started with. */
function findOtherCase(reason: RunReason): RunRequest['otherCase'] {
  const { draft, view, run, past } = appState()
  // The case is held until the table of the drag's last value is complete.
  const isOfDrag = (reason === 'edited' || reason === 'repeated') && isDrag(past.at(-1)?.gesture)
  const index = view.chosen.drawnRun ?? (isOfDrag && run ? drawnIndexOf(run) : 0)
  const { situation } = view.chosen
  const scenario = findCaseScenario(draft.scenario, { index, situation })
  return scenario && { index, situation, scenario }
}

/** Returns undefined for the scenario as it is, and for a case that it does not have. */
function findCaseScenario(
  scenario: Scenario,
  { index, situation }: Pick<Redraw, 'index' | 'situation'>,
): Scenario | undefined {
  if (index === 0 && !situation) return undefined
  return scenarioOfRun(appState().draft.page.model, scenario, situation ?? OWN, index)
}

/** Draws another case of the table, or another measure. Returns false if the table is not about the current scenario. */
export function redraw(wanted: Redraw): boolean {
  const { run, draft, view, edits, openings } = appState()
  if (!run) return false
  const ownRun = ownRunOf(run)
  const isCurrent = ownRun.scenario === draft.scenario
  const isDrawn = isDrawnIn(run, wanted)
  if (!isCurrent && !isDrawn) return false
  if (tracker.pending.some((request) => request.redraw)) {
    tracker.pending = []
    slowLabRun.end()
  }
  const { model } = draft.page
  const scenario = isDrawn ? undefined : findCaseScenario(ownRun.scenario, wanted)
  if (!scenario) {
    showRedrawn(isDrawn ? run : ownRun, isDrawn ? wanted : { ...wanted, index: 0, situation: undefined })
    return true
  }

  const id = ++tracker.lastRequestId
  const origin = { gesture: undefined, reason: 'repeated', restored: undefined, baselineScenario: undefined } as const
  tracker.pending = [{ ...origin, id, scenario, page: draft.page, edits, openings, redraw: wanted }]
  const plan = compilePlan(model, scenario)
  // Another situation gets an axis of its own.
  const keepsRange = wanted.situation === run.chosenCase?.situation
  const axisEndMs = keepsRange ? Math.max(keptAxisEnd(view), view.chosen.range?.to ?? 0) : 0
  const toAxisEnd = planToTime(model, scenario, plan, Math.ceil(axisEndMs))
  const casePlan = wanted.situation ? plan : asCaseOf(ownRun, plan, delayOfCase(model, ownRun.scenario, wanted.index))
  tracker.client?.send({ kind: 'run', id, plan: casePlan, toAxisEnd }, slowLabRun.begin())
  return true
}

function showRedrawn(caseRun: StoredRun, wanted: Redraw): void {
  const state = appState()
  const { run, playing } = state
  if (!run) return
  // Playback has started while the case was running.
  const isTooLate =
    playing && !wanted.isClicked && !wanted.compared && !run.chosenCase?.situation && !isDrawnIn(run, wanted)
  const next = isTooLate
    ? stateAfterRedraw(state, run, run, { index: drawnIndexOf(run), isClicked: true })
    : stateAfterRedraw(state, run, caseRun, wanted)
  const hasBaseline = baselineScenarioIn(state) === tracker.baseline?.scenario
  setAppState({ ...next, baselineRun: hasBaseline ? findBaselineRunBeside(next.run) : state.baselineRun })
}

/** The baseline has the user's faults, so it does not belong into the picture of another situation. */
const findBaselineRunBeside = (run: StoredRun | undefined): StoredRun | undefined =>
  run?.chosenCase?.situation ? undefined : tracker.baseline?.run

/** Adds a request, and gives up on the earlier ones unless they belong to the same drag. */
function addPendingRequest(request: RunRequest): void {
  const [oldest] = tracker.pending
  const continuesGesture = isSameGesture(request.gesture, oldest?.gesture) && request.openings === oldest.openings
  tracker.pending = continuesGesture ? [...tracker.pending, request] : [request]
}

/** Returns the length that a run keeps during a drag, so that the time axis holds still. Undefined at any other time. */
function findLengthDuringDrag(lastRun: StoredRun | undefined): number | undefined {
  const state = appState()
  if (!isDrag(state.gesture) || !lastRun) return undefined
  return state.draft.scenario.until === 'auto' ? Math.ceil(axisEnd(state)) : lastRun.until
}

/** Returns the baseline, unless it cannot run. A scenario can be opened with a configuration that Kafka rejects. */
function findRunnableBaseline(): Scenario | undefined {
  const baselineScenario = baselineScenarioIn(appState())
  if (!baselineScenario || draftProblemsOf(baselineScenario).length > 0) return undefined
  return baselineScenario
}

/** Returns whether there is a baseline that has not been run yet. */
function isNewBaseline(scenario: Scenario | undefined): scenario is Scenario {
  return scenario !== undefined && scenario !== tracker.baseline?.scenario
}

/** An edit keeps the time axis, so a shorter run needs a second plan that lasts to its end. Undefined if the run is long enough. */
function planToAxisEnd(
  toRun: Scenario,
  plan: Plan,
  reason: RunReason,
  restored: ViewState | undefined,
): WorkerRequest['toAxisEnd'] {
  const state = appState()
  const { scenario, page } = state.draft
  let axisEndMs = keptAxisEnd(restored ?? state.view)
  const isEdit = reason !== 'opened' && !restored
  if (isEdit && state.run?.openings === state.openings) {
    if (!keepsAxis(state.view, state.run, scenario)) return undefined
    const staysVisible = isAxisHeld(state) || isZoomed(state.view)
    axisEndMs = staysVisible ? visibleRange(state).to : preferredAxisIn(state, state.run).visible.to
  }
  return planToTime(page.model, toRun, plan, Math.ceil(axisEndMs))
}

/** Handles a reply of the worker in three steps: it accepts the reply, chooses the view, and stores the run. */
function receive(reply: WorkerResponse): void {
  const request = acceptReply(reply)
  if (request) showReply(reply, request)
  resolveFirstResult()
}

function showReply(reply: WorkerResponse, request: RunRequest): void {
  if (reply.kind === 'crashed') return reportFailure(reply, request.scenario)
  const result = toStoredRun(reply, request.scenario, request)
  if (request.redraw) return showRedrawn(result, request.redraw)

  rememberBaseline(reply, request)
  const run: StoredRun = { ...result, question: questionFor(result, request) }
  const longerMs = findLongerLength(run, request)
  if (longerMs) return repeatWithLength(longerMs)

  const { otherCase } = request
  const caseRun = otherCase && reply.otherCase && toStoredRun(reply.otherCase, otherCase.scenario, request)
  const index = caseRun ? otherCase.index : 0
  const situation = caseRun && otherCase.situation
  const isClicked = appState().view.chosen.drawnRun === index
  const drawnRun = withCase(caseRun ?? run, run, { index, situation, isClicked })
  storeRun(
    drawnRun,
    request,
    withViewChanged(chooseView(drawnRun, request), { drawnRun: isClicked ? index : undefined, situation }),
  )
}

/** Returns the request that a reply answers, or undefined if nobody wants its result any more. */
function acceptReply(reply: WorkerResponse): RunRequest | undefined {
  if (reply.id === tracker.lastRequestId) slowLabRun.end()
  const request = tracker.pending.find(({ id }) => id === reply.id)
  if (!request) return undefined
  tracker.pending = tracker.pending.filter(({ id }) => id >= reply.id)
  // The user can edit a scenario before its first result arrives. This result then counts as its first.
  const isFirstResult = appState().run?.openings !== request.openings
  return isFirstResult ? { ...request, reason: 'opened' } : request
}

function rememberBaseline(reply: RunReply, request: RunRequest): void {
  const { baselineScenario } = request
  if (!isNewBaseline(baselineScenario)) return
  const run = reply.was && toStoredRun(reply.was, baselineScenario, request)
  tracker.baseline = { scenario: baselineScenario, run }
}

function toStoredRun({ outcome, variants, drawnUntil }: RunOutput, scenario: Scenario, request: RunRequest): StoredRun {
  const { page, edits, openings } = request
  return { ...outcome, variants, drawnUntil, model: page.model, scenario, edits, openings }
}

/** Returns the length in ms that the run needs to show the outcome of the latest edit, or undefined if it keeps its length. */
function findLongerLength(run: StoredRun, { reason, scenario }: RunRequest): number | undefined {
  const { view, draft } = appState()
  const { openedRun, hasOwnLength } = view.fitted
  const isLatestEdit = reason === 'edited' && scenario === draft.scenario
  if (!isLatestEdit || hasOwnLength || !openedRun || !isSameExample(openedRun, run)) return undefined
  return lengthAfterEdit(run, openedRun)
}

/** Runs the scenario again for `until` ms. This is part of the edit, so it adds no step of Undo. */
function repeatWithLength(until: number): void {
  const { draft } = appState()
  setAppState({ draft: { ...draft, scenario: setUntil(draft.scenario, until) } })
  send('repeated')
}

/** Returns the state with the range, the measure and the timers that the picture of a new run shows. */
function chooseView(run: StoredRun, { gesture, reason, restored }: RunRequest): AppState {
  const state = appState()
  const change = viewAfterRun({ ...state, gesture }, run, reason, restored)
  const next = withViewChanged(state, change)
  // New lanes would move the picture under the pointer, so they wait for the end of a gesture.
  const extraTimers = state.gesture ? state.view.fitted.extraTimers : extraTimersIn(run, next.view.chosen.compared)
  return withViewChanged(next, { question: run.question, extraTimers })
}

function storeRun(run: StoredRun, request: RunRequest, viewState: AppState): void {
  const baselineRun = request.baselineScenario && findBaselineRunBeside(run)
  const { notice } = appState()
  setAppState({ ...viewState, run, baselineRun, notice: endsRun(notice) ? undefined : notice })
  if (request.reason === 'opened' && !request.restored) playIfLive()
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
