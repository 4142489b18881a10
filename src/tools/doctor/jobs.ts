// The pool's jobs for the configuration check. They read the text, which can take seconds, outside the page's thread.

import type { ReadOptions } from '../../analysis/configFiles/context.ts'
import type { ConfigInput } from '../../analysis/configFiles/types.ts'
import type { Log } from '../diagnose/log/log.ts'
import type { Edit } from './rewrite/diff.ts'
import type { Rewritten } from './rewrite/rewrite.ts'

type File = { readonly text: string; readonly options: ReadOptions }

function* inOneStep<Result>(work: () => Result): Generator<undefined, Result> {
  yield
  return work()
}

export const doctorJobs = {
  async readLog({
    text,
    client,
  }: {
    readonly text: string
    readonly client: string | undefined
  }): Promise<Generator<undefined, Log>> {
    const { readLog } = await import('../diagnose/readLog.ts')
    return inOneStep(() => readLog(text, client))
  },
  async readConfiguration({ text, options }: File): Promise<Generator<undefined, ConfigInput>> {
    const { readInput } = await import('../../analysis/configFiles/read.ts')
    return inOneStep(() => readInput(text, options))
  },
  async rewriteConfiguration({
    text,
    options,
    edits,
  }: File & { readonly edits: readonly Edit[] }): Promise<Generator<undefined, Rewritten>> {
    const { rewrite } = await import('./rewrite/rewrite.ts')
    return inOneStep(() => rewrite(text, options, edits))
  },
}
