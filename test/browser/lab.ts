// Page helpers for the browser tests.

import AxeBuilder from '@axe-core/playwright'
import { expect, type Page } from '@playwright/test'

/** Opens a link and waits until the timeline is drawn. */
export async function openLab(page: Page, link = ''): Promise<void> {
  // Changing only the fragment would not reload the page, so the previous scenario would remain briefly.
  if (page.url() !== 'about:blank') await page.goto('about:blank')
  await page.goto(link === '' ? '/' : `/#${link}`)
  await expect(page.locator('html')).toHaveAttribute('data-ready', '1')
}

/** Waits until the timeline reflects every accepted edit. */
export async function pictured(page: Page): Promise<void> {
  await page.waitForFunction(() => {
    const { asked, drawn } = document.documentElement.dataset
    return asked === undefined || asked === drawn
  })
}

/** Waits 2 frames. Use it before asserting that something did not happen. */
export const framesLater = (page: Page) =>
  page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))

/** The headline figure of a variant's result, such as `20.30 s`. */
export const figure = (page: Page, variant: string) =>
  page.getByRole('article', { name: variant }).getByTitle('Show the moment')

/** The input field of a setting in a variant. */
export const setting = (page: Page, key: string, variant: string) =>
  page.getByRole('textbox', { name: `${key}, ${variant}` })

export const SETUP = 'socket.connection.setup.timeout.ms'
export const OLD = 'Kafka 2.6'
export const NEW = 'Kafka 2.7'

/** The timeline's pixels as a string, for detecting changes. */
export const pixels = (page: Page) =>
  page.locator('canvas.timeline-marks').evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL())

/** Runs all axe rules on the page, or on the given parts of it. */
export async function expectAccessible(page: Page, ...parts: string[]): Promise<void> {
  // The page has no frames, so axe needs no second page. Describing each element that passes would take most of its time.
  const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ['violations'] })
  for (const part of parts) axe.include(part)
  const { violations } = await axe.analyze()
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' ')}`)).toEqual([])
}
