import { act, render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeAll, beforeEach, expect, test } from 'vitest'
import { appState } from '../../../../src/app/state/state.ts'
import { undo } from '../../../../src/app/state/undo.ts'
import type { Kernel } from '../../../../src/base/kafka/kernel/types.ts'
import { CompleteForm, loadFormsOf, openDetails, settingField, settingRow } from '../../../support/form.tsx'
import { currentScenario, openLab } from '../../../support/page.ts'

beforeAll(() => loadFormsOf('client'))

beforeEach(() => {
  openLab()
  render(<CompleteForm />)
})

const kernel = (): Kernel => currentScenario().world.kernel
const field = (name: string) => (settingRow(name) ? settingField(name) : screen.getByRole('textbox', { name }))

const choose = (kernel: string) =>
  userEvent.setup().selectOptions(screen.getByRole('combobox', { name: 'Kernel' }), kernel)

async function retype(name: string, text: string): Promise<void> {
  const user = userEvent.setup()
  await user.clear(field(name))
  await user.type(field(name), `${text}{Enter}`)
}

test.each<[string, string, Kernel]>([
  ['never times out', 'No timeout', { giveUpAfter: null }],
  ['is known by the length of an attempt only', 'Fixed timeout', { giveUpAfter: 131_000 }],
  ['is the first that began with 3 s', 'Linux before 3.1', { release: '3.0', synRetries: 5, linearTimeouts: 0 }],
  ['doubles from the first SYN on', 'Linux 3.7 to 6.4', { release: '3.7', synRetries: 6, linearTimeouts: 0 }],
  ['has a maximum to set', 'Linux 6.15 and later', { release: '6.15', synRetries: 6, linearTimeouts: 4 }],
])('the kernel %s', async (_, choice, expected) => {
  await choose(choice)
  expect(kernel()).toEqual(expected)
})

test.each<[string, string, string]>([
  [
    'Linux 6.5 to 6.14',
    '6',
    'SYNs are sent at 0, 1, 2, 3, 4, 5, 7, 11, 19, 35, 67 s. The attempt times out after 131 s.',
  ],
  ['Linux 3.7 to 6.4', '6', 'SYNs are sent at 0, 1, 3, 7, 15, 31, 63 s. The attempt times out after 127 s.'],
  ['Linux before 3.1', '5', 'SYNs are sent at 0, 3, 9, 21, 45, 93 s. The attempt times out after 189 s.'],
  ['Linux 6.5 to 6.14', '2', 'SYNs are sent at 0, 1, 2, 3, 4, 5 s. The attempt times out after 7 s.'],
])('shows the SYN schedule of %s with %s retries', async (release, retries, schedule) => {
  await choose('No timeout')
  await choose(release)
  await retype('tcp_syn_retries', retries)
  expect(screen.getByText(schedule)).toBeInTheDocument()
})

test.each<[string, string, string, Partial<Extract<Kernel, { release: string }>>]>([
  ['tcp_syn_linear_timeouts', '0', '4', { linearTimeouts: 0 }],
  ['tcp_rto_max_ms', '4000', '120000', { rtoMax: 4000 }],
  ['tcp_retries2', '8', '15', { dataRetries: 8 }],
  ['TCP_USER_TIMEOUT', '30000', '0', { userTimeout: 30_000 }],
  ['tcp_keepalive_time', '60', '7200', { keepalive: { idle: 60_000, interval: 75_000, probes: 9 } }],
  ['tcp_keepalive_intvl', '5', '75', { keepalive: { idle: 7_200_000, interval: 5000, probes: 9 } }],
  ['tcp_keepalive_probes', '3', '9', { keepalive: { idle: 7_200_000, interval: 75_000, probes: 3 } }],
])('sets, marks and resets %s', async (name, text, usual, changed) => {
  await choose('Linux 6.15 and later')
  const fresh = kernel()
  await retype(name, text)
  expect(kernel()).toEqual({ ...fresh, ...changed })
  expect(field(name)).toHaveClass('changed')
  await userEvent.setup().click(openDetails(name).getByRole('button', { name: 'Reset to the default' }))
  expect(kernel()).toEqual(fresh)
  expect(field(name)).toHaveFocus()
  expect(field(name)).not.toHaveClass('changed')
  await retype(name, usual)
  expect(kernel()).toEqual(fresh)
})

test('another release keeps the sysctls that it has and reports the others', async () => {
  await choose('Linux 6.15 and later')
  await retype('tcp_rto_max_ms', '4000')
  await retype('tcp_syn_retries', '3')
  await choose('Linux 3.7 to 6.4')
  expect(kernel()).toEqual({ release: '3.7', synRetries: 3, linearTimeouts: 0 })
  expect(screen.getByRole('status')).toHaveTextContent('this kernel does not support it: tcp_rto_max_ms=4000.')
  await userEvent.setup().click(screen.getByRole('button', { name: 'Undo' }))
  expect(kernel()).toEqual({ release: '6.15', synRetries: 3, linearTimeouts: 4, rtoMax: 4000 })
  expect(screen.queryByRole('status')).toBeNull()
})

test('hides sysctls that the release lacks', async () => {
  await choose('Linux 3.7 to 6.4')
  expect(settingRow('tcp_syn_linear_timeouts')).toBeNull()
  expect(settingRow('tcp_rto_max_ms')).toBeNull()
})

test('invalid text is discarded when the release lacks the sysctl', async () => {
  await retype('tcp_syn_linear_timeouts', '200')
  expect(field('tcp_syn_linear_timeouts')).toBeInvalid()
  expect(screen.getByRole('alert')).toHaveTextContent(/at most 127/)
  await choose('Linux 3.7 to 6.4')
  expect(appState().draft.invalidInputs).toEqual({})
  act(undo)
  expect(field('tcp_syn_linear_timeouts')).toHaveValue('200')
})

test('configures the timer wheel', async () => {
  const user = userEvent.setup()
  await user.selectOptions(screen.getByRole('combobox', { name: 'Kernel timers expire' }), 'late, HZ=250')
  expect(kernel()).toMatchObject({ wheel: { hz: 250, phase: 0 } })
  expect(screen.getByText(/times out after 13[345]\.\d+ s/)).toBeInTheDocument()
  await retype('Jiffies at the start', '2383')
  expect(kernel()).toMatchObject({ wheel: { hz: 250, phase: 2383 } })
  await user.selectOptions(screen.getByRole('combobox', { name: 'Kernel timers expire' }), 'on time')
  expect(kernel()).not.toHaveProperty('wheel')
})

test('resets all kernel settings', async () => {
  await retype('tcp_retries2', '8')
  await retype('TCP_USER_TIMEOUT', '5000')
  await userEvent.setup().click(screen.getByRole('button', { name: 'Reset the kernel settings' }))
  expect(kernel()).toEqual({ release: '6.5', synRetries: 6, linearTimeouts: 4 })
})
