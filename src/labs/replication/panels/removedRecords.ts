// Finds the records that a replica used to have at offsets that are now empty.

import type { StepSnapshot } from '../simulation/snapshots.ts'

type RemovedRecords = readonly (number | undefined)[]

/**
 * By offset, the id of the record that a replica last lost there, as of `step`. Undefined if the offset holds a record.
 */
export function removedRecordsAt(snapshots: readonly StepSnapshot[], step: number, replica: number): RemovedRecords {
  const had: (number | undefined)[] = []
  for (const { state } of snapshots.slice(0, step + 1)) {
    state.logs[replica]?.forEach(({ id }, offset) => {
      had[offset] = id
    })
  }
  const held = snapshots[step]?.state.logs[replica]?.length ?? 0
  return had.map((id, offset) => (offset < held ? undefined : id))
}
