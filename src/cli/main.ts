// The entry point of `timeout-lab`.

import { runCommandLine } from './commands.ts'
import { openTerminal } from './terminal.ts'

process.exitCode = await runCommandLine(process.argv.slice(2), openTerminal())
