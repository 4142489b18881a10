// npm run bench:quorum -- '<workload json>': simulates a stable quorum with full tracing and prints one line of JSON
// with the throughput in millions of events per second. `real` counts only the events that the workload defines. `rows`
// counts all trace rows.

import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { simulateQuorum } from '../../../simulation/quorum/quorum.ts'
import { type BenchWorkload, countWorkloadEvents, firstVoter, worldOf } from './workload.ts'

/**
 * The total simulated time of all runs, in ms. A short workload is repeated more often, so that warm code is measured.
 */
const TOTAL_SIMULATED_MS = 200_000_000
const MIN_RUNS = 15
const MAX_RUNS = 2001

/**
 * Times one complete run, including writing all rows. The trace digest is not timed, because no other engine computes
 * one.
 */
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
  const workload = JSON.parse(text) as BenchWorkload
  const world = worldOf(workload)
  const runs = Math.min(MAX_RUNS, Math.max(MIN_RUNS, Math.round(TOTAL_SIMULATED_MS / workload.until)))
  const seconds = Array.from({ length: runs }, () => timeOneRun(world).seconds)
  const { trace } = timeOneRun(world)
  const real = countWorkloadEvents(trace)
  const middle = seconds.sort((a, b) => a - b)[runs >> 1] ?? 1
  const rate = (count: number): number => Number((count / middle / 1e6).toFixed(3))
  process.stdout.write(
    `${JSON.stringify({ real, rows: trace.eventCount, Mreal: rate(real), Mrows: rate(trace.eventCount) })}\n`,
  )
  return 0
}

process.exitCode = main(process.argv[2])
