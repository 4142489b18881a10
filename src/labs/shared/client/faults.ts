// The faults of a client's broker.

import { formatDuration } from '../../../base/core/text/duration.ts'
import {
  type FaultKindRecord,
  type FaultWording,
  formatExtraLatency,
  menuCommands,
  restartWording,
} from '../../../base/scenario/faultKind.ts'
import {
  DEFAULT_IDLE_LIMIT,
  type Fault,
  linkFields,
  lostMessageField,
  messageLabel,
} from '../../../base/scenario/faults.ts'
import { refuse, type ValuesOf } from '../../../base/scenario/fields/field.ts'
import { choice, count, duration, flag, withDashes } from '../../../base/scenario/fields/scalars.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { type ClientFaultKind, losableMessages, type TcpMessage } from '../../../simulation/network/faultKinds.ts'

const killWording = restartWording('is killed')

/** How a host is found to be unreachable: ARP gets no reply, or a router or firewall sends an ICMP error. */
export const unreachableBy = ['ARP', 'ICMP net', 'ICMP host', 'ICMP port'] as const

/** The Kafka errors that a broker can return for PRODUCE. All but the last are retriable. */
export const produceErrors = [
  'NOT_LEADER_OR_FOLLOWER',
  'REQUEST_TIMED_OUT',
  'NOT_ENOUGH_REPLICAS',
  'INVALID_TOPIC_EXCEPTION',
] as const

/** The requests that a partly unresponsive broker still responds to. Each value includes those before it. */
export const stillServedRequests = ['API versions', 'API versions and METADATA', 'all but PRODUCE'] as const

const reports = [
  ['ARP', 'ARP timeout'],
  ['ICMP net', 'ICMP: network unreachable'],
  ['ICMP host', 'ICMP: host unreachable'],
  ['ICMP port', 'ICMP: port unreachable'],
] as const

const ownFields = {
  by: choice(unreachableBy, {
    label: 'Reported by',
    help: 'How the client learns that the host is unreachable. For an unreachable broker, the default is an ICMP “host unreachable” error. A wrong or old address refuses connections by default.',
    choices: reports,
    ...withDashes,
  }),
  resets: flag({
    label: 'Next segment',
    help: 'Whether the next TCP packet is answered with a reset (RST), or is dropped. On a lost connection, it is dropped by default. At a wrong or old address, it gets a reset by default.',
    choices: [
      [undefined, 'dropped (firewall)'],
      [true, 'gets RST (crash)'],
    ],
  }),
  answers: choice(stillServedRequests, {
    label: 'Still responds to',
    help: 'The kinds of request that the broker still answers.',
    whenEmpty: 'nothing',
    ...withDashes,
  }),
  partition: count({
    name: 'The partition of a fault',
    label: 'Leads partition',
    max: limits.partitions - 1,
    whenEmpty: 'all',
  }),
  error: choice(produceErrors, {
    label: 'Error',
    help: 'The error with which the broker answers PRODUCE requests.',
    labelOf: (name) => `${name} (${name === 'INVALID_TOPIC_EXCEPTION' ? 'not ' : ''}retriable)`,
    usual: 'NOT_ENOUGH_REPLICAS',
    read: (input, place) =>
      input === 'UNKNOWN_TOPIC_OR_PARTITION'
        ? refuse(
            place,
            'A missing topic is a separate kind of fault, because it also affects metadata.',
            'Use the fault { "kind": "no topic" } in the Requests lab.',
          )
        : place.reader.oneOf(input, place.path, produceErrors),
  }),
  idleFor: duration({
    name: 'The idle time after which a connection is dropped',
    label: 'Idle limit',
    min: 1,
    usual: DEFAULT_IDLE_LIMIT,
    isFactor: true,
  }),
}

declare module '../../../base/scenario/faults.ts' {
  interface FaultValues extends ValuesOf<typeof ownFields> {}
}

const { by, resets, answers, partition, error, idleFor } = ownFields
const { way, slower, nth } = linkFields

const direction = ({ way }: Fault): string | undefined => way && (way === 'to broker' ? 'inbound' : 'outbound')

const reportOf = ({ by }: Fault): string | undefined => by && (by === 'ARP' ? 'no ARP response' : `${by} error`)

const withTopic = ['produce', 'consumer']

const formatPeriod: FaultWording['phrase'] = ({ at, until }, format) =>
  `${at > 0 ? ` from ${format(at)}` : ''}${until === undefined ? '' : ` until ${format(until)}`}`

/** For something that the whole cluster lacks until the fault ends. */
const lacking = (target: string, state: string, end: string): FaultWording => ({
  target,
  end,
  phrase: (fault, format) => state + formatPeriod(fault, format),
})

/** How connections to an address fail if no broker has it. */
const failingAddress: Pick<FaultKindRecord, 'fields' | 'details'> = {
  fields: {
    by: { ...by, label: 'Unreachable', choices: [[undefined, 'no'], ...reports] },
    resets: {
      ...resets,
      label: 'SYN',
      choices: [
        [undefined, 'refused'],
        [false, 'dropped'],
      ],
      appliesTo: ({ by }) => !by,
    },
  },
  details: (fault) => reportOf(fault) ?? (fault.resets === false ? 'SYNs are dropped' : undefined),
}

/** The default of a broker's connections.max.idle.ms. */
export const BROKER_IDLE_LIMIT = 600_000

const kinds = {
  'black hole': {
    label: 'is offline',
    asVariant: 'an offline broker',
    formerLabel: 'drops all packets',
    plural: 'are offline',
    usual: menuCommands.offline,
    noun: 'outage',
    help: 'Packets to the broker are lost, and nobody gets an error. The client’s kernel keeps trying to connect until a timeout expires. Requests on open connections do not get a response.',
  },
  unreachable: {
    label: 'is unreachable',
    asVariant: 'an unreachable broker',
    plural: 'are unreachable',
    help: 'The network reports that it cannot reach the broker. A connection attempt fails immediately if a router sends an ICMP error, or after 3 s if nobody answers the ARP request. Requests on open connections do not get a response.',
    fields: { by: { ...by, usual: 'ICMP host' } },
    details: reportOf,
  },
  'backlog full': {
    label: 'has a full listen backlog',
    asVariant: 'a full listen backlog',
    plural: 'have a full listen backlog',
    help: 'The queue of connections that wait for the broker to accept them is full, so its kernel ignores each new connection request (SYN). Open connections still work.',
  },
  refuse: {
    label: 'refuses connections',
    asVariant: 'a closed port',
    plural: 'refuse connections',
    help: 'The port is closed, so a connection attempt fails immediately. An open connection is reset when it sends data, and its requests are lost.',
  },
  stop: {
    label: 'is killed',
    asVariant: 'a killed broker',
    plural: 'are killed',
    usual: menuCommands.kill,
    noun: 'crash',
    wording: {
      ...killWording,
      phrase: (fault, format) =>
        killWording.phrase(fault, format) + (fault.address === undefined ? '' : ` (address ${fault.address})`),
    },
    help: 'The process exits. Open connections are reset and their requests are lost. New connections are refused until the broker restarts.',
  },
  pause: {
    label: 'freezes',
    asVariant: 'a frozen broker',
    formerLabel: 'pauses',
    plural: 'freeze',
    usual: menuCommands.freeze,
    noun: 'freeze',
    help: 'The process freezes, as in a long garbage collection. The kernel still accepts connections and keeps them open. Requests wait until the broker resumes.',
  },
  mute: {
    label: 'stops responding',
    asVariant: 'a silent broker',
    plural: 'stop responding',
    usual: ['Make it stop responding', 'It still accepts connections and requests'],
    help: 'The broker accepts connections and reads requests. It does not answer them, except for the kinds of request that you select.',
    fields: { answers },
    details: ({ answers }) =>
      answers === 'all but PRODUCE' ? 'to PRODUCE' : answers?.replace('API versions', 'except to API_VERSIONS'),
  },
  stall: {
    label: 'stalls the handshake',
    asVariant: 'a stalled handshake',
    plural: 'stall the handshake',
    noun: 'stall',
    help: 'TCP connects, but the TLS or SASL handshake never completes. Open connections still work.',
  },
  'cut link': {
    label: 'has a cut link',
    asVariant: 'a cut link',
    plural: 'have a cut link',
    usual: menuCommands.cutLink,
    noun: 'link cut',
    help: 'Packets between the client and the broker are lost, in one or both directions. The connections stay open.',
    fields: { way },
    details: direction,
  },
  'slow link': {
    label: 'has a slow link',
    plural: 'have a slow link',
    usual: menuCommands.slowLink,
    noun: 'slow link',
    help: 'Packets between the client and the broker take longer, in one or both directions.',
    fields: { way, slower },
    details: (fault) => [formatExtraLatency(fault), direction(fault)].filter(Boolean).join(' '),
  },
  'lose message': {
    label: 'loses a message',
    noun: 'message loss',
    help: 'The network loses one message. You choose which one, counted from the start of the fault. TCP sends a lost connection request (SYN) again after 1 s, and lost data after about 200 ms.',
    fields: { message: lostMessageField(losableMessages, 'request'), nth },
    details: ({ message = 'request', nth = 1 }) => `${messageLabel(message)}${nth > 1 ? ` ${nth}` : ''}`,
  },
  'forget connections': {
    label: 'loses its connections',
    plural: 'lose their connections',
    asVariant: 'lost connections',
    help: 'A firewall or a crashed host forgets the open connections. Data on those connections is then lost, or is answered with a reset. New connections work.',
    isMomentary: true,
    fields: { resets },
    details: ({ resets }) => (resets ? 'with RST' : undefined),
  },
  'take over': {
    label: 'becomes the leader',
    plural: 'become the leader',
    noun: 'leader change',
    help: 'The broker leads the partition until the fault ends. The previous leader responds with NOT_LEADER_OR_FOLLOWER.',
    workloads: withTopic,
    fields: { partition },
    details: ({ partition }) => (partition === undefined ? undefined : `partition ${partition}`),
  },
  'no leader': {
    label: 'loses leadership',
    asVariant: 'a partition without a leader',
    plural: 'lose leadership',
    help: 'The partitions of this broker have no leader. Records for those partitions wait in the producer.',
    workloads: withTopic,
  },
  'answer error': {
    label: 'returns an error',
    asVariant: 'an error response',
    plural: 'return an error',
    help: 'The broker responds to PRODUCE requests with an error, and does not write their records.',
    workloads: ['produce'],
    fields: { error },
    details: ({ error = 'NOT_ENOUGH_REPLICAS' }) => error,
  },
  'wrong address': {
    label: 'has a wrong address in advertised.listeners',
    plural: 'have a wrong address in advertised.listeners',
    noun: 'wrong address',
    correction: 'Set advertised.listeners of the broker to an address that the client can reach.',
    help: 'The client can reach the broker at its address in bootstrap.servers, but not at the address that the broker advertises in the metadata.',
    ...failingAddress,
  },
  'drop idle': {
    label: 'is behind a load balancer that drops idle connections',
    asVariant: 'a load balancer',
    plural: 'are behind a load balancer that drops idle connections',
    help: 'When a connection has been idle for longer than the idle limit, the load balancer forgets it. All later packets on that connection are lost, and nobody gets an error. New connections work.',
    fields: { idleFor },
    details: ({ idleFor = DEFAULT_IDLE_LIMIT }) => `after ${formatDuration(idleFor)}`,
  },
  'tls mismatch': {
    label: 'does not match the security.protocol of the client',
    plural: 'do not match the security.protocol of the client',
    noun: 'protocol mismatch',
    correction:
      'Let the client use the same security protocol as the broker’s listener, or use the port of another listener.',
    help: 'Either the client or the broker uses TLS, but not both. TCP connects, and the broker closes the connection at the first request.',
  },
  'no topic': {
    label: 'topic does not exist',
    asVariant: 'a missing topic',
    help: 'The brokers have auto.create.topics.enable=false, so metadata responses report UNKNOWN_TOPIC_OR_PARTITION until someone creates the topic.',
    workloads: withTopic,
    wording: lacking('topic', 'does not exist', 'Created at'),
  },
  'no coordinator': {
    label: 'coordinator is not available',
    asVariant: 'no coordinator',
    help: 'The group has no coordinator, for example because __consumer_offsets cannot be created.',
    workloads: ['consumer'],
    wording: lacking('coordinator', 'is not available', 'Available at'),
  },
  'close idle': {
    label: 'brokers close idle connections',
    asVariant: 'closed idle connections',
    help: 'Each broker closes a connection that has been idle for the broker’s connections.max.idle.ms. The client notices that the connection is closed.',
    fields: { idleFor: { ...idleFor, usual: BROKER_IDLE_LIMIT } },
    brokerSetting: { key: 'connections.max.idle.ms', field: 'idleFor' },
    wording: {
      target: 'cluster',
      end: 'End',
      phrase: (fault, format) =>
        `closes connections that are idle for ${format(fault.idleFor ?? BROKER_IDLE_LIMIT)}${formatPeriod(fault, format)}`,
    },
  },
  'new address': {
    label: 'restarts with a new IP address',
    asVariant: 'a new IP address',
    plural: 'restart with a new IP address',
    help: 'The broker stops. When the fault ends, the broker is back, and its host name resolves to a new IP address. Connections to the old address fail.',
    ...failingAddress,
  },
} satisfies Record<ClientFaultKind, FaultKindRecord>

export const brokerFaults: { readonly [kind in ClientFaultKind]: FaultKindRecord } = kinds

/** What a kind of fault affects instead of a broker, if anything. */
export const faultTargetOf = (kind: string): string | undefined =>
  brokerFaults[kind as ClientFaultKind]?.wording?.target

/** A fault of a client's broker. */
export type ClientFault = Omit<Fault, 'kind' | 'message'> & {
  readonly kind: ClientFaultKind
  readonly message?: TcpMessage
}
