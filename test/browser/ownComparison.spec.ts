// The question of a design review, from the first screen. Filling in a field counts as one action.

import { expect, type Locator, type Page } from '@playwright/test'
import { sampledInputs } from '../support/sample.ts'
import { linkedScenario } from './gestures.ts'
import { holdTrials, openLab, pictured, reopen } from './lab.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)

const MAX_ACTIONS = 14
const MAX_TABS = 80

type Hands = {
  press(button: Locator): Promise<void>
  fill(field: Locator, text: string): Promise<void>
  choose(list: Locator, label: string): Promise<void>
}

const pointer = (page: Page): Hands => ({
  press: (button) => button.click(),
  async fill(field, text) {
    await field.click()
    await page.keyboard.type(text)
    await page.keyboard.press('Enter')
  },
  choose: async (list, label) => void (await list.selectOption(label)),
})

function keyboard(page: Page): Hands {
  async function reach(control: Locator): Promise<void> {
    await control.waitFor()
    const findKey = () =>
      control.evaluate((element) => {
        if (element === document.activeElement) return undefined
        const isBefore = element.compareDocumentPosition(document.activeElement) & Node.DOCUMENT_POSITION_FOLLOWING
        return isBefore ? 'Shift+Tab' : 'Tab'
      })
    for (let tabs = 0, key = await findKey(); key && tabs < MAX_TABS; tabs++, key = await findKey())
      await page.keyboard.press(key)
    await expect(control).toBeFocused()
  }
  return {
    async press(button) {
      await reach(button)
      await page.keyboard.press('Enter')
    },
    async fill(field, text) {
      await reach(field)
      await page.keyboard.type(text)
      await page.keyboard.press('Enter')
    },
    async choose(list, label) {
      await reach(list)
      while ((await list.inputValue()) !== label) await page.keyboard.press('ArrowUp')
    },
  }
}

for (const handsOf of sampledInputs([keyboard, pointer]))
  test(`a cluster, a fault and a proposal take at most ${MAX_ACTIONS} actions by ${handsOf.name}`, async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 650 })
    await openLab(page, '')
    const { press, fill, choose } = handsOf(page)
    const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true })
    const field = (name: string | RegExp) => page.getByRole('textbox', { name, exact: true })
    const actions = [
      () => press(button('New')),
      () => press(button(/^A cluster with a producer/)),
      async () => {
        await expect(button('The leader (broker 1)')).toHaveAttribute('aria-pressed', 'true')
        await fill(field('Lasts'), '2 min')
      },
      () => press(button(/loses power/)),
      () => choose(page.getByRole('combobox', { name: 'Kafka release' }), '3.6'),
      () => fill(field('Number of brokers'), '5'),
      () => fill(field('Number of zones'), '3'),
      () => fill(field('Latency between zones'), '40'),
      () => press(button('Settings')),
      () => fill(page.getByRole('searchbox'), 'request.timeout.ms=10000'),
      async () => {
        await page.getByText('Applied 1 value').waitFor()
        await press(button('Compare'))
      },
      () => fill(field(/^What is different/), 'delivery.timeout.ms=30000'),
    ]
    expect(actions.length).toBeLessThanOrEqual(MAX_ACTIONS)
    for (const action of actions) await action()

    await expect(field('Delivery timeout in Today')).toHaveValue('120000')
    await expect(field('Delivery timeout in Proposal')).toHaveValue('30000')
    await expect.poll(() => linkedScenario(page).variants.length).toBe(2)
    const today = { 'request.timeout.ms': 10_000 }
    const { world, variants, view } = linkedScenario(page)
    expect(world.nodes).toHaveLength(5)
    expect(world.workload).toMatchObject({ zones: 3, zoneLatency: 40 })
    expect(world.faults).toEqual([{ kind: 'black hole', node: 0, at: 10_000, until: 130_000, on: true }])
    expect(variants).toEqual([
      { name: 'Today', kafka: '3.6', config: { cluster: today } },
      { name: 'Proposal', kafka: '3.6', config: { cluster: { ...today, 'delivery.timeout.ms': 30_000 } } },
    ])
    expect(view?.was).toBeUndefined()
    await pictured(page)
    const line = page.getByRole('row', { name: /^Writes stop/ }).first()
    await expect(line).toContainText(/1\d\ss.*1\d\ss/)

    await page.setViewportSize({ width: 390, height: 844 })
    await reopen(page)
    await expect(line).toContainText(/1\d\ss.*1\d\ss/)
    await expect(page.getByRole('region', { name: 'System' })).toBeVisible()
    await expect(field('Delivery timeout in Proposal')).toHaveValue('30000')
  })
