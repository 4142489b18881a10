// Opens an example in the page's store, as a click in the gallery does, and makes edits to it.

import { vi } from 'vitest'
import { runTrialsHere } from '../../../src/analysis/results/runScenario.ts'
import { pool } from '../../../src/analysis/workers/pagePool.ts'
import { loadPage } from '../../../src/app/state/loadPage.ts'
import { startWorker } from '../../../src/app/state/run.ts'
import { appState, initialAppState, setAppState } from '../../../src/app/state/state.ts'
import { createNewScenario } from '../../../src/app/state/switchLab.ts'
import { replaceScenario } from '../../../src/app/state/undo.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { decode } from '../../../src/base/scenario/link/link.ts'
import { replyTo } from '../../support/worker.ts'
import type { UserEdit } from './gestures.ts'
import { readScreen, type Screen } from './screen.ts'

export const openExample = (id: string): Promise<Screen> => openInStore(presetOf(id).scenario)

async function openInStore(scenario): Promise<Screen> {
  const page = await loadPage(scenario.lab)
  setAppState({ ...initialAppState, draft: { scenario, page, invalidInputs: {} } }, true)
  startWorker((onReply) => ({ send: (request) => onReply(replyTo(request)), close: () => undefined }))
  replaceScenario(scenario, page)
  return readScreen()
}

/** Makes an edit, calls `read` while the page shows its result, and then puts the page back as it was. */
export function tryEdit<Result>(edit: UserEdit, read: () => Result): Result {
  const state = appState()
  edit.perform()
  const result = read()
  setAppState(state, true)
  return result
}

/** Makes a click that can search for a seed, and waits until the page has drawn its run. */
export async function clickAndWait(click: () => void): Promise<void> {
  const runTrials = vi.spyOn(pool, 'runTrials').mockImplementation(async (trials) => runTrialsHere(trials))
  try {
    click()
    await vi.dynamicImportSettled()
  } finally {
    runTrials.mockRestore()
  }
}

/** Opens a healthy system, as a click under New does. */
export async function openNew(lab: string): Promise<Screen> {
  return openInStore(createNewScenario(lab))
}

/** Opens a link. */
export const openLinked = (link: string): Promise<Screen> => openInStore(decode(link).scenario)
