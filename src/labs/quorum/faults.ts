// The faults of a quorum's nodes, links and zones.

import { formatDuration } from '../../base/core/text/duration.ts'
import { formatOrdinal } from '../../base/core/text/grammar.ts'
import { nameQuorumNode } from '../../base/kafka/quorumNames.ts'
import type { Node } from '../../base/scenario/declared/nodes.ts'
import {
  type FaultKindRecord,
  type FaultKinds,
  formatExtraLatency,
  menuCommands,
  restartWording,
} from '../../base/scenario/faultKind.ts'
import { type Fault, linkFields, lostMessageField, messageLabel } from '../../base/scenario/faults.ts'
import { type Field, type FieldValues, refuse, type ValuesOf } from '../../base/scenario/fields/field.ts'
import { choice, duration } from '../../base/scenario/fields/scalars.ts'
import { isResponse, messageKinds } from '../../simulation/quorum/input/world.ts'
import { killedZone, listZoneSubjects, offlineZone } from '../shared/zoneFaults.ts'
import { zoneOfNode } from './scenario/latencies.ts'
import { listNodesInZone } from './scenario/zones.ts'

const isRequest = ({ message }: FieldValues): boolean => !isResponse(String(message))

const ownFields = {
  toldAfter: duration({
    name: 'The time until the sender detects the loss',
    label: 'The sender gets an error after',
    whenEmpty: 'never',
    isFactor: true,
    appliesTo: isRequest,
    check: (ms, place) =>
      isRequest(place.siblings ?? {})
        ? ms
        : refuse(
            place,
            'A sender can get an error for a lost request, but not for a lost response.',
            'Remove this field, or choose a request.',
          ),
  }),
  resumes: choice(['timers', 'inbox'], {
    label: 'Handles first',
    help: 'What the node handles first after the freeze. Default: timers.',
    choices: [
      [undefined, 'timers'],
      ['inbox', 'messages'],
    ],
  }),
}

declare module '../../base/scenario/faults.ts' {
  interface FaultValues extends ValuesOf<typeof ownFields> {}
}

const { toldAfter, resumes } = ownFields
const { peer, slower, nth } = linkFields
const way: Field = {
  ...linkFields.way,
  choices: [
    [undefined, 'both'],
    ['to broker', 'to this node'],
    ['from broker', 'from this node'],
  ],
}
const message = lostMessageField(
  messageKinds.flatMap((kind) => [kind, `${kind} answer`]),
  'Fetch',
)

const peerName = ({ peer }: Fault, nodes: readonly Node[]): string =>
  peer === undefined ? '' : nameQuorumNode(peer + 1, nodes[peer]?.observer)

/** `from controller 1`, `to and from controller 3`. Empty for all links in both directions. */
function link(fault: Fault, nodes: readonly Node[]): string {
  const other = peerName(fault, nodes)
  if (fault.way === undefined) return other && `to and from ${other}`
  return `${fault.way === 'to broker' ? 'from' : 'to'} ${other || 'all nodes'}`
}

/** `(2nd Fetch response to controller 2)`. */
function lostMessage(fault: Fault, nodes: readonly Node[]): string {
  const { message = 'Fetch', nth = 1, toldAfter } = fault
  const other = peerName(fault, nodes)
  const reset = toldAfter === undefined ? '' : `, connection reset after ${formatDuration(toldAfter)}`
  return `(${nth > 1 ? `${formatOrdinal(nth)} ` : ''}${messageLabel(message)}${other && ` to ${other}`}${reset})`
}

const kinds = {
  'cut link': {
    label: 'is cut off',
    asVariant: 'a cut link',
    plural: 'are cut off',
    usual: menuCommands.offline,
    ofOneLink: menuCommands.cutLink,
    noun: 'link cut',
    help: 'Messages on these links do not arrive in one or both directions. The sender gets no error, and TCP keeps sending them again. The node keeps running, but to the other nodes, a cut of all its links looks like a loss of power.',
    fields: { peer, way },
    details: link,
    modeled:
      'While the link is cut, each message that is sent in the cut direction is lost. It arrives with TCP’s first retransmission after the cut, unless its connection has closed by then. A new connection waits for its first SYN after the cut. Messages that are already on their way still arrive.',
  },
  'slow link': {
    label: 'has a slow link',
    plural: 'have a slow link',
    usual: menuCommands.slowLink,
    noun: 'slow link',
    help: 'Messages on these links take longer in one or both directions.',
    fields: { peer, way, slower },
    details: (fault, nodes) => `${link(fault, nodes)} (${formatExtraLatency(fault)})`.trim(),
    modeled:
      'Messages sent during the fault have extra latency. If several faults overlap, their latencies add up. A later message can arrive before a slower one.',
  },
  'lose message': {
    label: 'loses a message',
    noun: 'message loss',
    help: 'One message from this node is lost. The messages are counted from the start of the fault. The sender either does not notice, or gets BROKER_NOT_AVAILABLE as after a connection reset. To simulate a lost TCP packet, use a slow link instead, because TCP sends the packet again.',
    fields: { peer: { ...peer, label: 'To' }, message, nth, toldAfter },
    // A leader sends no Fetch. It answers them.
    valuesFor: ({ world }, node) =>
      node === world.nodes.findIndex(({ observer }) => !observer) ? { message: 'Fetch answer' } : {},
    details: lostMessage,
    modeled:
      'The fault counts the messages of one type on one link from its start, and drops the one that you choose. Messages that are lost for other reasons count too. The sender then waits for the request timeout before its next request, or for the retry backoff if the connection was reset.',
  },
  pause: {
    label: 'freezes',
    asVariant: 'a frozen node',
    formerLabel: 'pauses',
    plural: 'freeze',
    usual: menuCommands.freeze,
    noun: 'freeze',
    help: 'The process freezes, as in a long garbage collection. Incoming messages and waiting Fetch requests are handled after the freeze.',
    fields: { resumes },
    details: ({ resumes }) => (resumes === 'inbox' ? '(resumes with queued messages)' : undefined),
    modeled:
      'The whole process is suspended. It does not handle messages, and does not answer the Fetch requests that wait for new records. When it resumes, it first answers those whose wait is over. Then it handles its timers or its queued messages.',
  },
  stop: {
    label: 'is killed',
    asVariant: 'a killed node',
    plural: 'are killed',
    usual: menuCommands.kill,
    noun: 'crash',
    wording: restartWording('is killed'),
    help: 'The process exits, and loses its timers and all unfinished requests. After a restart, it still has its log and its vote.',
    modeled:
      'The node loses its timers, all unfinished requests, and its knowledge of which records are committed (the high watermark). When the fault ends, the node restarts with its log and its vote. Responses to its earlier requests are lost.',
    leavesOut: 'The loss of data that is not yet flushed. In the simulation, the whole log is on disk.',
  },
  'shut down': {
    label: 'shuts down',
    plural: 'shut down',
    usual: ['Shut it down', 'A planned stop, in which a leader resigns first'],
    noun: 'shutdown',
    help: 'The node shuts down gracefully and does not restart. A leader resigns first.',
    isMomentary: true,
    modeled:
      'A leader resigns first. The node exits when it has notified the other voters or knows the next leader, after 5 s at most.',
  },
  resign: {
    label: 'resigns',
    plural: 'resign',
    noun: 'resignation',
    help: 'The leader resigns and tells the other voters (EndQuorumEpoch). This has no effect if the node is not the leader.',
    isMomentary: true,
    modeled:
      'The leader answers all waiting Fetch requests with an error, and sends the list of its preferred successors to the other voters.',
  },
  append: {
    label: 'appends a record',
    asVariant: 'a new record',
    plural: 'append a record',
    help: 'The leader appends a record and responds to the waiting Fetch requests. This has no effect if the node is not the leader.',
    isMomentary: true,
    modeled:
      'The leader appends the record after controller.quorum.append.linger.ms. Then it answers every waiting Fetch.',
    leavesOut: 'Transactions, and batches larger than one record.',
  },
} satisfies FaultKinds

export type QuorumFaultKind = keyof typeof kinds

/** The faults that the simulation knows. */
export const nodeFaults: { readonly [kind in QuorumFaultKind]: FaultKindRecord } = kinds

const ofZone: Partial<FaultKindRecord> = {
  subjects: (scenario) =>
    listZoneSubjects(scenario).filter(({ fields }) => listNodesInZone(scenario.world, fields.zone).length > 0),
  zoneOfNode: (node, nodes, { zones = 1 }: { zones?: number }) => nodes[node] && zoneOfNode(nodes, node, zones),
}

export const quorumFaults: FaultKinds = {
  ...nodeFaults,
  'stop zone': {
    ...killedZone,
    ...ofZone,
    help: 'All voters and observers of the zone are killed. After a restart, they still have their logs and their votes.',
    modeled: 'Each node of the zone is killed at the same instant, and restarts when the fault ends.',
  },
  'cut zone': {
    ...offlineZone,
    ...ofZone,
    help: 'All voters and observers of the zone go offline, as after a loss of power or of the network. Their messages are lost without an error.',
    modeled: 'All links of each node in the zone are cut in both directions. The nodes keep running.',
  },
}
