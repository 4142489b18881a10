import { render, screen } from '@testing-library/react'
import { lazy, Suspense } from 'react'
import { expect, test, vi } from 'vitest'
import { ErrorBoundary } from '../../src/app/controls/ErrorBoundary.tsx'
import { openFile } from '../../src/app/state/files.ts'
import * as loadPage from '../../src/app/state/loadPage.ts'
import { appState } from '../../src/app/state/state.ts'
import { openLab } from '../support/page.ts'

test('opening a file reports an error if its lab cannot be loaded', async () => {
  const load = vi.spyOn(loadPage, 'loadPage').mockRejectedValue(new Error('404'))
  openLab()
  await openFile(new File(['{ "lab": "quorum" }'], 'scenario.json'))
  load.mockRestore()
  expect(appState().notice).toEqual({ kind: 'load', reason: '404' })
})

test('a part that fails to load shows an error, and the rest of the page stays', async () => {
  vi.spyOn(console, 'error').mockImplementation(() => undefined)
  const Lost = lazy(() => Promise.reject(new Error('404')))
  render(
    <>
      <p>The rest</p>
      <ErrorBoundary>
        <Suspense>
          <Lost />
        </Suspense>
      </ErrorBoundary>
    </>,
  )
  expect(await screen.findByRole('alert')).toHaveTextContent('Part of the page could not be loaded: 404.')
  expect(screen.getByRole('button', { name: 'Reload' })).toBeVisible()
  expect(screen.getByText('The rest')).toBeVisible()
})
