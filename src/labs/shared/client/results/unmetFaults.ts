// Finds the faults that a client's run does not meet.

import { eventsOfKind, subjectAt, type Trace, timeOf } from '../../../../base/core/trace/trace.ts'
import type { Node } from '../../../../base/scenario/declared/nodes.ts'
import { noEffect, type RemarkText } from '../../../../base/scenario/faultRemarks.ts'
import type { Fault } from '../../../../base/scenario/faults.ts'
import {
  AUTH_FAILED,
  CHANNEL_READY,
  CONNECT,
  CONNECTED,
  REFUSED,
  STALLED,
  SYN,
} from '../../../../simulation/client/trace/events.ts'

/** These act only when a connection opens. */
export const isOfNewConnections = (kind: string): boolean => ['backlog full', 'stall', 'tls mismatch'].includes(kind)

/** Whether a fault acts only on new connections, and nobody connects to its broker while it lasts. */
export function lacksNewConnection(
  trace: Trace,
  { kind, node, at, until = Infinity }: Fault,
  nodes: readonly Node[],
): boolean {
  if (!isOfNewConnections(kind)) return false
  // A handshake that has begun earlier can still meet the fault.
  return ![CONNECT, SYN, CONNECTED, CHANNEL_READY, STALLED, REFUSED, AUTH_FAILED]
    .flatMap((each) => eventsOfKind(trace, each))
    .some((event) => {
      const time = timeOf(trace, event)
      return time >= at && time <= until && subjectAt(trace, event).name === nodes[node].name
    })
}

export const noNewConnection = ({ name }: Node): RemarkText =>
  noEffect(
    `it affects only new connections, and the client does not open a connection to ${name} during the fault`,
    'Start it at 0 s, or use a fault that ends the open connection.',
  )
