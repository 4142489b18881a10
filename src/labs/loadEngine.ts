// Loads the engine or a job of a lab, for a worker.

import type { LabEngine } from '../runs/labEngine.ts'
import type { PromiseInput, PromiseResult } from './replication/promises/promise.ts'
import type { CheckProgress } from './replication/promises/search.ts'

const engines: { readonly [lab: string]: () => Promise<{ readonly engine: LabEngine }> } = {
  client: () => import('./client/engine.ts'),
  requests: () => import('./client/requests/engine.ts'),
  failover: () => import('./failover/engine.ts'),
  quorum: () => import('./quorum/engine.ts'),
  replication: () => import('./replication/engine.ts'),
  groups: () => import('./groups/engine.ts'),
}

/** In a worker, import() takes a task of its own even if the module is loaded. */
const loaded = new Map<string, LabEngine>()

/** Rejects if its script cannot be fetched. */
export async function loadEngine(lab: string): Promise<LabEngine> {
  const engine = loaded.get(lab) ?? (await engines[lab]()).engine
  loaded.set(lab, engine)
  return engine
}

/** Starts a job of the pool that only one lab has. */
export const labJobs = {
  promise: async (input: PromiseInput): Promise<Generator<CheckProgress, PromiseResult>> =>
    (await import('./replication/promises/promise.ts')).checkPromise(input),
}
