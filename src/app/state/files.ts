// Scenario files, for scenarios that are too long for a link.

import { formatCount } from '../../core/text/grammar.ts'
import { formatNumber } from '../../core/text/number.ts'
import { loadAllLabPages } from '../../labs/loadPage.ts'
import { fromFile, toFile } from '../../scenario/file.ts'
import { describeProblem } from '../../scenario/parse/reader.ts'
import { limits } from '../../scenario/scenario.ts'
import { navigateToScenario, reportLoadError, scenarioWithView } from './addressBar.ts'
import { appState, setAppState } from './state.ts'

const reportFileError = (what: string): void => setAppState({ notice: { kind: 'link', what } })

/** Opens a scenario file, or reports why it is invalid. */
export async function openFile(file: File): Promise<void> {
  if (file.size > limits.fileBytes) {
    return reportFileError(
      `This file has ${formatNumber(file.size)} bytes. The limit is ${formatNumber(limits.fileBytes)} bytes. It was not opened.`,
    )
  }
  // The file's lab is not known until it is parsed.
  try {
    await loadAllLabPages()
  } catch (error) {
    return reportLoadError(error)
  }
  const read = fromFile(await file.text())
  if ('scenario' in read) return navigateToScenario(read.scenario)
  const [first, ...more] = read.problems
  const rest = more.length > 0 ? ` The file has ${formatCount(more.length, 'more problem')}.` : ''
  reportFileError(`${describeProblem(first)}${rest} The file was not opened.`)
}

/** The current scenario and view, serialized for a file. */
export const fileText = (): string => toFile(scenarioWithView(appState()))
