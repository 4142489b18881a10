import { buildLanes } from '../../../src/base/core/lanes/laneBuilder.ts'
import type { Trace } from '../../../src/base/core/trace/trace.ts'
import { clientLanes, type LaneNetwork } from '../../../src/labs/client/lanes/client.ts'

/** Builds all lanes of a client's run in one step. */
export const lanesOf = (trace: Trace, network: LaneNetwork = { latency: 1, addresses: [] }) =>
  buildLanes(clientLanes(trace, network))
