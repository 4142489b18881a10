// Scenario files, for scenarios that are too long for a link.

import { toFile } from '../../base/scenario/file/write.ts'
import { loadAll } from '../../base/scenario/labs.ts'
import { limits } from '../../base/scenario/limits.ts'
import { navigateToScenario } from './addressBar.ts'
import { reportLoadError } from './loadError.ts'
import { openDialog, usePanels } from './panels.ts'
import { appState, setAppState } from './state.ts'
import { scenarioWithView } from './view/storedView.ts'

const CONFIGURATION_FILE = /\.(properties|log|gz|env|ya?ml|conf|config|cfg)$|^\.env\./i

const refuse = (what: string, hint: string): void =>
  setAppState({ notice: { kind: 'file', opened: false, problems: [{ path: '', what, hint }] } })

/** Opens a scenario file or an export. Reports all of its problems and ignored keys. */
export async function openFile(file: File): Promise<void> {
  const loaded = await loadAll('lab', 'convert')
    .then(() => import('../../analysis/export/reopen.ts'))
    .catch(reportLoadError)
  if (!loaded) return
  const start = file.slice(0, limits.fileBytes)
  const bytes = await start.arrayBuffer().catch(() => refuse('It cannot be read.', 'Check that it is not a folder.'))
  if (!bytes) return
  const read = loaded.readFileStart(new Uint8Array(bytes), file.size)
  const opened = 'scenario' in read
  if (opened) await navigateToScenario(read.scenario, read.check)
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
