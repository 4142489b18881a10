// A question as a file: for those that are too long for a link.

import { loadAllLabPages } from '../../labs/loadPage.ts'
import { fromFile, toFile } from '../../scenario/file.ts'
import { limits } from '../../scenario/scenario.ts'
import { navigateToScenario, reportLoadError, scenarioWithView } from './addressBar.ts'
import { appState, setAppState } from './state.ts'

const reportFileError = (what: string): void => setAppState({ trouble: { kind: 'link', what } })

/** Opens a question from a file, or says what is wrong with it. */
export async function openFile(file: File): Promise<void> {
  if (file.size > limits.fileBytes) {
    return reportFileError(`This file holds ${file.size} bytes; ${limits.fileBytes} are possible. Nothing was opened.`)
  }
  // Its text alone tells which lab it is about.
  try {
    await loadAllLabPages()
  } catch (error) {
    return reportLoadError(error)
  }
  const read = fromFile(await file.text())
  if ('scenario' in read) return navigateToScenario(read.scenario)
  const [first, ...more] = read.problems
  const where = first?.path ? `At ${first.path}: ` : ''
  const rest = more.length > 0 ? ` There are ${more.length} more problems.` : ''
  reportFileError(`${where}${first?.what ?? ''} ${first?.hint ?? ''}${rest} Nothing of this file was opened.`)
}

/** The question on the screen as the text of a file. */
export const fileText = (): string => toFile(scenarioWithView(appState()))
