// The worker's entry point for simulating a client and building the lanes of its runs.

import { seededRandomSource } from '../../core/engine/randomSource.ts'
import type { Trace } from '../../core/trace/trace.ts'
import type { LabEngine } from '../lab.ts'
import type { ClientInput, ClientWorld } from './compile/world.ts'
import { clientLanes } from './lanes/client.ts'
import { headlineOf } from './results/headlineEvent.ts'
import { simulate } from './simulation/simulation.ts'

export const engine: LabEngine = {
  begin: ({ world, seed, jitter }: ClientInput) => simulate(world, seededRandomSource(seed, jitter)),
  lanes: (trace: Trace, { world }: ClientInput) => ({
    builder: clientLanes(trace, latencyOf(world)),
  }),
  headline: (trace: Trace, { world }: ClientInput) => headlineOf(trace, leaderOf(world)),
}

/** The one-way latency in ms. It is the same for every broker without a slow link. */
export const latencyOf = ({ hosts }: ClientWorld): number =>
  Math.min(...hosts.map(({ conditions }) => conditions[0]?.[0]?.latencyOut ?? 0))

/** The name of the leader that the caller needs a connection to. Undefined if the caller waits for metadata. */
const leaderOf = ({ caller, hosts }: ClientWorld): string | undefined =>
  caller.leader === undefined ? undefined : hosts.find(({ broker }) => broker === caller.leader)?.name
