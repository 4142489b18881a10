// Names the right command for each file that was given to the wrong one. For `run app.log`:
//
//   The file 'app.log' looks like a log. Use: timeout-lab diagnose app.log
//
// The hints follow the command's own output, and change neither that nor its exit code.

import { createReadStream, existsSync, statSync } from 'node:fs'
import { basename } from 'node:path'
import { Readable } from 'node:stream'
import { hasLink } from '../../base/scenario/link/pasted.ts'
import { parseArguments } from './arguments.ts'
import { type Command, type FileKind, InputError, type Terminal } from './command.ts'
import { unexpectedKindOf } from './fileKind.ts'
import { presetNamed } from './readScenario.ts'
import { STDIN, streamText } from './readText.ts'

/** How much of a file is looked at, in bytes or characters. */
const START_LENGTH = 200_000

const commandFor = { scenario: 'run', configuration: 'doctor', log: 'diagnose', recording: 'replay' } as const

/** Standard input can be read only once, so this terminal copies its first chunks to `start`. */
export const keepingStdin = (terminal: Terminal, start: Uint8Array[]): Terminal => ({
  ...terminal,
  async *stdin() {
    let size = 0
    for await (const chunk of terminal.stdin()) {
      if (size < START_LENGTH) start.push(chunk)
      size += chunk.length
      yield chunk
    }
  },
})

/** The hints for a command that has ended. `stdin` is the start of its standard input. */
export async function fileHints(
  args: readonly string[],
  command: Command,
  { hasFailed, stdin }: { readonly hasFailed: boolean; readonly stdin: readonly Uint8Array[] },
): Promise<string[]> {
  const { positionals, given } = parseArguments(args, command.options)
  const files = new Map(positionals.map((file) => [file, command.takes]))
  for (const { name, value } of given) {
    const takes = command.options[name]?.takes
    if (takes && value) files.set(value, takes)
  }
  const hints: string[] = []
  for (const [file, expected] of files) {
    // Almost any text is accepted as a log or a configuration, so success proves nothing there.
    if (!hasFailed && expected !== 'log' && expected !== 'configuration') continue
    const kind = await unexpectedKindOfArgument(file, expected, stdin)
    if (kind) hints.push(fileHint(file, kind, command))
  }
  return hints
}

/** The kind of a file, a preset or a link, unless it is the expected one. */
export async function unexpectedKindOfArgument(
  argument: string,
  expected?: FileKind,
  stdin: readonly Uint8Array[] = [],
): Promise<FileKind | undefined> {
  if (argument === '-') return unexpectedKindOf(await startOf(Readable.from(stdin)), undefined, expected)
  if (!existsSync(argument))
    return expected !== 'scenario' && (presetNamed(argument) || hasLink(argument)) ? 'scenario' : undefined
  // Opening a named pipe again would block.
  if (!statSync(argument).isFile()) return undefined
  return unexpectedKindOf(await startOf(createReadStream(argument)), basename(argument), expected)
}

/** Suggests the same command if another of its arguments accepts this kind of file. */
export function fileHint(file: string, kind: FileKind, command?: Command): string {
  const option = Object.entries(command?.options ?? {}).find(([, { takes }]) => takes === kind)?.[0]
  const name = command && (option || command.takes === kind) ? command.name : commandFor[kind]
  const source = file === '-' ? STDIN : existsSync(file) ? `The file '${file}'` : 'The argument'
  const quoted = /^[\p{L}\w./\\:-]+$/u.test(file) ? file : `"${file}"`
  // Recordings are not read from standard input.
  const argument = file === '-' && kind === 'recording' ? 'FILE' : quoted
  return `${source} looks like a ${kind}. Use: timeout-lab ${name} ${option ? `--${option} ` : ''}${argument}`
}

/** As much of the start as is readable text. */
async function startOf(stream: Readable): Promise<string> {
  let start = ''
  try {
    for await (const text of streamText(stream, 'The file')) {
      start += text
      if (start.length >= START_LENGTH) break
    }
  } catch (error) {
    if (!(error instanceof InputError)) throw error
  } finally {
    stream.destroy()
  }
  return start.slice(0, START_LENGTH)
}
