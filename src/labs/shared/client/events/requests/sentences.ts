// One sentence per event in the requests lab. Events of connections and metadata are described by the client lab.

import { hasRule, kindOf, type Trace, wordAt } from '../../../../../base/core/trace/trace.ts'
import * as kind from '../../../../../simulation/client/trace/events.ts'
import { WAIT_BUSY } from '../../../../../simulation/client/trace/producerRules.ts'
import { describeClientEvent as connectionSentence, describePoll, textByRule } from '../sentences.ts'
import { callDescribers, callWaitTexts, describeCallEnd, describeCallStart, isApiCallRow } from './callSentences.ts'
import {
  describeProducerCompletion,
  producerUpdateTexts,
  recordDescribers,
  senderWaitTexts,
} from './recordSentences.ts'

const byKind = new Map([...recordDescribers, ...callDescribers])
const waits = [...callWaitTexts, ...senderWaitTexts]

export const requestSentence = (trace: Trace, row: number): string =>
  ownSentence(trace, row) ?? connectionSentence(trace, row)

function ownSentence(trace: Trace, row: number): string | undefined {
  switch (kindOf(trace, row)) {
    case kind.BLOCKED:
      return isApiCallRow(trace, row) ? describeCallStart(trace, row) : undefined
    case kind.UNBLOCKED:
      return isApiCallRow(trace, row) ? describeCallEnd(trace, row) : undefined
    case kind.POLL:
      if (hasRule(trace, row, WAIT_BUSY))
        return 'The producer’s Sender thread polls in a busy loop. A broker is ready, but the batch for it must wait for earlier batches.'
      return describePoll(trace, row, textByRule(waits, trace, row))
    case kind.METADATA:
      return wordAt(trace, row, 'what') === 'requested' ? textByRule(producerUpdateTexts, trace, row) : undefined
    case kind.COMPLETED:
      return describeProducerCompletion(trace, row)
    default:
      return byKind.get(kindOf(trace, row))?.(trace, row)
  }
}
