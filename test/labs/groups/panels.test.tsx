import { render, screen } from '@testing-library/react'
import { beforeAll, expect, test } from 'vitest'
import { layOutInputs } from '../../../src/app/scenario/inputs/layout.ts'
import { setNodeCount } from '../../../src/base/scenario/edit/edit.ts'
import { lab } from '../../../src/labs/groups/lab.ts'
import { CompleteForm, enter, loadFormsOf } from '../../support/form.tsx'
import { openLab } from '../../support/page.ts'

beforeAll(() => loadFormsOf('groups'))

function type(label: string, value: string): void {
  openLab(lab.blank)
  render(<CompleteForm />)
  enter(screen.getByLabelText(label), value)
}

test('the timeout checks explain a slow batch', () => {
  type('Time per record', '1 s')
  expect(screen.getByText('Timeout checks').closest('details')).toHaveTextContent(
    /A batch can take too long.*enough for 148 records/,
  )
})

test('a number out of range is reported with the limit of this lab', () => {
  type('Partitions', '1001')
  expect(screen.getByRole('alert')).toHaveTextContent('The number of partitions must be at most 1000.')
})

test('a scenario without a preset has one field for the number of consumers', () => {
  const { rows } = layOutInputs(setNodeCount(lab.blank, 2))
  expect(rows.map(({ id }) => id).slice(0, 2)).toEqual(['nodes', 'partitions'])
})
