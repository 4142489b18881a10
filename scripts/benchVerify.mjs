// Compares the speed of the library's verify() with that of release 1.0.0, in runs per CPU second. Each measurement has
// its own process. `node scripts/benchVerify.mjs LABS...` measures only these labs.

import { execFileSync, execSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { buildLib } from './build.mjs'
import { root } from './sources.mjs'

const BASELINE = 'd81b152a'
const ROUNDS = 3
const scenarios = join(root, 'bench/scenarios')
const baseline = join(root, '.bench', BASELINE)

/** It needs the history, so a shallow clone fails with the message of git. */
function buildBaseline() {
  if (existsSync(join(baseline, 'lib/index.js'))) return
  mkdirSync(baseline, { recursive: true })
  execSync(`git archive ${BASELINE} | tar -x -C .bench/${BASELINE}`, { cwd: root, stdio: 'inherit' })
  execSync('npm ci --silent', { cwd: baseline, stdio: 'inherit' })
}

const rateOf = (folder, lab) =>
  JSON.parse(
    execFileSync(process.execPath, [
      join(root, 'scripts/verifyRate.mjs'),
      join(folder, 'lib/index.js'),
      join(scenarios, `${lab}.json`),
    ]),
  )

function compare(lab) {
  const rounds = Array.from({ length: ROUNDS }, () => [rateOf(baseline, lab), rateOf(root, lab)])
  return ['cold', 'warm'].map((state, n) => {
    const [before, now] = rounds.map((pair) => pair.map((rates) => rates[n])).sort(([a, b], [c, d]) => b / a - d / c)[
      ROUNDS >> 1
    ]
    return [`${lab}, ${state}`, { '1.0.0': before, now, ratio: Number((now / before).toFixed(2)) }]
  })
}

buildBaseline()
await buildLib()
const labs =
  process.argv.length > 2 ? process.argv.slice(2) : readdirSync(scenarios).map((file) => basename(file, '.json'))
console.log('\nverify(), runs per CPU second')
console.table(Object.fromEntries(labs.flatMap(compare)))
