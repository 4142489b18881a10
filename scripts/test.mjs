// npm test: runs the checks of the source, the unit tests and the browser tests side by side. The last line is
// "N passed, N failed". A check that is not a test runner counts as 1 test. Linux runs each test, so a skipped one
// counts as failed there. Without --all, it runs a sample (the files in sampleTests.mjs, a tenth of their cases,
// and the browser tests with the tag @sample). With --all, it runs each file, with a sample of the inputs of laws
// (test/support/sample.ts) and without the further whole runs (test/support/wholeRuns.ts).
// With --quick, it runs only the types, the linter and QUICK_TESTS.
// With --all and parts of paths, it runs only the unit tests in those files.

import { execFileSync, spawn } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { delimiter, join, relative } from 'node:path'
import { setup as chooseLawsSeed } from './lawsSeed.mjs'
import { SAMPLE_TESTS } from './sampleTests.mjs'
import { root } from './sources.mjs'
import { formatFailure } from './testProgress.mjs'

const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
const results = 'test-results/json'
const TIMES_FILE = 'test-results/times.txt'
const MAX_WORKERS = 4
const SLOWEST_FILES = 10
const LISTED_FAILURES = 10
const isQuick = process.argv.includes('--quick')
const isSample = !isQuick && !process.argv.includes('--all')
const selectedPaths = process.argv.slice(2).filter((argument) => !argument.startsWith('--'))
const maySkip = process.platform !== 'linux'
/** Parts of paths: the digests of the released links, and the tests that need no analysis, sweep, recording or DOM. */
const QUICK_TESTS = [
  'compat/links',
  'test/base/core/',
  'test/base/kafka/',
  '/simulation',
  'test/analysis/export/',
  'test/drawing/timeline/',
]
/**
 * The unit tests allocate much, and run the same code with many kinds of scenario. By default, V8 spends a fifth of
 * the time on optimizing it again. A flag that this version of Node.js does not have is left out.
 */
const V8_FLAGS = [
  '--max-semi-space-size=64',
  '--max-inlined-bytecode-size-cumulative=300',
  '--interrupt-budget=250000',
  '--max-bytecode-size-for-early-opt=0',
  '--retain-maps-for-n-gc=1000',
  '--no-flush-bytecode',
]
const seconds = (ms) => `${(ms / 1000).toFixed(1)} s`

chooseLawsSeed()
const env = { ...process.env, PATH: `${join(root, 'node_modules', '.bin')}${delimiter}${process.env.PATH}` }
// React tests need the development build, regardless of the shell's NODE_ENV.
delete env.NODE_ENV
env.TEST_SAMPLE = isSample ? 'test' : 'test:all'

const summary = []
/** The end of a long log is often all that is read, so the summary repeats the failures. */
const failures = []
const addFailure = (test, message = '') => failures.push({ test, message })
/** How often each file of unit tests has run. */
const runCounts = new Map()
/** The time of each test file's tests, in ms. */
const fileTimes = new Map()
const addTime = (file, ms) => fileTimes.set(file, (fileTimes.get(file) ?? 0) + ms)
let passed = 0
let failed = 0
let tested = 0

/**
 * Runs one check. If `command` writes a report, `count` reads the test counts from it. With `printsLater`, its output
 * is printed when it ends, so that it does not mix with that of the other checks.
 */
async function check(name, command, { count, also = {}, printsLater = false } = {}) {
  console.log(`\n== ${name}${printsLater ? ': started' : ''}`)
  const began = performance.now()
  const child = spawn(command, {
    cwd: root,
    shell: true,
    stdio: printsLater ? 'pipe' : 'inherit',
    env: { ...env, ...also },
  })
  const output = []
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk) => output.push(chunk))
  const problem = await new Promise((resolve) => {
    child.on('error', ({ message }) => resolve(message))
    child.on('close', (status, signal) => resolve(signal ? `ended by ${signal}` : status && `exit ${status}`))
  })
  if (printsLater) console.log(`\n== ${name}\n${Buffer.concat(output)}`)
  if (problem) console.log(`${name}: ${problem}`)
  const counts = count === undefined ? undefined : counted(name, count)
  note(name, !problem, counts, seconds(performance.now() - began))
  return !problem
}

/** The counts in a runner's report, or undefined if the runner crashed without a readable report. */
function counted(name, count) {
  try {
    return count()
  } catch (error) {
    console.log(`${name}: no report (${error.message})`)
    return undefined
  }
}

function note(name, good, counts, time) {
  const { pass, fail } = counts ?? { pass: good ? 1 : 0, fail: 0 }
  const ran = pass + fail
  if (counts !== undefined) tested += ran
  // Count 1 failure if the runner found no tests, or exited with an error although no test failed.
  const fails = fail === 0 && (!good || ran === 0) ? 1 : fail
  if (fails > fail) addFailure(name, 'This check failed. Its output is above.')
  passed += pass
  failed += fails
  summary.push(
    `${fails === 0 ? 'passed' : 'FAILED'}  ${time.padStart(7)}  ${name}${counts === undefined ? '' : ` (${pass} of ${pass + fails})`}`,
  )
}

const withSlashes = (path) => path.replaceAll('\\', '/')

const report = (file) => JSON.parse(readFileSync(join(root, results, file), 'utf8'))

function vitestCounts(file) {
  const { testResults } = report(file)
  for (const { name, startTime, endTime, message, assertionResults } of testResults) {
    const path = withSlashes(relative(root, name))
    runCounts.set(path, (runCounts.get(path) ?? 0) + 1)
    addTime(path, endTime - startTime)
    if (message) addFailure(path, message)
    for (const { status, fullName, failureMessages } of assertionResults)
      if (status !== 'passed' && !(maySkip && status === 'skipped'))
        addFailure(`${path}: ${fullName}`, failureMessages?.[0] ?? `This test is ${status}.`)
  }
  const tests = testResults
    .flatMap((file) => file.assertionResults)
    .filter(({ status }) => !(maySkip && status === 'skipped'))
  // A file that cannot be loaded has no tests, but counts as a failure.
  const broken = testResults.filter((file) => file.status === 'failed' && file.assertionResults.length === 0)
  const pass = tests.filter((test) => test.status === 'passed').length
  return { pass, fail: tests.length - pass + broken.length }
}

const specsOf = ({ specs, suites = [] }) => [...specs, ...suites.flatMap(specsOf)]

function playwrightCounts() {
  const { stats, errors, suites } = report('playwright.json')
  for (const { file, line, title, tests } of suites.flatMap(specsOf))
    for (const { duration, error } of tests.flatMap((test) => test.results)) {
      const path = join('test', 'browser', file)
      addTime(path, duration)
      if (error) addFailure(`${path}:${line}: ${title}`, error.message)
    }
  for (const { message } of errors) addFailure('browser', message)
  return { pass: stats.expected, fail: stats.unexpected + stats.flaky + (maySkip ? 0 : stats.skipped) + errors.length }
}

rmSync(join(root, results), { recursive: true, force: true })
mkdirSync(join(root, results), { recursive: true })
const colors = process.stdout.isTTY ? '' : ' --colors=off'

// Each unit test worker loads and compiles all of the source. So in a short run, it is faster to give each runner half of
// the cores. In a long one, they take turns, because more workers than cores cost processor time.
const sharingRunners = isQuick || isSample ? 2 : 1
const workers = Math.max(1, Math.min(Math.floor(availableParallelism() / sharingRunners), MAX_WORKERS))

/** `selection` is the arguments that choose the tests, and `file` the name of their report. */
function checkUnits(name, selection, file) {
  const known = execFileSync(process.execPath, ['--v8-options'], { encoding: 'utf8' })
  const flags = V8_FLAGS.filter((flag) => known.includes(`--${/^--(?:no-)?([\w-]+)/.exec(flag)[1]} `))
  // A story without a snapshot fails here. Run `vitest run` manually to write the snapshot.
  const options = `--update=none --allowOnly=false --reporter=minimal --reporter=./scripts/testProgress.mjs --reporter=json --outputFile.json=${results}/${file}`
  return check(name, `node ${flags.join(' ')} node_modules/vitest/vitest.mjs run ${selection} ${options}`, {
    count: () => vitestCounts(file),
    also: { VITEST_MAX_WORKERS: String(workers) },
  })
}

/** Fails for each file of unit tests that no project of vite.config.ts has run, or that two have. */
function checkEachFileRanOnce() {
  const files = readdirSync(join(root, 'test'), { recursive: true })
    .map((name) => `test/${withSlashes(name)}`)
    .filter((path) => /\.test\.tsx?$/.test(path))
    .filter((path) => selectedPaths.length === 0 || selectedPaths.some((part) => path.includes(part)))
  const wrongFiles = files.filter((path) => runCounts.get(path) !== 1)
  for (const path of wrongFiles) addFailure(path, `This file ran ${runCounts.get(path) ?? 0} times instead of once.`)
  const counts = wrongFiles.length > 0 ? { pass: 0, fail: wrongFiles.length } : undefined
  note(`each of the ${files.length} files of unit tests ran once`, wrongFiles.length === 0, counts, '')
}

async function checkSource() {
  for (const [name, command] of [
    ['types', 'tsc --noEmit'],
    ['types of the core', 'tsc -p tsconfig.core.json'],
    ['format and lint', scripts.lint + colors],
    ...(isQuick || isSample ? [] : [['dead code', scripts.unused]]),
  ])
    await check(name, command, { printsLater: true })
}

async function checkPage() {
  // An older build may still exist, but testing it would prove nothing.
  if (!(await check('build', `${scripts.build} --logLevel warn`)))
    return note('browser: skipped because the build failed', false, undefined, '')
  await check(
    'browser',
    `playwright test --forbid-only ${isSample ? '--grep=@sample' : '--grep-invert=@whole'} --workers=${workers} --reporter=list,json`,
    {
      count: playwrightCounts,
      also: { PLAYWRIGHT_JSON_OUTPUT_NAME: `${results}/playwright.json` },
    },
  )
}

if (isQuick)
  await Promise.all([checkSource(), checkUnits('unit tests', `--project=core ${QUICK_TESTS.join(' ')}`, 'core.json')])
else if (isSample)
  await Promise.all([checkSource(), checkUnits('unit tests', SAMPLE_TESTS.join(' '), 'sample.json'), checkPage()])
else {
  await checkUnits('unit tests', selectedPaths.join(' '), 'units.json')
  if (selectedPaths.length === 0) await Promise.all([checkSource(), checkPage()])
  checkEachFileRanOnce()
}

const times = [...fileTimes].sort(([, a], [, b]) => b - a).map(([file, ms]) => `${seconds(ms).padStart(15)}  ${file}`)
writeFileSync(join(root, TIMES_FILE), `${times.join('\n')}\n`)
console.log(
  `\nThe ${SLOWEST_FILES} slowest files (${TIMES_FILE} has all):\n${times.slice(0, SLOWEST_FILES).join('\n')}`,
)

console.log(`\n${summary.join('\n')}`)
for (const { test, message } of failures.slice(0, LISTED_FAILURES)) console.log(formatFailure(test, message))
writeFileSync(join(root, results, 'failures.json'), `${JSON.stringify(failures, null, 2)}\n`)
if (failures.length > 0) console.log(`All failures are in ${results}/failures.json.`)
if (failed > 0 || tested === 0) process.exitCode = 1
console.log(`\n${passed} passed, ${failed} failed`)
