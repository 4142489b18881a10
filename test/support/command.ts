import { Readable } from 'node:stream'
import type { CaseBudget } from '../../src/analysis/trials/budget.ts'
import { PLAIN_SCREEN } from '../../src/base/core/text/terminal.ts'
import { runCommandLine } from '../../src/entry/cli/commands.ts'
import { WITHOUT_TABLES } from './advice.ts'
import { unwrapped } from './unwrapped.ts'

/** Runs `timeout-lab` in this process, with `input` as stdin. By default, it has the full budget of cases. */
export async function command(
  line: string | string[],
  input: string | Uint8Array = '',
  budget: CaseBudget = WITHOUT_TABLES,
) {
  const [out, messages, progress]: string[][] = [[], [], []]
  const terminal = {
    screen: PLAIN_SCREEN,
    write: (text) => out.push(text),
    flush: async () => true,
    warn: (message) => messages.push(message),
    progress: (message) => progress.push(message),
    isInteractive: () => false,
    stdin: () => Readable.from([Buffer.from(input)]),
  }
  const code = await runCommandLine(typeof line === 'string' ? line.split(' ') : line, terminal, budget)
  const args = [line].flat().join(' ')
  const isReport = /^(doctor|diagnose) /.test(args) && !/--format (?!text)|--help/.test(args)
  const stdout = isReport ? unwrapped(out.join('')) : out.join('')
  // It is not enumerable, so that a test can compare the whole result.
  return Object.defineProperty({ code, stdout, stderr: messages.join('\n') }, 'progress', {
    value: progress,
  })
}
