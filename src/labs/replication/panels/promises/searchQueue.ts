// The state of the promise table: the queue of searches, their jobs in the pool, and the results. Results are cached
// in the browser.

import { create } from 'zustand'
import { pool } from '../../../../analysis/workers/pagePool.ts'
import type { PoolTask } from '../../../../analysis/workers/pool.ts'
import { errorMessage } from '../../../../base/core/errorMessage.ts'
import { type HistoryClass, historyClasses } from '../../../../simulation/replication/input/world.ts'
import type { PromiseResult } from '../../promises/promise.ts'
import { type CheckProgress, maxCheckBytes } from '../../promises/search.ts'
import {
  type BoundOverrides,
  cellSpec,
  cellsOf,
  defaultOverrides,
  type PromiseCell,
  promiseRows,
} from '../../promises/table.ts'
import { loadCachedResults, saveCachedResults } from './cache.ts'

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
export const memoryEstimate = (statesMax: number): { readonly bytes: number; readonly searches: number } => ({
  bytes: maxCheckBytes(statesMax) * pool.size,
  searches: pool.size,
})

type Job = { readonly promised: PromiseQuery; readonly task: PoolTask<PromiseResult>; progress: CheckProgress }

let jobs: Job[] = []
let queue: PromiseQuery[] = []
let searches = new AbortController()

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
  const needsSearch = (query: PromiseQuery): boolean => !isKnown(query) && !isSearched(query)
  if (first) {
    const waiting = phase === 'idle' ? [] : queue.filter((query) => !isSameQuery(query, first))
    queue = [first, ...waiting].filter(needsSearch)
  } else if (phase === 'idle') {
    queue = promiseQueries.filter(needsSearch)
  }
  setPromises({ phase: 'running', notice: undefined })
  startClock()
  for (const { task } of jobs) task.setPaused(false)
  startNextJobs()
}

export const isSameQuery = (a: PromiseQuery, b: PromiseQuery): boolean =>
  a.history === b.history && a.cell.row === b.cell.row && a.cell.column.variant === b.cell.column.variant

const isSearched = (query: PromiseQuery): boolean => jobs.some(({ promised }) => isSameQuery(promised, query))

/** Pauses all searches. `startSearches` resumes them. */
export function pauseSearches(): void {
  for (const { task } of jobs) task.setPaused(true)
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
  if (to.statesMax === undefined) return
  setPromises({ known: new Map([...promises().known].filter(([, { verdict }]) => verdict !== 'undecided')) })
}

function cancelAll(): void {
  searches.abort()
  searches = new AbortController()
  jobs = []
  queue = []
  stopClock()
  setPromises({ searching: [], rate: 0 })
}

function startNextJobs(): void {
  queue = queue.filter((query) => !isKnown(query))
  for (const query of queue.splice(0, pool.size - jobs.length)) void search(query)
  publishProgress()
  if (jobs.length > 0) return
  cancelAll()
  setPromises({ phase: 'idle' })
}

async function search(promised: PromiseQuery): Promise<void> {
  const { extras, statesMax } = promises()
  const { cell, history } = promised
  const { signal } = searches
  const input = {
    question: cellSpec(cell.row, cell.column, history, extras),
    requirement: history.requirement,
    statesMax,
  }
  const task = pool.start('replication', input, { signal, onProgress: (progress) => Object.assign(job, { progress }) })
  const job: Job = { promised, task, progress: noProgress }
  jobs.push(job)
  try {
    const result = await task.result
    completedStates += result.states
    jobs = jobs.filter((other) => other !== job)
    setPromises({ known: new Map(promises().known).set(resultKey(promised, extras), result) })
    scheduleSave()
    // If the searches were paused in the meantime, the next job waits.
    if (promises().phase === 'running') startNextJobs()
  } catch (error) {
    if (signal.aborted) return
    cancelAll()
    setPromises({ phase: 'idle', notice: errorMessage(error) })
  }
}

const noProgress: CheckProgress = { states: 0, transitions: 0, depth: 0, frontier: 0 }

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
    searching: jobs.map(({ promised, progress }) => ({ promised, progress })),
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
