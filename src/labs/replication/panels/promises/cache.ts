// Keeps the results of the promise table in the browser's storage, so that its slow searches need not run again.
//
// A promise is a claim such as "no acknowledged record is lost". A search finds that it holds, or finds a story of steps
// that breaks it. Another build of the engine could find something else, so it ignores the results. The stored JSON is:
//
//   { "by": <the engine's build>, "found": [[<the key of a search>, { "verdict": "holds", "states": 5120 }], …] }

import { readStored, writeStored } from '../../../../app/state/localStorage.ts'
import { assignments } from '../../../../simulation/replication/input/world.ts'
import type { Counterexample, PromiseResult } from '../../promises/promise.ts'

/** The results by the key of their search. */
export type PromiseResults = ReadonlyMap<string, PromiseResult>

const STORAGE_KEY = 'promises'

/** Older entries are evicted, because a browser stores only a few megabytes. This is about three full tables. */
const MAX_ENTRIES = 1500

declare global {
  interface ImportMetaEnv {
    /**
     * Identifies the engine of a production build (vite.config.ts). It is absent in development, where the engine can
     * change at any time. Nothing is cached then.
     */
    readonly ENGINE?: string
  }
}

/** Returns the cached results of this engine build, oldest first. The map is empty if the cache is missing or unreadable. */
export function loadCachedResults(): Map<string, PromiseResult> {
  const engineBuild = import.meta.env.ENGINE
  const text = readStored(STORAGE_KEY)
  if (text === undefined || engineBuild === undefined) return new Map()
  try {
    const stored = JSON.parse(text) as { readonly by?: unknown; readonly found?: unknown }
    if (stored.by !== engineBuild || !Array.isArray(stored.found)) return new Map()
    return new Map(stored.found.filter(isCacheEntry))
  } catch {
    // The entry is truncated or was written by something else. The results will be recomputed.
    return new Map()
  }
}

/** Saves the results if the browser allows it. Undecided results are not saved. */
export function saveCachedResults(results: PromiseResults): void {
  const engineBuild = import.meta.env.ENGINE
  if (engineBuild === undefined) return
  const decidedEntries = [...results].filter(([_key, result]) => result.verdict !== 'undecided')
  const newestEntries = decidedEntries.slice(-MAX_ENTRIES)
  writeStored(STORAGE_KEY, JSON.stringify({ by: engineBuild, found: newestEntries }))
}

/** An object from storage, whose fields can be missing or have any type. */
type Unvalidated<T> = { readonly [key in keyof T]?: unknown }

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

function isCacheEntry(entry: unknown): entry is [string, PromiseResult] {
  if (!Array.isArray(entry)) return false
  const [key, result]: readonly unknown[] = entry
  return typeof key === 'string' && isDecidedResult(result)
}

function isDecidedResult(value: unknown): boolean {
  if (!isObject(value)) return false
  const { verdict, states, story }: Unvalidated<PromiseResult> = value
  if (typeof states !== 'number') return false
  if (verdict === 'broken') return isCounterexample(story)
  return verdict === 'holds'
}

function isCounterexample(value: unknown): boolean {
  if (!isObject(value)) return false
  const { breaks, order, steps }: Unvalidated<Counterexample> = value
  const isKnownProperty = breaks === 'ackedLoss' || breaks === 'blocked'
  const isKnownOrder = assignments.some((assignment) => assignment === order)
  const areStepsValid = Array.isArray(steps) && steps.every((step) => typeof step === 'string')
  return isKnownProperty && isKnownOrder && areStepsValid
}
