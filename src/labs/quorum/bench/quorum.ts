// npm run bench:quorum -- '<workload json>': the steady quorum of a workload, every event traced, and how many million of its events a
// second. Prints one line of JSON. What counts as an event is what the workload itself counts, whatever else the trace tells.

import type { QuorumWorld } from '../scenario/world.ts'
import { simulateQuorum } from '../simulation/quorum.ts'
import { countWorkloadEvents, firstVoter, type Workload, worldOf } from './workload.ts'

/** Simulated time of all runs together, in ms: a short workload is run often, so that it is measured warm. */
const TOTAL_SIMULATED_MS = 200_000_000
const MIN_RUNS = 15
const MAX_RUNS = 2001

/** Runs the work to its end, all rows written; the digest of the trace, which no other engine makes, is not in the time. */
function timeOneRun(world: QuorumWorld) {
  const from = performance.now()
  const simulation = simulateQuorum(world, firstVoter)
  while (!simulation.advance(1_000_000));
  const seconds = (performance.now() - from) / 1_000
  return { seconds, trace: simulation.finish().trace }
}

function main(text: string | undefined): number {
  if (text === undefined) {
    process.stderr.write("bench:quorum -- '<workload json>'\n")
    return 2
  }
  const workload = JSON.parse(text) as Workload
  const world = worldOf(workload)
  const runs = Math.min(MAX_RUNS, Math.max(MIN_RUNS, Math.round(TOTAL_SIMULATED_MS / workload.until)))
  const seconds = Array.from({ length: runs }, () => timeOneRun(world).seconds)
  const { trace } = timeOneRun(world)
  const real = countWorkloadEvents(trace)
  const middle = seconds.sort((a, b) => a - b)[runs >> 1] ?? 1
  const rate = (count: number): number => Number((count / middle / 1e6).toFixed(3))
  process.stdout.write(`${JSON.stringify({ real, rows: trace.rows, Mreal: rate(real), Mrows: rate(trace.rows) })}\n`)
  return 0
}

process.exitCode = main(process.argv[2])
