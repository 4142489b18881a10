import { render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import Share from '../../src/app/frame/Share.tsx'
import * as addressBar from '../../src/app/state/addressBar.ts'
import { openLab } from '../support/page.ts'

beforeEach(() => {
  openLab()
  // This installs a fake clipboard.
  userEvent.setup()
  render(<Share />)
})

afterEach(() => vi.restoreAllMocks())

const button = () => screen.getByRole('button', { name: 'Share' })

test('Share says what the link contains, then copies it', async () => {
  expect(button()).toHaveAccessibleDescription(/contains broker names and settings/)
  await userEvent.click(button())
  expect(await navigator.clipboard.readText()).toBe(`${location.origin}/${location.search}#c1.two-dead.1`)
  expect(screen.getByRole('status')).toHaveTextContent(/^Link copied.*works only on this computer/)
})

test('Share points to the address bar if the browser refuses to copy', async () => {
  vi.spyOn(navigator.clipboard, 'writeText').mockRejectedValue(new Error('denied'))
  await userEvent.click(button())
  expect(screen.getByRole('status')).toHaveTextContent('Copy the link from the address bar.')
})

test('Share warns about the length of a long link', async () => {
  vi.spyOn(addressBar, 'linkOf').mockReturnValue('x'.repeat(1501))
  await userEvent.click(button())
  expect(screen.getByRole('status')).toHaveTextContent('1501 characters, too many for some chat programs')
})

test('Share offers a file if the scenario does not fit in a link', async () => {
  vi.spyOn(addressBar, 'linkOf').mockReturnValue('x'.repeat(1_000_000))
  const write = vi.spyOn(navigator.clipboard, 'writeText')
  await userEvent.click(button())
  expect(screen.getByText('Save as a file')).toBeInTheDocument()
  expect(write).not.toHaveBeenCalled()
})
