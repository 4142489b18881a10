import { act, fireEvent, render, screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { Why } from '../../src/app/results/Why.tsx'
import { edit } from '../../src/app/state/edits.ts'
import { setWorld } from '../../src/base/scenario/edit/edit.ts'
import { loadPart } from '../../src/base/scenario/labs.ts'
import { openLab } from '../support/page.ts'
import { latestScenario } from '../support/run.ts'

const offer = { name: /^Try this/ }

function open() {
  openLab(latestScenario('offline-servers'))
  render(<Why />)
}

test('Why offers the things to try one after another, each with its outcome', async () => {
  const things = (await loadPart('client', 'thingsToTry'))['offline-servers']
  open()
  for (const { action, outcome } of things) {
    const button = await screen.findByRole('button', offer)
    expect(button).toHaveTextContent(action)
    fireEvent.click(button)
    expect(document.querySelector('.try-this p')).toHaveTextContent(outcome.split('{')[0].trim())
  }
  expect(screen.queryByRole('button', offer)).toBeNull()
})

test('nothing is offered that would undo an edit of the user', async () => {
  open()
  await screen.findByRole('button', offer)
  act(() => edit((scenario) => setWorld(scenario, { latency: 17 })))
  expect(screen.queryByRole('button', offer)).toBeNull()
})
