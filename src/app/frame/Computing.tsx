import { useEffect, useState } from 'react'
import { useAppState } from '../state/state.ts'

/** A run that finishes within this time shows no notice. */
const NOTICE_DELAY_MS = 400

/** Shows that the timeline is out of date during a slow run. Each further edit restarts the run. */
export function Computing() {
  const waits = useAppState(
    ({ run, edits, notice }) => run !== undefined && run.edits < edits && notice?.kind !== 'crash',
  )
  const [long, setLong] = useState(false)
  useEffect(() => {
    if (!waits) return
    const timer = setTimeout(() => setLong(true), NOTICE_DELAY_MS)
    return () => {
      clearTimeout(timer)
      setLong(false)
    }
  }, [waits])
  return (
    <p className="computing" role="status">
      {long && <span className="computing-words">Computing… The previous run is shown.</span>}
    </p>
  )
}
