// The pool's jobs for the configuration check. They read the text, which can take seconds, outside the page's thread.

import type { ReadOptions } from '../../analysis/configFiles/context.ts'
import type { ConfigInput } from '../../analysis/configFiles/types.ts'
import type { JobStarters } from '../../analysis/workers/jobs.ts'
import type { Log } from '../diagnose/log/log.ts'
import type { Edit } from './rewrite/diff.ts'
import type { Rewritten } from './rewrite/rewrite.ts'

type File = { readonly text: string; readonly options: ReadOptions }

type OneStepJob<Input, Result> = { input: Input; progress: undefined; result: Result }

declare module '../../analysis/workers/jobs.ts' {
  interface AddedJobs {
    readonly readLog: OneStepJob<{ readonly text: string; readonly client: string | undefined }, Log>
    readonly readConfiguration: OneStepJob<File, ConfigInput>
    readonly rewriteConfiguration: OneStepJob<File & { readonly edits: readonly Edit[] }, Rewritten>
  }
}

function* inOneStep<Result>(work: () => Result): Generator<undefined, Result> {
  yield
  return work()
}

export const doctorJobs: JobStarters = {
  async readLog({ text, client }) {
    const { readLog } = await import('../diagnose/readLog.ts')
    return inOneStep(() => readLog(text, client))
  },
  async readConfiguration({ text, options }) {
    const { readInput } = await import('../../analysis/configFiles/read.ts')
    return inOneStep(() => readInput(text, options))
  },
  async rewriteConfiguration({ text, options, edits }) {
    const { rewrite } = await import('./rewrite/rewrite.ts')
    return inOneStep(() => rewrite(text, options, edits))
  },
}
