// Part of `npm run bench:page`: how soon long work can be stopped.
//
// A worker drops a job when it reads the page's message. So while the work goes on, this sends each busy worker an empty
// job every 50 ms, and measures the time until its reply. That is how long a stop at that moment would have taken.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { buildLib } from './build.mjs'
import { root } from './sources.mjs'

const WATCH_MS = 20_000
const AIM_MS = 100

const SMALL_SYSTEM = { lab: 'failover', world: { faults: [{ kind: 'kill', node: 0, at: 10_000 }] } }
const LARGE_SYSTEM = JSON.parse(readFileSync(join(root, 'bench/six-brokers.json'), 'utf8'))
const SWEEP = { vary: ['request.timeout.ms=1000..30000'], requirements: ['failed = 0'], view: { tab: 'sweep' } }
const PRODUCER = 'bootstrap.servers=a:9092,b:9092\nacks=1\nretries=3\nrequest.timeout.ms=2000\ndelivery.timeout.ms=5000'

/** Runs in the page. Collects the times in `window.stops`, in ms. */
function recordStops() {
  const { postMessage } = Worker.prototype
  const openJobsByWorker = new Map()
  const probeTimes = new Map()
  window.stops = []

  function watch(worker) {
    const openJobs = new Set()
    openJobsByWorker.set(worker, openJobs)
    worker.addEventListener('message', ({ data }) => {
      if (data.kind !== 'progress') openJobs.delete(data.id)
      if (probeTimes.has(data.id)) window.stops.push(performance.now() - probeTimes.get(data.id))
    })
  }
  Worker.prototype.postMessage = function (message) {
    if (message.kind === 'start' && !openJobsByWorker.has(this)) watch(this)
    if (message.kind === 'start') openJobsByWorker.get(this).add(message.id)
    if (message.kind === 'cancel') openJobsByWorker.get(this)?.delete(message.id)
    postMessage.call(this, message)
  }
  setInterval(() => {
    for (const [worker, openJobs] of openJobsByWorker) {
      if (openJobs.size === 0) continue
      // The pool's own ids are positive, so it ignores the reply.
      const id = -1 - probeTimes.size
      probeTimes.set(id, performance.now())
      postMessage.call(worker, { kind: 'start', id, job: 'trials', input: [] })
    }
  }, 50)
}

/** Returns the figures of the work that `start` begins in a tab. */
async function measureStops(page, start) {
  await page.locator('.answer[data-tested]').waitFor()
  await page.evaluate(recordStops)
  await start(page)
  await sleep(WATCH_MS)
  const stops = (await page.evaluate(() => window.stops)).sort((a, b) => a - b)
  await page.close()
  const percentile = (share) => Math.round(stops[Math.ceil(stops.length * share) - 1])
  return {
    moments: stops.length,
    'p50, ms': percentile(0.5),
    'p95, ms': percentile(0.95),
    'longest, ms': percentile(1),
    [`over ${AIM_MS} ms`]: stops.filter((ms) => ms > AIM_MS).length,
  }
}

async function startCheck(page) {
  await page.getByRole('button', { name: 'Check a config or error' }).click()
  await page.getByRole('textbox', { name: 'Configuration' }).fill(PRODUCER)
}

/** @param {(link: string) => Promise<import('@playwright/test').Page>} open */
export async function benchStops(open) {
  await buildLib()
  const { parse, toLink } = await import(pathToFileURL(join(root, 'lib/index.js')))
  const goTo = (file) => (page) => page.goto(new URL(`#${toLink(parse(file)).split('#')[1]}`, page.url()).href)
  const largeCrash = { ...LARGE_SYSTEM, world: { ...LARGE_SYSTEM.world, ...SMALL_SYSTEM.world } }
  const starts = {
    'sweep, small': goTo({ ...SMALL_SYSTEM, ...SWEEP }),
    'sweep, six brokers': goTo({ ...largeCrash, ...SWEEP }),
    'review, small': goTo({ lab: 'failover', view: { tab: 'review' } }),
    'review, six brokers': goTo({ ...LARGE_SYSTEM, view: { tab: 'review' } }),
    check: startCheck,
  }
  const rows = {}
  for (const [name, start] of Object.entries(starts)) rows[name] = await measureStops(await open(''), start)
  console.table(rows)
}
