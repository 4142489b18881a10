import { act, render, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, test } from 'vitest'
import { SideColumn } from '../../src/app/frame/SideColumn.tsx'
import { listenForShortcuts } from '../../src/app/frame/shortcuts.ts'
import { edit } from '../../src/app/state/edits.ts'
import { selectEvent } from '../../src/app/state/view/view.ts'
import { setWorld } from '../../src/base/scenario/edit/edit.ts'
import { openLab } from '../support/page.ts'

beforeEach(() => {
  openLab()
  render(<SideColumn />)
  return listenForShortcuts(() => undefined)
})

const open = (name: string) => userEvent.click(screen.getByRole('tab', { name }))
const current = () => screen.getByRole('tab', { selected: true })

test('/ focuses the event search from any tab, before and after the list is loaded', async () => {
  for (const tab of ['Why', 'Events', 'Why', 'Events']) {
    await open(tab)
    await userEvent.keyboard('/')
    await waitFor(() => expect(screen.getByRole('searchbox')).toHaveFocus())
    expect(screen.getByRole('searchbox')).toHaveValue('')
  }
})

test('Events keeps its search and filters while another tab is shown', async () => {
  await open('Events')
  await userEvent.type(await screen.findByRole('searchbox'), 'ready')
  await userEvent.click(screen.getByText('More filters'))
  await userEvent.selectOptions(screen.getByLabelText('Component'), 'broker 3')
  await open('Why')
  expect(screen.queryByRole('searchbox')).toBeNull()
  await open('Events')
  expect(screen.getByRole('searchbox')).toHaveValue('ready')
  expect(screen.getByLabelText('Component')).toHaveValue('broker 3')
})

test('the arrow keys move through the tabs and wrap around', async () => {
  await open('Results')
  await userEvent.keyboard('{ArrowLeft}')
  expect(current()).toHaveTextContent('Events')
  await userEvent.keyboard('{ArrowRight}')
  expect(screen.getByRole('tabpanel')).toHaveAccessibleName('Results')
  expect(current()).toHaveFocus()
})

test('selecting an event opens Why unless Events is shown, and an edit keeps the tab', async () => {
  act(() => selectEvent(1, 5))
  expect(current()).toHaveTextContent('Why')
  await open('Events')
  act(() => edit((scenario) => setWorld(scenario, { latency: 20 })))
  expect(current()).toHaveTextContent('Events')
  act(() => selectEvent(0, 0))
  expect(current()).toHaveTextContent('Events')
})
