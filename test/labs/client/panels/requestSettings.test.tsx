import { render, screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, test } from 'vitest'
import { Settings } from '../../../../src/app/scenario/form/Settings.tsx'
import { appState } from '../../../../src/app/state/state.ts'
import { variant } from '../../../../src/labs/client/presets/world.ts'
import { producerScenario, send } from '../../../support/client/producer.ts'
import { enter } from '../../../support/form.tsx'
import { currentScenario, openLab, shown } from '../../../support/page.ts'

const K39 = 'Kafka 3.9'

beforeEach(() => {
  openLab(producerScenario({ calls: [send(0)], variants: [variant('Kafka 2.0', '2.0'), variant(K39, '3.9')] }))
  render(<Settings />)
})

const field = (key: string) => screen.getByRole('textbox', { name: `${key}, ${K39}` })
const set = (key: string, text: string) => enter(field(key), text)
const producer = () => currentScenario().variants[1]?.config.producer

test('record settings come before the advanced ones', () => {
  const [, first, advanced] = screen.getAllByRole('rowgroup', { hidden: true })
  const keys = within(first as HTMLElement)
    .getAllByRole('rowheader', { hidden: true })
    .map(({ textContent }) => textContent)
  expect(keys[0]).toBe('request.timeout.ms')
  expect(keys).toContain('delivery.timeout.ms')
  expect(keys).not.toContain('reconnect.backoff.ms')
  expect(
    within(advanced as HTMLElement).getByRole('rowheader', { name: 'reconnect.backoff.ms', hidden: true }),
  ).toBeInTheDocument()
})

test('X2: a request timeout above the delivery timeout is rejected at both fields', async () => {
  const user = userEvent.setup()
  set('delivery.timeout.ms', '40000')
  const before = shown()
  set('request.timeout.ms', '50000')
  expect(producer()).toEqual({ 'delivery.timeout.ms': 40_000, 'request.timeout.ms': 50_000 })
  expect(shown()).toBe(before)
  expect(screen.getByRole('alert')).toHaveTextContent(
    /Kafka rejects values below linger\.ms \+ request\.timeout\.ms \(50000\)/,
  )
  const notes = screen.getAllByRole('note')
  // One note each for request.timeout.ms and linger.ms, because the rule involves both.
  expect(notes).toHaveLength(2)
  expect(notes[0]).toHaveTextContent(/delivery\.timeout\.ms in Kafka 3.9: Kafka rejects values below/)
  await user.click(within(notes[0] as HTMLElement).getByRole('button', { name: 'Go to the setting' }))
  expect(field('delivery.timeout.ms')).toHaveFocus()
  set('request.timeout.ms', '30000')
  expect(screen.queryByRole('alert')).toBeNull()
  expect(appState().notice).toBeUndefined()
})

test('X2: both fields explain a raised delivery timeout', async () => {
  const user = userEvent.setup()
  set('request.timeout.ms', '130000')
  expect(screen.getByText(/effective: 130.000/)).toBeVisible()
  await user.click(field('request.timeout.ms'))
  expect(screen.getByText(/Kafka raises delivery\.timeout\.ms to 130000/)).toBeVisible()
  await user.click(field('delivery.timeout.ms'))
  expect(screen.getByText(/^Kafka raises this setting to linger\.ms \+ request\.timeout\.ms/)).toBeVisible()
})

test('X6: both fields explain that retries=0 disables idempotence', async () => {
  const user = userEvent.setup()
  set('retries', '0')
  await user.click(field('retries'))
  expect(screen.getByText(/With 0, Kafka disables idempotence/)).toBeVisible()
  await user.click(screen.getByRole('combobox', { name: `enable.idempotence, ${K39}` }))
  expect(screen.getByText(/^Kafka disables idempotence because of retries/)).toBeVisible()
})

test('X6: explicit idempotence rejects retries=0 at both fields', async () => {
  const user = userEvent.setup()
  set('retries', '0')
  await user.selectOptions(screen.getByRole('combobox', { name: `enable.idempotence, ${K39}` }), 'true')
  expect(screen.getByRole('alert')).toHaveTextContent(/Kafka rejects 0, because enable\.idempotence=true/)
  expect(screen.getByRole('note')).toHaveTextContent(
    /retries in Kafka 3.9: Kafka rejects 0, because enable\.idempotence=true/,
  )
})
