import { act, fireEvent, render, screen, waitFor } from '@testing-library/react'
import { expect, test } from 'vitest'
import Explanation from '../../src/app/sections/Explanation.tsx'
import { edit } from '../../src/app/state/edits.ts'
import { startWorker } from '../../src/app/state/run.ts'
import { appState } from '../../src/app/state/state.ts'
import { undo } from '../../src/app/state/undo.ts'
import { timeOf } from '../../src/base/core/trace/trace.ts'
import { setSeed } from '../../src/base/scenario/edit/edit.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { currentScenario, openLab, shown } from '../support/page.ts'
import { latestScenario, presetScenario } from '../support/run.ts'
import { replyTo } from '../support/worker.ts'

function open(scenario: Scenario): void {
  openLab(scenario)
  render(<Explanation />)
}

const click = (name: string | RegExp) => fireEvent.click(screen.getByRole('button', { name }))
const outcomes = () => screen.getAllByRole('status').map(({ textContent }) => textContent)

test('a click is 1 undo step, and the outcome and its moment wait for the run', () => {
  open(latestScenario('tick'))
  let respond = (): void => undefined
  startWorker((onReply) => ({
    send(request) {
      respond = () => onReply(replyTo(request))
    },
    close: () => undefined,
  }))
  click('Raise the longer backoff to 7 s')
  expect(outcomes()).toEqual([''])
  act(() => respond())
  expect(outcomes()).toEqual([
    'The client checks its timeouts less often, so it notices the setup timeout only after 14 s.',
  ])
  const { variant, event } = appState().view.chosen.selected ?? expect.unreachable()
  expect([variant, Math.round(timeOf(shown().traces[variant], event) / 1000)]).toEqual([1, 14])
  act(undo)
  expect(outcomes()).toEqual([''])
  expect(currentScenario()).toEqual(latestScenario('tick'))
})

test('each thing starts from the latest revision, and a further edit hides its outcome', () => {
  open(presetScenario('two-dead-of-three'))
  click('Set the setup timeout to 3 s')
  expect(outcomes()).toEqual([expect.stringContaining('262 s'), ''])
  click('Set tcp_syn_retries=5')
  expect(outcomes()).toEqual(['', expect.stringContaining('still waits 10 s')])
  act(() => edit((scenario) => setSeed(scenario, 99)))
  expect(outcomes()).toEqual(['', ''])
  expect(screen.queryByText('Restore the example')).toBeNull()
})

test('a thing that removes the premise stays visible, and the preset can be restored', async () => {
  open(latestScenario('max-block'))
  click('Let the faults never end')
  expect(screen.getByText(/no longer applies/)).toBeVisible()
  expect(outcomes()).toEqual([expect.stringContaining('after 60 s')])
  click('Restore the example')
  await waitFor(() => expect(currentScenario()).toEqual(latestScenario('max-block')))
  expect(screen.getByRole('button', { name: 'Let the faults never end' })).toHaveFocus()
})
