// The simulation of a replicated partition and the lanes of its runs, for a worker.

import type { LabEngine } from '../lab.ts'
import { partitionLanes } from './lanes.ts'
import type { PartitionInput } from './scenario/world.ts'
import { simulatePartition } from './simulation/run.ts'
import { snapshotsOf } from './simulation/snapshots.ts'

export const engine: LabEngine = {
  begin: ({ partition }: PartitionInput) => simulatePartition(partition),
  panelData: ({ partition }: PartitionInput) => snapshotsOf(partition.question, partition.steps),
  lanes: (trace) => ({ builder: partitionLanes(trace) }),
  // A partition leaves nothing to chance.
  headline: () => undefined,
}
