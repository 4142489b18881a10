// Provides the engines and jobs of the labs to a worker. It needs nothing else of them.

import { provideLabs } from '../base/scenario/labs.ts'
import { type Loaders, loadFrom } from './index.ts'

export const workerParts: Loaders<'engine', 'job'> = {
  client: {
    engine: () => import('./client/engine.ts'),
  },
  requests: {
    engine: () => import('./client/requests/engine.ts'),
  },
  failover: {
    engine: () => import('./failover/engine.ts'),
  },
  quorum: {
    engine: () => import('./quorum/engine.ts'),
  },
  replication: {
    engine: () => import('./replication/engine.ts'),
    job: () => import('./replication/job.ts'),
  },
  groups: {
    engine: () => import('./groups/engine.ts'),
  },
}

export function provideLabsToWorker(): void {
  provideLabs([], (lab, part) => loadFrom(workerParts, lab, part))
}
