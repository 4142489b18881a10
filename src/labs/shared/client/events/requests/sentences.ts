// One sentence per event in the requests lab. Events of connections and metadata are described by the client lab.

import { type EventIndex, hasRule, kindOf, type Trace, wordAt } from '../../../../../base/core/trace/trace.ts'
import * as kind from '../../../../../simulation/client/trace/events.ts'
import { WAIT_BUSY } from '../../../../../simulation/client/trace/producerRules.ts'
import { describeClientEvent as connectionSentence, describePoll, textByRule } from '../sentences.ts'
import { callDescribers, callWaitTexts, describeCallEnd, describeCallStart, isApiCallEvent } from './callSentences.ts'
import {
  describeProducerCompletion,
  producerUpdateTexts,
  recordDescribers,
  senderWaitTexts,
} from './recordSentences.ts'

const byKind = new Map([...recordDescribers, ...callDescribers])
const waits = [...callWaitTexts, ...senderWaitTexts]

export const requestSentence = (trace: Trace, event: EventIndex): string =>
  ownSentence(trace, event) ?? connectionSentence(trace, event)

function ownSentence(trace: Trace, event: EventIndex): string | undefined {
  switch (kindOf(trace, event)) {
    case kind.BLOCKED:
      return isApiCallEvent(trace, event) ? describeCallStart(trace, event) : undefined
    case kind.UNBLOCKED:
      return isApiCallEvent(trace, event) ? describeCallEnd(trace, event) : undefined
    case kind.POLL:
      if (hasRule(trace, event, WAIT_BUSY))
        return 'The producer’s Sender thread polls in a busy loop. A broker is ready, but the batch for it must wait for earlier batches.'
      return describePoll(trace, event, textByRule(waits, trace, event))
    case kind.METADATA:
      return wordAt(trace, event, 'what') === 'requested' ? textByRule(producerUpdateTexts, trace, event) : undefined
    case kind.COMPLETED:
      return describeProducerCompletion(trace, event)
    default:
      return byKind.get(kindOf(trace, event))?.(trace, event)
  }
}
