// npm run bench:review: how long a user waits for the review of bench/six-brokers.json, in the page and by the command.
// `-- DIR` also measures the built checkout of another release in DIR, and prints the ratios.

import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { buildLib } from './build.mjs'
import { withBuiltPage } from './builtPage.mjs'
import { root } from './sources.mjs'

const SYSTEM = join(root, 'bench/six-brokers.json')
const WAIT = { timeout: 900_000, polling: 100 }

/** These run in the page. Each returns the time in ms since its load, once the page has what the name says. */
const hasPicture = () => document.querySelector('.row-picture canvas') && performance.now()
const hasProposal = () => document.querySelector('.proposal-change') && performance.now()
const hasVerdicts = () => !document.querySelector('.review-verdict.tone-open, .proposal-draft') && performance.now()
const isComplete = () => document.querySelector('.review-list[aria-busy=false]') && performance.now()

const secondsUntil = async (page, condition) =>
  (await (await page.waitForFunction(condition, undefined, WAIT)).jsonValue()) / 1000

async function timesInPage(open, link) {
  const page = await open(link)
  const proposal = await secondsUntil(page, hasProposal)
  const verdicts = await secondsUntil(page, hasVerdicts)
  await secondsUntil(page, isComplete)
  await page.getByRole('textbox', { name: /^Proposed: Delivery timeout/ }).fill('100 s')
  const editedAt = await page.evaluate(() => performance.now() / 1000)
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: 'Use our proposal' }).waitFor()
  const edit = (await secondsUntil(page, hasVerdicts)) - editedAt
  await page.close()
  const example = await open('review')
  const [picture, draft] = await Promise.all([hasPicture, hasProposal].map((each) => secondsUntil(example, each)))
  await example.close()
  return {
    'the first proposal': proposal,
    'all verdicts': verdicts,
    'all verdicts after a longer delivery timeout': edit,
    'the example: the first picture': picture,
    'the example: the proposal': draft,
  }
}

const REPORT_CPU = `process.on('exit', () => console.error(Object.values(process.cpuUsage()).reduce((a, b) => a + b)))`

/** The CPU time of a command in seconds, with that of its threads. */
function cpuTimeOf(checkout, ...args) {
  const hook = `data:text/javascript,${encodeURIComponent(REPORT_CPU)}`
  const { stderr } = spawnSync(process.execPath, ['--import', hook, join(checkout, 'lib/cli.js'), ...args])
  return Number(String(stderr).trim().split('\n').at(-1)) / 1e6
}

async function timesOf(checkout) {
  const { parse, toLink } = await import(pathToFileURL(join(checkout, 'lib/index.js')))
  const system = parse({ ...JSON.parse(readFileSync(SYSTEM, 'utf8')), view: { tab: 'review' } })
  return {
    ...(await withBuiltPage((open) => timesInPage(open, toLink(system).split('#')[1]), checkout)),
    'the command, CPU time': cpuTimeOf(checkout, 'review', SYSTEM),
    'causes and advice of broker-dies, CPU time': cpuTimeOf(checkout, 'run', 'broker-dies'),
  }
}

await buildLib()
const own = await timesOf(root)
const other = process.argv[2] && (await timesOf(resolve(process.argv[2])))
const rounded = (value) => Number(value.toPrecision(3))
const failureOf = (name) => ({
  seconds: rounded(own[name]),
  ...(other && { 'other release': rounded(other[name]), ratio: rounded(own[name] / other[name]) }),
})
console.table(Object.fromEntries(Object.keys(own).map((name) => [name, failureOf(name)])))
