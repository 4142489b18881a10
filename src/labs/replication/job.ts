// The search for a broken guarantee, as a job of the pool.

import { checkPromise, type PromiseInput, type PromiseResult } from './promises/promise.ts'
import type { CheckProgress } from './promises/search.ts'

declare module '../../analysis/workers/jobs.ts' {
  interface AddedJobs {
    readonly replication: { input: PromiseInput; progress: CheckProgress; result: PromiseResult }
  }
}

export const job = checkPromise
