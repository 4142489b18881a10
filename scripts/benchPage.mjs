// npm run bench:page: the time from an edit (`data-asked`) to the frame that draws it (`data-drawn`), the
// frames per second while the cluster view plays, and the times of an answer and of a sweep.
// It also measures the time from a pointer move to its picture while a slider or a timer is dragged.
// `-- answers`, `-- sweep`, `-- drags` and `-- stops` measure only those.

import { setTimeout as sleep } from 'node:timers/promises'
import { benchCurves } from './benchCurve.mjs'
import { benchStops } from './benchStop.mjs'
import { withBuiltPage } from './builtPage.mjs'

const EDITS = 100
/** The name, the link and the number of partitions. Every edit changes all variants. */
const scenarios = [
  ['crash preset', 'c1.crash.1', 6],
  [
    '20 consumers, 1 day',
    'c1.e.crash.1&until=86400000&nodes=20&partitions=200&f1=crash,1,43200000-43320000&variants=2.7273a49a',
    200,
  ],
]

const clusters = [
  ['9 voters', 'c1.e.return.1&nodes=9&tab=cluster.e5270e58'],
  ['20 consumers', 'c1.e.crash.1&nodes=20&partitions=60&tab=cluster.94bda43e'],
]
const PLAY_MS = 8000

/** Runs in the page. The time between each 2 frames, for `length` ms. */
async function frameTimes(length) {
  const times = []
  const first = await new Promise(requestAnimationFrame)
  for (let before = first; before < first + length; before += times.at(-1))
    times.push((await new Promise(requestAnimationFrame)) - before)
  return times
}

/**
 * Runs in the page. Collects the time in ms that each edit waits for a picture that includes it. With `eventType`, the
 * time counts from the last such event.
 */
function recordWaits(eventType) {
  const { dataset } = document.documentElement
  const askedAt = new Map()
  let eventAt
  if (eventType)
    addEventListener(
      eventType,
      ({ timeStamp }) => {
        eventAt = timeStamp
      },
      true,
    )
  window.waits = []
  new MutationObserver((changes) => {
    const now = performance.now()
    if (changes.some(({ attributeName }) => attributeName === 'data-asked'))
      askedAt.set(Number(dataset.asked), eventAt ?? now)
    for (const [edit, at] of askedAt)
      if (edit <= Number(dataset.drawn) && askedAt.delete(edit)) window.waits.push(now - at)
  }).observe(document.documentElement, { attributeFilter: ['data-asked', 'data-drawn'] })
}

/** Opens Settings, searches for the field with this label, and returns it. */
async function findSetting(page, label) {
  await page.getByRole('button', { name: 'Settings', exact: true }).click()
  const settings = page.getByRole('dialog', { name: 'Settings' })
  await settings.getByRole('searchbox').fill(label)
  return settings.getByRole('textbox', { name: label, exact: true })
}

/** @type {Record<string, (page: import('@playwright/test').Page, partitions: number) => Promise<void>>} */
const gestures = {
  async typing(page, partitions) {
    const field = await findSetting(page, 'Partitions')
    for (let n = 1; n <= EDITS; n++) {
      await field.selectText()
      await sleep(50)
      await page.keyboard.insertText(String(partitions - (n % 2)))
      await page.keyboard.press('Enter')
      await sleep(150)
    }
  },
  async slider(page) {
    const slider = page.getByRole('slider', { name: 'Latency' })
    await slider.hover()
    const { x, y, width, height } = await slider.boundingBox()
    await page.mouse.down()
    // Each move waits for a frame.
    for (let n = 0; n < 2 * EDITS; n++)
      await page.mouse.move(x + width * (0.5 + 0.45 * Math.sin(n / 15)), y + height / 2)
    await page.mouse.up()
  },
}

/** The map of 25 fetch timeouts and 20 lengths of a pause, with the timeline open. */
const SWEEP_LINK = 'c1.e.sweep-fetch.1&require.1=elections+%3D+0&require.2=&tab=.b67dfbb2'

/** Runs in the page. Opens the sweep, and returns the times in ms from that click. */
async function timeSweep() {
  const stages = {
    'first picture, ms': '.sweep > :not(.sweep-outdated) > .sweep-chart',
    'whole map, ms': '.sweep > :not(.sweep-outdated) > .sweep-chart + .sweep-chart',
    'safe range, ms': '.sweep[aria-busy=false]',
  }
  const start = await new Promise(requestAnimationFrame)
  document.getElementById('tab-sweep').click()
  const times = {}
  let [frames, now] = [0, start]
  for (const [stage, selector] of Object.entries(stages)) {
    for (; !document.querySelector(selector); frames++) now = await new Promise(requestAnimationFrame)
    times[stage] = Math.round(now - start)
  }
  return { ...times, 'frames per second': Math.round((1000 * frames) / (now - start)) }
}

/** A first sweep, and more after edits. The heap is that of the page after a garbage collection. */
async function benchSweep(open) {
  const page = await open(SWEEP_LINK)
  const session = await page.context().newCDPSession(page)
  const rows = []
  for (const latency of [40, 41, 42, 43]) {
    await page.getByRole('textbox', { name: 'Latency' }).fill(String(latency))
    await page.keyboard.press('Enter')
    await sleep(3000)
    const times = await page.evaluate(timeSweep)
    await session.send('HeapProfiler.collectGarbage')
    rows.push({ ...times, 'heap, MB': Math.round((await session.send('Runtime.getHeapUsage')).usedSize / 1e5) / 10 })
    await page.getByRole('tab', { name: 'Timeline' }).click()
  }
  console.table(rows)
  await page.close()
}

/** Runs in the page. Opens a lab, and returns the times in ms from its headline. */
async function timeAnswer(lab) {
  const until = async (selector) => {
    while (!document.querySelector(selector)) await new Promise(requestAnimationFrame)
    return performance.now()
  }
  const click = (selector, text) =>
    [...document.querySelectorAll(selector)].find(({ textContent }) => textContent === text).click()
  click('header button', 'Examples')
  await until('.lab-name')
  click('.lab-name', lab)
  const start = await until('.answer:not([data-tested])')
  const table = await until('.answer[data-tested]')
  // An example tests its advice only when What to set is open.
  document.getElementById('tab-advice').click()
  await until('.what-to-set')
  return [table - start, (await until('.answer[data-tested]')) - start]
}

/** The first preset of each lab, in a new tab that has shown only another lab. Medians of 3. */
async function benchAnswers(open) {
  const rows = {}
  for (const lab of ['Connections', 'Requests', 'Broker failover', 'KRaft quorum', 'Replication', 'Consumer groups']) {
    const rounds = []
    while (rounds.length < 3) {
      const page = await open(lab === 'Replication' ? '' : 'c1.k1555-1.1')
      await page.locator('.answer[data-tested]').waitFor()
      rounds.push(await page.evaluate(timeAnswer, lab))
      await page.close()
    }
    const [table, advice] = [0, 1].map((n) => Math.round(rounds.map((each) => each[n]).sort((a, b) => a - b)[1]))
    rows[lab] = { 'table, ms': table, 'What to set, ms': advice }
  }
  console.table(rows)
}

/** The link of the first preset of each lab. */
const firstPresets = ['two-dead.3', 'retries.3', 'frozen.1', 'enough.2', 'acks1.1', 'slow-batch.2'].map(
  (each) => `c1.${each}`,
)
const draggables = { slider: '.sliders input[type=range]', timer: '.timeline-timer[role=slider]' }
/** How far a timer is dragged to each side, in pixels. A slider is dragged along most of its track. */
const DRAG_REACH = 40

/** Drags the first slider and the first timer of each lab's first preset. */
async function benchDrags(open) {
  const rows = {}
  for (const link of firstPresets)
    for (const [name, selector] of Object.entries(draggables)) {
      const page = await open(link)
      await sleep(3000)
      const handle = page.locator(selector).first()
      // The Replication lab counts steps, and has no timers.
      if ((await handle.count()) > 0) {
        await handle.hover()
        const { x, y, width, height } = await handle.boundingBox()
        await page.mouse.down()
        await page.evaluate(recordWaits, 'pointermove')
        for (let n = 0; n < 2 * EDITS; n++)
          await page.mouse.move(x + width / 2 + Math.max(DRAG_REACH, 0.45 * width) * Math.sin(n / 10), y + height / 2)
        rows[`${link}, ${name}`] = await percentilesIn(page)
      }
      await page.close()
    }
  console.table(rows)
}

async function percentilesIn(page) {
  await sleep(500)
  const waits = (await page.evaluate(() => window.waits)).sort((a, b) => a - b)
  const percentile = (share) => Math.round(waits[Math.ceil(waits.length * share) - 1])
  return { edits: waits.length, 'p50, ms': percentile(0.5), 'p95, ms': percentile(0.95) }
}

await withBuiltPage(async (open) => {
  if (process.argv.includes('drags')) return benchDrags(open)
  if (process.argv.includes('stops')) return benchStops(open)
  if (!process.argv.includes('sweep')) await benchAnswers(open)
  if (process.argv.includes('answers')) return
  await benchCurves(open)
  await benchSweep(open)
  if (process.argv.includes('sweep')) return

  const played = {}
  for (const [name, link] of clusters) {
    const page = await open(link)
    await page.locator('.answer[data-tested]').waitFor()
    await page.getByRole('button', { name: 'Play' }).click()
    const times = await page.evaluate(frameTimes, PLAY_MS)
    played[name] = {
      'frames per second': Math.round((1000 * times.length) / PLAY_MS),
      'longest frame, ms': Math.round(Math.max(...times)),
    }
    await page.close()
  }
  console.table(played)

  const rows = {}
  for (const [name, link, partitions] of scenarios)
    for (const [gesture, perform] of Object.entries(gestures)) {
      const page = await open(link)
      // The page loads the other labs and warms up its worker first.
      await sleep(3000)
      await page.evaluate(recordWaits)
      await perform(page, partitions)
      rows[`${name}, ${gesture}`] = await percentilesIn(page)
      await page.close()
    }
  console.table(rows)
  await benchDrags(open)
  await benchStops(open)
})
