// A client's choices of a node to connect to, compared with the rule that KIP-601 describes.
//
// The KIP says that the client takes the last node of its list that it can connect to. For example, the list is
// broker 2, broker 1, broker 3, and none is in its reconnect backoff. The KIP's pick is broker 3, and the trace says
// which one the client took. This layer cannot import the client's model, so it finds events by name, as values.ts does.

import {
  declarationOf,
  type EventIndex,
  fieldOf,
  restFieldsOf,
  ruleOf,
  subjectAt,
  type Trace,
  timeOf,
  wordAt,
} from '../../base/core/trace/trace.ts'

export type CandidateNode = {
  readonly name: string
  readonly isChosen: boolean
  /** It has the largest index in the client's list, so it is the KIP's pick. */
  readonly isLast: boolean
}

/** `at` is in ms. The candidates are in the order of the client's list. */
export type NodeChoice = {
  readonly event: EventIndex
  readonly at: number
  readonly candidates: readonly CandidateNode[]
}

/** The choices that start a connection. The choice of a node that is ready has no other candidates. */
export function nodeChoicesOf(trace: Trace): NodeChoice[] {
  const choices: NodeChoice[] = []
  let list = trace.series?.firstNodeList ?? []
  /** The time from which the client can connect to a node again, by the node's id. */
  const connectableAt = new Map<number | undefined, number>()
  for (let event = 0; event < trace.eventCount; event++) {
    const kind = declarationOf(trace, event).name
    if (kind === 'METADATA') {
      const updated = restFieldsOf(trace, event)
      if (updated.length > 0) list = updated
    } else if (kind === 'STATE') {
      const isDisconnected = wordAt(trace, event, 'to') === 'DISCONNECTED'
      connectableAt.set(subjectAt(trace, event).node, isDisconnected ? fieldOf(trace, event, 'until') : Infinity)
    } else if (kind === 'CHOSEN' && ruleOf(trace, event).id !== 'chosen-ready') {
      const [at, chosen] = [timeOf(trace, event), fieldOf(trace, event, 'node')]
      const nodes = list.filter((node) => (connectableAt.get(node) ?? 0) <= at)
      const candidates = nodes.map((node) => ({
        name: trace.subjects.find((subject) => subject.node === node)?.name ?? `node ${node}`,
        isChosen: node === chosen,
        isLast: node === nodes.at(-1),
      }))
      if (nodes.includes(chosen)) choices.push({ event, at, candidates })
    }
  }
  return choices
}
