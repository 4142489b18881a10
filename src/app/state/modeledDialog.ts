// The state of the "What is modeled" dialog. It never affects a run.

import { create } from 'zustand'
import { changeHistory } from './changeHistory.ts'

type ModeledDialogState = {
  /** The entry that the dialog opens at. Empty means the top, and undefined means closed. */
  readonly modeled: string | undefined
}

/** The query parameter that opens the dialog: `?modelled=request.timeout.ms#c1...`. */
const QUERY_PARAMETER = 'modelled'

export const useModeledDialog = create<ModeledDialogState>()(() => ({
  modeled: new URLSearchParams(location.search).get(QUERY_PARAMETER) ?? undefined,
}))

/** Opens the dialog. `at` is the setting, fault, switch or chapter to scroll to. */
export const openModeledDialog = (at = ''): void => useModeledDialog.setState({ modeled: at })

/** Closes the dialog and removes its query parameter from the URL. */
export function closeModeledDialog(): void {
  useModeledDialog.setState({ modeled: undefined })
  const url = new URL(location.href)
  if (!url.searchParams.has(QUERY_PARAMETER)) return
  url.searchParams.delete(QUERY_PARAMETER)
  changeHistory('replaceState', history.state, url.href)
}
