// What each kind of fault does to a broker. The simulation applies this table, and the lab's cards, remedies and notes
// ask it too. So a new kind needs one event here, and not an entry in each of their conditions.

/**
 * What a broker is while a fault lasts.
 *
 * - `down`: its process ends, and does not start again.
 * - `silent`: its process lives, but nobody gets a response or an error from it.
 * - `isolated`: it serves clients, but cannot reach the other brokers or the controller.
 * - `cut`: it only cannot fetch from its leaders.
 */
export type FaultState = 'down' | 'silent' | 'isolated' | 'cut'

type FaultEffect = {
  /** Undefined if the fault has no duration. A process that it ends then starts again at once. */
  readonly state: FaultState | undefined
  /** How the process ends. Undefined if it goes on. */
  readonly ends: 'kill' | 'shutDown' | undefined
  /** The fault hits one broker after the other, whichever broker it names. */
  readonly hitsAllBrokers: boolean
}

const faultEffects = {
  kill: { state: 'down', ends: 'kill', hitsAllBrokers: false },
  'shut down': { state: 'down', ends: 'shutDown', hitsAllBrokers: false },
  restart: { state: undefined, ends: 'shutDown', hitsAllBrokers: false },
  pause: { state: 'silent', ends: undefined, hitsAllBrokers: false },
  'black hole': { state: 'silent', ends: undefined, hitsAllBrokers: false },
  'cut replication': { state: 'cut', ends: undefined, hitsAllBrokers: false },
  'rolling restart': { state: undefined, ends: 'shutDown', hitsAllBrokers: true },
  isolate: { state: 'isolated', ends: undefined, hitsAllBrokers: false },
} satisfies Record<string, FaultEffect>

export type ClusterFaultKind = keyof typeof faultEffects

export const clusterFaultKinds = Object.keys(faultEffects) as readonly ClusterFaultKind[]

export const isClusterFault = (kind: string): kind is ClusterFaultKind => Object.hasOwn(faultEffects, kind)

const NO_EFFECT: FaultEffect = { state: undefined, ends: undefined, hitsAllBrokers: false }

/** Returns what a kind of fault does to a broker. Any other kind, such as that of a consumer, does nothing. */
export const effectOnBroker = (kind: string): FaultEffect => (isClusterFault(kind) ? faultEffects[kind] : NO_EFFECT)

/** Returns whether the process lives on, but its heartbeats do not reach the controller. */
export function blocksHeartbeats(kind: string): boolean {
  const { state } = effectOnBroker(kind)
  return state === 'silent' || state === 'isolated'
}

/** Returns whether the cluster loses the broker without a controlled shutdown. */
export const isAbrupt = (kind: string): boolean => effectOnBroker(kind).ends === 'kill' || blocksHeartbeats(kind)
