// The lane that names the steps of a schedule. Cluster shows one step, and this lane says what led to it.

import { finishTracks, Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import type { Lane } from '../../../base/core/lanes/lane.ts'
import type { StepRun } from './stepRun.ts'

/** Returns a lane with a span for each step. */
export function stepsLaneOf(run: StepRun): Lane {
  const { stepMs, headingsOf } = run.model.steps
  const labels = new Labels()
  const track = new TrackColumns('span', labels)
  for (const [index, { text, short = text, isFailure }] of headingsOf(run).entries())
    track.push(
      (index + 1) * stepMs,
      (index + 2) * stepMs,
      isFailure ? 'fault' : 'plain',
      { name: text, details: [], short },
      -1,
    )
  return { id: 'steps', name: 'Steps', about: '', labels: labels.all, tracks: finishTracks([track], run.until) }
}
