// The table of promises under way: which are asked, which are known, and who works on them. What was found stays with
// this browser.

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

/** A cell in a class of histories. */
export type PromiseQuery = { readonly cell: PromiseCell; readonly history: HistoryClass }

/** A search that is under way. */
export type ActiveSearch = { readonly promised: PromiseQuery; readonly progress: CheckProgress }

export type PromisesState = {
  readonly extras: BoundOverrides
  /** The most states that each search keeps. */
  readonly statesMax: number
  /** What is known, by `keyOf`. */
  readonly known: ReadonlyMap<string, PromiseResult>
  readonly phase: 'idle' | 'running' | 'halted'
  readonly searching: readonly ActiveSearch[]
  /** States a second over all searches, by the last second. */
  readonly rate: number
  readonly trouble: string | undefined
}

/** How many states a search may keep. */
export const stateLimits = [400_000, 2_000_000, 10_000_000] as const

export const usePromises = create<PromisesState>()(() => ({
  extras: defaultOverrides,
  statesMax: stateLimits[0],
  known: loadCachedResults(),
  phase: 'idle',
  searching: [],
  rate: 0,
  trouble: undefined,
}))

const { getState: promises, setState: setPromises } = usePromises

/** What a question is known by: all that decides its answer. */
export const resultKey = ({ cell, history }: PromiseQuery, extras: BoundOverrides): string => {
  const { variant, config, bounds } = cellSpec(cell.row, cell.column, history, extras)
  return JSON.stringify([history.requirement, variant, config, bounds])
}

/** All that the table asks, quick classes first, so that it fills as a whole. */
export const promiseQueries: readonly PromiseQuery[] = ['H1', 'H1R', 'H2', 'H2R', 'H1s', 'H1a', 'H2a'].flatMap(
  (name) => {
    const history = historyClasses.find((known) => known.name === name)
    const cells = promiseRows.flatMap(cellsOf).filter(({ impossible }) => impossible === undefined)
    return history ? cells.map((cell) => ({ cell, history })) : []
  },
)

/** What all searches at once may take, in bytes, and how many there are. */
export const memoryEstimate = (statesMax: number): { readonly bytes: number; readonly searches: number } => {
  const searches = maxConcurrentSearches()
  return { bytes: maxSearchBytes(statesMax) * searches, searches }
}

type Worker = { readonly hatch: PartitionWorkerClient; job: Job | undefined }
type Job = { readonly id: number; readonly key: string; readonly promised: PromiseQuery; progress: CheckProgress }

let workers: Worker[] = []
let queue: PromiseQuery[] = []
let lastId = 0

/** Whether a verdict still stands with so much room: one that ran out of a smaller room does not. */
const isKnown = (asked: PromiseQuery): boolean => {
  const { known, extras } = promises()
  return known.has(resultKey(asked, extras))
}

/** Starts on all that is not known yet, or on one alone, which comes first where others are under way; goes on where it was halted. */
export function startSearches(first?: PromiseQuery): void {
  const { phase } = promises()
  if (phase === 'idle' || first) {
    const rest = phase !== 'idle' ? queue : first ? [] : promiseQueries
    queue = (first ? [first, ...rest.filter((asked) => !isSame(asked, first))] : [...rest]).filter(
      (asked) => !isKnown(asked) && !isSearched(asked),
    )
  }
  setPromises({ phase: 'running', trouble: undefined })
  startClock()
  while (workers.length < maxConcurrentSearches()) workers.push(createWorker())
  for (const each of workers) {
    if (each.job) each.hatch.ask({ kind: 'go on', id: each.job.id })
    else startNextJob(each)
  }
}

const isSame = (a: PromiseQuery, b: PromiseQuery): boolean =>
  a.history === b.history && a.cell.row === b.cell.row && a.cell.column.variant === b.cell.column.variant

const isSearched = (asked: PromiseQuery): boolean => workers.some(({ job }) => job && isSame(job.promised, asked))

/** Stops all searches where they stand. */
export function pauseSearches(): void {
  for (const { hatch, job } of workers) if (job) hatch.ask({ kind: 'halt', id: job.id })
  stopClock()
  setPromises({ phase: 'halted', rate: 0 })
}

/** Other histories or another room: what is under way is dropped, what is known stays for when it is asked again. */
export function setSearchOptions(to: Partial<Pick<PromisesState, 'extras' | 'statesMax'>>): void {
  cancelAll()
  setPromises({ ...to, phase: 'idle' })
  const { known, statesMax } = promises()
  if (to.statesMax === undefined) return
  setPromises({ known: new Map([...known].filter(([, { verdict }]) => verdict !== 'undecided')), statesMax })
}

function cancelAll(): void {
  for (const { hatch } of workers) hatch.close()
  workers = []
  queue = []
  stopClock()
  setPromises({ searching: [], rate: 0 })
}

function createWorker(): Worker {
  const made: Worker = { hatch: startPartitionWorker((reply) => receive(made, reply)), job: undefined }
  return made
}

function startNextJob(worker: Worker): void {
  const { extras, statesMax } = promises()
  let asked = queue.shift()
  while (asked && isKnown(asked)) asked = queue.shift()
  worker.job = asked && { id: ++lastId, key: resultKey(asked, extras), promised: asked, progress: noProgress }
  publishProgress()
  if (asked === undefined) return finishIfIdle()
  const { cell, history } = asked
  const order: PromiseInput = {
    question: cellSpec(cell.row, cell.column, history, extras),
    requirement: history.requirement,
    statesMax,
  }
  worker.hatch.ask({ kind: 'promise', id: lastId, order })
}

const noProgress: CheckProgress = { states: 0, transitions: 0, depth: 0, frontier: 0 }

/** The last one closes all: their memory is free again. */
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
    // Halted between two: the next one waits.
    if (promises().phase === 'running') startNextJob(worker)
  } else if (reply.kind === 'failed') {
    cancelAll()
    setPromises({ phase: 'idle', trouble: reply.message })
  }
}

/** Hundreds are found in a second at first; writing them all each time would hold the page up. */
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

// Whoever leaves the page within that second.
window.addEventListener('pagehide', saveNow)

const PROGRESS_INTERVAL_MS = 200
/** The rate is that of the last second. */
const SAMPLES = 5

let clock: ReturnType<typeof setInterval> | undefined
/** States of the searches that are done. */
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

/** Tells how far the searches are. */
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
