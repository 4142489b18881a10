// Reads the link and runs its scenario. Mounts the page after the first result, so that the first render is complete.

import { type ReactNode, StrictMode, startTransition } from 'react'
import { createRoot } from 'react-dom/client'
import { createWorker, createWorkerClient } from '../analysis/workers/client.ts'
import { pool, preparePool } from '../analysis/workers/pagePool.ts'
import { App, reviewScreen } from '../app/App.tsx'
import { EffectsBeforePaint } from '../app/controls/EffectsBeforePaint.tsx'
import { LoadError } from '../app/controls/ErrorBoundary.tsx'
import { Computing } from '../app/frame/Computing.tsx'
import { liveParts } from '../app/live/WithLive.tsx'
import { presentScreen } from '../app/present/presentScreen.ts'
import { resultsPanel } from '../app/results/ResultsTab.tsx'
import { openInitialUrl, restoreEscapedHash, startUrlSync } from '../app/state/addressBar.ts'
import { analyzeRuns } from '../app/state/analysis.ts'
import { opensOnResults } from '../app/state/panels.ts'
import { prepareRuns } from '../app/state/pictureRuns.ts'
import { initLetterShortcuts, initTheme } from '../app/state/preferences.ts'
import { firstResult, releaseWorker, runCurrentScenario, startWorker } from '../app/state/run.ts'
import { shownRoute } from '../app/state/shownRoute.ts'
import { appState, isReview } from '../app/state/state.ts'
import { hidesFuture } from '../app/state/view/hiddenFuture.ts'
import { loadFont } from '../app/styles/font.ts'
import { prepareSweep } from '../app/sweep/WithSweep.tsx'
import { runPictures } from '../app/timeline/Timelines.tsx'
import { errorMessage } from '../base/core/errorMessage.ts'
import { provideLabsToPage } from '../labs/forPage.ts'
import { provideToolsToPage } from '../tools/forPage.ts'

provideLabsToPage()
provideToolsToPage()
restoreEscapedHash()
analyzeRuns()

let firstLab: string | undefined

/** The workers load the engine while the page loads its own part of the lab. */
function startWorkers(lab: string): void {
  if (firstLab) return
  firstLab = lab
  startWorker((onReply) => createWorkerClient(onReply, () => createWorker(lab)))
  preparePool(lab)
}

/** Startup runs in short tasks, so that a slow phone stays responsive. */
const nextTask = (): Promise<void> => new Promise((resolve) => setTimeout(resolve))

/** A slow first run shows its progress and Stop, before there is a page. */
async function waitForFirstResult(): Promise<void> {
  const element = Object.assign(document.createElement('div'), { className: 'first-run' })
  document.body.prepend(element)
  const status = createRoot(element)
  status.render(<Computing />)
  await firstResult
  status.unmount()
  element.remove()
}

async function firstScreen(): Promise<ReactNode> {
  const font = loadFont()
  await nextTask()
  initTheme()
  initLetterShortcuts()
  const isEmbedded = new URLSearchParams(location.search).has('embed')
  const [embed] = await Promise.all([isEmbedded && import('../app/embed/Embed.tsx'), openInitialUrl(startWorkers)])
  await nextTask()
  runCurrentScenario()
  if (!embed) startUrlSync()
  if (isReview(appState())) {
    // A review has no run in the lab, so its picture takes the worker that has loaded the engine.
    prepareRuns(releaseWorker())
    if (!appState().view.chosen.draft) pool.prepare({ isLong: true })
    return Promise.all([font, reviewScreen.load()]).then(() => <App />)
  }
  const { view, draft } = appState()
  const picture = view.chosen.tab === 'sweep' ? prepareSweep(draft.scenario) : runPictures.load()
  const hasResults = !embed && view.chosen.tab !== 'sweep' && opensOnResults(draft.scenario)
  await Promise.all([font, waitForFirstResult(), picture, hasResults && resultsPanel.load()])
  if (hidesFuture(appState())) await liveParts.load()
  if (shownRoute().screen === 'slides') await Promise.allSettled([presentScreen.load()])
  return embed ? <embed.default /> : <App />
}

const loadError = (error: unknown): ReactNode => <LoadError reason={errorMessage(error)} />

void firstScreen()
  .catch(loadError)
  .then((screen) => {
    const root = document.getElementById('root')
    // A transition renders in short slices.
    if (root)
      startTransition(() =>
        createRoot(root).render(
          <StrictMode>
            {screen}
            <EffectsBeforePaint />
          </StrictMode>,
        ),
      )
  })
