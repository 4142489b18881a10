// The bar of a fault, and the fault menu.

import { expect } from '@playwright/test'
import { encode } from '../../src/base/scenario/link/link.ts'
import { sampledInputs } from '../support/sample.ts'
import {
  centerOf,
  drag,
  dragByTouch,
  enter,
  fromLink,
  linkedScenario,
  placesOf,
  pull,
  TIMED_LINKS,
} from './gestures.ts'
import { expectAccessible, framesLater, headline, holdTrials, inBothThemes, openLab, pictured } from './lab.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)
test.use({ viewport: { width: 1440, height: 900 } })

const labels = (page) => page.locator('.fault-label')
const label = (page) => labels(page).first()
const grip = (page, end) => page.locator(`.fault-grip.${end}`).first()
const menu = (page) => page.getByRole('dialog', { name: 'Fault' })
const faultsOf = (page) => linkedScenario(page).world.faults
const first = (page, field) => expect.poll(() => faultsOf(page)[0][field])

async function choose(page, name) {
  await menu(page).getByRole('button', { name }).click()
  await pictured(page)
}

for (const link of sampledInputs(TIMED_LINKS)) {
  const original = fromLink(link).world.faults

  for (const tab of ['Timeline', 'Cluster'])
    test(`${link}, ${tab}: the bar is moved, changed, resized and removed, each as 1 step of Undo`, async ({
      page,
    }) => {
      await openLab(page, link)
      await page.getByRole('tab', { name: tab }).click()
      await drag(page, label(page), 60)
      await first(page, 'at').toBeGreaterThan(original[0].at)
      await label(page).click()
      await choose(page, original[0].kind === 'pause' ? /^Kill it/ : /^Freeze it/)
      await first(page, 'kind').not.toBe(original[0].kind)
      const { at, until = Infinity } = faultsOf(page)[0]
      // A longer explanation can push the bar below the window.
      await grip(page, 'end').evaluate((element) => element.scrollIntoView({ block: 'center' }))
      await drag(page, grip(page, 'end'), -80)
      await expect.poll(() => faultsOf(page)[0].until < until).toBe(true)
      await drag(page, grip(page, 'start'), -30)
      await first(page, 'at').toBeLessThan(at)
      await label(page).click()
      await page.keyboard.press('Delete')
      await expect.poll(() => faultsOf(page).length).toBeLessThan(original.length)
      for (let n = 0; n < 5; n++) await page.keyboard.press('Control+z')
      await expect.poll(() => faultsOf(page)).toEqual(original)
    })

  test(`${link}: Add a fault and a double click open the menu, and the keys edit the fault`, async ({ page }) => {
    await openLab(page, link)
    const count = await labels(page).count()
    await page.getByRole('button', { name: 'Add a fault' }).click()
    const shownStart = await menu(page).getByRole('textbox', { name: 'Starts at' }).inputValue()
    await choose(page, /^Freeze it/)
    await expect.poll(() => faultsOf(page).length).toBe(original.length + 1)
    expect(String(faultsOf(page).at(-1).at / 1000)).toBe(shownStart)
    expect(await page.evaluate(() => scrollY)).toBe(0)
    await labels(page).last().press('Delete')
    await expect(labels(page)).toHaveCount(count)

    await page.mouse.dblclick(600, (await centerOf(page.locator('li.timeline-name[data-kind=timer]').first())).y)
    if (link.includes('slow-batch')) await menu(page).getByRole('button', { name: 'Consumer 2' }).click()
    await choose(page, /^Kill it/)
    await expect.poll(() => faultsOf(page).at(original.length)?.kind).toMatch(/stop|kill|crash/)
    const { at } = faultsOf(page).at(-1)
    for (const key of ['ArrowRight', 'Shift+ArrowLeft', 'Enter']) await labels(page).last().press(key)
    await expect.poll(() => faultsOf(page).at(-1).until > at && faultsOf(page).at(-1).at > at).toBe(true)
    await menu(page).press('Escape')
    await expect(labels(page).last()).toBeFocused()
  })

  test.describe('on a phone', () => {
    test.use({ viewport: { width: 390, height: 844 }, hasTouch: true })

    test(`${link}: a finger moves and removes a fault, with the picture in view`, async ({ page }) => {
      await openLab(page, link)
      await dragByTouch(page, label(page), 60)
      await first(page, 'at').toBeGreaterThan(original[0].at)
      await label(page).tap()
      await menu(page).getByRole('button', { name: 'Remove' }).tap()
      await expect.poll(() => faultsOf(page).length).toBeLessThan(original.length)
      await expect(page.locator('.band').first()).toBeInViewport()
    })
  })
}

test('a bar of 2 faults moves both, and its menu sets their length and their nodes', async ({ page }) => {
  await openLab(page, TIMED_LINKS[0])
  await drag(page, label(page), 60)
  await label(page).click()
  await inBothThemes(page, () => expectAccessible(page, '.fault-menu', '.fault-bars'))
  await enter(page, 'Lasts', '20 s')
  await expect(labels(page)).toHaveText([/^Brokers 1 and 2 are offline at .* for 20\ss$/])
  await choose(page, 'Broker 2')
  await label(page).click()
  await choose(page, 'Broker 3')
  await drag(page, grip(page, 'end'), 900)
  await expect(labels(page)).toHaveText([/^Broker 3 is offline at [\d.]+\ss$/])
  await label(page).click()
  await choose(page, 'All its settings')
  await expect(page.getByRole('button', { name: 'Duplicate this fault' })).toBeVisible()
})

test('an edge snaps to a round time, or with Ctrl to an event, and Escape leaves nothing to undo', async ({ page }) => {
  await openLab(page, TIMED_LINKS[0])
  const timeout = await centerOf(page.getByRole('slider', { name: 'tcp_syn_retries timer, Kafka 2.6' }))
  const { x, y } = await pull(page, grip(page, 'end'), timeout.x + 2 - (await centerOf(grip(page, 'end'))).x)
  await expect(page.locator('.timeline-snap')).toBeHidden()
  await expect(label(page)).toContainText(/ 13\d\ss$/)
  await page.keyboard.down('Control')
  // The nearest event wins, and the next SYN is only a few pixels after the timeout.
  await page.mouse.move(x - 3, y)
  await expect(page.locator('.timeline-snap')).toContainText('131')
  await page.keyboard.up('Control')
  await page.keyboard.press('Escape')
  await page.mouse.up()
  await expect(label(page)).toHaveText('Brokers 1 and 2 are offline')
  await expect(page.getByRole('button', { name: 'Undo', disabled: false })).toHaveCount(0)
})

const TWO_FAULTS =
  'c1.e.follower.1&f1=kill,1,5000-15000&f2=pause,2,30000-50000&variants=1&from=0&to=60000&title=&v1.name=&v1.min.insync.replicas=.3d6e9e2c'

test('a press that is released outside the timeline starts no drag, and a drag ends when its fault is removed', async ({
  page,
}) => {
  await openLab(page, TWO_FAULTS)
  const { x, y } = await centerOf(label(page))
  await page.mouse.move(x, y)
  await page.mouse.down()
  await page.mouse.move(x, 2)
  await page.mouse.up()
  await page.mouse.move(x + 80, y)
  await framesLater(page)
  await expect(page.getByRole('button', { name: 'Undo', disabled: false })).toHaveCount(0)

  const pointer = await pull(page, label(page), 40)
  await page.keyboard.press('Delete')
  await page.mouse.move(pointer.x + 40, pointer.y)
  await page.mouse.up()
  await expect.poll(() => faultsOf(page)).toMatchObject([{ at: 30_000, until: 50_000 }])
})

test('one of 200 faults can be dragged in an overlay, and the menu adds no more', async ({ page }) => {
  const scenario = fromLink(TIMED_LINKS[0])
  const faults = Array.from({ length: 200 }, (_, n) => ({
    kind: 'pause',
    node: 0,
    on: true,
    at: 1000 * n,
    until: 1000 * n + 500,
  }))
  await openLab(page, encode({ ...scenario, world: { ...scenario.world, faults }, view: { overlay: [0, 1] } }))
  await drag(page, labels(page).last(), 60)
  await expect.poll(() => faultsOf(page)[199].at).toBeGreaterThan(210_000)
  await page.getByRole('button', { name: 'Add a fault' }).click()
  await expect(menu(page).getByRole('button', { name: /^Kill it/ })).toBeDisabled()
})

for (const [system, id, name] of sampledInputs([
  ['producer', 'send', /^Broker 1:/],
  ['quorum', 'kraft', /^Controller 1:/],
  ['cluster', 'zones', /^Broker 1:/],
  ['group', 'group', /^Consumer 1:/],
]))
  test(`the ${system} keeps playing through a fault and its repair, and no node moves`, async ({ page }) => {
    await openLab(page, `c1.break-${id}.1`)
    await expect(headline(page)).toContainText('to break it')
    const node = page.locator('.cluster-picture').getByRole('button', { name }).first()
    const time = async () => Number(await page.getByRole('slider', { name: 'Playhead' }).getAttribute('aria-valuenow'))
    const places = () =>
      placesOf(
        page,
        '.cluster-picture > text:text-matches("^(Controller [1-3]|Broker [23]|Consumer [1-3]|Client|Producer|Coordinator)$")',
      )
    await expect.poll(time).toBeGreaterThan(500)
    const before = await places()
    for (const command of [/^Kill it/, /^Repair/]) {
      await node.press('Enter')
      await choose(page, command)
      await expect.poll(time).toBeGreaterThan((await time()) + 500)
      expect(await places()).toEqual(before)
    }
    await first(page, 'until').toBeDefined()
  })

test('with reduced motion, a system waits for Play', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openLab(page, 'c1.break-kraft.1')
  await framesLater(page)
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
})
