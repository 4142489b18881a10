import { render, screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeAll, beforeEach, expect, test } from 'vitest'
import { appState } from '../../../../src/app/state/state.ts'
import { variant } from '../../../../src/labs/client/presets/world.ts'
import { producerScenario, send } from '../../../support/client/producer.ts'
import { CompleteForm, enter, loadFormsOf, openDetails, settingField } from '../../../support/form.tsx'
import { currentScenario, openLab, shown } from '../../../support/page.ts'

beforeAll(() => loadFormsOf('requests'))

const K39 = 'Kafka 3.9'

beforeEach(() => {
  openLab(producerScenario({ calls: [send(0)], variants: [variant('Kafka 2.0', '2.0'), variant(K39, '3.9')] }))
  render(<CompleteForm />)
})

const field = (key: string) => settingField(key, 1)
const set = (key: string, text: string) => enter(field(key), text)
const notesOfSettings = () => [...document.querySelectorAll('.setting [role=note]')]
const producer = () => currentScenario().variants[1]?.config.producer

test('record settings come before the advanced ones', () => {
  const keys = [...document.querySelectorAll<HTMLElement>('.setting')].map(({ dataset }) => dataset.input)
  for (const key of ['request.timeout.ms', 'delivery.timeout.ms', 'linger.ms'])
    expect(keys.slice(0, keys.indexOf('reconnect.backoff.ms'))).toContain(key)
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
  const notes = notesOfSettings()
  // One note each for request.timeout.ms and linger.ms, because the rule involves both.
  expect(notes).toHaveLength(2)
  expect(notes[0]).toHaveTextContent(/delivery\.timeout\.ms in Kafka 3.9: Kafka rejects values below/)
  await user.click(within(notes[0] as HTMLElement).getByRole('button', { name: 'Go to the setting' }))
  expect(field('delivery.timeout.ms')).toHaveFocus()
  set('request.timeout.ms', '30000')
  expect(screen.queryByRole('alert')).toBeNull()
  expect(appState().notice).toBeUndefined()
})

test('X2: both fields explain a raised delivery timeout', () => {
  set('request.timeout.ms', '130000')
  expect(screen.getByText(/The producer raises this to 1300\d\d\sms/)).toBeVisible()
  openDetails('request.timeout.ms')
  expect(screen.getByText(/Kafka raises delivery\.timeout\.ms to 130000/)).toBeVisible()
  openDetails('delivery.timeout.ms')
  expect(screen.getByText(/^Kafka raises this setting to linger\.ms \+ request\.timeout\.ms/)).toBeVisible()
})

test('X6: both fields explain that retries=0 disables idempotence', () => {
  set('retries', '0')
  openDetails('retries')
  expect(screen.getByText(/With 0, Kafka disables idempotence/)).toBeVisible()
  openDetails('enable.idempotence')
  expect(screen.getByText(/^Kafka disables idempotence because of retries/)).toBeVisible()
})

test('X6: explicit idempotence rejects retries=0 at both fields', async () => {
  const user = userEvent.setup()
  set('retries', '0')
  await user.selectOptions(field('enable.idempotence'), 'true')
  expect(screen.getByRole('alert')).toHaveTextContent(/Kafka rejects 0, because enable\.idempotence=true/)
  expect(notesOfSettings()[0]).toHaveTextContent(
    /retries in Kafka 3.9: Kafka rejects 0, because enable\.idempotence=true/,
  )
})
