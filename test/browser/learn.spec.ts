import { readFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import { chooseFromMenu, chooseFromShare, expectAccessible, holdTrials, openLab, tested } from './lab.ts'
import { test } from './sharedTab.ts'

test.use({ reducedMotion: 'reduce' })

const button = (page, name: string) => page.getByRole('button', { name, exact: true })
const text = (page) => page.locator('.lesson-text')
const atStep = (page, step: number) => expect(page.getByRole('progressbar')).toHaveAttribute('value', String(step))
const fontSize = (locator) => locator.evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize))

test('a whole lesson goes forward and back, and the overview remembers it', { tag: '@sample' }, async ({ page }) => {
  await openLab(page)
  await button(page, 'Learn').click()
  await page.getByRole('link', { name: /^1\. Connecting to a broker/ }).click()

  const texts: string[] = []
  for (let step = 1; step <= 14; step++) {
    await atStep(page, step)
    await expect(text(page)).not.toBeEmpty()
    if (await button(page, 'Show me').isVisible()) await button(page, 'Show me').click()
    texts[step] = await text(page).textContent()
    if (step < 14) await button(page, 'Next').click()
  }
  expect(texts[11]).toMatch(/127\ss in Kafka 2.6/)
  for (let step = 13; step >= 1; step--) {
    await button(page, 'Back').click()
    await expect(text(page)).toHaveText(texts[step])
  }
  await page.goBack()
  await expect(page.getByRole('link', { name: /Connecting.*Done/ })).toBeVisible()
  await page.goBack()
  await expect(page.locator('h1')).toContainText('Kafka 2.6')
})

test('a wrong answer gets its own explanation, and only then the run goes on', async ({ page }) => {
  await holdTrials({ page })
  await openLab(page, 'learn/record/7')
  await expect(page.locator('.lesson-stage')).not.toContainText(/120\ss/)
  const lanes = page.locator('.timeline-name')
  await expect(lanes.filter({ hasText: 'request.timeout.ms' })).toBeVisible()
  await expect(lanes.filter({ hasText: 'delivery.timeout.ms' })).toHaveCount(0)
  await page.getByRole('button', { name: /^After 60\ss/ }).click()
  await expect(text(page)).toContainText('That call has already returned.')
  await expect(page.getByRole('button', { name: /^After 120\ss.*right/ })).toBeVisible()
  await expect(lanes.filter({ hasText: 'delivery.timeout.ms' })).toBeVisible()
  await expectAccessible(page)

  await button(page, 'Open in the lab').click()
  await expect(page.locator('h1')).toContainText(/120\ss/)
  await page.goBack()
  await atStep(page, 7)
})

test('a task is judged while the learner types, also on a phone', { tag: '@whole' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await openLab(page, 'learn/connecting/12')
  const [field, checks] = [page.getByRole('textbox'), page.locator('.task [role=status]')]
  await expect(checks).toContainText(/Failed: With two offline.*Passed.*Not yet/)
  await field.fill('soon')
  await expect(page.getByRole('alert')).toContainText('must be a number')
  await field.fill('500 ms')
  await expect(checks).toContainText(/Failed: With a round trip/)
  await field.fill('2 s')
  await expect(checks).toContainText('Solved.')
  await expect(checks.getByText('Solved.')).toBeInViewport({ ratio: 1 })
  await page.getByRole('slider', { name: 'Setup timeout', exact: true }).press('End')
  await expect(field).toHaveValue('120000')
  await expect(checks).toContainText('Not yet')
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  await expectAccessible(page)
})

test('a grip of a task moves its slider and its picture, and a line of the checklist shows its fault', async ({
  page,
}) => {
  await openLab(page, 'learn/failover/11')
  const result = page.locator('.timeline-name[data-kind=result]')
  await expect(result).toContainText(/31\ss/)
  await expect(page.getByRole('slider', { name: / timer, / })).toHaveCount(2)
  await page.getByRole('slider', { name: /: request.timeout.ms timer/ }).press('ArrowLeft')
  await expect(page.locator('.task .earlier')).toHaveText(/^30\ss →/)
  const earlier = await page.locator('.task .earlier').boundingBox()
  const field = await page.getByRole('textbox', { name: 'Request timeout' }).boundingBox()
  expect(field.x).toBeGreaterThan(earlier.x)
  expect(field.y).toBeLessThan(earlier.y + earlier.height)
  await expect(result).not.toContainText(/31\ss/)
  await button(page, 'Show').last().click()
  await expect(result).toContainText(/session/i)
})

test('a comparison of whole runs gives the timeline the stage', async ({ page }) => {
  await openLab(page, 'learn/connecting/11')
  await expect(page.locator('.lesson-timeline h3')).toHaveText(['Kafka 2.6', 'Kafka 4.4'])
  await expect(page.locator('.cluster')).toHaveCount(0)
  const [lanes, stage] = await Promise.all(
    ['.timeline-body', '.lesson-stage'].map((part) => page.locator(part).boundingBox()),
  )
  expect(lanes.height).toBeGreaterThan(stage.height / 2)
  expect(lanes.y + lanes.height).toBeLessThan(stage.y + stage.height)
})

test('a lesson is presented by keys, with large text', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 })
  await openLab(page, 'learn/quorum')
  await button(page, 'Present').click()
  await expect(page.getByRole('banner')).toBeHidden()
  for (const [key, step] of [
    ['PageDown', 2],
    ['ArrowRight', 3],
    ['PageUp', 2],
    ['ArrowLeft', 1],
  ] as const) {
    await page.keyboard.press(key)
    await atStep(page, step)
  }
  for (const part of [page.locator('h1'), text(page), button(page, 'Next')])
    expect(await fontSize(part)).toBeGreaterThanOrEqual(24)
  expect(await fontSize(page.locator('.timeline-name').first())).toBeGreaterThanOrEqual(18)
  await page.keyboard.press('Escape')
  await expect(page.getByRole('banner')).toBeVisible()
})

const COMPARISON =
  'c1.e.copies.2&v1.name=Today&v2.name=Proposal&v2.enable.idempotence=true&measure=duplicates&preset=new.0279d1cb'

test('a talk is collected, captioned, presented, printed and written as Markdown', async ({ page }) => {
  await openLab(page, COMPARISON)
  await tested(page)
  await chooseFromMenu(page, 'Add to talk')
  await expect(page.getByText('Added as slide 1.')).toBeVisible()
  await button(page, 'Learn').click()
  await button(page, 'Add to talk').click()
  await expect(page.getByText('Added as slide 2.')).toBeVisible()
  await page.getByRole('link', { name: 'Open your talk' }).click()
  const caption = '<img src=x> & *this*'
  await page.getByRole('textbox', { name: 'Caption of slide 1' }).fill(caption)
  await button(page, 'Add a text slide').click()
  await page.keyboard.type('The end')
  await expectAccessible(page)

  const download = page.waitForEvent('download')
  await chooseFromShare(page, 'Download Markdown')
  const markdown = readFileSync(await (await download).path(), 'utf8')
  expect(markdown).toMatch(/\\<img src=x\\>.*\*\*Gain:\*\*.*\| Situation \|.*The record fails after 120.*# The end/s)
  await page.evaluate(() => Object.assign(window, { print: () => undefined }))
  await chooseFromShare(page, 'Print all slides')
  await expect(page.locator('.printed-slides > img')).toHaveCount(3)

  await button(page, 'Present').click()
  await expect(page.locator('.present-own')).toHaveText(caption)
  await tested(page)
  await expect(page.getByRole('table', { name: 'Outcomes' })).toBeVisible()
  await expectAccessible(page)
  await page.keyboard.press('PageDown')
  await expect(page.getByRole('slider', { name: 'delivery.timeout.ms timer' })).toBeVisible()
})

test('a scenario without steps is presented in large text, with its answer last', async ({ page }) => {
  await holdTrials({ page })
  await page.setViewportSize({ width: 1024, height: 768 })
  await openLab(page)
  await page.getByRole('button', { name: /^Present/ }).click()
  await expect(page.locator('h1')).toHaveText(/\?$/)
  await expect(page.locator('.present')).not.toContainText('262')
  while (await button(page, 'Next').isEnabled()) await button(page, 'Next').click()
  await expect(page.locator('h1')).toContainText(/262\ss/)
  expect(await fontSize(page.locator('.timeline-name > small').first())).toBeGreaterThanOrEqual(18)
  await expect(page.locator('.timeline-name').last()).toBeInViewport()
  await button(page, 'Exit').click()
  await expect(page.getByRole('tab', { name: 'Timeline' })).toBeVisible()
})

test('the overview prints on one page', async ({ page }) => {
  await openLab(page, 'learn')
  await expect(page.getByText('If it expires')).toBeVisible()
  const pdf = (await page.pdf({ format: 'A4', preferCSSPageSize: true })).toString('latin1')
  expect(pdf.match(/\/Type \/Page\b/g)).toHaveLength(1)
})
