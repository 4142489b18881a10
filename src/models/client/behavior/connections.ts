// Behavior switches of the network layer, one row per client generation. A release selects a row and its defaults. A
// draft is a row with a few switches changed, and the user can override single switches. The state machines read
// switches, never a version. The switches follow KIP-601 and the releases around it. Sources are cited per switch.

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
  /**
   * What times out a connection attempt: only the kernel, leastLoadedNode when it is called (draft), or each poll
   * (2.7).
   */
  readonly setupTimeout: 'none' | 'lazy' | 'each poll'
  /**
   * KIP-144's formula (up to 2.6), ExponentialBackoff (2.7), or ExponentialBackoff capped after jitter (3.7, KIP-580).
   */
  readonly backoff: 'KIP-144' | 'exponential' | 'exponential, capped'
  /** retry.backoff.ms between metadata updates: constant, or growing to retry.backoff.max.ms (3.7, KIP-580). */
  readonly retryBackoff: 'constant' | 'exponential'
  /** connectionDelay of a CONNECTING node: infinite, or the whole setup timeout (3.0.1, KAFKA-12762). */
  readonly connectingDelay: 'endless' | 'setup timeout'
  /** CHECKING_API_VERSIONS begins when TCP is up, or when the request is queued (3.0.1, KAFKA-13388). */
  readonly checkingFrom: 'tcp up' | 'request queued'
  /** Entering CHECKING_API_VERSIONS also resets the reconnect counter (2.7.0 to 3.2, fixed by KAFKA-13879). */
  readonly checkingResetsBackoff: boolean
  /** Resetting the reconnect backoff or the setup timeout draws a new value with jitter (2.7). */
  readonly resetDraws: boolean
  /**
   * How a disconnect affects metadata. Since 2.4.1, it fails the update if one is due or its request was lost, then
   * requests a new one. Up to 2.4.0, it only requests an update, once for all disconnects in a poll.
   */
  readonly lostConnection: 'fails an update' | 'asks for an update'
  /**
   * The first update can start at the first poll (2.4.1), waits for retry.backoff.ms (up to 2.4.0), or must also be
   * requested (up to 2.1).
   */
  readonly firstUpdate: 'at once' | 'after retry backoff' | 'when asked for'
  /** A connection is closed when its oldest request expires (up to 1.1), or when any request does (2.0). */
  readonly expiresFor: 'its oldest request' | 'any request'
  /** After a disconnect, in-flight requests are canceled newest first (up to 1.1) or oldest first (2.0). */
  readonly cancels: 'newest first' | 'oldest first'
  /** An authentication failure is reported to Metadata as a fatal error (2.6). */
  readonly tellsFatal: boolean
  /** The resolved addresses are cleared when an established connection is lost (2.8, KAFKA-12193). */
  readonly forgetsAddresses: boolean
  /** After re-resolution the address tried last is skipped if it comes first (3.6.2, KAFKA-15817). */
  readonly skipsLastAddress: boolean
  /** close(node) leaves a CONNECTING node in the connecting set, and the next poll throws (2.7.0, KAFKA-12948). */
  readonly closeLeavesConnecting: boolean
  /** Requests canceled by a timeout are flagged as timed out (3.5, KAFKA-14317). */
  readonly timedOutFlag: boolean
  /** Client-side throttle time does not count towards request expiry (3.8, KAFKA-16083). */
  readonly expiryExcludesThrottle: boolean
  /**
   * The order of nodes whose requests expire in the same poll and whose ids share a hash bucket: insertion order, or
   * newest first (observed in 3.9.1 and 4.4.0). InFlightRequests.add then uses computeIfAbsent, which prepends.
   */
  readonly sameBucketExpiry: 'oldest first' | 'newest first'
  /**
   * When metadata.recovery.strategy=rebootstrap applies: never (up to 3.7), when no node is available (3.8, KIP-899),
   * or also after the trigger timeout (4.0, KIP-1102).
   */
  readonly rebootstrap: 'none' | 'no node left' | 'trigger'
  /** close(node) clears the node's cached API versions (4.0). */
  readonly closeForgetsVersions: boolean
  /**
   * The reconnect backoff is constant (0.10.2), has jitter but starts again with each attempt (0.11, KAFKA-6101), or
   * grows with consecutive failures (1.0).
   */
  readonly reconnectBackoff: 'constant' | 'jitter only' | 'exponential'
  /** The order in which the disconnects of one select are handled. The selector keeps them in a HashMap since 0.11. */
  readonly disconnectOrder: 'arrival order' | 'hash order'
  /**
   * The client starts with version 3 of API_VERSIONS and falls back to the version that the broker names (2.4, KIP-511).
   * Otherwise, it starts with version 2 and falls back to version 0.
   */
  readonly negotiatesApiVersions: boolean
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
  /**
   * Requests are passed to poll, which uses the caller's timestamp throughout (0.8.2). Otherwise they are passed to
   * send (0.9).
   */
  readonly requestsGoWithPoll: boolean
  /** The reconnect backoff counts from the start of the attempt, or from its end (0.9, KAFKA-2459). */
  readonly backoffFrom: 'connect start' | 'disconnect'
  /**
   * Requests never expire (0.8.2), the connection is closed when its oldest request expires (0.9, KIP-19), or each
   * request expires separately (KIP-19 draft). In the draft, the connection stays open and a late response is
   * discarded.
   */
  readonly requestExpiry: 'none' | 'oldest' | 'each, at its deadline'
  /** leastLoadedNode uses one offset for the client's lifetime (0.8.2), or draws a new one for each scan (0.9). */
  readonly scanOffset: 'once' | 'each scan'
  /**
   * A response without brokers fails the update. In 0.8.2, a failed update also resets the metadata age. Since 0.9,
   * the age counts from the last success. No recorded release ignores the response.
   */
  readonly emptyAnswer: 'ignored' | 'fails, resets the age' | 'fails'
  /** A request waits for the channel's handshake (0.9, with TLS and SASL). */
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
export const legacyBehaviors = {
  'no-request-timeout': noRequestTimeout,
  'kip-19-draft': kip19Draft,
  'kip-19-shipped': kip19Shipped,
  'client-0.10.0.1': kip19Shipped,
  'client-0.10.1.1': kip19Shipped,
} as const satisfies Record<string, LegacyBehavior>

/** All behaviors by variant id. */
export const networkBehaviors = { ...clientBehaviors, ...legacyBehaviors } as const

export type BehaviorId = keyof typeof networkBehaviors
