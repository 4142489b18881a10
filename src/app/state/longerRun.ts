// An edit can push the outcome past the end of a run with a fixed length. The run is then made longer, until the next edit.

import { chooseMainMeasure } from '../../analysis/results/mainMeasure.ts'
import { endsInStream, endsTooEarly } from '../../analysis/results/notes/runLength.ts'
import type { Run } from '../../analysis/results/run.ts'
import { isSettled } from '../../base/runs/outcome.ts'
import { findFaultsEnd } from '../../base/runs/plan.ts'
import { enabledFaultsOf } from '../../base/scenario/findPreset.ts'

/** The length in ms that shows the outcome of an edit. Undefined if the run has it, or if a longer one would not. */
export function lengthAfterEdit(run: Run, before: Run): number | undefined {
  const { longer, readings, traces } = run
  const hasOtherEvents = traces.some(({ digest }, variant) => digest !== before.traces[variant]?.digest)
  // A broker that resumes can still write a record that has failed.
  const hidesRepair = findFaultsEnd(run.scenario) > run.until && findFaultsEnd(before.scenario) <= before.until
  if (!longer || !hasOtherEvents) return undefined
  // The user can have put a fault into the time that an earlier edit has added.
  if (hidesRepair && enabledFaultsOf(run.scenario).some(({ at }) => at > run.until)) return longer.until
  if (!(endsTooEarly(run) || hidesRepair) || endsInStream(run)) return undefined
  const id = chooseMainMeasure(run)
  const endsAWait = readings.some((each, variant) => each[id]?.atLeast && !longer.readings[variant][id]?.atLeast)
  // 1 election reads as a single event, even if the run only ends before the next one.
  const hidesRepeats = readings.some(
    ({ [id]: now }, variant) => now?.events && now.value < 2 && (longer.readings[variant][id]?.value ?? 0) > now.value,
  )
  return endsAWait || hidesRepeats || isSettled(longer) ? longer.until : undefined
}
