import type { Command } from '../command.ts'
import { run } from './run.ts'

/** The command behind `npm run transcript`. */
export const transcript: Command = {
  name: 'transcript',
  usage: run.usage,
  options: run.options,
  takes: 'scenario',
  help: `The same as 'timeout-lab run --events'.\n${run.help}`,
  run: (args, terminal, budget) => run.run(['--events', ...args], terminal, budget),
}
