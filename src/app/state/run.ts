// Sends the scenario to the worker after each valid edit and stores the latest result. Reports progress in data
// attributes of the root element.

import { initialRange } from '../../results/view.ts'
import { runInputsOf } from '../../scenario/compile.ts'
import { configRejectionsOf } from '../../scenario/configRejections.ts'
import { encode } from '../../scenario/link/link.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { createWorkerClient, type WorkerResponse } from '../../worker/client.ts'
import { comparedIn } from './results.ts'
import { appState, type Run, setAppState } from './state.ts'
import { selectionInNewRun } from './view/keepSelection.ts'

/** The number of random seeds that a scenario is repeated with. */
const SEEDS = 50
/** A run with this many rows or more is not repeated with other seeds. */
const SEED_RUN_ROW_LIMIT = 30_000

let workerClient: ReturnType<typeof createWorkerClient> | undefined
let lastId = 0

type RunRequest = {
  readonly id: number
  readonly scenario: Scenario
  readonly edits: number
  readonly gesture: string | undefined
}

/** The requests whose result is still wanted: the latest one, and earlier ones of its drag, so that the picture follows. */
let pending: readonly RunRequest[] = []

const setRootData = (name: 'ready' | 'asked' | 'drawn', value: number): void => {
  document.documentElement.dataset[name] = String(value)
}

/** Whether the scenario was just opened, with its own selection, and has not run yet. */
let isNewScenario = false

/**
 * Call before opening a link or preset. Its selection refers to its own run and must not be mapped from the previous
 * one.
 */
export function expectNewScenario(): void {
  isNewScenario = true
}

/** Starts the worker. Nothing runs until a run is requested. */
export function startWorker(open: typeof createWorkerClient = createWorkerClient): void {
  workerClient = open(receive)
}

/**
 * Counts the edit and sends the scenario to the worker. If it is invalid, reports the problems and keeps the last good
 * run.
 */
export function requestRun(): void {
  const { draft, asked, notice } = appState()
  const problems = configRejectionsOf(draft.scenario)
  if (problems.length > 0) return setAppState({ notice: { kind: 'refused', problems } })
  setAppState({ asked: asked + 1, ...(notice?.kind === 'refused' && { notice: undefined }) })
  setRootData('asked', asked + 1)
  send(draft.scenario, asked + 1)
}

/** Runs the initial scenario, which does not count as an edit. */
export const requestFirstRun = (): void => send(appState().draft.scenario, 0)

/** Runs the current scenario again after a crash. */
export const retryRun = (): void => send(appState().draft.scenario, appState().asked)

function send(scenario: Scenario, edits: number): void {
  const id = ++lastId
  const { gesture } = appState()
  const continues = gesture !== undefined && gesture === pending[0]?.gesture && !isNewScenario
  pending = [...(continues ? pending : []), { id, scenario, edits, gesture }]
  workerClient?.ask({ kind: 'run', id, lab: scenario.lab, orders: runInputsOf(scenario) })
}

function receive(reply: WorkerResponse): void {
  resolveFirstResult()
  if (reply.kind === 'seeded') return receiveSeeds(reply.id, reply.headlines)
  const request = pending.find(({ id }) => id === reply.id)
  if (!request) return
  pending = pending.filter(({ id }) => id >= reply.id)
  const { scenario, edits } = request
  if (reply.kind === 'crashed') return reportCrash(reply.message, reply.at, scenario)
  const { answers, digest, tookMs } = reply
  const run: Run = { scenario, answers, digest, tookMs, edits }
  const { selected, notice, run: last, opens } = appState()
  const here = selectionInNewRun(isNewScenario ? undefined : last, run, selected)
  const before = isNewScenario ? undefined : baselineRun(last, scenario)
  isNewScenario = false
  // Keep the range if the user has already chosen one.
  const range = opens === 'to come' && appState().range === undefined ? initialRange(run, comparedIn(run)) : undefined
  const opening = opens === 'to come' && { opens: range, ...(range && { range }) }
  setAppState({ run, before, selected: here, ...opening, ...(notice?.kind === 'crash' && { notice: undefined }) })
}

/**
 * The run to compare with: the previous one, or the one before the current gesture. Undefined once all edits are
 * undone.
 */
function baselineRun(last: Run | undefined, scenario: Scenario): Run | undefined {
  const { before, past } = appState()
  if (past.length === 0) return undefined
  const continues = before !== undefined && before.scenario === past.at(-1)?.scenario
  return continues || last?.scenario === scenario ? before : last
}

function reportCrash(message: string, at: number, scenario: Scenario): void {
  setAppState({ notice: { kind: 'crash', message, at, link: encode(scenario) } })
}

let pendingSeeds: { readonly id: number; readonly scenario: Scenario } | undefined

export const isTooLongForSeeds = ({ answers }: Run): boolean =>
  answers.reduce((sum, { trace }) => sum + trace.rows, 0) >= SEED_RUN_ROW_LIMIT

/** Repeats the current run with other seeds. Does nothing while a newer run is pending, which this would cancel. */
export function requestSeeds(): void {
  const { run, spread } = appState()
  if (run === undefined || spread?.scenario === run.scenario || isTooLongForSeeds(run)) return
  if (pending.at(-1)?.edits !== run.edits || pendingSeeds?.id === lastId) return
  pendingSeeds = { id: ++lastId, scenario: run.scenario }
  const { lab: of } = run.scenario
  workerClient?.ask({ kind: 'seeds', id: lastId, lab: of, orders: runInputsOf(run.scenario), seeds: SEEDS })
}

function receiveSeeds(id: number, headlines: readonly (readonly (number | undefined)[])[]): void {
  if (pendingSeeds?.id === id) setAppState({ spread: { scenario: pendingSeeds.scenario, headlines } })
}

let resolveFirstResult: () => void = () => undefined
/** Resolves when the first run finishes or fails. */
export const firstResult = new Promise<void>((resolve) => {
  resolveFirstResult = resolve
})

/** Records that the timeline has drawn a run. */
export function reportDrawn(run: Run): void {
  if (document.documentElement.dataset.ready === undefined) setRootData('ready', 1)
  if (run.edits > 0) setRootData('drawn', run.edits)
}
