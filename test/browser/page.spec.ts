import { expect } from '@playwright/test'
import {
  chooseFromMenu,
  figure,
  framesLater,
  headline,
  holdTrials,
  NEW,
  OLD,
  openLab,
  openSettings,
  outcomes,
  pictured,
  pixels,
  SETUP,
  setting,
  settingSlider,
  settled,
  tested,
} from './lab.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)

test('the first screen shows the results, and the table has their range', {
  tag: '@sample',
}, async ({ page }) => {
  await openLab(page)
  await expect(figure(page, OLD)).toHaveText('262 s')
  await expect(figure(page, NEW)).toHaveText('10 s')
  const wait = (await outcomes(page)).getByRole('row', { name: /^Metadata wait/ })
  await page.getByRole('button', { name: 'Show ranges and other measures' }).click()
  await expect(wait.locator('small')).toHaveText([/^6\sms to over 300\ss/, /6\sms to 24\ss/])
})

test('a changed setting updates the timeline and the result, and can be undone and redone', async ({ page }) => {
  await openLab(page)
  const before = await pixels(page)
  await openSettings(page)
  await setting(page, SETUP).fill('3000')
  await pictured(page)
  await expect(figure(page, NEW)).toHaveText('3.1 s')
  expect(await pixels(page)).not.toBe(before)
  await page.keyboard.press('Control+z')
  await pictured(page)
  await expect(figure(page, NEW)).toHaveText('10 s')
  await page.getByRole('button', { name: 'Redo' }).click()
  await expect(figure(page, NEW)).not.toHaveText('10 s')
})

test('an edit in the input bar changes the headline, and edits do not widen the page', async ({ page }) => {
  await openLab(page)
  await expect(headline(page)).toHaveText(/262\ss.* 10\ss/)
  const field = page.getByRole('textbox', { name: 'Setup timeout' })
  await field.selectText()
  await page.keyboard.type('15 s')
  await expect(headline(page)).toHaveText(/262\ss.* 15\ss/)
  await expect(field).toHaveValue('15 s')
  await expect(field).toBeFocused()

  await page.getByRole('textbox', { name: 'Latency' }).fill('3')
  await page.keyboard.press('Tab')
  for (const width of [1440, 1280, 1024]) {
    await page.setViewportSize({ width, height: 720 })
    await openSettings(page)
    await framesLater(page)
    await expect(page.getByText('Example was edited')).toBeVisible()
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width)
  }
})

test('the settings are searched, edited and pasted with the keyboard alone', async ({ page }) => {
  await openLab(page)
  await page.getByRole('button', { name: 'Settings', exact: true }).press('Enter')
  const search = page.getByRole('searchbox', { name: /^Search the settings/ })
  await expect(search).toBeFocused()
  await page.keyboard.type('setup timeout')
  await page.keyboard.press('Enter')
  await expect(setting(page, SETUP)).toBeFocused()
  await page.keyboard.type('3000')
  await page.keyboard.press('Enter')
  await expect(figure(page, NEW)).toHaveText('3.1 s')
  await search.fill(`${SETUP}=15000`)
  await search.press('Enter')
  await expect(
    page
      .getByRole('group', { name: /^Which variants get/ })
      .getByRole('button')
      .first(),
  ).toBeFocused()
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await expect(figure(page, NEW)).toHaveText('15 s')
  await expect(page.locator('.pasted')).toContainText('Setup timeout: 15 s')
  await search.fill('seed')
  await search.press('Escape')
  await expect(page.getByRole('region', { name: 'In this picture' })).toBeVisible()
  await search.press('Escape')
  await expect(page.getByRole('button', { name: 'Settings', exact: true })).toBeFocused()
})

test('a half-typed value survives a reload', async ({ page }) => {
  await openLab(page)
  const field = page.getByRole('textbox', { name: 'Setup timeout' })
  await field.selectText()
  await page.keyboard.type('15 mi')
  await expect(field).toHaveAttribute('aria-invalid', 'true')
  await page.reload()
  await expect(field).toHaveValue('15 mi')
  await expect(field).toHaveAttribute('aria-invalid', 'true')
  await field.fill('15 s')
  await expect(figure(page, NEW)).toHaveText('15 s')
  await expect(page.getByRole('alert')).toHaveCount(0)
})

test('a drag of the slider changes the result and is undone in one step', async ({ page }) => {
  await openLab(page)
  await settled(page)
  await openSettings(page)
  const slider = await settingSlider(page, SETUP)
  await slider.scrollIntoViewIfNeeded()
  const box = await slider.boundingBox()
  if (box === null) throw new Error('no slider')
  await page.mouse.move(box.x + box.width * 0.6, box.y + box.height / 2)
  await page.mouse.down()
  for (const share of [0.55, 0.5, 0.45, 0.4, 0.3])
    await page.mouse.move(box.x + box.width * share, box.y + box.height / 2)
  await page.mouse.up()
  await pictured(page)
  await expect(figure(page, NEW)).not.toHaveText('10 s')
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(figure(page, NEW)).toHaveText('10 s')
  await expect(page.getByRole('button', { name: 'Undo' })).toBeDisabled()
})

test('playback stops at the end of the run', async ({ page }) => {
  await openLab(page)
  await page.getByLabel('Speed').selectOption('10')
  const playhead = page.getByRole('slider', { name: 'Playhead' })
  await page.getByRole('button', { name: 'Play' }).click()
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible()
  await expect(page.getByRole('button', { name: 'Play' })).toBeVisible()
  await expect(playhead).toHaveAttribute('aria-valuenow', '300000')
})

test('a run that reaches the event limit stops with a notice', { tag: '@whole' }, async ({ page }) => {
  test.slow()
  await openLab(page, 'c1.all-dead.1')
  await openSettings(page)
  await settingSlider(page, 'reconnect.backoff.ms')
  await setting(page, 'reconnect.backoff.ms').fill('1')
  await page.getByRole('dialog').getByRole('textbox', { name: 'Run length' }).fill('86400')
  await expect(page.getByText(/Kafka 2\.6.*: the run was stopped at .* limit of 1.000.000 events/)).toBeVisible({
    timeout: 60_000,
  })
  await page.getByRole('button', { name: 'Done' }).click()
  await page.getByRole('tab', { name: 'Events' }).click()
  await expect(page.getByRole('listbox', { name: 'Events' }).getByRole('option').first()).toBeVisible()
})

test.describe(() => {
  // Playwright logs a warning when it blocks a service worker.
  test.use({ serviceWorkers: 'allow' })

  test('the page makes no external requests and logs no errors', async ({ page, context }) => {
    const others: string[] = []
    const noise: string[] = []
    context.on('request', (request) => {
      if (!request.url().startsWith(test.info().project.use.baseURL ?? 'http://127.0.0.1')) others.push(request.url())
    })
    page.on('console', (message) => {
      if (message.type() === 'error' || message.type() === 'warning') noise.push(message.text())
    })
    page.on('pageerror', (error) => noise.push(error.message))
    await openLab(page)
    await openSettings(page)
    await setting(page, SETUP).fill('2000')
    await pictured(page)
    await tested(page)
    await page.getByRole('button', { name: 'Done' }).click()
    await chooseFromMenu(page, 'Help and keys')
    await expect(page.getByRole('dialog', { name: 'Help and keys' })).toBeVisible()
    // The worker for edits, and those of the pool.
    expect(page.workers().length).toBeGreaterThan(1)
    expect(others).toEqual([])
    expect(noise).toEqual([])
  })
})

test('print shows the whole timeline in the light theme without controls', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 700 })
  await page.emulateMedia({ colorScheme: 'dark' })
  await openLab(page, 'c1.leader.1')
  await page.evaluate(() => window.dispatchEvent(new Event('beforeprint')))
  await page.emulateMedia({ media: 'print' })
  await page.setViewportSize({ width: 718, height: 1047 })
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light')
  await expect(page.locator('.page')).toHaveClass(/wide/)
  for (const name of ['Play', 'Zoom in', 'View', 'Share', 'Menu', 'Settings'])
    await expect(page.getByRole('button', { name, exact: true })).toBeHidden()
  await expect(page.locator('.timelines-footer')).toHaveCSS('position', 'static')
  // The print layout takes a few frames to apply. Measure everything at once, and retry until the layout
  // is stable.
  await expect(async () => {
    const { width, right, bottom, lowest } = await page.locator('canvas.timeline-marks').evaluate((canvas) => {
      const { right, bottom, width } = canvas.getBoundingClientRect()
      const lowest = [...document.querySelectorAll('.timeline-name')].at(-1)?.getBoundingClientRect().top
      return { right, bottom, width, lowest }
    })
    expect(right).toBeLessThanOrEqual(718)
    expect(width).toBeGreaterThan(500)
    expect(lowest).toBeLessThan(bottom)
  }).toPass()
  // The last lane is far below the initial viewport.
  const drawn = await page.locator('canvas.timeline-marks').evaluate((canvas: HTMLCanvasElement) => {
    const { data } = canvas.getContext('2d')?.getImageData(0, canvas.height - 60, canvas.width, 50) ?? { data: [] }
    return data.some((value) => value > 0)
  })
  expect(drawn).toBe(true)
})
