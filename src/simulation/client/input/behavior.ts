// Behavior switches of the network layer, one event per client generation. A release selects an event and its defaults. A
// draft is an event with a few switches changed, and the user can override single switches. The state machines read
// switches, never a version. The switches follow KIP-601 and the releases around it.
// switchTexts.ts describes each switch and names its source.

/** The behavior switches of the client's network layer (NetworkClient, ClusterConnectionStates, Metadata). */
export type ClientBehavior = {
  /** The poll implementation. It cannot be changed with a switch. */
  readonly procedure: 'poll since 0.10.2'
  /**
   * How leastLoadedNode chooses. Up to 2.2, a single pass takes the first node with the fewest in-flight requests,
   * connected or not. Later releases choose among connectable nodes: the last visited (up to 2.6), the one with the
   * fewest failed attempts (KIP-601 draft), or the one with the oldest attempt (KIP-601, 2.7). The draft does not
   * specify ties, so either the last or the first visited can win. The single pass stops at an idle connection: always
   * in 0.10.2, later only if no metadata update is due.
   */
  readonly nodeChoice:
    | 'idle, or fewest in flight'
    | 'fewest in flight'
    | 'last visited'
    | 'fewest failures'
    | 'fewest failures, first visited'
    | 'oldest attempt'
  readonly setupTimeout: 'none' | 'lazy' | 'each poll'
  readonly backoff: 'KIP-144' | 'exponential' | 'exponential, capped'
  readonly retryBackoff: 'constant' | 'exponential'
  readonly connectingDelay: 'endless' | 'setup timeout'
  readonly checkingFrom: 'tcp up' | 'request queued'
  readonly checkingResetsBackoff: boolean
  readonly resetDraws: boolean
  readonly lostConnection: 'fails an update' | 'asks for an update'
  readonly firstUpdate: 'at once' | 'after retry backoff' | 'when asked for'
  readonly expiresFor: 'its oldest request' | 'any request'
  readonly cancels: 'newest first' | 'oldest first'
  readonly tellsFatal: boolean
  readonly forgetsAddresses: boolean
  readonly skipsLastAddress: boolean
  readonly closeLeavesConnecting: boolean
  readonly timedOutFlag: boolean
  readonly expiryExcludesThrottle: boolean
  readonly sameBucketExpiry: 'oldest first' | 'newest first'
  readonly rebootstrap: 'none' | 'no node left' | 'trigger'
  readonly closeForgetsVersions: boolean
  readonly reconnectBackoff: 'constant' | 'jitter only' | 'exponential'
  readonly disconnectOrder: 'arrival order' | 'hash order'
  readonly negotiatesApiVersions: boolean
  readonly resolvesAgain: boolean
  /**
   * The client chooses its connections, requests metadata and checks its timeouts as librdkafka does. That replaces the
   * switches for those, so a user cannot set it.
   */
  readonly sparseConnections?: true
}

const kernelBound: ClientBehavior = {
  procedure: 'poll since 0.10.2',
  nodeChoice: 'last visited',
  setupTimeout: 'none',
  backoff: 'KIP-144',
  retryBackoff: 'constant',
  connectingDelay: 'endless',
  checkingFrom: 'tcp up',
  checkingResetsBackoff: false,
  resetDraws: false,
  lostConnection: 'fails an update',
  firstUpdate: 'at once',
  expiresFor: 'any request',
  cancels: 'oldest first',
  tellsFatal: true,
  forgetsAddresses: false,
  skipsLastAddress: false,
  closeLeavesConnecting: false,
  timedOutFlag: false,
  expiryExcludesThrottle: false,
  sameBucketExpiry: 'oldest first',
  rebootstrap: 'none',
  closeForgetsVersions: false,
  reconnectBackoff: 'exponential',
  disconnectOrder: 'hash order',
  negotiatesApiVersions: true,
  resolvesAgain: true,
}

const client240: ClientBehavior = {
  ...kernelBound,
  lostConnection: 'asks for an update',
  firstUpdate: 'after retry backoff',
  tellsFatal: false,
}

const client231: ClientBehavior = { ...client240, negotiatesApiVersions: false }

const client222: ClientBehavior = { ...client231, nodeChoice: 'fewest in flight' }

const client211: ClientBehavior = { ...client222, firstUpdate: 'when asked for' }

const client111: ClientBehavior = { ...client211, expiresFor: 'its oldest request', cancels: 'newest first' }

const client0110: ClientBehavior = { ...client111, reconnectBackoff: 'jitter only' }

const client0102: ClientBehavior = {
  ...client111,
  nodeChoice: 'idle, or fewest in flight',
  reconnectBackoff: 'constant',
  disconnectOrder: 'arrival order',
}

const kip601Draft: ClientBehavior = { ...kernelBound, nodeChoice: 'fewest failures', setupTimeout: 'lazy' }

const kip601Shipped: ClientBehavior = {
  ...kernelBound,
  nodeChoice: 'oldest attempt',
  setupTimeout: 'each poll',
  backoff: 'exponential',
  checkingResetsBackoff: true,
  resetDraws: true,
  closeLeavesConnecting: true,
}

const client282: ClientBehavior = { ...kip601Shipped, forgetsAddresses: true, closeLeavesConnecting: false }

const client312: ClientBehavior = { ...client282, connectingDelay: 'setup timeout', checkingFrom: 'request queued' }

const client341: ClientBehavior = { ...client312, checkingResetsBackoff: false }

const client352: ClientBehavior = { ...client341, timedOutFlag: true }

const client362: ClientBehavior = { ...client352, skipsLastAddress: true }

const client372: ClientBehavior = { ...client362, backoff: 'exponential, capped', retryBackoff: 'exponential' }

const current: ClientBehavior = {
  ...client372,
  expiryExcludesThrottle: true,
  sameBucketExpiry: 'newest first',
  rebootstrap: 'no node left',
}

const current4: ClientBehavior = { ...current, rebootstrap: 'trigger', closeForgetsVersions: true }

/** librdkafka 2.16. Its setup timeout covers ApiVersions, and has no maximum to grow to. */
export const librdkafkaBehavior: ClientBehavior = { ...current4, sparseConnections: true }

/** The behaviors by variant id, as used in recordings. */
export const clientBehaviors = {
  'client-0.10.2.2': client0102,
  'client-0.11.0.3': client0110,
  'client-1.0.2': client111,
  'client-1.1.1': client111,
  'client-2.0.1': client211,
  'client-2.1.1': client211,
  'client-2.2.2': client222,
  'client-2.3.1': client231,
  'client-2.4.0': client240,
  'kernel-bound': kernelBound,
  'kip-601-draft': kip601Draft,
  'kip-601-shipped': kip601Shipped,
  'client-2.8.2': client282,
  'client-3.0.2': client312,
  'client-3.1.2': client312,
  'client-3.3.2': client341,
  'client-3.4.1': client341,
  'client-3.5.2': client352,
  'client-3.6.2': client362,
  'client-3.7.2': client372,
  current,
  'current-4': current4,
} as const satisfies Record<string, ClientBehavior>

export type ClientBehaviorId = keyof typeof clientBehaviors

/**
 * The behavior switches of 0.8.2 to 0.10.1. They predate the API versions exchange of 0.10.2 and have a different poll
 * implementation.
 */
export type LegacyBehavior = {
  readonly procedure: 'poll before 0.10.2'
  readonly requestsGoWithPoll: boolean
  readonly backoffFrom: 'connect start' | 'disconnect'
  readonly requestExpiry: 'none' | 'oldest' | 'each, at its deadline'
  readonly scanOffset: 'once' | 'each scan'
  readonly emptyAnswer: 'ignored' | 'fails, resets the age' | 'fails'
  readonly awaitsChannel: boolean
}

const noRequestTimeout: LegacyBehavior = {
  procedure: 'poll before 0.10.2',
  requestsGoWithPoll: true,
  backoffFrom: 'connect start',
  requestExpiry: 'none',
  scanOffset: 'once',
  emptyAnswer: 'fails, resets the age',
  awaitsChannel: false,
}

/** The draft changes nothing else. */
const kip19Draft: LegacyBehavior = { ...noRequestTimeout, requestExpiry: 'each, at its deadline' }

const kip19Shipped: LegacyBehavior = {
  procedure: 'poll before 0.10.2',
  requestsGoWithPoll: false,
  backoffFrom: 'disconnect',
  requestExpiry: 'oldest',
  scanOffset: 'each scan',
  emptyAnswer: 'fails',
  awaitsChannel: true,
}

/** The behaviors before 0.10.2, by variant id. */
const legacyBehaviors = {
  'no-request-timeout': noRequestTimeout,
  'kip-19-draft': kip19Draft,
  'kip-19-shipped': kip19Shipped,
  'client-0.10.0.1': kip19Shipped,
  'client-0.10.1.1': kip19Shipped,
} as const satisfies Record<string, LegacyBehavior>

/** All behaviors by variant id. */
export const networkBehaviors = { ...clientBehaviors, ...legacyBehaviors } as const

export type BehaviorId = keyof typeof networkBehaviors
