// The interface of a command. `commands.ts` lists the commands.

import type { CaseBudget } from '../../analysis/trials/budget.ts'
import type { TerminalScreen } from '../../base/core/text/terminal.ts'

export const EXIT = { fine: 0, findings: 1, unusable: 2 } as const

export const EXIT_BY_STATUS = { holds: EXIT.fine, fails: EXIT.findings, 'not tested': EXIT.unusable } as const

export type FileKind = 'scenario' | 'configuration' | 'log' | 'recording'

export type Option = {
  /** The placeholder in the help. An option without it is a flag. */
  readonly value?: string
  readonly multiple?: true
  /** Its line in `describeOptions`. */
  readonly help?: string
  /** Values that people may write as a flag, such as `--json` for `--format json`. */
  readonly choices?: readonly string[]
  /** The kind of file that its value names. */
  readonly takes?: FileKind
}

export type OptionTable = { readonly [name: string]: Option }

export type Command = {
  readonly name: string
  /** What follows the name in the usage line. */
  readonly usage: string
  /** One line for the list of commands. */
  readonly summary?: string
  /** The text of --help below the usage line. */
  readonly help: string
  /** The arguments are checked against these before `run`. */
  readonly options: OptionTable
  /** The kind of file that its arguments name. */
  readonly takes?: FileKind
  /** A further kind that an argument can name, if that is a file and not standard input. */
  readonly alsoTakes?: FileKind
  /** Returns the exit code. Throws an InputError for a user's mistake. All labs are loaded. */
  run(args: readonly string[], terminal: Terminal, budget: CaseBudget): number | Promise<number>
}

/** The standard streams. */
export type Terminal = {
  /** What stdout can show. */
  readonly screen: TerminalScreen
  /** Writes a result to stdout, as is. */
  write(text: string): void
  /** Resolves when the reader has taken the output so far: to false if it has closed the pipe. */
  flush(): Promise<boolean>
  /** Writes a message and a line break to stderr. */
  warn(message: string): void
  /** Reports progress. Call it often: most messages are dropped, and short work shows none. */
  progress(message: string): void
  /** Whether stdin is a keyboard. */
  isInteractive(): boolean
  stdin(): AsyncIterable<Uint8Array>
}

/** A user's mistake. Only its message is printed, and the exit code is 2. */
export class InputError extends Error {}

/** A mistake in the arguments. The usage line follows its message. */
export class UsageError extends InputError {}

/** The code of an error of the operating system, such as `ENOENT`. Rethrows any other error. */
export function systemCodeOf(error: unknown): string {
  if (error instanceof Error && 'code' in error) return String(error.code)
  throw error
}
