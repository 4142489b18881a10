// The names of brokers in event descriptions.

import { memoize } from '../../../../base/core/memoize.ts'
import {
  type EventIndex,
  eventsOfKind,
  type Subject,
  subjectAt,
  subjectOf,
  type Trace,
} from '../../../../base/core/trace/trace.ts'
import { CONNECT } from '../../../../simulation/client/trace/events.ts'

/**
 * The name of the broker that an event is about. A bootstrap server gets a second id once metadata lists it:
 * `broker 1 (node 1)`.
 */
export function peerOf(trace: Trace, event: EventIndex): string {
  const subject = subjectAt(trace, event)
  return subject.node === undefined ? subject.name : peerName(trace, subject)
}

/** The name of a node, given the client's id for it. */
export function nodeName(trace: Trace, node: number): string {
  const subject = trace.subjects.find((each) => each.node === node)
  return subject ? peerName(trace, subject) : `node ${node}`
}

function peerName(trace: Trace, { name, node, host }: Subject): string {
  if (node === undefined || node < 0) return name
  return hostsUsedTwice(trace).has(host) ? `${name} (node ${node})` : name
}

/** The hosts that the client connects to under both their bootstrap id and their broker id. */
const hostsUsedTwice = memoize((trace: Trace): ReadonlySet<number | undefined> => {
  const tried = new Set(eventsOfKind(trace, CONNECT).map((event) => subjectOf(trace, event)))
  const once = new Set<number | undefined>()
  const twice = new Set<number | undefined>()
  for (const subject of tried) {
    const { host } = trace.subjects[subject]
    ;(once.has(host) ? twice : once).add(host)
  }
  return twice
})

/** Whether the client's caller is a producer's Sender. */
export const isProducerTrace = ({ subjects }: Trace): boolean =>
  subjects.some((subject) => subject.kind === 'partition')
