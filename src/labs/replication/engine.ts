// The part of the replication lab that runs in a worker: the simulation and its lanes.

import type { LabEngine } from '../lab.ts'
import { partitionLanes } from './lanes.ts'
import type { PartitionInput } from './scenario/world.ts'
import { simulatePartition } from './simulation/run.ts'
import { snapshotsOf } from './simulation/snapshots.ts'

export const engine: LabEngine = {
  begin: ({ partition }: PartitionInput) => simulatePartition(partition),
  panelData: ({ partition }: PartitionInput) => snapshotsOf(partition.question, partition.steps),
  lanes: (trace) => ({ builder: partitionLanes(trace) }),
  // The simulation uses no random numbers, so there is nothing to compare across seeds.
  headline: () => undefined,
}
