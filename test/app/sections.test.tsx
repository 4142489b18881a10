import { act, fireEvent, render, screen, waitFor, within } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { Header } from '../../src/app/frame/Header.tsx'
import { destinationsOf } from '../../src/app/sections/list.ts'
import { Sections } from '../../src/app/sections/Sections.tsx'
import { usePanels } from '../../src/app/state/panels.ts'
import { appState } from '../../src/app/state/state.ts'
import { labOf } from '../../src/base/scenario/labs.ts'
import { openLab } from '../support/page.ts'

afterEach(() => vi.useRealTimers())

function chooseFromMenu(title: string): void {
  fireEvent.click(screen.getByLabelText('Menu'))
  fireEvent.click(within(screen.getByRole('group', { name: 'Menu' })).getByText(title))
}

test.each([
  ['replication', 'Real brokers'],
  ['replication', 'What each release promises'],
])('in the %s lab, "%s" is closed at first and opens from the search', async (lab, name) => {
  openLab(labOf({ lab }).presets[0].scenario)
  render(
    <>
      <Header />
      <Sections />
    </>,
  )
  const section = screen.getByRole('region', { name })
  const toggle = within(section).getByRole('button', { expanded: false })
  act(() =>
    destinationsOf(appState().draft.page.sections)
      .find(({ title }) => title === name)
      .open(),
  )
  await waitFor(() => expect(section).toHaveFocus())
  await waitFor(() => expect(section.querySelector('.section-body')).toHaveTextContent(/.{40}/))
  expect(within(section).queryByRole('alert')).toBeNull()
  fireEvent.click(toggle)
  expect(section.textContent).toBe(name)
})

test('the menu opens the help', () => {
  openLab()
  render(<Header />)
  chooseFromMenu('Help and keys')
  expect(usePanels.getState().dialog).toBe('help')
})

test('the replication lab has no timers and no random seeds', () => {
  openLab(labOf({ lab: 'replication' }).presets[0].scenario)
  render(<Sections />)
  expect(screen.queryByText(/Timers|Random seeds/)).toBeNull()
})
