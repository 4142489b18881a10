import { formatDuration } from '../../base/core/text/duration.ts'
import { slowLabRun } from '../state/run.ts'
import { showsRun } from '../state/shownRun.ts'
import type { SlowRun } from '../state/slowRun.ts'
import { useAppState } from '../state/state.ts'

/** Shows the progress of a slow run, and a button that stops it. By default, it is the run of the lab. */
export function Computing({ run = slowLabRun }: { readonly run?: SlowRun }) {
  const isSlow = run.useStatus((status) => status.isSlow)
  const progress = run.useStatus((status) => status.progress)
  const showsPrevious = useAppState((state) => isSlow && run === slowLabRun && showsRun(state))
  return (
    <p className="computing" role="status" aria-atomic="false">
      {isSlow && (
        <span className="computing-box">
          <span>
            Computing… {showsPrevious && 'The previous run is shown. '}
            <span className="computing-progress" aria-live="off">
              {progress
                ? `Simulation ${progress.simulation} has reached ${formatDuration(progress.at)}.`
                : 'The simulation is starting.'}
            </span>
          </span>
          <button type="button" onClick={run.stop}>
            Stop
          </button>
        </span>
      )}
    </p>
  )
}
