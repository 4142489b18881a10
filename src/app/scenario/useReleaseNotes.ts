import { useEffect, useState } from 'react'
import type { releaseNotesByLab } from '../../labs/releaseNotes.ts'
import { reportLoadError } from '../state/loadError.ts'
import { useAppState } from '../state/state.ts'

/** The notes on the releases of the current lab. They are only tooltips, so they are loaded with their menu. */
export function useReleaseNotes(): { readonly [id: string]: string } {
  const lab = useAppState((state) => state.draft.scenario.lab)
  const [notes, setNotes] = useState<typeof releaseNotesByLab>({})
  useEffect(() => {
    import('../../labs/releaseNotes.ts').then((loaded) => setNotes(loaded.releaseNotesByLab), reportLoadError)
  }, [])
  return notes[lab] ?? {}
}
