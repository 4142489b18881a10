// The faults of a broker, a zone and a controller, and those of the producer's connections to it.
// What a broker's fault does is declared in simulation/cluster/input/faultEffects.ts.

import { arrayOf } from '../../base/core/arrays.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import {
  type FaultKindRecord,
  type FaultKinds,
  type FaultSubject,
  menuCommands,
  offlineWording,
  restartWording,
} from '../../base/scenario/faultKind.ts'
import type { ValuesOf } from '../../base/scenario/fields/field.ts'
import { count } from '../../base/scenario/fields/scalars.ts'
import { limits } from '../../base/scenario/limits.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { ClusterFaultKind } from '../../simulation/cluster/input/faultEffects.ts'
import type { GroupFaultKind } from '../../simulation/group/input/world.ts'
import { brokerFaults } from '../shared/client/faults.ts'
import { killedZone, offlineZone } from '../shared/zoneFaults.ts'
import { zoneOf } from '../shared/zones.ts'
import { modeOf } from './behavior/releases.ts'
import { consumerFaults } from './consumerFaults.ts'
import { controllerIndexOf, failoverOf, MAX_CONTROLLERS } from './scenario/types.ts'

const rollingFields = {
  brokers: count({
    name: 'The number of brokers that restart',
    label: 'Brokers',
    help: 'How many brokers restart, starting with the first broker. Without a number, all brokers restart.',
    min: 1,
    max: limits.brokers,
    whenEmpty: 'all',
  }),
}

/** Returns what the menu and the texts call a fault of the client labs, which has the same names here. */
function namesOf({
  label,
  formerLabel,
  plural,
  usual,
  noun,
  asVariant,
}: FaultKindRecord): Omit<FaultKindRecord, 'help'> {
  return { label, formerLabel, plural, usual, noun, asVariant }
}

const clusterFaults = {
  kill: {
    label: 'is killed',
    asVariant: 'a killed broker',
    plural: 'are killed',
    usual: menuCommands.kill,
    noun: 'crash',
    help: 'The process ends at once, and its host resets all connections. The controller does not notice until the broker’s session expires. The broker keeps its log.',
    wording: restartWording('is killed'),
  },
  'shut down': {
    label: 'shuts down',
    asVariant: 'a controlled shutdown',
    plural: 'shut down',
    usual: ['Shut it down', 'A planned stop, in which its leaders move first'],
    noun: 'shutdown',
    help: 'A controlled shutdown. The controller moves the broker’s leaders and removes it from the ISRs before the process ends.',
    wording: restartWording('shuts down'),
  },
  restart: {
    label: 'restarts',
    plural: 'restart',
    noun: 'restart',
    help: 'A controlled shutdown. The process starts again as soon as it has ended. A broker that is down just starts.',
    isMomentary: true,
  },
  pause: {
    ...namesOf(brokerFaults.pause),
    help: 'The process freezes, as in a long garbage collection. It stops sending heartbeats and fetches. Its kernel keeps connections open and accepts new ones.',
  },
  'black hole': {
    ...namesOf(brokerFaults['black hole']),
    help: 'The host cannot reach the clients, the other brokers or the controller, as after a loss of power. Its connections are not reset.',
    leavesOut: 'The delay of TCP retransmissions between brokers. Here the brokers continue as soon as the fault ends.',
  },
  'cut replication': {
    label: 'cannot fetch from its leaders',
    plural: 'cannot fetch',
    asVariant: 'stalled replication',
    usual: ['Stop its replication', 'It cannot fetch, but still serves clients'],
    noun: 'replication stall',
    help: 'The broker cannot copy records from the leaders that it follows. It still sends heartbeats and serves clients.',
  },
  'rolling restart': {
    label: 'brokers restart one by one',
    noun: 'rolling restart',
    help: 'Each broker in turn has a controlled shutdown and starts again. The next broker stops when the previous one is back in sync. With “Rolling restart waits for”, you can make it wait only for an open port.',
    isMomentary: true,
    fields: rollingFields,
    details: ({ brokers }) => (brokers ? `the first ${brokers}` : ''),
    wording: {
      target: 'cluster',
      end: '',
      phrase: ({ at, brokers }, format) =>
        `starts a rolling restart${brokers ? ` of ${formatCount(brokers, 'broker')}` : ''} at ${format(at)}`,
    },
  },
  isolate: {
    label: 'is isolated from the cluster',
    asVariant: 'an isolated broker',
    plural: 'are isolated from the cluster',
    usual: ['Isolate it', 'Only the clients still reach it'],
    noun: 'isolation',
    help: 'The broker cannot reach the other brokers, the controllers or ZooKeeper, but clients still reach it. It keeps its roles, its ISRs and its old metadata. With combined nodes, its controller stops working.',
    leavesOut:
      'The timeouts and backoffs of the broker’s own requests. Here those requests continue as soon as the fault ends. If the broker is a coordinator, it does not remove consumers.',
  },
} satisfies Record<ClusterFaultKind, FaultKindRecord>

const controllerFields = {
  controller: count({
    name: 'The controller of a fault',
    label: 'Controller',
    help: 'The number of the controller, counted from 1. Without a number, the fault hits the controller that is active at the start, even if another one is active by then.',
    min: 1,
    max: MAX_CONTROLLERS,
    whenEmpty: 'initially active',
  }),
}

declare module '../../base/scenario/faults.ts' {
  interface FaultValues extends ValuesOf<typeof rollingFields & typeof controllerFields> {}
}

const zoneOfNode: FaultKindRecord['zoneOfNode'] = (node, _, { zones = 1 }: { zones?: number }) => zoneOf(node, zones)

const zoneFaults = {
  'stop zone': {
    ...killedZone,
    zoneOfNode,
    help: 'All brokers, controllers and consumers of the zone are killed, and their hosts reset the connections. The producer is outside the zone.',
  },
  'cut zone': {
    ...offlineZone,
    zoneOfNode,
    help: 'All brokers, controllers and consumers of the zone go offline, as after a loss of power or of the network. The producer is outside the zone.',
  },
} satisfies FaultKinds

/** Returns the KRaft controllers. There are none if all variants use ZooKeeper. */
export function listControllerSubjects(scenario: Scenario): FaultSubject[] {
  if (!scenario.variants.some((variant) => modeOf(variant) === 'KRaft')) return []
  const workload = failoverOf(scenario)
  return arrayOf(workload.controllers, (index) => ({
    id: `controller ${index + 1}`,
    name: `controller ${index + 1}`,
    fields: { controller: index + 1 },
    isActiveAtStart: index === controllerIndexOf(undefined, workload),
  }))
}

const ofController = {
  target: 'controller',
  numberedBy: 'controller',
  unnumbered: 'the initially active controller',
} as const

const controllerFaults = {
  'kill controller': {
    label: 'controller is killed',
    asVariant: 'a killed controller',
    usual: menuCommands.kill,
    noun: 'crash',
    help: 'The process of a KRaft controller ends at once. If it was the active controller, leaders cannot move until another controller is elected. With combined nodes, its broker is killed too.',
    fields: controllerFields,
    subjects: listControllerSubjects,
    wording: { ...restartWording('is killed'), ...ofController },
  },
  'cut controller': {
    label: 'controller is offline',
    asVariant: 'an offline controller',
    formerLabel: 'controller drops all packets',
    usual: menuCommands.offline,
    noun: 'outage',
    help: 'A KRaft controller cannot reach the brokers or the other controllers. With combined nodes, its broker is offline too.',
    fields: controllerFields,
    subjects: listControllerSubjects,
    wording: { ...offlineWording, ...ofController },
  },
} satisfies FaultKinds

/** The fault of a zone or a controller acts on each broker and each consumer that it hits like one of their own kinds. */
type CompoundFault = {
  readonly target: 'zone' | 'controller'
  readonly ofBroker: ClusterFaultKind
  readonly ofConsumer: GroupFaultKind | undefined
}

export const compoundFaults: ReadonlyMap<string, CompoundFault> = new Map(
  Object.entries({
    'stop zone': { target: 'zone', ofBroker: 'kill', ofConsumer: 'crash' },
    'cut zone': { target: 'zone', ofBroker: 'black hole', ofConsumer: 'cut link' },
    'kill controller': { target: 'controller', ofBroker: 'kill', ofConsumer: undefined },
    'cut controller': { target: 'controller', ofBroker: 'black hole', ofConsumer: undefined },
  } satisfies Record<keyof typeof zoneFaults | keyof typeof controllerFaults, CompoundFault>),
)

const connectionKinds = [
  'cut link',
  'slow link',
  'unreachable',
  'refuse',
  'backlog full',
  'mute',
  'stall',
  'lose message',
  'forget connections',
] as const

function forProducerOnly({ help, details, usual, ...kind }: FaultKindRecord): FaultKindRecord {
  return {
    ...kind,
    usual: usual && [usual[0], 'Only for the producer, so the leader stays'],
    help: `${help} This affects only the producer, so the leaders stay where they are.`,
    details: (fault, nodes) => ['producer only', details?.(fault, nodes)].filter(Boolean).join(', '),
  }
}

/** Returns whether a fault affects only the producer's connections to a broker. */
export const isConnectionFault = (kind: string): boolean => connectionKinds.some((each) => each === kind)

export const failoverFaults: FaultKinds = {
  ...clusterFaults,
  ...Object.fromEntries(connectionKinds.map((kind) => [kind, forProducerOnly(brokerFaults[kind])])),
  ...zoneFaults,
  ...consumerFaults,
  ...controllerFaults,
}
