// The faults of a quorum's nodes and links.

import { formatDuration } from '../../base/core/text/duration.ts'
import { formatOrdinal } from '../../base/core/text/grammar.ts'
import {
  type FaultKindRecord,
  type FaultKinds,
  formatExtraLatency,
  restartWording,
} from '../../base/scenario/faultKind.ts'
import { type Fault, linkFields, lostMessageField, messageLabel } from '../../base/scenario/faults.ts'
import { type Field, type FieldValues, refuse, type ValuesOf } from '../../base/scenario/fields/field.ts'
import { choice, duration } from '../../base/scenario/fields/scalars.ts'
import { isResponse, messageKinds } from '../../simulation/quorum/input/world.ts'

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
            'Only the loss of a request can be reported to its sender.',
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

const peerName = ({ peer }: Fault): string => (peer === undefined ? '' : `n${peer + 1}`)

/** `from n1`, `to and from n3`. Empty for all links in both directions. */
function link(fault: Fault): string {
  const other = peerName(fault)
  if (fault.way === undefined) return other && `to and from ${other}`
  return `${fault.way === 'to broker' ? 'from' : 'to'} ${other || 'all nodes'}`
}

/** `(2nd Fetch response to n2)`. */
function lostMessage(fault: Fault): string {
  const { message = 'Fetch', nth = 1, toldAfter } = fault
  const other = peerName(fault)
  const reset = toldAfter === undefined ? '' : `, connection reset after ${formatDuration(toldAfter)}`
  return `(${nth > 1 ? `${formatOrdinal(nth)} ` : ''}${messageLabel(message)}${other && ` to ${other}`}${reset})`
}

const kinds = {
  'cut link': {
    label: 'is cut off',
    asVariant: 'a cut link',
    plural: 'are cut off',
    usual: ['Cut it off', 'Messages are lost without an error'],
    noun: 'link cut',
    help: 'Messages on these links are lost in one or both directions. The sender gets no error.',
    fields: { peer, way },
    details: link,
    modeled: 'Messages sent in a cut direction during the fault are lost. Messages that are already in transit arrive.',
  },
  'slow link': {
    label: 'has a slow link',
    plural: 'have a slow link',
    usual: ['Slow down its links', 'Messages take longer'],
    noun: 'slow link',
    help: 'Messages on these links take longer in one or both directions.',
    fields: { peer, way, slower },
    details: (fault) => `${link(fault)} (${formatExtraLatency(fault)})`.trim(),
    modeled:
      'Messages sent during the fault have extra latency. Overlapping faults add up. A message can overtake a slower one.',
  },
  'lose message': {
    label: 'loses a message',
    noun: 'message loss',
    help: 'One message from this node is lost, counted from the start of the fault. The sender gets no error, or BROKER_NOT_AVAILABLE as after a connection reset. For a lost TCP packet, use a slow link, because TCP retransmits it.',
    fields: { peer: { ...peer, label: 'To' }, message, nth, toldAfter },
    details: lostMessage,
    modeled:
      'The fault drops the nth message of a type on a link, counted from its start. Messages that are lost for other reasons count too. The next request waits for the request timeout, or for the retry backoff after a connection reset.',
  },
  pause: {
    label: 'freezes',
    asVariant: 'a frozen node',
    formerLabel: 'pauses',
    plural: 'freeze',
    usual: ['Freeze it', 'It stands still, as in a long garbage collection'],
    noun: 'freeze',
    help: 'The process freezes, as in a long garbage collection. Incoming messages and waiting Fetch requests are handled after the freeze.',
    fields: { resumes },
    details: ({ resumes }) => (resumes === 'inbox' ? '(resumes with queued messages)' : undefined),
    modeled:
      'The whole process is suspended. It handles no messages and completes no waiting Fetch. When it resumes, it first completes the overdue Fetch requests. Then it handles its timers or its queued messages.',
  },
  stop: {
    label: 'is killed',
    asVariant: 'a killed node',
    plural: 'are killed',
    usual: ['Kill it', 'The process ends, and keeps its log and its vote'],
    noun: 'crash',
    wording: restartWording('is killed'),
    help: 'The process exits and loses its timers and its waiting and in-flight requests. After a restart, it still has its log and its vote.',
    modeled:
      'The node loses its waiting Fetch requests, timers, in-flight requests and high watermark. It restarts with its log and its vote when the fault ends. Responses to its earlier requests are lost.',
    leavesOut: 'The loss of unflushed data. The whole log is on disk.',
  },
  'shut down': {
    label: 'shuts down',
    plural: 'shut down',
    usual: ['Shut it down', 'A leader resigns first'],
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
    help: 'The leader resigns and sends EndQuorumEpoch. This has no effect if the node is not the leader.',
    isMomentary: true,
    modeled: 'The leader fails all waiting Fetch requests and sends its preferred successors to the other voters.',
  },
  append: {
    label: 'appends a record',
    asVariant: 'a new record',
    plural: 'append a record',
    help: 'The leader appends a record and responds to the waiting Fetch requests. This has no effect if the node is not the leader.',
    isMomentary: true,
    modeled:
      'The leader appends the record after controller.quorum.append.linger.ms. That completes every waiting Fetch.',
    leavesOut: 'Transactions, and batches larger than one record.',
  },
} satisfies FaultKinds

export type QuorumFaultKind = keyof typeof kinds

export const quorumFaults: { readonly [kind in QuorumFaultKind]: FaultKindRecord } = kinds
