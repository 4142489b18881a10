// The worker's entry point: simulates a quorum and builds the lanes of a run.

import { seededRandomSource } from '../../core/engine/randomSource.ts'
import type { Trace } from '../../core/trace/trace.ts'
import type { LabEngine } from '../lab.ts'
import { quorumLanes } from './lanes/quorum.ts'
import { analyzeRun } from './results/analysis.ts'
import { leaderlessTime } from './results/workingLeader.ts'
import type { QuorumInput } from './scenario/world.ts'
import { simulateQuorum } from './simulation/quorum.ts'

export const engine: LabEngine = {
  begin: ({ quorum, seed }: QuorumInput) => simulateQuorum(quorum, seededRandomSource(seed, true)),
  lanes(trace: Trace, { quorum }: QuorumInput) {
    const judged = analyzeRun(trace, quorum)
    return { builder: quorumLanes(trace, quorum, judged), opens: judged.opens }
  },
  // The time without a working leader, which depends on the random seed.
  headline: (trace: Trace, { quorum }: QuorumInput) => leaderlessTime(trace, quorum),
}
