// npm start: rebuilds the page if its sources changed, serves it locally, and opens it.

import { buildPage } from './build.mjs'
import { run } from './run.mjs'

await buildPage()
// npm changes to the repository root, but file arguments are relative to the user's working directory.
if (process.env.npm_lifecycle_event === 'start' && process.env.INIT_CWD) process.chdir(process.env.INIT_CWD)
await run('src/entry/cli/main.ts', '.cli', ['open', ...process.argv.slice(2)])
