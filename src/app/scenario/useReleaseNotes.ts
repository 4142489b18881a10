import { noteTextsOf } from '../../base/kafka/releaseNotes.ts'
import { useLabPart } from '../controls/useLabPart.ts'
import { useAppState } from '../state/state.ts'

/** The notes on the releases of the current lab. They are only tooltips, so they are loaded with their menu. */
export function useReleaseNotes(): { readonly [id: string]: string } {
  const lab = useAppState((state) => state.draft.scenario.lab)
  return noteTextsOf(useLabPart(lab, 'releaseNotes') ?? {})
}
