// The event kinds of brokers and their controller. The producer's are in models/client/trace. A broker is its index,
// or NO_LEADER. A set of brokers has a bit for each.

import { defineKindsFrom } from '../../../base/core/trace/eventKinds.ts'

const kind = defineKindsFrom(320)

export const NO_LEADER = -1

export const toBits = (brokers: readonly number[]): number => brokers.reduce((bits, each) => bits | (1 << each), 0)

export const fromBits = (bits: number): number[] =>
  Array.from({ length: 32 - Math.clz32(bits) }, (_, broker) => broker).filter((broker) => bits & (1 << broker))

// Subject: a broker.

export type ProcessState = 'running' | 'stopping' | 'down' | 'starting'

/** A starting process is running once it accepts clients. */
export const PROCESS = kind('PROCESS', { state: 'word' })
/** A heartbeat or a ping renews the session. */
export const HEARTBEAT = kind('HEARTBEAT', { expiresAt: 'instant' }, undefined, 'quiet')
/** The broker applies a new leader or ISR. */
export const ROLE = kind('ROLE', { partition: 'count', leader: 'count', epoch: 'count', isr: 'count' })
/** A follower appends what it has fetched. */
export const COPIED = kind('COPIED', { partition: 'count', leader: 'count', logEnd: 'count' }, undefined, 'quiet')
export const HIGH_WATERMARK = kind('HIGH_WATERMARK', { partition: 'count', offset: 'count' }, undefined, 'quiet')
/** The remaining fields are the batches that it removes. */
export const TRUNCATED = kind('TRUNCATED', { partition: 'count', logEnd: 'count' }, 'count')

// Subject: the controller.

export type SessionState = 'refused' | 'registered' | 'unfenced' | 'stopping' | 'fenced'

export const SESSION = kind('SESSION', { broker: 'count', state: 'word' })
/** A change of a partition. `changed` has the brokers that have left or joined the ISR. */
export const PARTITION = kind('PARTITION', {
  partition: 'count',
  leader: 'count',
  epoch: 'count',
  isr: 'count',
  elr: 'count',
  changed: 'count',
})

/**
 * `leader failed`, `follower failed`: it does not work, and still has its role. `election`: the controller has made a
 * change that is not in effect yet.
 */
export type WriteState =
  | 'writable'
  | 'leader failed'
  | 'follower failed'
  | 'election'
  | 'no leader'
  | 'too few replicas'
  | 'high watermark stuck'
  | 'follower backs off'
  | 'no controller'

/** Whether the cluster can acknowledge a write. `leader` is the working leader, and `broker` the one that blocks. */
export const WRITES = kind(
  'WRITES',
  { partition: 'count', state: 'word', leader: 'count', broker: 'count' },
  undefined,
  'quiet',
)

/** `active` is the index of the active controller, or NO_LEADER. `running` of `voters` controllers work. */
export const QUORUM = kind('QUORUM', { active: 'count', running: 'count', voters: 'count' })
