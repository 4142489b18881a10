// Reads the link, runs its scenario and mounts the page when the first result is there, so that it appears complete.

import { type ReactNode, StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import { App } from './app/App.tsx'
import { LoadError } from './app/controls/ErrorBoundary.tsx'
import { followAddress, openAddress } from './app/state/addressBar.ts'
import { askFirst, firstResult, start } from './app/state/run.ts'
import { startLetters, startTheme } from './app/state/theme.ts'

startTheme()
startLetters()
start()

async function firstScreen(): Promise<ReactNode> {
  try {
    await openAddress()
  } catch (error) {
    return <LoadError reason={error instanceof Error ? error.message : String(error)} />
  }
  askFirst()
  followAddress()
  await firstResult
  return <App />
}

void firstScreen().then((screen) => {
  const root = document.getElementById('root')
  if (root) createRoot(root).render(<StrictMode>{screen}</StrictMode>)
})
