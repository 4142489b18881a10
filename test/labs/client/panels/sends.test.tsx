import { act, render, screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, test } from 'vitest'
import Results from '../../../../src/app/sections/Results.tsx'
import { edit } from '../../../../src/app/state/edits.ts'
import { appState } from '../../../../src/app/state/state.ts'
import { kindOf } from '../../../../src/base/core/trace/trace.ts'
import { setSetting } from '../../../../src/base/scenario/edit/edit.ts'
import { THREW } from '../../../../src/simulation/client/trace/producerEvents.ts'
import { openLab, shown } from '../../../support/page.ts'
import { presetScenario } from '../../../support/run.ts'

beforeEach(() => {
  openLab(presetScenario('buffer-full'))
  render(<Results />)
})

const result = (name: string) => screen.getByRole('article', { name })

test('the results say whether send() blocks, fails immediately or fails after a wait', () => {
  expect(result('Kafka 0.8.2')).toHaveTextContent('behind the records that fill the buffer')
  for (const name of ['Kafka 0.8.2, non-blocking', 'Kafka 3.9'])
    expect(result(name)).toHaveTextContent('BufferExhaustedException')
  expect(screen.getByRole('table')).toHaveTextContent(/fails after 0 ms.*2000 ms, then the Future fails/)
})

test('the difference is a lower bound while a call blocks', () => {
  expect(result('Difference')).toHaveTextContent('at least 8900 ms less')
})

test('the exception links to its event', async () => {
  const link = within(result('Kafka 0.8.2, non-blocking')).getByRole('button', { name: /^BufferExhausted/ })
  await userEvent.setup().click(link)
  const { selected } = appState().view.chosen
  expect(selected?.variant).toBe(1)
  expect(kindOf(shown().traces[1], selected?.event ?? 0)).toBe(THREW)
})

test('a changed setting updates the result', () => {
  act(() => edit((scenario) => setSetting(scenario, 1, 'block.on.buffer.full', 'true')))
  expect(screen.getAllByRole('article')[1]).toHaveTextContent('behind the records that fill the buffer')
})
