// npm run screenshot: builds the page and writes the pictures of the README and the guides. `-- NAME` writes only that one.

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { recordDrags, reduceColors } from './animation.mjs'
import { withBuiltPage } from './builtPage.mjs'
import { root } from './sources.mjs'

const click = (page, name) => page.getByRole('button', { name }).first().click()

async function enter(page, name, text) {
  const field = page.getByRole('textbox', { name })
  await field.fill(text)
  await field.blur()
}

async function chooseSessionTimeout(page) {
  await click(page, 'Choose a timeout')
  await click(page, /^Session timeout\b.* session\.timeout\.ms$/)
  await enter(page, 'Length of the delay', '8 s')
  await enter(page, 'Limit of the wait', '30 s')
}

async function openShareMenu(page) {
  await enter(page, 'Setup timeout', '3 s')
  await click(page, 'Share')
}

/** Follows the steps of docs/sweep.md. */
async function sweepProposal(page) {
  await click(page, 'New')
  await click(page, /^A cluster with a producer/)
  await click(page, /^Take it offline/)
  await click(page, 'Compare')
  await page.getByRole('textbox', { name: /^What is different/ }).fill('request.timeout.ms=10000')
  await page.keyboard.press('Enter')

  await page.getByRole('tab', { name: 'Sweep' }).click()
}

/** A system from New whose leader is isolated for 60 s, with the proposal acks=1. */
const ISOLATED_LEADER =
  'c1.e.broker-dies.1&title=My+cluster&partitions=3&rate=5&firstBroker=1&f1=isolate,1,10000-70000&variants=2&v1.kafka=3.8&v1.name=Today&v2.kafka=3.8&v2.name=Proposal&v2.acks=1&v2.enable.idempotence=false&preset=new&question=outage,broker-session,request&v1.min.insync.replicas=.851ae79b'

/** Each picture has its name, its link, the element that shows that it is complete, and what to do first. */
const pictures = [
  ['first-screen', '', '.answer[data-tested]'],
  ['compare', ISOLATED_LEADER, '.answer[data-tested]'],
  ['share', '', '.answer[data-tested]', openShareMenu],
  ['learn', 'learn/producer', '.timer-help dl'],
  ['both-sides', 'c1.my-crash.2', '.sweep[aria-busy=false]', chooseSessionTimeout],
  ['sweep', '', '.sweep[aria-busy=false]', sweepProposal],
  ['review', 'review', '.review-list[aria-busy=false]'],
  ['doctor', 'check', '.doctor-result[aria-busy=false]', (page) => click(page, 'Fail-fast producer')],
  [
    'diagnose',
    'check',
    '.doctor-result[aria-busy=false] .log-causes',
    (page) => click(page, 'Log with a TimeoutException'),
  ],
]
const askedNames = process.argv.slice(2)

/** The time for the last runs and transitions. */
const SETTLE_MS = 8000
/** The part of the window that has the Share menu. */
const TOP_RIGHT = { x: 840, y: 0, width: 600, height: 400 }

await withBuiltPage(async (open) => {
  for (const [name, link, complete, prepare] of pictures) {
    if (askedNames.length > 0 && !askedNames.includes(name)) continue
    const page = await open(link)
    await page.setViewportSize({ width: 1440, height: 900 })
    await prepare?.(page)
    await page.locator(complete).first().waitFor({ timeout: 900_000 })
    await page.evaluate(() => scrollTo(0, 0))
    await page.waitForTimeout(SETTLE_MS)
    const clip = name === 'share' ? TOP_RIGHT : undefined
    const picture = name === 'first-screen' ? await recordDrags(page) : reduceColors(await page.screenshot({ clip }))
    writeFileSync(join(root, `docs/${name}.png`), picture)
    await page.close()
    console.log(`Wrote docs/${name}.png`)
  }
})
