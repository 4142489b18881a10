// node scripts/verifyRate.mjs LIBRARY SCENARIO: prints the runs of verify() per CPU second of all threads, as JSON.
// The first figure includes the time in which V8 compiles the code, and the second is for the time after that.

import { readFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'

const CPU_SECONDS = 5
/** The cache answers a repeated seed, and one call uses up to 500 consecutive seeds. */
const SEED_STEP = 1000

const [library, file] = process.argv.slice(2)
const { parse, verify } = await import(pathToFileURL(library).href)
const scenario = parse(readFileSync(file, 'utf8'))
let seed = 1

function rate() {
  const start = process.cpuUsage()
  let [runs, seconds] = [0, 0]
  for (; seconds < CPU_SECONDS; seed += SEED_STEP) {
    runs += verify({ ...scenario, seed }).variants[0].requirements[0].runs
    const { user, system } = process.cpuUsage(start)
    seconds = (user + system) / 1e6
  }
  return Math.round(runs / seconds)
}

console.log(JSON.stringify([rate(), rate()]))
