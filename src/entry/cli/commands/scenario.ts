import { toStored } from '../../../base/scenario/currentWording.ts'
import { toFile } from '../../../base/scenario/file.ts'
import { describeOptions, parseArguments } from '../arguments.ts'
import { type Command, EXIT, InputError, type Terminal, UsageError } from '../command.ts'
import { isList, readScenario, readStdin, SCENARIO_HELP } from '../readScenario.ts'
import { applyOptions, scenarioOptions } from '../scenarioOptions.ts'

/** `place` is set for an entry of a list, such as `Line 3`. */
type Entry = { readonly text: string; readonly place?: string | undefined }

export const scenario: Command = {
  name: 'scenario',
  usage: 'SCENARIO... [options]',
  options: scenarioOptions,
  takes: 'scenario',
  summary: 'prints a scenario as a file',
  help: `Prints a scenario as a complete JSON file.
${SCENARIO_HELP}

With several scenarios, or with one per line on standard input, it prints one JSON object per line.
An unreadable scenario is reported and skipped, and the exit code is then 2.

${describeOptions(scenarioOptions)}`,
  async run(args, terminal) {
    const { values, positionals } = parseArguments(args, scenarioOptions)
    if (positionals.length === 0 && terminal.isInteractive())
      throw new UsageError('Specify at least one preset, link or file.')
    const entries = await entriesOf(positionals.length > 0 ? positionals : ['-'], terminal)
    let exitCode: number = EXIT.fine
    for (const [index, { text, place }] of entries.entries()) {
      const located = {
        ...terminal,
        warn: (message: string) => terminal.warn(place ? `${place}: ${message}` : message),
      }
      try {
        const read = applyOptions(await readScenario(text, located), values, located).scenario
        terminal.write(place ? `${JSON.stringify(toStored(read))}\n` : toFile(read))
      } catch (error) {
        if (!(error instanceof InputError)) throw error
        located.warn(error.message)
        exitCode = EXIT.unusable
      }
      terminal.progress(`${index + 1} of ${entries.length} scenarios read`)
    }
    return exitCode
  },
}

async function entriesOf(args: readonly string[], terminal: Terminal): Promise<Entry[]> {
  const stdin = args.includes('-') ? await readStdin(terminal) : ''
  return args.flatMap((argument, index): Entry | Entry[] => {
    const place = args.length > 1 ? `Argument ${index + 1}` : undefined
    if (argument !== '-') return { text: argument, place }
    if (!isList(stdin)) return { text: stdin, place }
    return stdin
      .split('\n')
      .map((line, n) => ({ text: line.trim(), place: `Line ${n + 1}` }))
      .filter(({ text }) => text !== '')
  })
}
