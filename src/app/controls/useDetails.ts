import { useEffect, useState } from 'react'
import { detailsOf, hasDetails, type LabDetails } from '../../labs/lab.ts'
import { loadDetails } from '../../labs/loadDetails.ts'
import { reportLoadError } from '../state/addressBar.ts'

/** Loads the details of a lab. Undefined until they arrive. After that, `detailsOf` finds them too. */
export function useDetails(lab: string | undefined): LabDetails | undefined {
  const [, renderAgain] = useState(0)
  const details = lab !== undefined && hasDetails(lab) ? detailsOf({ lab }) : undefined
  useEffect(() => {
    if (lab !== undefined && !details) loadDetails(lab).then(() => renderAgain((n) => n + 1), reportLoadError)
  }, [lab, details])
  return details
}
