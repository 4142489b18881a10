// The part of the quorum lab that runs in a worker. After each edit, shared code calls these steps:
// 1. `begin` starts the simulation of one variant, such as three KRaft voters of which one is cut off at 10 s.
// 2. `measure` reads the measures from its trace, such as the number of elections.
// 3. `progress` says whether the run has settled. If it has not, the caller can try a longer one.
// 4. `lanes` starts building the lanes of the timeline.
//
// The input of each step is the variant, compiled to plain data: `quorum` has its nodes, settings and faults.

import { seededRandomSource } from '../../base/core/engine/randomSource.ts'
import { instant } from '../../base/core/time.ts'
import type { Trace } from '../../base/core/trace/trace.ts'
import type { LabEngine } from '../../base/runs/labEngine.ts'
import type { QuorumInput } from '../../simulation/quorum/input/world.ts'
import { simulateQuorum } from '../../simulation/quorum/quorum.ts'
import { quorumLanes } from './lanes/quorum.ts'
import { analyzeRun } from './results/analysis.ts'
import { progressOf, readingsOf } from './results/readings.ts'

export const engine: LabEngine = {
  begin({ quorum, seed }: QuorumInput, untilMs) {
    const hasJitter = true
    const random = seededRandomSource(seed, hasJitter)
    return simulateQuorum({ ...quorum, until: instant(untilMs) }, random)
  },

  measure(trace: Trace, { quorum }: QuorumInput) {
    return readingsOf(trace, quorum)
  },

  progress(trace: Trace, { quorum }: QuorumInput, faultsEndAt) {
    return progressOf(trace, quorum, faultsEndAt)
  },

  lanes(trace: Trace, { quorum }: QuorumInput) {
    // `opens` has the instant and the range of time that the picture shows first.
    return { builder: quorumLanes(trace, quorum), opens: analyzeRun(trace, quorum).opens }
  },
}
