// The table of commands. A new command is a file in commands/ and a row here.

import { version } from '../../analysis/export/version.ts'
import { type CaseBudget, FULL_BUDGET } from '../../analysis/trials/budget.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { similarWord } from '../../base/core/text/spelling.ts'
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
import { fileHint, fileHints, findUnexpectedKindOfArgument, keepingStdin } from './fileHints.ts'
import { fitHelp } from './fitHelp.ts'
import { optionErrors } from './optionErrors.ts'
import { namesScenario, SCENARIO_HELP } from './readScenario.ts'

/** The commands by what a user wants to do. */
const groups: { readonly [goal: string]: readonly Command[] } = {
  'See what happens in a failure': [open, run, presets],
  'Find problems in your own system': [doctor, diagnose, review],
  'Find and test safe settings': [sweep, verify, check],
  'Change and share a scenario': [inputs, scenario, link, site],
  'Compare the simulation with real Kafka': [confirm, replay],
}

const listed = Object.values(groups).flat()
const names = listed.map(({ name }) => name)
const commands = [...listed, transcript]

const nameWidth = Math.max(...names.map(({ length }) => length))
const commandList = Object.entries(groups)
  .map(([goal, own]) =>
    [`${goal}:`, ...own.map(({ name, summary }) => `  ${name.padEnd(nameWidth)}  ${summary}`)].join('\n'),
  )
  .join('\n\n')

const overview = `Timeout Lab for Apache Kafka simulates what happens when brokers and networks fail.

Usage: timeout-lab [COMMAND] [options]

${commandList}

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

Exit codes:
  0  success
  1  a check has found a problem
  2  wrong usage or unreadable input, or something was not tested in full, such as in a quick review`

const usageOf = ({ name, usage }: Command): string => `Usage: timeout-lab ${name} ${usage}`

/** Runs the command that the arguments name, or `open` if they name none. Returns the exit code. */
export async function runCommandLine(
  args: readonly string[],
  terminal: Terminal,
  budget: CaseBudget = FULL_BUDGET,
): Promise<number> {
  if (args[0] === 'help') return runCommandLine([...args.slice(1, 2), '--help'], terminal)

  const named = commands.find(({ name }) => name === args[0])
  if (!named && args.length > 0 && !args[0].startsWith('-')) {
    terminal.warn(`There is no command '${args[0]}'. ${await commandHint(args[0])}\nSee --help.`)
    return EXIT.unusable
  }
  const text = helpOrVersion(args, named)
  if (text !== undefined) {
    terminal.write(`${fitHelp(text, terminal.screen.columns)}\n`)
    if (text === version && named?.options.kafka && args.length > 2)
      terminal.warn('--version only prints the version of Timeout Lab. For a Kafka release, use --kafka.')
    return EXIT.fine
  }
  const command = named ?? open
  const own = args.slice(named ? 1 : 0)
  const stdin: Uint8Array[] = []
  const { code, errors } = await runCommand(command, own, keepingStdin(terminal, stdin), budget)
  for (const hint of await fileHints(own, command, { hasFailed: code === EXIT.unusable, stdin })) terminal.warn(hint)
  for (const error of errors) terminal.warn(error)
  return code
}

async function runCommand(
  command: Command,
  args: readonly string[],
  terminal: Terminal,
  budget: CaseBudget,
): Promise<{ readonly code: number; readonly errors: readonly string[] }> {
  try {
    const errors = optionErrors(args, command, listed)
    if (errors.length > 0) throw new UsageError(errors.join('\n'))
    return { code: await command.run(args, terminal, budget), errors: [] }
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    const usage = error instanceof UsageError ? [`${usageOf(command)}\nSee --help.`] : []
    return { code: EXIT.unusable, errors: [error.message, ...usage] }
  }
}

function helpOrVersion(args: readonly string[], command: Command | undefined): string | undefined {
  const options = args.includes('--') ? args.slice(0, args.indexOf('--')) : args
  const has = (...flags: string[]): boolean => flags.some((flag) => options.includes(flag))
  if (has('--help', '-h')) return command ? `${usageOf(command)}\n\n${command.help}` : overview
  return has('--version', '-v', '-V') ? version : undefined
}

async function commandHint(word: string): Promise<string> {
  const kind = await findUnexpectedKindOfArgument(word, 'scenario')
  if (kind) return fileHint(word, kind)
  if (namesScenario(word)) return 'To use a scenario, put the command run or open before it.'
  const similar = similarWord(word, names)
  return similar ? `Did you mean ${similar}?` : `Use ${formatList(names, 'or')}.`
}
