// `site`, `open --host` and the address in links. The browser resolves classroom.test to loopback, as a page without HTTPS.

import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import config from '../../playwright.config.ts'
import { serve } from '../../src/entry/cli/server.ts'
import { chooseFromShare, copyFromShare, expectAccessible, holdTrials, openLab, tested } from './lab.ts'

const { launchOptions } = config.use
test.use({
  launchOptions: {
    ...launchOptions,
    args: [...launchOptions.args, '--no-proxy-server', '--host-resolver-rules=MAP classroom.test 127.0.0.1'],
  },
})

const TEAM = 'https://example.org/lab/'
const withAddress = (address: string) => ({ env: { ...process.env, TIMEOUT_LAB_URL: address }, encoding: 'utf8' })
const command = (args, address = '', input = '') =>
  spawnSync(process.execPath, ['scripts/cli.mjs', ...args], { ...withAddress(address), input })
const button = (page, name: string) => page.getByRole('button', { name, exact: true })

test('the site works under a sub-path over plain HTTP, without the clipboard API', async ({ page }) => {
  const folder = test.info().outputPath('team', 'lab')
  expect([command(['site', folder]).status, command(['site', folder]).status]).toEqual([0, 0])
  const server = await serve(test.info().outputDir, { port: 0 })
  try {
    const address = `http://classroom.test:${server.address().port}/team/lab/`
    const errors: string[] = []
    page.on('pageerror', (error) => errors.push(error.message))
    await page.goto(`${address}#c1.five.1`)
    await tested(page)
    expect(await page.evaluate(() => [isSecureContext, 'clipboard' in navigator])).toEqual([false, false])
    await Promise.all([page.waitForEvent('download'), chooseFromShare(page, 'Download HTML file')])
    await button(page, 'Share').click()
    await button(page, 'Copy link').click()
    expect(await page.getByRole('textbox', { name: 'Text to copy' }).inputValue()).toContain(`${address}#c1.five.1`)
    expect(errors).toEqual([])
  } finally {
    server.close().closeAllConnections()
  }
})

test('site replaces no file that it did not write', () => {
  const folder = test.info().outputPath('blog')
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'index.html'), 'Mine')
  expect(command(['site', folder])).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('already has index.html'),
  })
  expect(readdirSync(folder)).toEqual(['index.html'])
})

test('the address is set once in the page', async ({ page }) => {
  await holdTrials({ page })
  await openLab(page)
  await button(page, 'Share').click()
  await expect(page.getByText('It opens only on this computer')).toBeVisible()
  await button(page, 'More formats').click()
  await button(page, 'Set your team’s address').click()
  const field = page.getByRole('textbox', { name: /^Address/ })
  await field.fill('our wiki')
  await field.press('Enter')
  await expect(page.getByRole('alert')).toContainText('must be a web address')
  await expectAccessible(page, '.share')
  await field.fill('example.org/lab/')
  await field.press('Enter')

  await openLab(page, 'c1.five.1')
  await tested(page)
  for (const entry of ['Copy link', 'Copy as Markdown'])
    expect(await copyFromShare(page, entry)).toContain(`${TEAM}#c1.five.1`)
  expect(await copyFromShare(page, 'Copy embed code')).toContain(`${TEAM}?embed#c1.five.1`)
})

test('TIMEOUT_LAB_URL reaches the commands and the page that open serves', { tag: '@whole' }, async ({ page }) => {
  await holdTrials({ page })
  expect(command(['link', 'two-dead-of-three'], TEAM).stdout).toContain(`${TEAM}#c1.`)
  expect(command(['link', 'two-dead-of-three', '--base', 'http://other/'], TEAM).stdout).toContain('http://other/#c1.')
  expect(command(['doctor', '-', '--format', 'json'], TEAM, 'acks=1').stdout).toContain(`${TEAM}#c1.`)
  expect(command(['link', 'two-dead-of-three'], 'our wiki')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('TIMEOUT_LAB_URL must be a web address'),
  })

  const args = ['scripts/cli.mjs', 'open', '--host', 'localhost', '--port', '0', '--no-browser']
  const server = spawn(process.execPath, args, withAddress(TEAM))
  try {
    const [line] = await once(server.stdout, 'data')
    await page.goto(/http\S+/.exec(line)[0])
    await button(page, 'Share').click()
    await expect(page.getByText(`Links use ${TEAM}`)).toBeVisible()
  } finally {
    server.kill()
  }
})
