import { fireEvent, render, screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { appState } from '../../../src/app/state/state.ts'
import { lab } from '../../../src/labs/groups/lab.ts'
import Advice from '../../../src/labs/groups/panels/Advice.tsx'
import World from '../../../src/labs/groups/panels/World.tsx'
import { openLab } from '../../support/page.ts'

function type(label: string, value: string): void {
  openLab(lab.form.newScenario())
  render(<World />)
  fireEvent.change(screen.getByLabelText(label), { target: { value } })
}

test('a click applies the advice, and the focus moves to the new verdict', () => {
  type('Time per record', '1 s')
  render(<Advice />)
  fireEvent.click(screen.getByLabelText('Apply max.poll.records=148 to A'))
  expect(appState().draft.scenario.variants[0].config).toEqual({ group: { 'max.poll.records': 148 } })
  expect(document.activeElement).toHaveTextContent(/^The settings are enough\. A full batch takes 148 records/)
})

test('a number out of range is reported with the limit of this lab', () => {
  type('Partitions', '201')
  expect(screen.getByRole('alert')).toHaveTextContent('The number of partitions must be at most 200.')
})
