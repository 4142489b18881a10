// What a visitor reads beside the run: the page "What is modelled", open at a setting, a fault or a chapter. It never changes a run.

import { create } from 'zustand'

type ModeledDialogState = {
  /** What it is opened at, empty: its beginning; undefined: it is closed. */
  readonly modelled: string | undefined
}

/** In an address before the question: `?modelled=request.timeout.ms#c1...`. */
const QUERY_PARAMETER = 'modelled'

export const useModeledDialog = create<ModeledDialogState>()(() => ({
  modelled: new URLSearchParams(location.search).get(QUERY_PARAMETER) ?? undefined,
}))

/** Opens the page. `at`: the setting, fault, knob or chapter that is asked for. */
export const openModeledDialog = (at = ''): void => useModeledDialog.setState({ modelled: at })

/** Closes it; an address that had opened it does so no more. */
export function closeModeledDialog(): void {
  useModeledDialog.setState({ modelled: undefined })
  const url = new URL(location.href)
  if (!url.searchParams.has(QUERY_PARAMETER)) return
  url.searchParams.delete(QUERY_PARAMETER)
  history.replaceState(history.state, '', url)
}
