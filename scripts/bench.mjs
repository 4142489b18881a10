// node scripts/bench.mjs NAME ARGS...: runs bench/NAME.ts.

import { run } from './run.mjs'
import { entriesIn } from './sources.mjs'

const [name, ...args] = process.argv.slice(2)
await run(entriesIn('bench').get(name), '.bench', args)
