// The state of the promise table: the queue of searches, the workers that run them, and the results. Results are cached
// in the browser.

import { create } from 'zustand'
import {
  type BoundOverrides,
  cellSpec,
  cellsOf,
  defaultOverrides,
  type PromiseCell,
  promiseRows,
} from '../../promises/table.ts'
import { type HistoryClass, historyClasses } from '../../scenario/world.ts'
import {
  maxConcurrentSearches,
  maxSearchBytes,
  type PartitionWorkerClient,
  startPartitionWorker,
} from '../../worker/client.ts'
import type { CheckProgress, PartitionResponse, PromiseInput, PromiseResult } from '../../worker/messages.ts'
import { loadCachedResults, saveCachedResults } from './cache.ts'

export type { CheckProgress, Counterexample, PromiseResult } from '../../worker/messages.ts'

/** A table cell combined with one history class. */
export type PromiseQuery = { readonly cell: PromiseCell; readonly history: HistoryClass }

export type ActiveSearch = { readonly promised: PromiseQuery; readonly progress: CheckProgress }

export type PromisesState = {
  readonly extras: BoundOverrides
  /** The maximum number of states per search. */
  readonly statesMax: number
  /** The results, by `resultKey`. */
  readonly known: ReadonlyMap<string, PromiseResult>
  readonly phase: 'idle' | 'running' | 'halted'
  readonly searching: readonly ActiveSearch[]
  /** States per second across all searches, measured over the last second. */
  readonly rate: number
  readonly notice: string | undefined
}

/** The state limits that the user can choose from. */
export const stateLimits = [400_000, 2_000_000, 10_000_000] as const

export const usePromises = create<PromisesState>()(() => ({
  extras: defaultOverrides,
  statesMax: stateLimits[0],
  known: loadCachedResults(),
  phase: 'idle',
  searching: [],
  rate: 0,
  notice: undefined,
}))

const { getState: promises, setState: setPromises } = usePromises

/** The cache key of a query. It includes everything that affects the result. */
export const resultKey = ({ cell, history }: PromiseQuery, extras: BoundOverrides): string => {
  const { variant, config, bounds } = cellSpec(cell.row, cell.column, history, extras)
  return JSON.stringify([history.requirement, variant, config, bounds])
}

/** All queries in the table. Fast history classes come first, so that the table fills evenly. */
export const promiseQueries: readonly PromiseQuery[] = ['H1', 'H1R', 'H2', 'H2R', 'H1s', 'H1a', 'H2a'].flatMap(
  (name) => {
    const history = historyClasses.find((known) => known.name === name)
    const cells = promiseRows.flatMap(cellsOf).filter(({ impossible }) => impossible === undefined)
    return history ? cells.map((cell) => ({ cell, history })) : []
  },
)

/** The number of concurrent searches and their maximum total memory, in bytes. */
export const memoryEstimate = (statesMax: number): { readonly bytes: number; readonly searches: number } => {
  const searches = maxConcurrentSearches()
  return { bytes: maxSearchBytes(statesMax) * searches, searches }
}

type Worker = { readonly client: PartitionWorkerClient; job: Job | undefined }
type Job = { readonly id: number; readonly key: string; readonly promised: PromiseQuery; progress: CheckProgress }

let workers: Worker[] = []
let queue: PromiseQuery[] = []
let lastId = 0

/** Whether a query already has a result for the current bounds. */
const isKnown = (query: PromiseQuery): boolean => {
  const { known, extras } = promises()
  return known.has(resultKey(query, extras))
}

/**
 * Starts all searches that have no result yet, or resumes paused ones. If `first` is given, only that query is added,
 * at the front of the queue.
 */
export function startSearches(first?: PromiseQuery): void {
  const { phase } = promises()
  if (phase === 'idle' || first) {
    const rest = phase !== 'idle' ? queue : first ? [] : promiseQueries
    queue = (first ? [first, ...rest.filter((query) => !isSame(query, first))] : [...rest]).filter(
      (query) => !isKnown(query) && !isSearched(query),
    )
  }
  setPromises({ phase: 'running', notice: undefined })
  startClock()
  while (workers.length < maxConcurrentSearches()) workers.push(createWorker())
  for (const each of workers) {
    if (each.job) each.client.ask({ kind: 'go on', id: each.job.id })
    else startNextJob(each)
  }
}

const isSame = (a: PromiseQuery, b: PromiseQuery): boolean =>
  a.history === b.history && a.cell.row === b.cell.row && a.cell.column.variant === b.cell.column.variant

const isSearched = (query: PromiseQuery): boolean => workers.some(({ job }) => job && isSame(job.promised, query))

/** Pauses all searches. `startSearches` resumes them. */
export function pauseSearches(): void {
  for (const { client, job } of workers) if (job) client.ask({ kind: 'halt', id: job.id })
  stopClock()
  setPromises({ phase: 'halted', rate: 0 })
}

/**
 * Changes the bounds or the state limit and cancels all searches. Results are kept, except that a new state limit
 * discards undecided ones.
 */
export function setSearchOptions(to: Partial<Pick<PromisesState, 'extras' | 'statesMax'>>): void {
  cancelAll()
  setPromises({ ...to, phase: 'idle' })
  const { known, statesMax } = promises()
  if (to.statesMax === undefined) return
  setPromises({ known: new Map([...known].filter(([, { verdict }]) => verdict !== 'undecided')), statesMax })
}

function cancelAll(): void {
  for (const { client } of workers) client.close()
  workers = []
  queue = []
  stopClock()
  setPromises({ searching: [], rate: 0 })
}

function createWorker(): Worker {
  const made: Worker = { client: startPartitionWorker((reply) => receive(made, reply)), job: undefined }
  return made
}

function startNextJob(worker: Worker): void {
  const { extras, statesMax } = promises()
  let query = queue.shift()
  while (query && isKnown(query)) query = queue.shift()
  worker.job = query && { id: ++lastId, key: resultKey(query, extras), promised: query, progress: noProgress }
  publishProgress()
  if (query === undefined) return finishIfIdle()
  const { cell, history } = query
  const order: PromiseInput = {
    question: cellSpec(cell.row, cell.column, history, extras),
    requirement: history.requirement,
    statesMax,
  }
  worker.client.ask({ kind: 'promise', id: lastId, order })
}

const noProgress: CheckProgress = { states: 0, transitions: 0, depth: 0, frontier: 0 }

/** Closes all workers to free their memory once the last job is done. */
function finishIfIdle(): void {
  if (workers.some(({ job }) => job)) return
  cancelAll()
  setPromises({ phase: 'idle' })
}

function receive(worker: Worker, reply: PartitionResponse): void {
  const { job } = worker
  if (job === undefined || reply.id !== job.id) return
  if (reply.kind === 'progress') {
    job.progress = reply.progress
  } else if (reply.kind === 'promise') {
    completedStates += reply.verdict.states
    setPromises({ known: new Map(promises().known).set(job.key, reply.verdict) })
    scheduleSave()
    worker.job = undefined
    // If the searches were paused in the meantime, the next job waits.
    if (promises().phase === 'running') startNextJob(worker)
  } else if (reply.kind === 'failed') {
    cancelAll()
    setPromises({ phase: 'idle', notice: reply.message })
  }
}

/**
 * Saves are batched. At first hundreds of results arrive per second, and rewriting the cache for each would block the
 * page.
 */
const SAVE_DELAY_MS = 1000

let saveTimer: ReturnType<typeof setTimeout> | undefined

function scheduleSave(): void {
  saveTimer ??= setTimeout(saveNow, SAVE_DELAY_MS)
}

function saveNow(): void {
  if (saveTimer === undefined) return
  clearTimeout(saveTimer)
  saveTimer = undefined
  saveCachedResults(promises().known)
}

// Saves pending results when the user leaves the page.
window.addEventListener('pagehide', saveNow)

const PROGRESS_INTERVAL_MS = 200
/** The number of progress intervals in the rate, which add up to 1 s. */
const SAMPLES = 5

let clock: ReturnType<typeof setInterval> | undefined
/** The total number of states in completed searches. */
let completedStates = 0
let samples: number[] = []

function startClock(): void {
  samples = []
  clock ??= setInterval(tick, PROGRESS_INTERVAL_MS)
}

function stopClock(): void {
  clearInterval(clock)
  clock = undefined
}

function publishProgress(): void {
  setPromises({
    searching: workers.flatMap(({ job }) => (job ? [{ promised: job.promised, progress: job.progress }] : [])),
  })
}

function tick(): void {
  publishProgress()
  const states = promises().searching.reduce((sum, { progress }) => sum + progress.states, completedStates)
  samples = [...samples, states].slice(-SAMPLES - 1)
  const seconds = (samples.length - 1) * (PROGRESS_INTERVAL_MS / 1000)
  const [first = states] = samples
  setPromises({ rate: seconds > 0 ? Math.max(states - first, 0) / seconds : 0 })
}
