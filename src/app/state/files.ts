// Scenario files, for scenarios that are too long for a link.

import { TALK_ID } from '../../analysis/export/htmlIds.ts'
import { toFile } from '../../base/scenario/file/write.ts'
import { loadAll } from '../../base/scenario/labs.ts'
import { limits } from '../../base/scenario/limits.ts'
import { navigateToScenario, navigateToTalk } from './addressBar.ts'
import { refuseFile } from './fileNotice.ts'
import { reportLoadError } from './loadError.ts'
import { appState, setAppState } from './state.ts'
import { scenarioWithView } from './view/storedView.ts'

/** Captures the link in `<meta id="saved-talk" content="t1.…"`. */
const STORED_TALK = new RegExp(`<meta id="${TALK_ID}" content="([\\w.-]+)"`)

/** Opens a scenario file, an export or the HTML file of a talk. Reports all of its problems and ignored keys. */
export async function openFile(file: File): Promise<void> {
  const loaded = await loadAll('lab', 'convert')
    .then(() => import('../../analysis/export/reopen.ts'))
    .catch(reportLoadError)
  if (!loaded) return
  const start = file.slice(0, limits.fileBytes)
  const bytes = await start
    .arrayBuffer()
    .catch(() => refuseFile('It cannot be read.', 'Check that it is not a folder.'))
  if (!bytes) return
  const talk = STORED_TALK.exec(await start.text())?.[1]
  if (talk) return navigateToTalk(talk)
  const read = loaded.readFileStart(new Uint8Array(bytes), file.size)
  const opened = 'scenario' in read
  if (opened) await navigateToScenario(read.scenario, { check: read.check })
  const problems = [...(opened ? [] : read.problems), ...(read.warnings ?? [])]
  if (problems.length > 0) setAppState({ notice: { kind: 'file', opened, problems } })
}

/** The current scenario and view, serialized for a file. */
export const fileText = (): string => toFile(scenarioWithView(appState()))
