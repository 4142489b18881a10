// Each test serves its own copy of the built page, so that it can change the files or stop the server.

import { once } from 'node:events'
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import type { RequestListener, Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { writeServiceWorker } from '../../scripts/offline/plugin.ts'
import { WORKER_FILE } from '../../src/app/offline/workerFile.ts'
import { addressAt, serve } from '../../src/entry/cli/server.ts'
import { labs } from '../support/labs.ts'
import { sampledInputs } from '../support/sample.ts'
import { chooseFromShare, chooseLab, headline, openViewMenu } from './lab.ts'

test.use({ serviceWorkers: 'allow' })

let server: Server
let folder: string
let url: string

test.beforeEach(async () => {
  folder = test.info().outputPath('lab')
  cpSync('dist', folder, { recursive: true })
  server = await serve(test.info().outputDir, { port: 0 })
  url = `${addressAt((server.address() as AddressInfo).port)}lab/`
})

test.afterEach(stopServer)

async function stopServer(): Promise<void> {
  if (!server.listening) return
  server.close().closeAllConnections()
  await once(server, 'close')
}

const respondWith = (listener: RequestListener) => server.removeAllListeners('request').on('request', listener)
const drawn = (page: Page) => expect(page.locator('html')).toHaveAttribute('data-ready', '1')
const stored = (page: Page) => page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated')
const updateButton = (page: Page) => page.getByRole('button', { name: 'Reload to update' })

/** Opens the page and stores it, without the page's own delay. */
async function visit(page: Page, link = ''): Promise<void> {
  await page.goto(url + link)
  await page.evaluate(async (file) => void (await navigator.serviceWorker.register(file)), WORKER_FILE)
  await stored(page)
  await drawn(page)
}

/** Serves a version whose body has this id, and returns to the tab until it offers that version. */
async function publish(page: Page, version: string): Promise<void> {
  const index = join(folder, 'index.html')
  writeFileSync(index, readFileSync(index, 'utf8').replace(/<body.*>/, `<body id="${version}">`))
  writeServiceWorker(folder)
  await expect(async () => {
    await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')))
    expect(await updateButton(page).isVisible()).toBe(true)
  }).toPass({ intervals: [200] })
}

test('after one visit, all labs, exports and lessons work without a network', async ({ page, context }) => {
  const origins = new Set<string>()
  context.on('request', (request) => origins.add(new URL(request.url()).origin))
  const paths: string[] = []
  server.on('request', (request) => paths.push(request.url ?? ''))
  await page.goto(url)
  await stored(page)
  const firstScreen = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name))
  expect(paths.slice(0, paths.indexOf(`/lab/${WORKER_FILE}`))).toEqual(
    expect.arrayContaining(firstScreen.filter((name) => name.endsWith('.js')).map((name) => new URL(name).pathname)),
  )
  await expect(updateButton(page)).toBeHidden()

  await stopServer()
  await (await context.newCDPSession(page)).send('Network.clearBrowserCache')
  await page.reload()
  await drawn(page)
  for (const { title } of labs.slice(1)) {
    const before = (await headline(page).textContent()) ?? ''
    await chooseLab(page, title)
    await expect(headline(page)).not.toHaveText(before)
  }
  const download = page.waitForEvent('download')
  await chooseFromShare(page, 'Download SVG')
  expect(readFileSync(await (await download).path(), 'utf8')).toContain('<svg')
  await Promise.all([page.waitForEvent('download'), chooseFromShare(page, 'Download HTML file')])
  await page.goto(`${url}#learn/record/7`)
  await expect(page.getByText('When does the next record fail?')).toBeVisible()
  await page.goto(`${url}index.html?embed#c1.kip101.1`)
  await drawn(page)
  expect([...origins]).toEqual([new URL(url).origin])
})

test('a new version waits for consent in each tab', { tag: '@whole' }, async ({ page, context }) => {
  await visit(page, '#c1.kip101.1')
  const other = await context.newPage()
  await visit(other)
  const assets = join(folder, 'assets')
  rmSync(join(assets, readdirSync(assets).find((file) => /^ViewOptions.*js$/.test(file))!))
  await publish(page, 'second')
  await page.reload()
  await expect(updateButton(page)).toBeVisible()
  await expect(page.locator('body')).toHaveId('')
  await updateButton(page).click()
  await expect(page.locator('body')).toHaveId('second')
  await expect(page).toHaveURL(/#c1.kip101.1$/)

  // The other tab keeps its version, and can load a script that the new one lacks.
  await (await context.newCDPSession(other)).send('Network.clearBrowserCache')
  await expect(await openViewMenu(other)).toContainText('Minimap')
  await other.keyboard.press('Escape')
  await expect(other.locator('body')).toHaveId('')
  await updateButton(other).click()
  await expect(other.locator('body')).toHaveId('second')
})

for (const status of sampledInputs([200, 404]))
  test(`the page outlasts an outage, but makes way for a server that answers ${status} for unknown files`, async ({
    page,
  }) => {
    await visit(page)
    respondWith((_, response) => response.writeHead(503).end())
    await page.reload()
    await drawn(page)

    await page.evaluate(async () => void (await caches.open('another')))
    respondWith((request, response) =>
      response
        .writeHead(request.url === '/lab/' ? 200 : status, { 'Content-Type': 'text/html' })
        .end('<title>Another</title>'),
    )
    // After a slow response, it takes a second reload.
    await expect.poll(() => page.reload().then(() => page.title())).toBe('Another')
    await expect
      .poll(() => page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length))
      .toBe(0)
    expect(await page.evaluate(() => caches.keys())).toEqual(['another'])
  })
