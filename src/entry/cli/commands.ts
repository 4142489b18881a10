// The table of commands. A new command is a file in commands/ and a row here.

import { version } from '../../analysis/export/version.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { formatColumns } from './arguments.ts'
import { type Command, EXIT, InputError, type Terminal, UsageError } from './command.ts'
import { command as check } from './commands/check.ts'
import { confirm } from './commands/confirm.ts'
import { diagnose } from './commands/diagnose.ts'
import { doctor } from './commands/doctor.ts'
import { inputs } from './commands/inputs.ts'
import { link } from './commands/link.ts'
import { open } from './commands/open.ts'
import { presets } from './commands/presets.ts'
import { replay } from './commands/replay.ts'
import { review } from './commands/review.ts'
import { run } from './commands/run.ts'
import { scenario } from './commands/scenario.ts'
import { site } from './commands/site.ts'
import { sweep } from './commands/sweep.ts'
import { transcript } from './commands/transcript.ts'
import { verify } from './commands/verify.ts'
import { namesScenario, SCENARIO_HELP } from './readScenario.ts'

const commands: readonly Command[] = [
  open,
  run,
  sweep,
  verify,
  review,
  confirm,
  doctor,
  diagnose,
  scenario,
  link,
  site,
  inputs,
  presets,
  check,
  replay,
  transcript,
]

const listed = commands.filter(({ summary }) => summary !== undefined)

const overview = `Timeout Lab for Apache Kafka simulates what happens when brokers and networks fail.

Usage: timeout-lab [COMMAND] [options]

Commands:
${formatColumns(
  listed.map(({ name, summary = '' }) => [name, summary]),
  '  ',
)}

${SCENARIO_HELP}
Each command has --help and --version.

Examples:
  timeout-lab run two-dead-of-three
  timeout-lab run two-dead-of-three --kafka 3.9 --set socket.connection.setup.timeout.ms=2s
  timeout-lab sweep scenario.json --vary controller.quorum.fetch.timeout.ms=600..3000 --require 'elections=0'
  timeout-lab review system.json --config producer.properties --format md
  timeout-lab open scenario.json
  timeout-lab doctor producer.properties --kafka 3.9 --to 4.4
  timeout-lab diagnose app.log

Exit codes: 0 fine, 1 findings, 2 wrong usage or unreadable input.`

const usageOf = ({ name, usage }: Command): string => `Usage: timeout-lab ${name} ${usage}`

/** Runs the command that the arguments name, or `open` if they name none. Returns the exit code. */
export async function runCommandLine(args: readonly string[], terminal: Terminal): Promise<number> {
  if (args[0] === 'help') return runCommandLine([...args.slice(1, 2), '--help'], terminal)

  const named = commands.find(({ name }) => name === args[0])
  const command = named ?? open
  try {
    if (!named && args.length > 0 && !args[0].startsWith('-')) throw unknownCommand(args[0])
    const text = helpOrVersion(args, named)
    if (text === undefined) return await command.run(args.slice(named ? 1 : 0), terminal)
    terminal.write(`${text}\n`)
    return EXIT.fine
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    terminal.warn(error.message)
    if (error instanceof UsageError) terminal.warn(`${usageOf(command)}\nSee --help.`)
    return EXIT.unusable
  }
}

function helpOrVersion(args: readonly string[], command: Command | undefined): string | undefined {
  const options = args.includes('--') ? args.slice(0, args.indexOf('--')) : args
  const has = (...names: string[]): boolean => names.some((name) => options.includes(name))
  if (has('--help', '-h')) return command ? `${usageOf(command)}\n\n${command.help}` : overview
  return has('--version', '-v', '-V') ? version : undefined
}

function unknownCommand(word: string): InputError {
  const hint = namesScenario(word)
    ? 'Put run or open before a scenario.'
    : `Use ${formatList(
        listed.map(({ name }) => name),
        'or',
      )}.`
  return new InputError(`There is no command '${word}'. ${hint} See --help.`)
}
