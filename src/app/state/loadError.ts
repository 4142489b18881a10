import { errorMessage } from '../../base/core/errorMessage.ts'
import { setAppState } from './state.ts'

/** Reports that a lazily loaded script failed to load. */
export function reportLoadError(error: unknown): void {
  setAppState({ notice: { kind: 'load', reason: errorMessage(error) } })
}
