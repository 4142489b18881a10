// The simulation and the lanes of the requests lab, for a worker.

import { seededRandomSource } from '../../../core/engine/randomSource.ts'
import type { Trace } from '../../../core/trace/trace.ts'
import type { LabEngine } from '../../lab.ts'
import type { ClientInput, ClientWorld } from '../compile/world.ts'
import { engine as client, latencyOf } from '../engine.ts'
import { clientLanes } from '../lanes/client.ts'
import { sendHeadline } from '../results/headlineEvent.ts'
import { mayExceedMemory } from '../scenario/bufferMemory.ts'
import { producerLanes } from './lanes/producer.ts'
import { simulateRequests } from './run.ts'

export const engine: LabEngine = {
  begin: ({ world, seed, jitter }: ClientInput) => simulateRequests(world, seededRandomSource(seed, jitter)),
  lanes: (trace: Trace, { world }: ClientInput) => ({
    builder: clientLanes(trace, latencyOf(world), world.producer && producerLanes(trace, world.producer)),
  }),
  headline: (trace: Trace, input: ClientInput) =>
    mayFillMemory(input.world) ? sendHeadline(trace).headline : client.headline(trace, input),
}

/** Whether send() can run out of memory. Equivalent to `mayExhaustBufferMemory`, but computed from the run input. */
function mayFillMemory({ producer }: ClientWorld): boolean {
  if (!producer?.memory) return false
  return mayExceedMemory(producer.calls.filter(({ what }) => what === 'send').length, producer.memory)
}
