// What a message between a client and a broker is.

import type { MessageType } from '../../../../analysis/results/sequence.ts'
import { type EventIndex, hasFieldNamed, kindOf, type Trace, wordAt } from '../../../../base/core/trace/trace.ts'
import { CONNECTED, REFUSED, SYN } from '../../../../simulation/client/trace/events.ts'

const apiLabels: { readonly [api: string]: string } = {
  METADATA: 'Metadata',
  API_VERSIONS: 'ApiVersions',
  USER: 'request',
  PRODUCE: 'Produce',
  INIT_PRODUCER_ID: 'InitProducerId',
}

/** The name of an API as Kafka's protocol guide writes it. */
export const apiLabel = (api: string): string => apiLabels[api] ?? api

const segments = new Map<number, string>([
  [SYN, 'SYN'],
  [CONNECTED, 'SYN-ACK'],
  [REFUSED, 'RST'],
])

export function messageOf(trace: Trace, event: EventIndex, isBack: boolean): MessageType {
  if (!hasFieldNamed(trace, event, 'api'))
    return { api: segments.get(kindOf(trace, event)) ?? 'ICMP', kind: isBack ? 'tcp response' : 'tcp' }
  const api = wordAt(trace, event, 'api')
  return { api: api === 'USER' ? '' : apiLabel(api), kind: isBack ? 'response' : 'request' }
}
