import { act, render, screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, test } from 'vitest'
import { ResultCards } from '../../../../src/app/results/ResultCards.tsx'
import { edit } from '../../../../src/app/state/edits.ts'
import { reportDrawn } from '../../../../src/app/state/run.ts'
import { appState } from '../../../../src/app/state/state.ts'
import { kindOf } from '../../../../src/core/trace/trace.ts'
import { THREW } from '../../../../src/labs/client/trace/producerEvents.ts'
import { setSetting } from '../../../../src/scenario/edit/edit.ts'
import { openLab, shown } from '../../../support/page.ts'
import { presetScenario } from '../../../support/run.ts'

beforeEach(async () => {
  openLab(presetScenario('buffer-full'))
  render(<ResultCards />)
  reportDrawn(shown())
  await expect
    .poll(() => card('0.8.2 waits for ever').textContent, { timeout: 20_000 })
    .toContain('still wait for memory')
})

const card = (name: string) => screen.getByRole('article', { name })

test('cards answer when send() begins to fail: never, at once, after so long', () => {
  expect(card('0.8.2 waits for ever')).toHaveTextContent(/^never send\(\) fails/)
  expect(card('0.8.2 does not wait')).toHaveTextContent(/^at once send\(\) fails/)
  expect(card('3.9, 2 s to block')).toHaveTextContent(/^2000 ms until send\(\) fails/)
  expect(card('3.9, 2 s to block')).toHaveTextContent(/fails with a BufferExhaustedException after 2 s, eight times/)
})

test('the blue card has a number and the setting that makes it', () => {
  const gap = card('The difference')
  expect(gap).toHaveTextContent(/at least 10.90 s sooner/)
  expect(gap).toHaveTextContent('block.on.buffer.full = true lets it wait for ever')
})

test('what happened at once leads to its row', async () => {
  const user = userEvent.setup()
  await user.click(within(card('0.8.2 does not wait')).getByRole('button', { name: /^at once/ }))
  const { selected } = appState()
  expect(selected?.variant).toBe(1)
  expect(kindOf(shown().answers[1]?.trace as never, selected?.row ?? 0)).toBe(THREW)
})

test('a setting that is turned says what was there before', async () => {
  act(() => edit((scenario) => setSetting(scenario, 1, 'block.on.buffer.full', 'true')))
  expect(card('0.8.2 does not wait')).toHaveTextContent(/^never send\(\) fails/)
  await expect.poll(() => card('0.8.2 does not wait').textContent, { timeout: 20_000 }).toContain('before: at once')
})
