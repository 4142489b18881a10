// Scenario files, for scenarios that are too long for a link.

import { formatNumber } from '../../core/text/number.ts'
import { loadAllLabPages } from '../../labs/loadPage.ts'
import { toFile } from '../../scenario/file/write.ts'
import { limits } from '../../scenario/scenario.ts'
import { navigateToScenario, reportLoadError, scenarioWithView } from './addressBar.ts'
import { openDialog, usePanels } from './panels.ts'
import { appState, setAppState } from './state.ts'

const CONFIGURATION_FILE = /\.(properties|env|ya?ml|conf|config|cfg)$|^\.env\./i

const refuse = (what: string, hint: string): void =>
  setAppState({ notice: { kind: 'file', opened: false, problems: [{ path: '', what, hint }] } })

/** Opens a scenario file. Reports all of its problems and ignored keys. */
export async function openFile(file: File): Promise<void> {
  if (file.size > limits.fileBytes)
    return refuse(
      `This file has ${formatNumber(file.size)} bytes.`,
      `The limit is ${formatNumber(limits.fileBytes)} bytes.`,
    )
  // The file's lab is not known until it is parsed.
  const loaded = await Promise.all([import('../../scenario/file.ts'), loadAllLabPages()]).catch(reportLoadError)
  if (!loaded) return
  const bytes = await file.arrayBuffer().catch(() => refuse('It cannot be read.', 'Check that it is not a folder.'))
  if (!bytes) return
  const [{ fromFile, textOfFile }] = loaded
  const read = fromFile(textOfFile(new Uint8Array(bytes)))
  const opened = 'scenario' in read
  if (opened) navigateToScenario(read.scenario)
  const problems = [...(opened ? [] : read.problems), ...(read.warnings ?? [])]
  if (problems.length > 0) setAppState({ notice: { kind: 'file', opened, problems } })
}

/** Opens a dropped file as a scenario or in the configuration check. Returns a function that stops listening. */
export function listenForDroppedFiles(): () => void {
  const handle = (event: DragEvent): void => {
    if (event.defaultPrevented || !event.dataTransfer?.types.includes('Files')) return
    event.preventDefault()
    const [file, another] = event.dataTransfer.files
    if (event.type !== 'drop' || !file) return
    if (!another && (usePanels.getState().dialog === 'doctor' || CONFIGURATION_FILE.test(file.name))) {
      usePanels.setState({ dialog: 'doctor', allSettings: false, fileToCheck: file })
      return
    }
    openDialog(undefined)
    if (another) refuse('Several files were dropped.', 'Drop 1 file.')
    else void openFile(file)
  }
  addEventListener('dragover', handle)
  addEventListener('drop', handle)
  return () => {
    removeEventListener('dragover', handle)
    removeEventListener('drop', handle)
  }
}

/** The current scenario and view, serialized for a file. */
export const fileText = (): string => toFile(scenarioWithView(appState()))
