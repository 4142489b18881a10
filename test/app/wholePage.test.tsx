// An edit in one panel shows in the others, and in the link.

import { deflateRawSync } from 'node:zlib'
import { fireEvent, screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeAll, describe, expect, test } from 'vitest'
import { enter, loadForms, settingField } from '../support/form.tsx'
import { currentScenario, shown } from '../support/page.ts'
import { click, field, figures, openPage, openSettings, reload, type } from '../support/wholePage.tsx'

beforeAll(loadForms)

const part = (selector: string) => document.querySelector(selector)
const linkHas = (text: string) => waitFor(() => expect(location.hash).toContain(text))
const choose = async (name: string, value: string, scope = screen) =>
  fireEvent.change(await scope.findByRole('combobox', { name }), { target: { value } })

const bomb = `c1.z.${deflateRawSync(Buffer.alloc(20_000_000)).toString('base64url').slice(0, 15_000)}.00000000`

test.each([
  ['that was cut', 'c1.e.two-dead.1&v2.socket.connection.setup.timeout.ms=40'],
  ['of a future version', 'c9.something'],
  ['of an unknown preset', 'c1.nobody-knows.1'],
  ['that is far too long', `c1.z.${'A'.repeat(50_000)}`],
  ['that expands to 20 MB', bomb],
  ['with a broken checksum', 'c1.e.two-dead.1&latency=7.00000000'],
])('a link %s shows a message, and the page works', async (_, link) => {
  await openPage(link)
  expect(screen.getByRole('alert')).toHaveTextContent('was loaded')
  await click('Close this notice')
  expect(screen.queryByRole('alert')).toBeNull()
  // A link without the key `preset` has variants of the user's own, and a comparison has its sliders in a tab.
  const inputsTab = screen.queryByRole('tab', { name: 'Inputs' })
  if (inputsTab) fireEvent.click(inputsTab)
  await type('Setup timeout', '5000')
  // The client tries both unreachable servers, in the first preset and in the revision that the damaged link names.
  expect(figures()[1]).toBe('10 s')
})

describe('Connections', () => {
  test('an invalid value stays in its field and keeps the last valid run', async () => {
    await openPage()
    const form = await openSettings()
    const backoff = settingField('reconnect.backoff.ms', 1)
    for (const text of ['', 'soon', '1.5', '-1', '99999999999999999999']) {
      enter(backoff, text)
      expect(backoff).toHaveAttribute('aria-invalid', 'true')
      expect(form.getByRole('alert')).toBeVisible()
      expect(figures()[1]).toBe('10 s')
      expect(backoff).toHaveValue(text)
    }
    await click('Restore the last valid value', form)
    expect(form.queryByRole('alert')).toBeNull()
  })

  test('Why explains the selected event back to the fault', async () => {
    await openPage()
    await userEvent.click(screen.getAllByRole('button', { name: /^The kernel gives up/ })[0])
    expect(part('.chain [data-role=expiry]')).toHaveTextContent('The kernel gives up')
    expect(part('.why')).toHaveTextContent('tcp_syn_retries=6')
    expect(screen.getByRole('list', { name: 'Causes' })).toHaveTextContent('Brokers 1 and 2 are offline')
    await userEvent.click(document.querySelectorAll('.result-figure')[1])
    expect(part('.deciding')).toHaveTextContent('socket.connection.setup.timeout.ms=10000')
  })

  test('disabling the faults removes the wait, and at most 4 variants can be added', async () => {
    await openPage()
    const form = await openSettings()
    for (const box of form.getAllByRole('checkbox', { name: /^Enabled: / })) fireEvent.click(box)
    expect(figures()[0]).toMatch(/^\d+ ms$/)
    for (const count of [3, 4]) {
      await click('Add a variant', form)
      expect(currentScenario().variants).toHaveLength(count)
    }
    expect(form.queryByRole('button', { name: 'Add a variant' })).toBeNull()
  })
})

describe('Requests', () => {
  const openForm = () => openPage('c1.mute.1').then(openSettings)

  test('a link restores an added call', async () => {
    const form = await openForm()
    await click('Add a call', form)
    enter(form.getByRole('textbox', { name: 'Records' }), '3')
    await linkHas('c2.count=3')
    await reload()
    await openSettings()
    expect(within(part('.drawer-body')).getByText(/^4 records/)).toBeVisible()
  })

  test('a combination of settings that Kafka rejects keeps the last valid run', async () => {
    const form = await openForm()
    enter(settingField('delivery.timeout.ms', 2), '20000')
    expect(form.getAllByRole('alert')[0]).toHaveTextContent('Kafka rejects')
    expect(figures().at(-1)).toContain('120 s')
    enter(settingField('delivery.timeout.ms', 2), '40000')
    expect(figures().at(-1)).toContain('40 s')
  })

  test('a behavior switch changes the result and is stored in the link', async () => {
    await click('Behavior of variant 3', await openForm())
    await choose('Batch expiry, variant 3', 'none')
    expect(figures().at(-1)).toContain('never ends')
    await linkHas('v3.knob.producer.batchExpiry=none')
    await reload()
    expect(figures().at(-1)).toContain('never ends')
    await click(/^Reset: Batch expiry/, await openSettings())
    expect(figures().at(-1)).toContain('120 s')
  })
})

describe('KRaft quorum', () => {
  test('edits of nodes, latencies and the initial state are stored in the link and can be undone', async () => {
    let form = await openPage('c1.answer.1').then(openSettings)
    for (const summary of [/^Per node/, /^Latency per link/]) await userEvent.click(form.getByText(summary))
    fireEvent.click(await form.findByRole('checkbox', { name: 'Same in both directions' }))
    await click('Add an observer', form)
    await type('Latency from controller 2 to controller 1', '300')
    await choose('Initial state', 'elected', form)
    await linkHas('#c1.e.answer.1&nodes=4&n4.observer=yes&start=elected&links=2-1-300')
    form = await reload().then(openSettings)
    expect(form.getByRole('combobox', { name: 'Initial state' })).toHaveValue('elected')
    await userEvent.click(form.getByText(/^Per node/))
    await click('Remove observer 4', form)
    expect(form.getByText('3 controllers')).toBeVisible()
    await click('Undo')
    expect(form.getByText('3 controllers, 1 observer')).toBeVisible()
  })

  test('a request timeout of 700 ms prevents the elections, and 1950 ms does not', async () => {
    await openPage('c1.answer.1').then(openSettings)
    const name = 'Kafka 3.9.0, 2 s request timeout'
    const variant = shown().scenario.variants.findIndex((each) => each.name === name)
    const timeout = settingField('controller.quorum.request.timeout.ms', variant)
    const elections = ['700', '1950'].map((value) => {
      enter(timeout, value)
      return shown().readings[variant].elections.value > 0
    })
    expect(elections).toEqual([false, true])
  })

  test('the marks of the proposed minimum can be turned off', async () => {
    const form = await openPage('c1.below.1').then(openSettings)
    expect(form.getByText(/KIP-1236 rejects/)).toBeVisible()
    fireEvent.click(form.getByRole('checkbox', { name: /proposed minimum/ }))
    expect(form.queryByText(/KIP-1236 rejects/)).toBeNull()
  })
})

describe('Replication', () => {
  test('the schedule accepts words and the short form, and is shown in words', async () => {
    await openPage('c1.elr.1').then(openSettings)
    const schedule = field('Schedule')
    const [original, words] = [schedule.value, 'produce a record; crash A; mark A as failed']
    const fill = async (value: string) => {
      await userEvent.click(schedule)
      fireEvent.change(schedule, { target: { value } })
      await waitFor(() => expect(shown().until).toBe(4000))
      expect(schedule).toHaveValue(value)
      return shown().scenario
    }
    const fromShortForm = await fill('p; c A; d A')
    await userEvent.tab()
    expect(schedule).toHaveValue(words)
    await userEvent.keyboard('{Control>}z{/Control}')
    expect(schedule).toHaveValue(original)
    expect(await fill(words)).toEqual(fromShortForm)
    // Undo also works while the field has the focus.
    await userEvent.keyboard('{Control>}z{/Control}')
    expect(schedule).toHaveValue(original)
  })
})
