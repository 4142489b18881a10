// The sequence diagram of a client's run, for Messages, Cluster and Mermaid.

import type { Sequence } from '../../../analysis/results/sequence.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { ClientWorld } from '../../../simulation/client/input/world.ts'
import { listNotes } from './notes.ts'
import { listPackets } from './packets.ts'

export function sequenceOf(trace: Trace, world: ClientWorld): Sequence {
  return { messages: listPackets(trace, world), notes: listNotes(trace, world) }
}
