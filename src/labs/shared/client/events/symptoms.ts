// The events by which a fault first shows at a client.

import { capitalize } from '../../../../base/core/text/grammar.ts'
import { type EventIndex, fieldOf, kindOf, subjectAt, type Trace, wordAt } from '../../../../base/core/trace/trace.ts'
import { errorPhrase, isError } from '../../../../base/kafka/vocabulary.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import { AWAITS_MEMORY, CALLBACK, KNOWN_AGAIN, THREW } from '../../../../simulation/client/trace/producerEvents.ts'
import { isApiCallEvent } from './requests/callSentences.ts'

export function symptomOf(trace: Trace, event: EventIndex): string | undefined {
  const { name } = subjectAt(trace, event)
  switch (kindOf(trace, event)) {
    case kind.LOST:
      return `A ${wordAt(trace, event, 'what') === 'request' ? 'request to' : 'response from'} ${name} is lost.`
    case kind.REACHED:
      return wordAt(trace, event, 'fate') === 'answers'
        ? undefined
        : `A request reaches ${name}, which does not respond.`
    case kind.SYN:
      return fieldOf(trace, event, 'nth') === 1 ? `A SYN to ${name} gets no response.` : undefined
    case kind.STALLED:
      return `The handshake with ${name} stalls.`
    case kind.DROPPED:
      return `${capitalize(name)} ${wordAt(trace, event, 'error') === 'EOF' ? 'closes' : 'resets'} the connection.`
    case kind.REFUSED:
      return `A connection to ${name} is refused.`
    case kind.UNREACHABLE:
      return `A connection to ${name} fails with ${wordAt(trace, event, 'error')}.`
    case AWAITS_MEMORY:
      return 'The buffer is full, so send() blocks.'
    case KNOWN_AGAIN:
      return `${capitalize(name)} ignores the retry of a batch that it already has.`
    case CALLBACK:
    case THREW:
      return failureOf(trace, event, 'A record')
    case kind.UNBLOCKED:
      return failureOf(trace, event, isApiCallEvent(trace, event) ? wordAt(trace, event, 'what') : 'The record')
    default:
      return undefined
  }
}

function failureOf(trace: Trace, event: EventIndex, subject: string): string | undefined {
  const outcome = wordAt(trace, event, 'outcome')
  return isError(outcome) ? `${subject} fails with ${errorPhrase(outcome)}.` : undefined
}
