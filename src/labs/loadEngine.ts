// Loads the engine of a lab, for a worker.

import type { LabEngine } from './engine.ts'

const engines: { readonly [lab: string]: () => Promise<{ readonly engine: LabEngine }> } = {
  client: () => import('./client/engine.ts'),
  requests: () => import('./client/requests/engine.ts'),
  quorum: () => import('./quorum/engine.ts'),
  replication: () => import('./replication/engine.ts'),
  groups: () => import('./groups/engine.ts'),
}

/** Rejects if its script cannot be fetched. */
export const loadEngine = async (lab: string): Promise<LabEngine> => (await engines[lab]()).engine
