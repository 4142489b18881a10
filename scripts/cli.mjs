import { run } from './run.mjs'
import { entriesIn } from './sources.mjs'

const [name = '', ...args] = process.argv.slice(2)
const commands = entriesIn('cli')

if (commands.has(name)) {
  // npm changes to the repository root, but file arguments are relative to the user's working directory.
  if (process.env.npm_lifecycle_event === name && process.env.INIT_CWD) process.chdir(process.env.INIT_CWD)
  await run(commands.get(name), '.cli', args)
} else {
  console.error(`There is no command '${name}'. Use one of these: ${[...commands.keys()].sort().join(', ')}.`)
  process.exitCode = 2
}
