// The allowed values of each client switch, and the switches that each release has.

import type { BehaviorSwitch, Lab } from '../../../../base/scenario/lab.ts'
import type { ClientBehavior, LegacyBehavior } from '../../../../simulation/client/input/behavior.ts'
import type { ProducerSwitches } from '../../../../simulation/client/input/producerBehavior.ts'
import { clientBehaviorOf, producerSwitchName } from './resolveConnections.ts'
import { producerBehaviorOf } from './resolveProducer.ts'

type ConnectionSwitch = Exclude<keyof ClientBehavior, 'procedure' | 'sparseConnections'>
type LegacySwitch = Exclude<keyof LegacyBehavior, 'procedure'>
type ProducerSwitch = keyof ProducerSwitches

const booleanValues = [false, true] as const

const clientValues: { readonly [name in ConnectionSwitch]: BehaviorSwitch<ClientBehavior[name]> } = {
  nodeChoice: {
    label: 'Node choice',
    values: [
      'idle, or fewest in flight',
      'fewest in flight',
      'last visited',
      'fewest failures',
      'fewest failures, first visited',
      'oldest attempt',
    ],
  },
  setupTimeout: { label: 'Setup timeout check', values: ['none', 'lazy', 'each poll'] },
  backoff: { label: 'Backoff formula', values: ['KIP-144', 'exponential', 'exponential, capped'] },
  retryBackoff: { label: 'Retry backoff', values: ['constant', 'exponential'] },
  connectingDelay: { label: 'Poll timeout while connecting', values: ['endless', 'setup timeout'] },
  checkingFrom: { label: 'Start of CHECKING_API_VERSIONS', values: ['tcp up', 'request queued'] },
  checkingResetsBackoff: { label: 'CHECKING_API_VERSIONS resets the backoff', values: booleanValues },
  resetDraws: { label: 'Jitter after a reset', values: booleanValues },
  lostConnection: { label: 'A lost connection', values: ['fails an update', 'asks for an update'] },
  firstUpdate: { label: 'First metadata request', values: ['at once', 'after retry backoff', 'when asked for'] },
  expiresFor: { label: 'A connection times out with', values: ['its oldest request', 'any request'] },
  cancels: { label: 'Order of canceled requests', values: ['newest first', 'oldest first'] },
  tellsFatal: { label: 'Failed authentication is fatal', values: booleanValues },
  resolvesAgain: { label: 'DNS lookup after the last address', values: booleanValues },
  forgetsAddresses: { label: 'DNS lookup after a disconnect', values: booleanValues },
  skipsLastAddress: { label: 'Skip the last address', values: booleanValues },
  closeLeavesConnecting: { label: 'close() leaves a node connecting (bug)', values: booleanValues },
  timedOutFlag: { label: 'Timed-out requests are marked', values: booleanValues },
  expiryExcludesThrottle: { label: 'Timeouts exclude throttle time', values: booleanValues },
  sameBucketExpiry: { label: 'Order of timed-out nodes', values: ['oldest first', 'newest first'] },
  rebootstrap: { label: 'Rebootstrap', values: ['none', 'no node left', 'trigger'] },
  closeForgetsVersions: { label: 'close() clears API versions', values: booleanValues },
  reconnectBackoff: { label: 'Reconnect backoff', values: ['constant', 'jitter only', 'exponential'] },
  disconnectOrder: { label: 'Order of disconnects', values: ['arrival order', 'hash order'] },
  negotiatesApiVersions: { label: 'API versions request v3', values: booleanValues },
}

const legacyValues: { readonly [name in LegacySwitch]: BehaviorSwitch<LegacyBehavior[name]> } = {
  backoffFrom: { label: 'Backoff counts from', values: ['connect start', 'disconnect'] },
  scanOffset: { label: 'Start of the node scan', values: ['once', 'each scan'] },
  requestExpiry: { label: 'Request timeout', values: ['none', 'oldest', 'each, at its deadline'] },
  requestsGoWithPoll: { label: 'Requests wait for poll', values: booleanValues },
  emptyAnswer: { label: 'Response without brokers', values: ['ignored', 'fails, resets the age', 'fails'] },
  awaitsChannel: { label: 'Requests wait for the handshake', values: booleanValues },
}

const producerValues: { readonly [name in ProducerSwitch]: BehaviorSwitch<ProducerSwitches[name]> } = {
  'producer.batchExpiry': {
    label: 'Batch expiry',
    values: ['none', 'from last attempt', 'from last append', 'delivery timeout'],
  },
  'producer.timedOut': { label: 'Exception for a PRODUCE timeout', values: ['NetworkException', 'TimeoutException'] },
  'producer.retryBackoff': { label: 'Backoff of a batch', values: ['constant', 'exponential'] },
  'producer.leaderChangeEndsBackoff': { label: 'A new leader ends the backoff', values: booleanValues },
  'producer.drainsBackingOff': { label: 'A batch in backoff can be sent early', values: booleanValues },
  'producer.mutes': { label: 'One in-flight request preserves order', values: booleanValues },
  'producer.singleRecordFills': { label: 'One record can fill a batch', values: booleanValues },
  'producer.appendToRetried': { label: 'send() to a requeued batch', values: ['new batch', 'throws'] },
  'producer.partitions': { label: 'Order of partitions', values: ['highest first', 'lowest first'] },
  'producer.newTopic': {
    label: 'Metadata for a new topic',
    values: ['in turn', 'at once', 'at once, looked through', 'at once, in full'],
  },
  'producer.emptyPartitionsAsk': { label: 'Empty partitions request metadata', values: booleanValues },
  'producer.zeroBlocksForEver': { label: 'A metadata timeout of 0 ms never expires', values: booleanValues },
  'producer.boundedClose': { label: 'flush() and close(timeout) exist', values: booleanValues },
  'producer.memoryFull': {
    label: 'Full buffer',
    values: ['block.on.buffer.full', 'TimeoutException', 'BufferExhaustedException'],
  },
  'producer.closeEndsMemoryWait': { label: 'close() ends the wait for memory', values: booleanValues },
  'producer.expiredInFlight': {
    label: 'Memory of a batch that expires in flight',
    values: ['frees its memory', 'keeps its memory'],
  },
  'producer.batchHeader': { label: 'Batch header', values: ['none', '61 bytes'] },
  'producer.drainIndex': { label: 'Drain index', values: ['shared', 'per node'] },
  'producer.awaitReadyUsesPollDelay': { label: 'Shorter polls for a producer ID', values: booleanValues },
  'producer.lateFailureBumpsEpoch': { label: 'A late failure bumps the epoch', values: booleanValues },
  'producer.aborted': { label: 'Exception of a forced close()', values: ['IllegalStateException', 'KafkaException'] },
  'producer.notLeader': {
    label: 'Exception for error code 6',
    values: ['NotLeaderForPartitionException', 'NotLeaderOrFollowerException'],
  },
  'producer.anyFirstSequence': { label: 'Brokers accept any first sequence', values: booleanValues },
}

/** The switches that can be overridden: all except `procedure`. */
export type ClientSwitch = ConnectionSwitch | LegacySwitch | ProducerSwitch

const producerSwitches = Object.keys(producerValues) as readonly ProducerSwitch[]
const clientSwitches: readonly ClientSwitch[] = [
  ...(Object.keys(clientValues) as ConnectionSwitch[]),
  ...producerSwitches,
]
/** Before 0.10.2, metadata is always updated as a whole, so new topics get no special handling. */
const legacySwitches: readonly ClientSwitch[] = [
  ...(Object.keys(legacyValues) as LegacySwitch[]),
  ...producerSwitches.filter((name) => name !== 'producer.newTopic'),
]

const isProducerSwitch = (name: string): boolean => Object.hasOwn(producerValues, name)

/** The switches of a release and their values. */
export const switchValuesOf: Lab['behaviorOf'] = (kafka) => {
  type Row = { readonly [name: string]: string | boolean }
  const [network, producer]: Row[] = [clientBehaviorOf({ kafka }), producerBehaviorOf({ kafka })]
  const names = network.procedure === 'poll before 0.10.2' ? legacySwitches : clientSwitches
  return Object.fromEntries(names.map((name) => [name, network[name] ?? producer[producerSwitchName(name) ?? '']]))
}

const switchesOfLab = (isUnused: (name: string) => boolean): Lab['switches'] =>
  Object.fromEntries(
    Object.entries<BehaviorSwitch>({ ...clientValues, ...legacyValues, ...producerValues }).map(([name, about]) => [
      name,
      {
        ...about,
        group: isProducerSwitch(name) ? 'Producer' : 'Connections and metadata',
        ...(isUnused(name) && { isUnused: true }),
      },
    ]),
  )

export const requestSwitches = switchesOfLab(() => false)

/**
 * The client lab sends no records, so producer switches are not offered, although a new producer follows `newTopic` and
 * `awaitReadyUsesPollDelay`. `firstUpdate` has no effect, because send() requests the first update.
 */
export const connectionSwitches = switchesOfLab((name) => isProducerSwitch(name) || name === 'firstUpdate')
