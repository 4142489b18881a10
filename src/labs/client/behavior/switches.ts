// What each switch of a client can be set to, and which of them a release has.

import type { SwitchName } from '../../../scenario/scenario.ts'
import type { BehaviorSwitch, LabBehavior } from '../../lab.ts'
import { behaviours, type ClientBehaviour, type EarlyBehaviour } from './connections.ts'
import type { ProducerKnobs } from './producer.ts'
import { behaviourIdOf } from './releases.ts'
import { clientBehaviourOf, nameInProducer } from './resolveConnections.ts'
import { producerBehaviourOf } from './resolveProducer.ts'

type ConnectionSwitch = Exclude<keyof ClientBehaviour, 'procedure'>
type EarlySwitch = Exclude<keyof EarlyBehaviour, 'procedure'>
type ProducerSwitch = keyof ProducerKnobs

const either = [false, true] as const

const clientValues: { readonly [name in ConnectionSwitch]: BehaviorSwitch<ClientBehaviour[name]> } = {
  nodeChoice: {
    label: 'Node choice',
    values: ['fewest in flight', 'last visited', 'fewest failures', 'fewest failures, first visited', 'oldest attempt'],
  },
  setupTimeout: { label: 'Who ends a silent attempt', values: ['none', 'lazy', 'each poll'] },
  backoff: { label: 'Growth of waits', values: ['KIP-144', 'exponential', 'exponential, capped'] },
  retryBackoff: { label: 'Retry backoff', values: ['constant', 'exponential'] },
  connectingDelay: { label: 'Sleep while connecting', values: ['endless', 'setup timeout'] },
  checkingFrom: { label: 'CHECKING_API_VERSIONS begins', values: ['tcp up', 'request queued'] },
  checkingResetsBackoff: { label: 'CHECKING_API_VERSIONS resets the backoff', values: either },
  resetDraws: { label: 'A reset draws jitter', values: either },
  lostConnection: { label: 'A lost connection', values: ['fails an update', 'asks for an update'] },
  firstUpdate: { label: 'First metadata request', values: ['at once', 'after retry backoff', 'when asked for'] },
  expiresFor: { label: 'A connection expires for', values: ['its oldest request', 'any request'] },
  cancels: { label: 'Order of cancelled requests', values: ['newest first', 'oldest first'] },
  tellsFatal: { label: 'Failed authentication is fatal', values: either },
  forgetsAddresses: { label: 'A drop forgets addresses', values: either },
  skipsLastAddress: { label: 'Skip the last address', values: either },
  closeLeavesConnecting: { label: 'close() leaves a trace (bug)', values: either },
  timedOutFlag: { label: 'Timeouts say so', values: either },
  expiryExcludesThrottle: { label: 'Throttling stops the clock', values: either },
  sameBucketExpiry: { label: 'Order of expired nodes', values: ['oldest first', 'newest first'] },
  rebootstrap: { label: 'Back to bootstrap servers', values: ['none', 'no node left', 'trigger'] },
  closeForgetsVersions: { label: 'close() forgets API versions', values: either },
}

const earlyValues: { readonly [name in EarlySwitch]: BehaviorSwitch<EarlyBehaviour[name]> } = {
  backoffFrom: { label: 'Backoff counts from', values: ['connect start', 'disconnect'] },
  scanOffset: { label: 'Start of the node scan', values: ['once', 'each scan'] },
  requestExpiry: { label: 'Request timeout', values: ['none', 'oldest', 'each, at its deadline'] },
  requestsGoWithPoll: { label: 'Requests wait for poll', values: either },
  emptyAnswer: { label: 'Answer without brokers', values: ['ignored', 'fails'] },
  awaitsChannel: { label: 'Requests wait for the handshake', values: either },
}

const producerValues: { readonly [name in ProducerSwitch]: BehaviorSwitch<ProducerKnobs[name]> } = {
  'producer.batchExpiry': {
    label: 'When a batch is too old',
    values: ['none', 'from last attempt', 'from last append', 'delivery timeout'],
  },
  'producer.timedOut': { label: 'PRODUCE without an answer in time', values: ['NetworkException', 'TimeoutException'] },
  'producer.retryBackoff': { label: 'Backoff of a batch', values: ['constant', 'exponential'] },
  'producer.leaderChangeEndsBackoff': { label: 'A new leader ends the backoff', values: either },
  'producer.drainsBackingOff': { label: 'A batch in its backoff goes along', values: either },
  'producer.mutes': { label: 'One request in flight keeps the order', values: either },
  'producer.singleRecordFills': { label: 'One record may fill a batch', values: either },
  'producer.appendToRetried': { label: 'send() meets a batch that is back', values: ['new batch', 'throws'] },
  'producer.partitions': { label: 'Order of partitions', values: ['highest first', 'lowest first'] },
  'producer.newTopic': { label: 'A topic not known yet', values: ['in turn', 'at once', 'at once, looked through'] },
  'producer.emptyPartitionsAsk': { label: 'Empty partitions ask for metadata', values: either },
  'producer.zeroBlocksForEver': { label: 'A wait for metadata of 0 ms', values: either },
  'producer.boundedClose': { label: 'flush() and close() with a time', values: either },
  'producer.memoryFull': {
    label: 'No memory left',
    values: ['block.on.buffer.full', 'TimeoutException', 'BufferExhaustedException'],
  },
  'producer.closeEndsMemoryWait': { label: 'close() ends the wait for memory', values: either },
  'producer.expiredInFlight': {
    label: 'Memory of a batch that expires in flight',
    values: ['frees its memory', 'keeps its memory'],
  },
  'producer.batchHeader': { label: 'Header of a batch', values: ['none', '61 bytes'] },
  'producer.aborted': { label: 'What a forced close() throws', values: ['IllegalStateException', 'KafkaException'] },
  'producer.notLeader': {
    label: 'Name of error 6',
    values: ['NotLeaderForPartitionException', 'NotLeaderOrFollowerException'],
  },
}

/** What can be set one by one: all but the procedure itself. */
export type ClientSwitch = ConnectionSwitch | EarlySwitch | ProducerSwitch

const producerSwitches = Object.keys(producerValues) as readonly ProducerSwitch[]
const clientSwitches: readonly ClientSwitch[] = [
  ...(Object.keys(clientValues) as ConnectionSwitch[]),
  ...producerSwitches,
]
/** Before 0.10.2 a topic is asked for as everything else: metadata are one set of nodes and leaders, updated whole. */
const earlySwitches: readonly ClientSwitch[] = [
  ...(Object.keys(earlyValues) as EarlySwitch[]),
  ...producerSwitches.filter((name) => name !== 'producer.newTopic'),
]

const isProducers = (name: SwitchName): boolean => Object.hasOwn(producerValues, name)

function valueIn(kafka: string, name: SwitchName): string | boolean | undefined {
  const inProducer = nameInProducer(name)
  const row: { readonly [name: string]: string | boolean } =
    inProducer === undefined ? clientBehaviourOf({ kafka }) : producerBehaviourOf({ kafka })
  return row[inProducer ?? name]
}

/** The behavior of clients where requests are the subject. */
export const behavior: LabBehavior = {
  switches: { ...clientValues, ...earlyValues, ...producerValues },
  switchesOf: (kafka) =>
    behaviours[behaviourIdOf(kafka)].procedure === 'poll before 0.10.2' ? earlySwitches : clientSwitches,
  valueIn,
  groupOf: (name) => (isProducers(name) ? 'Of the producer' : 'Of connections and metadata'),
}

/** The same where connections are the subject: no record is sent, so a producer's switches change nothing. */
export const connectionBehavior: LabBehavior = { ...behavior, counts: (name) => !isProducers(name) }
