import { expect, type Locator, type Page } from '@playwright/test'
import { firstPresetOf } from '../../src/base/scenario/findPreset.ts'
import { labs } from '../support/labs.ts'
import {
  band,
  framesLater,
  headline,
  holdTrials,
  openExamples,
  openLab,
  openSection,
  openSettings,
  pictured,
  result,
  tested,
} from './lab.ts'
import { boxOf, expectBandsFit, expectNoHorizontalScroll, layoutShiftOf, smallestFontOf } from './measure.ts'
import { test } from './sharedTab.ts'

/** 4 variants, of which B and D are compared. The initially selected event is in B. */
const FOUR = 'c1.enough.1'
const LAST = 'Kafka 4.4, 1 response lost'

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true })
const selectedMark = (page: Page): Locator => page.locator('.timeline-selected')

async function editFetchTimeout(page: Page): Promise<void> {
  await page.getByRole('textbox', { name: 'Fetch timeout' }).last().fill('900 ms')
  await page.keyboard.press('Enter')
  await pictured(page)
}

test.use({ reducedMotion: 'reduce' })
test.beforeEach(holdTrials)

test.describe('in a wide window', () => {
  test.use({ viewport: { width: 1440, height: 900 } })

  for (const { title: lab, name } of labs)
    test(`${lab} opens with no small text and no layout shift`, async ({ page }) => {
      const first = firstPresetOf(name)
      await openLab(page, `c1.${first.link}.${first.revision}`)
      await tested(page)
      await framesLater(page)
      expect.soft(await smallestFontOf(page)).toBeGreaterThanOrEqual(12)
      expect.soft(await layoutShiftOf(page)).toBe(0)
      await expect(selectedMark(page)).toBeHidden()
      await expectBandsFit(page)
    })

  test('the page scrolls to a selected cause, but not when the cursor moves', async ({ page }) => {
    await page.setViewportSize({ width: 1440, height: 600 })
    await openLab(page, FOUR)
    await result(page, LAST).click()
    await expect(selectedMark(page)).toBeInViewport()
    await page.locator('.timeline-slider').focus()
    await page.evaluate(() => scrollTo(0, 0))
    await page.keyboard.press('ArrowRight')
    await framesLater(page)
    expect(await page.evaluate(() => scrollY)).toBe(0)
    await page.locator('.chain-step').first().dispatchEvent('click')
    await expect(band(page, LAST)).toBeInViewport()
  })

  test('a new quorum fault starts together with the first one', async ({ page }) => {
    await openLab(page, FOUR)
    await button(page, 'Add a fault').click()
    await page.getByRole('button', { name: /^Freeze it/ }).click()
    await expect(page.locator('.fault-label').last()).toHaveText('Controller 1 freezes')
  })

  test('"Add a step" shows the possible steps in a low window', async ({ page }) => {
    await page.setViewportSize({ width: 1440, height: 640 })
    await openLab(page, 'c1.elr.1')
    await button(page, 'Add a step').click()
    await expect(page.locator('.step-options')).toBeInViewport({ ratio: 1 })
  })
})

for (const viewport of [
  { width: 1440, height: 900 },
  { width: 1024, height: 768 },
])
  test.describe(`at ${viewport.width} px`, () => {
    test.use({ viewport })

    test('the heads of long names fit', async ({ page }) => {
      for (const preset of ['c1.below.1', 'c1.beacon.1', 'c1.call.1', 'c1.unclean.1']) {
        await openLab(page, preset)
        await expectBandsFit(page)
        await expectNoHorizontalScroll(page)
      }
    })

    test('a result has its earlier figure after an edit', async ({ page }) => {
      await openLab(page, FOUR)
      await editFetchTimeout(page)
      await expect(page.locator('.result-button').first()).toContainText('Elections 5 → 8')
      await expectBandsFit(page)
    })

    test('the name of a slider stays whole after an edit, and the button for a sweep is clear of it', async ({
      page,
    }) => {
      await openLab(page, 'c1.endless.1')
      const field = page.getByRole('textbox', { name: /^Max poll interval/ })
      await field.fill('20 min')
      await field.press('Enter')
      const name = page.locator('.input-label', { hasText: 'Max poll interval' })
      expect(await name.evaluate((label) => label.scrollWidth - label.clientWidth)).toBe(0)
      expect((await boxOf(button(page, 'Sweep this value'))).bottom).toBeLessThanOrEqual((await boxOf(name)).top)
    })

    test('the skip links come first and lead to each panel', async ({ page }) => {
      await openLab(page)
      await page.keyboard.press('Tab')
      for (const [name, target] of [
        ['the result', page.getByRole('main')],
        ['the inputs', page.locator('#inputs')],
        ['the timeline', page.locator('#timeline')],
        ['Results', page.getByRole('tabpanel', { name: 'Results' })],
        ['Why', page.getByRole('tabpanel', { name: 'Why' })],
        ['Events', page.getByRole('tabpanel', { name: 'Events' })],
      ] as const) {
        const link = button(page, `Skip to ${name}`)
        await expect(link).toBeInViewport()
        await page.keyboard.press('Enter')
        await expect(target).toBeFocused()
        await link.press('Tab')
      }
      await page.keyboard.press('Enter')
      await expect(page.getByRole('dialog', { name: 'Settings' })).toBeVisible()
    })
  })

for (const width of [1440, 390]) {
  test(`the search brings a section into view at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: 844 })
    await openLab(page)
    await openExamples(page)
    await page.getByRole('searchbox').fill('random seeds')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('tabpanel', { name: 'Results' })).toBeFocused()
    await expect(page.getByRole('region', { name: 'Results' })).toBeInViewport()
    await openExamples(page)
    await page.getByRole('searchbox').fill('running timers')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('tab', { name: 'Cluster', selected: true })).toBeFocused()
    await expect(page.locator('.cluster-picture').first()).toBeInViewport()
  })

  test(`printing from ${width} px gives 2 pages and restores the screen`, async ({ page }) => {
    await page.setViewportSize({ width, height: 844 })
    await page.emulateMedia({ colorScheme: 'dark' })
    await openLab(page, FOUR)
    await tested(page)
    const before = await boxOf(page.locator('.timeline'))
    const pdf = await page.pdf({ format: 'A4' })
    expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(2)
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
    await expect.poll(() => boxOf(page.locator('.timeline'))).toEqual(before)
  })
}

test('a low window has one column and room for the lanes', async ({ page }) => {
  for (const [width, height, preset] of [
    [844, 390, FOUR],
    [932, 430, 'c1.elr.1'],
    [1024, 500, ''],
  ] as const) {
    await page.setViewportSize({ width, height })
    await openLab(page, preset)
    await expect(page.locator('.page')).toHaveClass(/narrow/)
    await expect(button(page, 'Menu')).toBeInViewport({ ratio: 1 })
    await page.locator('.timeline, .steps-picture').evaluate((timeline) => timeline.scrollIntoView())
    const axis = await boxOf(page.locator('.timeline-axis, .steps-headings'))
    expect(
      (await boxOf(page.locator('.timelines-footer, .steps-legend').first())).top - axis.bottom,
    ).toBeGreaterThanOrEqual(160)
  }
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true })

  test('the answer comes first, the axis stays in view, and a figure and the bottom bar lead to Why and the inputs', async ({
    page,
  }) => {
    await openLab(page, FOUR)
    await tested(page)
    await expect(headline(page)).toBeInViewport({ ratio: 1 })
    await expect(page.getByRole('button', { name: 'Examples' })).toBeInViewport({ ratio: 1 })
    await expect(page.getByText('Timeout Lab for Apache Kafka', { exact: true })).toBeInViewport()
    await expect(page.locator('p.timeline-name')).toContainText(
      'A Fetch response from controller 1 to controller 2 is lost',
    )
    await expect(page.locator('.outcome-bars > li').last()).toContainText(LAST)
    await expect(page.locator('.outcome-bars')).toBeInViewport({ ratio: 1 })
    await expect(page.locator('.timeline-name[data-kind=timer]').first()).toBeInViewport()
    expect(await layoutShiftOf(page)).toBe(0)
    await expectNoHorizontalScroll(page)
    await page.evaluate(() => scrollTo(0, 700))
    expect((await boxOf(page.locator('.timeline-axis'))).top).toBe(0)

    await page.evaluate(() => scrollTo(0, 0))
    await result(page, LAST).tap()
    await expect(page.locator('.why > .why-when')).toContainText(LAST)
    const bar = page.getByRole('navigation', { name: 'Panels' })
    await bar.getByText('Inputs').tap()
    await expect(page.locator('.sliders')).toBeInViewport({ ratio: 0.9 })
    await page.getByRole('tab', { name: 'Events' }).tap()
    await page.getByRole('listbox').scrollIntoViewIfNeeded()
    await expect(page.getByRole('listbox')).toBeInViewport({ ratio: 0.9 })
    await page.evaluate(() => scrollTo(0, 0))
    await bar.getByText('Why').tap()
    await expect(page.locator('.why')).toBeInViewport({ ratio: 0.9 })
  })

  test('all six steps of KAFKA-1555 fit, with acks and a way to add a step', async ({ page }) => {
    await openLab(page, 'kafka-1555')
    await expect(page.locator('.steps-heading')).toHaveCount(6)
    expect(await page.locator('.steps-body').evaluate((body) => body.scrollWidth - body.clientWidth)).toBe(0)
    await expect(page.getByRole('radiogroup', { name: 'acks' })).toBeVisible()
    await button(page, 'Add a step').tap()
    await button(page, 'A restarts').tap()
    await expect(page.locator('.steps-heading')).toHaveCount(7)
  })

  test('long names and results fit, and a lost record is the main result', async ({ page }) => {
    for (const preset of ['c1.beacon.1', 'c1.mute.1', 'c1.unclean2.1']) {
      await openLab(page, preset)
      await expectBandsFit(page)
      await expectNoHorizontalScroll(page)
    }
    await expect(page.locator('h1')).toContainText(/loses 1\sacknowledged record/)
  })

  test('nothing scrolls sideways at 320 px after an edit, or with all sections open', async ({ page }) => {
    await page.setViewportSize({ width: 320, height: 640 })
    await openLab(page, FOUR)
    await editFetchTimeout(page)
    await openSettings(page)
    expect(await page.getByRole('dialog').evaluate((sheet) => sheet.scrollWidth - sheet.clientWidth)).toBe(0)
    await button(page, 'Done').tap()
    await tested(page)
    await page.evaluate(() => scrollTo(0, 0))
    for (const name of ['Undo', 'Share', 'Menu']) await expect(button(page, name)).toBeInViewport({ ratio: 1 })
    for (const title of await page.locator('.sections > [id] > h2').allInnerTexts()) await openSection(page, title)
    await expectNoHorizontalScroll(page)
  })
})

test.describe(() => {
  test.use({ hasOwnTab: true })

  test('text follows a larger browser font size, in fewer columns', async ({ page, context }) => {
    const session = await context.newCDPSession(page)
    await session.send('Page.setFontSizes', { fontSizes: { standard: 24 } })
    for (const [width, columns] of [
      [1440, /middle/],
      [390, /narrow/],
    ] as const) {
      await page.setViewportSize({ width, height: 900 })
      await openLab(page)
      await expect(page.locator('.page')).toHaveClass(columns)
      await expect(page.locator('body')).toHaveCSS('font-size', '21px')
      expect(await smallestFontOf(page)).toBeGreaterThanOrEqual(18)
      // On a phone, the explanations in large letters fill the first screen.
      if (width === 390) await button(page, 'View').evaluate((view) => view.scrollIntoView({ block: 'center' }))
      await expect(button(page, 'View')).toBeInViewport({ ratio: 1 })
      await expectBandsFit(page)
      await expectNoHorizontalScroll(page)
    }
  })
})
