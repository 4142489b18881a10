// The page as one HTML file, opened from disk without a network.

import { execFileSync, spawnSync } from 'node:child_process'
import { readFileSync, statSync, writeFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { expect, test } from '@playwright/test'
import fc from 'fast-check'
import { encodeTalk } from '../../src/base/talk/link.ts'
import { SEED } from '../support/propertySeed.ts'
import { sampledInputs, sampledRuns } from '../support/sample.ts'
import {
  chooseFromShare,
  copyFromShare,
  dropFile,
  expectAccessible,
  headline,
  holdTrials,
  openLab,
  openSettings,
  pictured,
  tested,
} from './lab.ts'
import { SMALL_SYSTEM } from './smallSystem.ts'

const command = (...args) =>
  execFileSync(process.execPath, ['scripts/cli.mjs', ...args], { encoding: 'utf8', maxBuffer: 3_000_000 })

let downloads = 0

async function download(page, entry: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), chooseFromShare(page, entry)])
  const path = test.info().outputPath(`${++downloads} ${file.suggestedFilename()}`)
  await file.saveAs(path)
  return path
}

async function openFromDisk(browser, path: string, options = {}) {
  const context = await browser.newContext({ offline: true, ...options })
  const page = await context.newPage()
  const problems: string[] = []
  page.on('pageerror', (error) => problems.push(error.message))
  page.on('console', (message) => message.type() === 'error' && problems.push(message.text()))
  page.on('request', (request) => /^https?:/.test(request.url()) && problems.push(request.url()))
  await page.goto(pathToFileURL(path).href)
  if (options.javaScriptEnabled !== false) await page.locator('html[data-ready]').waitFor()
  return { page, problems }
}

test.afterEach(({ browser, context }) =>
  Promise.all(browser.contexts().map((each) => each === context || each.close())),
)

async function digestOf(page): Promise<string> {
  await tested(page)
  return JSON.parse(readFileSync(await download(page, 'Download events as JSON'), 'utf8')).check
}

async function edit(page, label: RegExp, value: string): Promise<void> {
  await openSettings(page)
  const field = page.getByRole('textbox', { name: label }).first()
  await field.fill(value)
  await field.blur()
  await pictured(page)
}

for (const [link, label, value] of sampledInputs([
  ['c1.two-dead.1', /Setup timeout/, '3 s'],
  ['c1.mute.2', /Delivery timeout/, '50 s'],
  ['c1.five.1', /Fetch timeout/, '1700'],
  ['c1.k1555-1.1', /Schedule/, 'produce a record; crash B'],
  ['c1.slow-batch.2', /Run length/, '700 s'],
] as const))
  test(`the file of ${link} gives the digests of the served page, also after an edit`, async ({ page, browser }) => {
    await openLab(page, link)
    const before = await digestOf(page)
    const path = await download(page, 'Download HTML file')
    expect(statSync(path).size).toBeLessThan(3_000_000)
    await edit(page, label, value)
    const after = await digestOf(page)
    expect(after).not.toBe(before)

    const file = await openFromDisk(browser, path)
    expect(await digestOf(file.page)).toBe(before)
    await edit(file.page, label, value)
    expect(await digestOf(file.page)).toBe(after)
    expect(file.problems).toEqual([])
  })

const ADDRESSES = [
  'offline-servers',
  'kip-19/4',
  'c1.frozen.1',
  'short-fetch-timeout',
  'learn/consumer',
  'kafka-1555/3',
]
const caption = fc.constantFrom(undefined, 'Größe', '</script><img src=x onerror=alert(1)> "$&"')
const talks = fc.sample(
  fc.array(fc.record({ address: fc.constantFrom(...ADDRESSES), caption }), { minLength: 3, maxLength: 4 }),
  {
    numRuns: sampledRuns(10),
    seed: SEED,
  },
)

for (const [index, slides] of talks.entries())
  test(`the link and the file of talk ${index + 1} give the same slides in a new browser`, async ({
    page,
    browser,
  }) => {
    const talk = { title: '</title>A talk', slides: [{ heading: '<b>Start', text: 'One\n<i>Two' }, ...slides] }
    await holdTrials({ page })
    await openLab(page, `talk/${encodeTalk(talk)}`)
    await page.getByRole('button', { name: 'Copy and change' }).click()
    await expect(page).toHaveURL(/#talk$/)
    await page.reload()
    const link = await copyFromShare(page, 'Copy link')
    const path = await download(page, 'Download HTML file')
    const expected = await readSlides(page)
    expect(expected[0]).toEqual(['<b>Start', 'One<i>Two'])
    for (const [n, { caption = '' }] of slides.entries()) expect(expected[n + 1][0]).toContain(caption)

    const linked = await (await browser.newContext()).newPage()
    await holdTrials({ page: linked })
    await linked.goto(link)
    expect(await readSlides(linked)).toEqual(expected)
    const file = await openFromDisk(browser, path)
    await expect(file.page).toHaveTitle(/<\/title>A talk/)
    expect(await readSlides(file.page)).toEqual(expected)
    expect(file.problems).toEqual([])

    await openLab(page)
    await dropFile(page, 'body', 'talk.html', readFileSync(path, 'utf8'))
    await expect(headline(page)).toHaveText(talk.title)
  })

/** Presents the talk that is listed, and returns the words and the results of each slide. */
async function readSlides(page) {
  await page.locator('.talk-slides').waitFor()
  const count = await page.locator('.talk-slides > li').count()
  await page.getByRole('button', { name: 'Show slide 1', exact: true }).click()
  const slides = []
  for (let number = 1; number <= count; number++) {
    await expect(page.locator('.present > .step-buttons')).toContainText(`${number} of ${count}`)
    await expect(headline(page)).not.toBeEmpty()
    const picture = page.locator('.talk-lines, .present :is(.band h3, .timeline-tick)')
    await picture.first().waitFor({ state: 'attached' })
    slides.push(await page.locator('.present-words, .talk-lines, .present .band h3').allTextContents())
    await page.keyboard.press('ArrowRight')
  }
  return slides
}

test('a file is saved again with its view and steps, and their text stays text', { tag: '@whole' }, async ({
  page,
  browser,
}) => {
  const text = '</script><!-- <img src=x onerror=alert(1)> $& </title>'
  const scenario = JSON.stringify({
    ...JSON.parse(command('scenario', 'two-dead-of-three')),
    title: text,
    steps: [{ text }],
  })
  const first = test.info().outputPath('first.html')
  writeFileSync(first, command('run', scenario, '--format', 'html', '--quick', '--base', 'https://example.org/lab/'))

  const file = await openFromDisk(browser, first)
  await file.page.getByRole('tab', { name: 'Cluster' }).click()
  await tested(file.page)
  const second = await download(file.page, 'Download HTML file')

  const again = await openFromDisk(browser, second)
  await expect(again.page.locator('.cluster')).toBeVisible()
  await again.page.getByRole('button', { name: 'Share', exact: true }).click()
  await expect(again.page.getByText('Links use https://example.org/lab/')).toBeVisible()
  await again.page.keyboard.press('Escape')
  await again.page.getByRole('button', { name: 'Present 1 step' }).click()
  await expect(again.page.locator('.present-text')).toHaveText(text)
  expect([...file.problems, ...again.problems]).toEqual([])

  expect(JSON.parse(command('scenario', second))).toMatchObject({ title: text, steps: [{ text }] })
  await holdTrials({ page })
  await openLab(page, 'c1.five.1')
  await dropFile(page, 'body', 'second.html', readFileSync(second, 'utf8'))
  await expect(page.getByRole('button', { name: 'Present 1 step' })).toBeVisible()

  const plain = await openFromDisk(browser, second, { javaScriptEnabled: false })
  await expect(plain.page).toHaveTitle(text)
  await expect(headline(plain.page)).toContainText(/262\ss/)
  expect(await plain.page.getByRole('img').evaluate((image) => image.naturalWidth)).toBe(1000)
})

test('a damaged file says so, and still shows its result', async ({ browser }) => {
  const path = test.info().outputPath('damaged.html')
  const html = command('run', 'two-dead-of-three', '--format', 'html', '--quick')
  writeFileSync(path, html.replace(/(id="packed-assets"[^>]*>.{400}).{400}/, '$1'))
  const page = await browser.newPage()
  await page.goto(pathToFileURL(path).href)
  await expect(page.getByRole('alert')).toContainText('This file is damaged')
  await expect(headline(page)).toContainText(/262\ss/)
})

test('the file of a sweep opens the sweep, the course and the configuration check', { tag: '@whole' }, async ({
  page,
  browser,
}) => {
  await openLab(page, 'c1.sweep-acks.1')
  await page.locator('.sweep[aria-busy=false]').waitFor()
  const answer = await headline(page).textContent()

  const file = await openFromDisk(browser, await download(page, 'Download HTML file'))
  await file.page.locator('.sweep[aria-busy=false]').waitFor()
  await expect(headline(file.page)).toHaveText(answer)
  await expectAccessible(file.page)
  await file.page.getByRole('button', { name: 'Learn', exact: true }).click()
  await expect(headline(file.page)).toContainText('delivery timeout')
  await expect(file.page.locator('.timer-help')).toContainText('If it expires')
  await file.page.getByRole('link', { name: /Connecting/ }).click()
  await expect(file.page.locator('.lesson-text')).not.toBeEmpty()
  await file.page.getByRole('button', { name: 'Check a config or error' }).click()
  await file.page.getByRole('main').locator('textarea').fill('acks=all\ndelivery.timeout.ms=1000')
  await expect(file.page.getByRole('main')).toContainText('ConfigException')
  await file.page.getByRole('button', { name: 'Choose a timeout' }).click()
  await file.page.getByRole('button', { name: /max\.poll\.interval\.ms/ }).click()
  await expect(file.page.locator('.timeout-picker')).toHaveText('Consumer · Max poll interval')
  expect(file.problems).toEqual([])
})

test('a review has the picture of its failure that misses a requirement in its file and in print', {
  tag: '@whole',
}, async ({ page, browser }) => {
  test.slow()
  const variants = [{ kafka: '3.9', config: { 'delivery.timeout.ms': 8000, 'request.timeout.ms': 5000 } }]
  const proposals = [{ variant: 0, set: ['delivery.timeout.ms=60 s'] }]
  const system = JSON.stringify({ ...SMALL_SYSTEM, variants, proposals })
  const written = test.info().outputPath('review.html')
  const args = ['scripts/cli.mjs', 'review', system, '--format', 'html']
  const { status, stdout } = spawnSync(process.execPath, args, { encoding: 'utf8', maxBuffer: 3_000_000 })
  expect(status).toBe(1)
  writeFileSync(written, stdout)

  await page.goto(/href="(#[^"]+)">Open the review/.exec(stdout)[1])
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await expect(page.getByRole('button', { name: /^Print/ })).toBeEnabled({ timeout: 60_000 })
  await page.keyboard.press('Escape')
  const saved = await download(page, 'Download HTML file')
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')))
  const printed = await page.locator('.printed-pictures svg').textContent()
  expect(printed).toMatch(/\d+ records failed.*Today fails.*Proposed holds/s)

  for (const path of [written, saved]) {
    const file = await openFromDisk(browser, path, { javaScriptEnabled: false })
    expect(await file.page.locator('figure svg').textContent()).toBe(printed)
    expect(file.problems).toEqual([])
  }
  await page.goto(pathToFileURL(saved).href)
  await expectAccessible(page)
})

test('the file of a review shows its document at once, opens a run, and returns with Back', async ({ browser }) => {
  const path = test.info().outputPath('review.html')
  const system = { ...SMALL_SYSTEM, title: 'Orders' }
  writeFileSync(path, command('review', JSON.stringify(system), '--format', 'html'))

  const plain = await openFromDisk(browser, path, { javaScriptEnabled: false })
  await expect(headline(plain.page)).toContainText('no record fails or is lost')

  const page = await browser.newPage()
  await page.goto(pathToFileURL(path).href)
  await expectAccessible(page)
  await page.getByRole('link', { name: 'A broker crashes' }).click()
  await page.locator('html[data-ready]').waitFor()
  await expect(headline(page)).toContainText(/writes stop/i)
  await page.goBack()
  await expect(page.getByRole('heading', { name: 'Results', exact: true })).toBeVisible()
  await expect(page.locator('html')).not.toHaveAttribute('data-ready')
  await page.goForward()
  await expect(headline(page)).toContainText(/writes stop/i)
})
