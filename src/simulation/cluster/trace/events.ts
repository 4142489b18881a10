// The event kinds of brokers and their controller. The producer's are in models/client/trace. A broker is its index,
// or NO_LEADER. A set of brokers is written with `toBits`.

import { defineKindsFrom } from '../../../base/core/trace/eventKinds.ts'

const kind = defineKindsFrom(320)

export const NO_LEADER = -1

/** The brokers below this have a bit in a set. */
const BITS = 31

/**
 * A set of up to 8 brokers as one number, in which each has a bit. A set with a later broker is a negative number
 * instead, whose digits in base 64 are the brokers plus 1. So {0, 2} is 5, and {0, 39} is -(1 * 64 + 40).
 */
export const toBits = (brokers: readonly number[]): number =>
  brokers.every((broker) => broker < BITS)
    ? brokers.reduce((bits, each) => bits | (1 << each), 0)
    : -brokers.toSorted((a, b) => a - b).reduce((digits, each) => 64 * digits + each + 1, 0)

/** In ascending order. */
export function fromBits(bits: number): number[] {
  if (bits >= 0) return [...Array(32 - Math.clz32(bits)).keys()].filter((broker) => bits & (1 << broker))
  const brokers: number[] = []
  for (let digits = -bits; digits > 0; digits = Math.floor(digits / 64)) brokers.unshift((digits % 64) - 1)
  return brokers
}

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

// Subject: a broker.

/** A heartbeat gets no response. `controller` is the index of the silent one that it goes to, or NO_LEADER. */
export const HEARTBEAT_WAITS = kind('HEARTBEAT_WAITS', { controller: 'count', expiresAt: 'instant' })
export const HEARTBEAT_EXPIRED = kind('HEARTBEAT_EXPIRED', {})
/** A leader locks a partition to shrink its ISR, and cannot reach ZooKeeper. `lagging` has the followers to remove. */
export const LOCKED = kind('LOCKED', { partition: 'count', lagging: 'count' })
/** The leader reaches ZooKeeper again. */
export const UNLOCKED = kind('UNLOCKED', { partition: 'count' })
