// node scripts/cli.mjs COMMAND: runs `timeout-lab` from the sources, for the npm scripts.

import { run } from './run.mjs'

const args = process.argv.slice(2)

// npm changes to the repository root, but file arguments are relative to the user's working directory.
if (process.env.npm_lifecycle_event === args[0] && process.env.INIT_CWD) process.chdir(process.env.INIT_CWD)
// The captured output of an npm script does not depend on the speed of the machine.
if (!process.stderr.isTTY) process.env.TIMEOUT_LAB_PROGRESS ??= 'off'
await run('src/entry/cli/main.ts', '.cli', args)
