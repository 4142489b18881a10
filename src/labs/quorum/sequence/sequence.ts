// The sequence diagram of a quorum's run, for Messages, Cluster and Mermaid.

import type { Sequence } from '../../../analysis/results/sequence.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { listHeldFetches } from './heldFetches.ts'
import { listMessages } from './messages.ts'
import { listNotes } from './notes.ts'

export function sequenceOf(trace: Trace, world: QuorumWorld): Sequence {
  return { messages: listMessages(trace, world), notes: listNotes(trace, world), holds: listHeldFetches(trace) }
}
