import { render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, test } from 'vitest'
import { Menu } from '../../src/app/controls/Menu.tsx'

const opener = () => screen.getByRole('button', { name: 'View' })

beforeEach(async () => {
  render(
    <>
      <Menu label="View" button="View">
        {(close) => (
          <>
            <button type="button" onClick={close}>
              Reset
            </button>
            <button type="button" disabled>
              Zoom
            </button>
            <input type="checkbox" />
          </>
        )}
      </Menu>
      <input />
      <p>Outside</p>
    </>,
  )
  await userEvent.click(opener())
})

test.each([
  ['a command', '{ArrowDown}{Enter}'],
  ['Escape', '{ArrowDown}{Escape}'],
  ['its button', '{Enter}'],
])('%s closes the menu and leaves the focus on its button', async (_, keys) => {
  await userEvent.keyboard(keys)
  expect(screen.queryByText('Reset')).toBeNull()
  expect(opener()).toHaveFocus()
})

test('a click outside closes the menu, and a click on a checkbox does not', async () => {
  await userEvent.click(screen.getByRole('checkbox'))
  expect(opener()).toHaveAttribute('aria-expanded', 'true')
  await userEvent.click(screen.getByText('Outside'))
  expect(opener()).toHaveAttribute('aria-expanded', 'false')
})

test('tabbing out closes the menu', async () => {
  await userEvent.keyboard('{ArrowUp}{Tab}')
  expect(screen.getByRole('textbox')).toHaveFocus()
  expect(screen.queryByText('Reset')).toBeNull()
})

test('the arrow keys skip disabled items and wrap around', async () => {
  await userEvent.keyboard('{ArrowDown}{ArrowDown}')
  expect(screen.getByRole('checkbox')).toHaveFocus()
  await userEvent.keyboard('{ArrowDown}')
  expect(screen.getByText('Reset')).toHaveFocus()
})
