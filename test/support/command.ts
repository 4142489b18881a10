import { Readable } from 'node:stream'
import { runCommandLine } from '../../src/entry/cli/commands.ts'

/** Runs `timeout-lab` in this process, with `input` as stdin. */
export async function command(line: string | string[], input = '') {
  const [out, messages]: string[][] = [[], []]
  const code = await runCommandLine(typeof line === 'string' ? line.split(' ') : line, {
    write: (text) => out.push(text),
    flush: async () => true,
    warn: (message) => messages.push(message),
    progress: () => undefined,
    isInteractive: () => false,
    stdin: () => Readable.from([Buffer.from(input)]),
  })
  return { code, stdout: out.join(''), stderr: messages.join('\n') }
}
