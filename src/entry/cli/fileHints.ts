// Names the right command for each file that was given to the wrong one. For `run app.log`:
//
//   The file 'app.log' looks like a log. Use: timeout-lab diagnose app.log
//
// The hints come before an error message, and after a result. They change neither of those, nor the exit code.
//
// A command declares the kind of file that it expects in `takes`, and so does each of its options that names a file.

import { createReadStream, existsSync, statSync } from 'node:fs'
import { basename } from 'node:path'
import { Readable } from 'node:stream'
import { hasLink } from '../../base/scenario/link/pasted.ts'
import { parseArguments } from './arguments.ts'
import { type Command, type FileKind, InputError, type Terminal } from './command.ts'
import { findUnexpectedKind } from './fileKind.ts'
import { presetNamed } from './readScenario.ts'
import { STDIN, streamText } from './readText.ts'

/** How much of a file is looked at, in bytes or characters. */
const START_LENGTH = 200_000

/** The argument that stands for standard input. */
const STDIN_ARGUMENT = '-'

const commandByKind = { scenario: 'run', configuration: 'doctor', log: 'diagnose', recording: 'replay' } as const

/** Matches a path that a shell accepts without quotes, such as logs/app-1.log or C:\app.log. */
const PLAIN_PATH = /^[\p{L}\w./\\:-]+$/u

/** Returns the hints for a command that has ended. `stdin` is the start of its standard input. */
export async function fileHints(
  args: readonly string[],
  command: Command,
  { hasFailed, stdin }: { readonly hasFailed: boolean; readonly stdin: readonly Uint8Array[] },
): Promise<string[]> {
  const hints: string[] = []
  for (const [file, expectedKind] of findFileArguments(args, command)) {
    // Almost any text is accepted as a log or a configuration, so success proves nothing there.
    const acceptsAnyText = expectedKind === 'log' || expectedKind === 'configuration'
    if (!hasFailed && !acceptsAnyText) continue
    const actualKind = await findUnexpectedKindOfArgument(file, expectedKind, stdin)
    const isAccepted = actualKind === command.alsoTakes && file !== STDIN_ARGUMENT
    if (actualKind && !isAccepted) hints.push(fileHint(file, actualKind, command))
  }
  return hints
}

/** Returns each argument or value of an option that can name a file, with the kind of file that the command expects there. */
function findFileArguments(args: readonly string[], command: Command): Map<string, FileKind | undefined> {
  const { positionals, given: givenOptions } = parseArguments(args, command.options)
  const expectedKinds = new Map<string, FileKind | undefined>()
  for (const file of positionals) expectedKinds.set(file, command.takes)
  for (const { name, value } of givenOptions) {
    const expectedKind = command.options[name]?.takes
    if (expectedKind && value) expectedKinds.set(value, expectedKind)
  }
  return expectedKinds
}

/** Returns the kind of a file, a preset or a link. Returns undefined if that is the expected kind, or is not known. */
export async function findUnexpectedKindOfArgument(
  argument: string,
  expectedKind?: FileKind,
  stdin: readonly Uint8Array[] = [],
): Promise<FileKind | undefined> {
  if (argument === STDIN_ARGUMENT) {
    const start = await readStart(Readable.from(stdin))
    return findUnexpectedKind(start, undefined, expectedKind)
  }
  if (!existsSync(argument)) {
    // An argument that is not a file can only be a preset or a link. Both are scenarios, so they fit if one is expected.
    if (expectedKind === 'scenario') return undefined
    const isPresetOrLink = presetNamed(argument) !== undefined || hasLink(argument)
    return isPresetOrLink ? 'scenario' : undefined
  }
  // Opening a named pipe again would block.
  if (!statSync(argument).isFile()) return undefined
  const start = await readStart(createReadStream(argument))
  return findUnexpectedKind(start, basename(argument), expectedKind)
}

/** Returns the hint for a file of some kind. `command` is the one that the user has tried, if any. */
export function fileHint(file: string, kind: FileKind, command?: Command): string {
  const suggestion = `timeout-lab ${suggestCommand(kind, command)} ${formatArgument(file, kind)}`
  return `${describeSource(file)} looks like a ${kind}. Use: ${suggestion}`
}

/** Returns the words that go before the file. The user keeps the same command if it accepts this kind in another place. */
function suggestCommand(kind: FileKind, command: Command | undefined): string {
  if (!command) return commandByKind[kind]
  const option = Object.keys(command.options).find((name) => command.options[name].takes === kind)
  if (option) return `${command.name} --${option}`
  return command.takes === kind ? command.name : commandByKind[kind]
}

function formatArgument(file: string, kind: FileKind): string {
  // Recordings are not read from standard input.
  if (file === STDIN_ARGUMENT && kind === 'recording') return 'FILE'
  return PLAIN_PATH.test(file) ? file : `"${file}"`
}

function describeSource(file: string): string {
  if (file === STDIN_ARGUMENT) return STDIN
  return existsSync(file) ? `The file '${file}'` : 'The argument'
}

/** Returns the start of a stream, as far as it is readable text. */
async function readStart(stream: Readable): Promise<string> {
  let start = ''
  try {
    for await (const text of streamText(stream, 'The file')) {
      start += text
      if (start.length >= START_LENGTH) break
    }
  } catch (error) {
    // An InputError says that the stream cannot be read as text. What we have so far must do for the guess.
    if (!(error instanceof InputError)) throw error
  } finally {
    stream.destroy()
  }
  return start.slice(0, START_LENGTH)
}

/** Returns a terminal that copies the first chunks of standard input to `firstChunks`, because it can be read only once. */
export function keepingStdin(terminal: Terminal, firstChunks: Uint8Array[]): Terminal {
  async function* stdin(): AsyncIterable<Uint8Array> {
    let bytesRead = 0
    for await (const chunk of terminal.stdin()) {
      if (bytesRead < START_LENGTH) firstChunks.push(chunk)
      bytesRead += chunk.length
      yield chunk
    }
  }
  return { ...terminal, stdin }
}
