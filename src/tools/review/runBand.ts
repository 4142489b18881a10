import { runRequest } from '../../analysis/workers/runRequest.ts'
import { finish } from '../../base/runs/outcome.ts'
import { partOf } from '../../base/scenario/labs.ts'
import { bandTrialOf, type PlannedBand, type RanBand, withRun } from './failurePicture.ts'

/** Runs a band of a review's picture in this thread. The page sends the same request to a worker. */
export function runBand(band: PlannedBand): RanBand {
  const trial = bandTrialOf(band.scenario)
  const engine = partOf(band.scenario.lab, 'engine')
  return withRun(band, finish(runRequest(engine, { kind: 'run', id: 0, plan: trial.plan, trial })))
}
