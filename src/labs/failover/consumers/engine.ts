// The engine for a cluster with consumers.

import type { LabEngine } from '../../../base/runs/labEngine.ts'
import { simulateWithGroup } from '../../../simulation/cluster/consumers/group.ts'
import type { GroupedInput } from '../../../simulation/cluster/input/world.ts'
import { readingsOf } from '../results/readings.ts'
import { ageReading } from './results/age.ts'
import { groupProgressOf, groupReadingsOf } from './results/readings.ts'
import { readRun } from './results/readRun.ts'

export const engineWithGroup: Omit<LabEngine, 'lanes'> = {
  begin: (input: GroupedInput, until, _, isOnlyMeasured) => simulateWithGroup(input, until, undefined, isOnlyMeasured),
  measure(trace, input: GroupedInput) {
    const run = readRun(trace, input)
    return { ...readingsOf(run), ...groupReadingsOf(run), age: ageReading(run) }
  },
  progress: (trace, input: GroupedInput, faultsEndAt) => groupProgressOf(readRun(trace, input), faultsEndAt),
}
