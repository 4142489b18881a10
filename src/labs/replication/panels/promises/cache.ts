// What was found of promises stays with this browser, under the name of the engine that found it: another engine asks anew.

import { readStored, writeStored } from '../../../../app/state/localStorage.ts'
import { assignments } from '../../scenario/world.ts'
import type { Counterexample, PromiseResult } from '../../worker/messages.ts'

export type PromiseResults = ReadonlyMap<string, PromiseResult>

const STORAGE_KEY = 'promises'

/** Beyond so many the oldest are forgotten, as a browser keeps a few megabytes: three times what the table asks at once. */
const MAX_ENTRIES = 1500

declare global {
  interface ImportMetaEnv {
    /** The name of a built page's engine (vite.config.ts); absent where it may change under the page, as it is developed. */
    readonly ENGINE?: string
  }
}

/** Without a name nothing is kept. */
const engineBuild = (): string | undefined => import.meta.env.ENGINE

/** What this engine found before, oldest first; nothing where the browser kept nothing that can be read. */
export function loadCachedResults(): Map<string, PromiseResult> {
  const text = readStored(STORAGE_KEY)
  if (text === undefined || engineBuild() === undefined) return new Map()
  try {
    const { by, found } = JSON.parse(text) as { readonly by?: unknown; readonly found?: unknown }
    if (by !== engineBuild() || !Array.isArray(found)) return new Map()
    return new Map(found.filter(isCacheEntry))
  } catch {
    // Somebody else wrote there, or it was cut short: it is asked anew.
    return new Map()
  }
}

/** Keeps what was found, where the browser lets it. What ran out of room was not found. */
export function saveCachedResults(known: PromiseResults): void {
  if (engineBuild() === undefined) return
  const found = [...known].filter(([, { verdict }]) => verdict !== 'undecided').slice(-MAX_ENTRIES)
  writeStored(STORAGE_KEY, JSON.stringify({ by: engineBuild(), found }))
}

type Unvalidated<T> = { readonly [key in keyof T]?: unknown }

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

function isCacheEntry(entry: unknown): entry is [string, PromiseResult] {
  const [key, read] = Array.isArray(entry) ? (entry as readonly unknown[]) : []
  if (typeof key !== 'string' || !isObject(read)) return false
  const { verdict, states, story }: Unvalidated<PromiseResult> = read
  return typeof states === 'number' && (verdict === 'holds' || (verdict === 'broken' && isCounterexample(story)))
}

function isCounterexample(read: unknown): boolean {
  if (!isObject(read)) return false
  const { breaks, order, steps }: Unvalidated<Counterexample> = read
  const isBroken = breaks === 'ackedLoss' || breaks === 'blocked'
  const isOrdered = assignments.some((known) => known === order)
  return isBroken && isOrdered && Array.isArray(steps) && steps.every((step) => typeof step === 'string')
}
