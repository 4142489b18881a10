// The worker's entry point: simulates a failover, measures a run and builds its lanes.

import { builderAtOnce } from '../../base/core/lanes/laneBuilder.ts'
import type { FinishedRun, LabEngine } from '../../base/runs/labEngine.ts'
import type { FailoverInput, GroupedInput } from '../../simulation/cluster/input/world.ts'
import { simulateFailover } from '../../simulation/cluster/simulation.ts'
import { extraReadingsOf } from '../shared/client/results/timeoutReadings.ts'
import { engineWithGroup } from './consumers/engine.ts'
import { type ReadRun, readRun } from './consumers/results/readRun.ts'
import { failoverLanes, initialViewOf } from './lanes.ts'
import { type FailoverRun, failoverRun } from './results/failoverRun.ts'
import { withLeaderCheck } from './results/leaderCheck.ts'
import { progressOf, readingsOf } from './results/readings.ts'
import { withRaceMarked } from './results/reconnectRace.ts'

type RunEngine = Omit<LabEngine, 'lanes'>

const ofProducer: RunEngine = {
  begin: simulateFailover,
  measure: (trace, input: FailoverInput) => readingsOf(failoverRun(trace, input)),
  progress: (trace, input: FailoverInput, faultsEndAt) => progressOf(failoverRun(trace, input), faultsEndAt),
}

const engineOf = ({ group }: FailoverInput): RunEngine => (group ? engineWithGroup : ofProducer)

const runOf = ({ trace, input }: FinishedRun<FailoverInput>): FailoverRun | ReadRun =>
  input.group ? readRun(trace, input as GroupedInput) : failoverRun(trace, input)

export const engine: LabEngine = {
  begin: (input: FailoverInput, ...rest) => engineOf(input).begin(input, ...rest),
  measure: (trace, input: FailoverInput) => engineOf(input).measure(trace, input),
  measureExtras: (trace, readings, input: FailoverInput) => ({
    ...extraReadingsOf(trace),
    outage: withRaceMarked(failoverRun(trace, input), readings.outage),
  }),
  progress: (trace, input: FailoverInput, ...rest) =>
    withLeaderCheck(engineOf(input).progress(trace, input, ...rest), trace, input),
  lanes(trace, input: FailoverInput, variants: readonly FinishedRun<FailoverInput>[] = []) {
    const run = runOf({ trace, input })
    const opens = initialViewOf(run, 'gaps' in run ? run.gaps : [])
    return { builder: builderAtOnce(() => failoverLanes(run, variants.map(runOf))), ...(opens && { opens }) }
  },
}
