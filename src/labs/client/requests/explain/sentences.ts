// One sentence per event in the requests lab. Events of connections and metadata are described by the client lab.

import { kindOf, type Trace } from '../../../../core/trace/trace.ts'
import { wordAt } from '../../../../results/names.ts'
import { sentence as connectionSentence, describePoll, textByRule } from '../../explain/sentences.ts'
import * as kind from '../../trace/events.ts'
import { callBlocks, callEnds, callTellers, callWaits, isOfCall } from './callSentences.ts'
import { producedOf, producerAsks, recordTellers, senderWaits } from './recordSentences.ts'

const byKind = new Map([...recordTellers, ...callTellers])
const waits = [...callWaits, ...senderWaits]

export const requestSentence = (trace: Trace, row: number): string =>
  ownSentence(trace, row) ?? connectionSentence(trace, row)

function ownSentence(trace: Trace, row: number): string | undefined {
  switch (kindOf(trace, row)) {
    case kind.BLOCKED:
      return isOfCall(trace, row) ? callBlocks(trace, row) : undefined
    case kind.UNBLOCKED:
      return isOfCall(trace, row) ? callEnds(trace, row) : undefined
    case kind.POLL:
      return describePoll(trace, row, textByRule(waits, trace, row))
    case kind.METADATA:
      return wordAt(trace, row, 0) === 'requested' ? textByRule(producerAsks, trace, row) : undefined
    case kind.COMPLETED:
      return producedOf(trace, row)
    default:
      return byKind.get(kindOf(trace, row))?.(trace, row)
  }
}
