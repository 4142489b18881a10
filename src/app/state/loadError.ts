import { errorMessage } from '../../base/core/errorMessage.ts'
import { setAppState } from './state.ts'

/** Reports that a lazily loaded script failed to load. */
export function reportLoadError(error: unknown): void {
  const what = `A part of the page could not be loaded: ${errorMessage(error)}. Reload the page.`
  setAppState({ notice: { kind: 'link', what } })
}
