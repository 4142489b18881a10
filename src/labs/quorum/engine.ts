// The simulation of a quorum and the lanes of its runs, for a worker.

import { seededChance } from '../../core/engine/randomSource.ts'
import type { Trace } from '../../core/trace/trace.ts'
import type { LabEngine } from '../lab.ts'
import { quorumLanes } from './lanes/quorum.ts'
import { judgedOf } from './results/analysis.ts'
import { leaderless } from './results/workingLeader.ts'
import type { QuorumOrder } from './scenario/world.ts'
import { simulateQuorum } from './simulation/quorum.ts'

export const engine: LabEngine = {
  begin: ({ quorum, seed }: QuorumOrder) => simulateQuorum(quorum, seededChance(seed, true)),
  lanes(trace: Trace, { quorum }: QuorumOrder) {
    const judged = judgedOf(trace, quorum)
    return { builder: quorumLanes(trace, quorum, judged), opens: judged.opens }
  },
  // The time without a working leader, which is the dice's doing.
  headline: (trace: Trace, { quorum }: QuorumOrder) => leaderless(trace, quorum),
}
