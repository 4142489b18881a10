import { expect, type Page } from '@playwright/test'
import { builtFileAt, figure, headline, holdTrials, OLD, openLab, pictured, tested } from './lab.ts'
import { test } from './sharedTab.ts'

/** Keeps the worker for edits silent until `release`. */
function holdRuns(): void {
  const { postMessage } = Worker.prototype
  const held = []
  Worker.prototype.postMessage = function (message) {
    if (message.kind === 'run') held.push([this, message])
    else postMessage.call(this, message)
  }
  globalThis.release = () => {
    Worker.prototype.postMessage = postMessage
    for (const [worker, message] of held) worker.postMessage(message)
  }
}

const release = (page: Page) => page.evaluate(() => globalThis.release())
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const latency = (page: Page) => page.getByRole('textbox', { name: 'Latency' })

test.beforeEach(holdTrials)

test.describe(() => {
  test.use({ hasOwnTab: true })

  test('the result and its cause appear after the workers were silent for 10 minutes', async ({ page }) => {
    await page.clock.install()
    await page.addInitScript(holdRuns)
    await page.goto('/#c1.two-dead.3')
    await button(page, 'Stop').waitFor()
    await page.clock.fastForward('10:00')
    await expect(page.locator('.computing')).not.toContainText('previous run')
    await release(page)
    await expect(figure(page, OLD)).toHaveText('262 s')
    await page.clock.fastForward('10:00')
    await tested(page)
    await expect(page.getByRole('alert').or(button(page, 'Stop'))).toHaveCount(0)
  })

  test('a slow run shows how far it is', async ({ page }) => {
    // In this worker, each step takes a second, and the result never arrives.
    const slow = `let now = 0; performance.now = () => (now += 1000)
    const post = self.postMessage; self.postMessage = (message) => message.kind === 'ran' || post(message)`
    await page.route('**/worker-*.js', (route) =>
      route.fulfill({ contentType: 'text/javascript', body: `${builtFileAt(route.request().url())}\n{${slow}}` }),
    )
    await page.goto('/#c1.two-dead.3')
    await expect(page.locator('.computing')).toContainText(/Simulation [2-9] has reached [1-9]/)
  })

  for (const script of ['worker', 'engine-client'])
    test(`the missing script ${script} is no bug, and Reload brings the result`, async ({ page }) => {
      await page.route(`**/${script}-*.js`, (route) => route.fulfill({ status: 404 }))
      await page.goto('/#c1.two-dead.3')
      await expect(page.getByRole('alert')).toContainText('could not be loaded')
      await expect(page.getByRole('alert')).not.toContainText(/bug|still shown/)
      await page.unrouteAll()
      await button(page, 'Reload').click()
      await expect(figure(page, OLD)).toHaveText('262 s')
    })
})

for (const [link, result] of [
  ['c1.two-dead.3', '.timeline canvas'],
  ['c1.break-zones.1', '#picture'],
])
  test(`the first run of ${link} can be stopped and run again`, async ({ page }) => {
    await page.addInitScript(holdRuns)
    await page.goto(`/#${link}`)
    await button(page, 'Stop').click()
    await expect(page.getByRole('alert')).toHaveText('You stopped the run. Your scenario is kept. Run it again')
    await expect(headline(page)).toHaveText('No result')
    await release(page)
    await button(page, 'Run it again').click()
    await expect(page.locator(result).first()).toBeVisible()
  })

test('Stop keeps an edit, and mentions the last run only while that is shown', async ({ page }) => {
  await openLab(page)
  await page.evaluate(holdRuns)
  await latency(page).fill('77')
  await button(page, 'Stop').click()
  await expect(page.getByRole('alert')).toContainText('still shown')
  await expect(page).toHaveURL(/latency=77/)
  await page.goto('/#c1.five.1')
  await button(page, 'Stop').click()
  await expect(page.getByRole('alert')).not.toContainText('still shown')
})

test('the run of a lesson can be stopped and run again', async ({ page }) => {
  await openLab(page)
  await page.evaluate(holdRuns)
  await page.goto('/#learn/record/1')
  await button(page, 'Stop').click()
  await release(page)
  await button(page, 'Run it again').click()
  await expect(page.locator('.lesson-text')).not.toBeEmpty()
})

test('the lab stays usable if the script of Present is missing', async ({ page }) => {
  await openLab(page)
  await page.route('**/assets/*', (route) => route.fulfill({ status: 404 }))
  await page.getByRole('button', { name: /^Present/ }).click()
  await expect(page.locator('.notices')).toContainText('could not be loaded')
  await latency(page).fill('77')
  await pictured(page)
  await expect(page).toHaveURL(/latency=77/)
  await page.waitForFunction(() => !document.fullscreenElement)
})

test('a presentation says that its run was stopped, and can run it again', async ({ page }) => {
  await openLab(page)
  await page.getByRole('button', { name: /^Present/ }).click()
  await button(page, 'Sliders').click()
  await page.evaluate(holdRuns)
  await latency(page).fill('77')
  await button(page, 'Stop').click()
  await release(page)
  await button(page, 'Run it again').click()
  await pictured(page)
  await expect(page.locator('main.present')).toBeVisible()
})
