import { useEffect, useState } from 'react'
import { type LabParts, loadPart, type PartName, partOf } from '../../base/scenario/labs.ts'
import { reportLoadError } from '../state/loadError.ts'

/** Loads a part of a lab together with its declaration. Undefined until then, and without a lab. */
export function useLabPart<Name extends PartName>(lab: string | undefined, part: Name): LabParts[Name] | undefined {
  const [ready, setReady] = useState<readonly string[]>([])
  useEffect(() => {
    if (lab)
      Promise.all([loadPart(lab, 'lab'), loadPart(lab, part)]).then(
        () => setReady((labs) => [...labs, lab]),
        reportLoadError,
      )
  }, [lab, part])
  return lab && ready.includes(lab) ? partOf(lab, part) : undefined
}
